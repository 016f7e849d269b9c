using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Model.Learning.Networks;

/// <summary>
/// A small convolutional network: two ReLU convolutions (8 filters of 5 × 5, then 16 of 3 × 3, both with stride 2
/// instead of pooling) and two dense layers (64 units, then the classes). It has 27,690 parameters for 28 × 28 images.
/// </summary>
internal sealed class ConvolutionalNetwork : IModel
{
    private const int HiddenUnits = 64;

    /// <summary>The smallest side of an image for which the second convolution has an output.</summary>
    private const int MinimumSide = 11;

    /// <summary>Creates a network for square images.</summary>
    /// <param name="featureCount">Pixels times channels (1 or 3, interleaved); at least 11 × 11 pixels.</param>
    /// <param name="classCount">Number of classes, at least 2.</param>
    /// <exception cref="DataFormatException">The images are not square or too small.</exception>
    public ConvolutionalNetwork(int featureCount, int classCount)
    {
        // A square count is a grey image; any other must be a colour image with three channels.
        var channels = IsSquare(featureCount) ? 1 : 3;
        var side = (int)Math.Round(Math.Sqrt(featureCount / (double)channels));
        if (side * side * channels != featureCount || side < MinimumSide)
        {
            throw new DataFormatException(
                $"learning.model is cnn: images of {featureCount} values are not squares of at least 11 x 11 pixels "
                    + $"with 1 or 3 channels");
        }

        var firstLayer = new LayerShape(Inputs: 5 * 5 * channels, Outputs: 8, Offset: 0);
        var secondLayer = new LayerShape(Inputs: 3 * 3 * 8, Outputs: 16, Offset: GetEndOffset(firstLayer));
        First = new Convolution(side, kernel: 5, stride: 2, firstLayer);
        Second = new Convolution(First.OutputSide, kernel: 3, stride: 2, secondLayer);
        Head = new DenseNetwork(Second.Outputs, HiddenUnits, classCount);
        FeatureCount = featureCount;
        HeadOffset = GetEndOffset(secondLayer);
        Layers =
        [
            firstLayer, secondLayer,
            .. Head.Layers.Select(layer => layer with { Offset = layer.Offset + HeadOffset }),
        ];
    }

    /// <inheritdoc/>
    public int FeatureCount { get; }

    /// <inheritdoc/>
    public int ClassCount => Head.ClassCount;

    /// <inheritdoc/>
    public int ParameterCount => HeadOffset + Head.ParameterCount;

    /// <inheritdoc/>
    public double OperationCount => CountMultiplyAdds(First) + CountMultiplyAdds(Second) + Head.OperationCount;

    /// <inheritdoc/>
    public ImmutableArray<LayerShape> Layers { get; }

    /// <summary>The first convolution.</summary>
    internal Convolution First { get; }

    /// <summary>The second convolution.</summary>
    internal Convolution Second { get; }

    /// <summary>The dense layers.</summary>
    internal DenseNetwork Head { get; }

    /// <summary>Index of the first parameter of the dense layers.</summary>
    internal int HeadOffset { get; }

    /// <inheritdoc/>
    public void Initialise(Span<float> parameters, RandomStream stream) =>
        DenseNetwork.Initialise(Layers, parameters, stream);

    /// <inheritdoc/>
    public IModelWorkspace CreateWorkspace(int capacity) => new ConvolutionalWorkspace(this, capacity);

    /// <summary>Returns the index after a layer's last parameter; the biases follow the weights.</summary>
    private static int GetEndOffset(LayerShape layer) => layer.Biases.End.Value;

    /// <summary>Returns the multiply-adds per image.</summary>
    private static double CountMultiplyAdds(Convolution convolution) =>
        convolution.PatchCount * (double)convolution.PatchLayer.WeightCount;

    private static bool IsSquare(int count)
    {
        var root = Math.Round(Math.Sqrt(count));
        return root * root == count;
    }
}
