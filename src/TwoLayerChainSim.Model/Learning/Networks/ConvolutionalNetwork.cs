namespace TwoLayerChainSim.Model.Learning;

/// <summary>
/// Two convolutions (8 filters of 5 × 5 and 16 of 3 × 3, each in steps of 2, with ReLU) before two dense layers (64 units and the
/// classes). Steps instead of pooling keep it small: 27,690 parameters for images of 28 × 28.
/// </summary>
public sealed class ConvolutionalNetwork : IModel
{
    private const int Hidden = 64;

    /// <summary>A network for square images.</summary>
    /// <param name="featureCount">Pixels times channels, which are 1 or 3 and stand last; at least 11 × 11 pixels.</param>
    /// <param name="classCount">Number of classes, at least 2.</param>
    /// <exception cref="DataFormatException">The images are not square or too small.</exception>
    public ConvolutionalNetwork(int featureCount, int classCount)
    {
        var channels = IsSquare(featureCount) ? 1 : 3;
        var side = (int)Math.Round(Math.Sqrt(featureCount / (double)channels));
        if (side * side * channels != featureCount || side < 11)
        {
            throw new DataFormatException(
                $"learning.model is cnn: images of {featureCount} values are not squares of at least 11 x 11 pixels with 1 or 3 channels");
        }

        First = new(side, 5, 2, new(25 * channels, 8, 0));
        Second = new(First.OutputSide, 3, 2, new(9 * 8, 16, End(First.Patch)));
        Head = new(Second.Outputs, Hidden, classCount);
        (FeatureCount, HeadOffset) = (featureCount, End(Second.Patch));
        Layers = [First.Patch, Second.Patch, .. Head.Layers.Select(layer => layer with { Offset = layer.Offset + HeadOffset })];
    }

    /// <inheritdoc/>
    public int FeatureCount { get; }

    /// <inheritdoc/>
    public int ClassCount => Head.ClassCount;

    /// <inheritdoc/>
    public int ParameterCount => HeadOffset + Head.ParameterCount;

    /// <inheritdoc/>
    public double OperationCount =>
        (First.Patches * (double)First.Patch.WeightCount) + (Second.Patches * (double)Second.Patch.WeightCount) + Head.OperationCount;

    /// <inheritdoc/>
    public ImmutableArray<LayerShape> Layers { get; }

    internal Convolution First { get; }

    internal Convolution Second { get; }

    /// <summary>The dense layers.</summary>
    internal DenseNetwork Head { get; }

    /// <summary>Where their parameters begin.</summary>
    internal int HeadOffset { get; }

    /// <inheritdoc/>
    public void Initialise(Span<float> parameters, RandomStream stream) => DenseNetwork.Initialise(Layers, parameters, stream);

    /// <inheritdoc/>
    public IModelWorkspace CreateWorkspace(int capacity) => new ConvolutionalWorkspace(this, capacity);

    private static int End(LayerShape layer) => layer.Biases.End.Value;

    private static bool IsSquare(int count) => Math.Round(Math.Sqrt(count)) is var root && root * root == count;
}
