namespace TwoLayerChainSim.Model.Learning.Networks;

/// <summary>
/// Fully connected network with ReLU between the layers and softmax cross-entropy at the end. Without a hidden layer it
/// is softmax regression.
/// </summary>
internal sealed class DenseNetwork : IModel
{
    /// <summary>Creates a network with the given layer widths.</summary>
    /// <param name="widths">
    /// The number of features, the units of each hidden layer, then the number of classes; each at least 1.
    /// </param>
    public DenseNetwork(params ReadOnlySpan<int> widths)
    {
        Require.That(widths.Length >= 2, $"a network needs inputs and outputs, got {widths.Length} widths");
        var layers = ImmutableArray.CreateBuilder<LayerShape>(widths.Length - 1);
        for (var i = 1; i < widths.Length; i++)
        {
            Require.That(widths[i - 1] >= 1 && widths[i] >= 1, $"width {i - 1} or {i} is below 1");
            // ParameterCount is a running total here.
            layers.Add(new LayerShape(Inputs: widths[i - 1], Outputs: widths[i], Offset: ParameterCount));
            var parameters = ParameterCount + ((widths[i - 1] + 1L) * widths[i]);
            Require.That(parameters <= Array.MaxLength, $"{parameters} parameters do not fit in an array");
            ParameterCount = (int)parameters;
        }

        Layers = layers.MoveToImmutable();
    }

    /// <inheritdoc/>
    public int FeatureCount => Layers[0].Inputs;

    /// <inheritdoc/>
    public int ClassCount => Layers[^1].Outputs;

    /// <inheritdoc/>
    public int ParameterCount { get; }

    /// <summary>Multiply-adds to classify one sample: one per parameter.</summary>
    public double OperationCount => ParameterCount;

    /// <inheritdoc/>
    public ImmutableArray<LayerShape> Layers { get; }

    /// <summary>Creates a softmax regression: 7,850 parameters for 784 features and 10 classes.</summary>
    public static DenseNetwork SoftmaxRegression(int featureCount, int classCount) => new(featureCount, classCount);

    /// <summary>Creates a perceptron with one hidden ReLU layer: 25,450 parameters for 784-32-10.</summary>
    /// <param name="hiddenCount">Hidden units.</param>
    public static DenseNetwork Mlp(int featureCount, int hiddenCount, int classCount) =>
        new(featureCount, hiddenCount, classCount);

    /// <inheritdoc/>
    public void Initialise(Span<float> parameters, RandomStream stream) => Initialise(Layers, parameters, stream);

    /// <summary>Fills a parameter vector with He-initialised weights and zero biases.</summary>
    internal static void Initialise(ImmutableArray<LayerShape> layers, Span<float> parameters, RandomStream stream)
    {
        var expected = layers[^1].Biases.End.Value; // The last layer's biases end the parameter vector.
        Require.That(parameters.Length == expected, $"{parameters.Length} parameters given, {expected} expected");
        foreach (var layer in layers)
        {
            var deviation = Math.Sqrt(2.0 / layer.Inputs); // He et al. 2015, Eq. (10)
            foreach (ref var weight in parameters[layer.Weights])
            {
                weight = (float)(deviation * stream.NextNormal());
            }

            parameters[layer.Biases].Clear();
        }
    }

    /// <inheritdoc/>
    public IModelWorkspace CreateWorkspace(int capacity) => new DenseWorkspace(this, capacity);
}
