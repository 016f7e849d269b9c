namespace TwoLayerChainSim.Model.Learning;

/// <summary>The size of a model, which determines its transfer and computation times.</summary>
public interface IModelSize
{
    /// <summary>Length of the flat parameter vector.</summary>
    int ParameterCount { get; }

    /// <summary>Multiply-adds needed to classify one sample; a dense layer needs one per parameter.</summary>
    double OperationCount { get; }
}

/// <summary>
/// A classifier over a flat parameter vector. It holds no parameters itself and is safe to share between threads.
/// </summary>
public interface IModel : IModelSize
{
    /// <summary>Features per sample.</summary>
    int FeatureCount { get; }

    /// <summary>Number of classes.</summary>
    int ClassCount { get; }

    /// <summary>The layers, from input to output, with their offsets in the parameter vector.</summary>
    /// <remarks>A convolution is listed as the dense layer that it applies to each patch of its input.</remarks>
    ImmutableArray<LayerShape> Layers { get; }

    /// <summary>Writes initial parameters: He initialisation (He et al. 2015, Eq. 10), biases 0.</summary>
    /// <param name="parameters">Destination, <see cref="IModelSize.ParameterCount"/> values.</param>
    void Initialise(Span<float> parameters, RandomStream stream);

    /// <summary>Creates scratch memory for one thread.</summary>
    /// <param name="capacity">Largest number of samples in a batch.</param>
    IModelWorkspace CreateWorkspace(int capacity);
}

/// <summary>
/// The computations of a model on a batch, with the scratch memory that they reuse; for one thread only.
/// </summary>
public interface IModelWorkspace
{
    /// <summary>Largest number of samples in a batch.</summary>
    int Capacity { get; }

    /// <summary>Computes the mean cross-entropy of a batch and its gradient.</summary>
    /// <param name="inputs">Features of the batch, row major.</param>
    /// <param name="labels">One label per sample; their number is the batch size.</param>
    /// <param name="gradient">Receives the gradient of the mean loss with respect to the parameters.</param>
    /// <returns>Mean cross-entropy in nats.</returns>
    double Gradient(
        ReadOnlySpan<float> parameters, ReadOnlySpan<float> inputs, ReadOnlySpan<byte> labels, Span<float> gradient);

    /// <summary>Counts the correct classifications of a batch and sums its loss.</summary>
    /// <param name="inputs">Features of the batch, row major.</param>
    /// <param name="labels">One label per sample; their number is the batch size.</param>
    /// <param name="correct">
    /// One counter per class. Each correctly classified sample increments that of its label. Empty to skip counting.
    /// </param>
    BatchScore Score(
        ReadOnlySpan<float> parameters, ReadOnlySpan<float> inputs, ReadOnlySpan<byte> labels,
        Span<int> correct = default);
}

/// <summary>A workspace that keeps the classes which it predicted.</summary>
internal interface IPredicts
{
    /// <summary>The predictions, which begin with those of the batch that was scored last.</summary>
    ReadOnlySpan<int> Predictions { get; }
}

/// <summary>Score of one batch.</summary>
/// <param name="Correct">
/// The number of samples whose label is the class with the largest output. In a tie, the lowest class is predicted.
/// </param>
/// <param name="LossSum">Sum of the cross-entropies in nats.</param>
public readonly record struct BatchScore(int Correct, double LossSum);

/// <summary>A dense layer: weights row major (inputs × outputs) followed by the biases.</summary>
/// <param name="Offset">Index of the first weight in the flat parameter vector.</param>
public readonly record struct LayerShape(int Inputs, int Outputs, int Offset)
{
    /// <summary>Number of weights.</summary>
    public int WeightCount => Inputs * Outputs;

    /// <summary>The layer's weights within the flat vector.</summary>
    public Range Weights => Offset..(Offset + WeightCount);

    /// <summary>The layer's biases within the flat vector.</summary>
    public Range Biases => (Offset + WeightCount)..(Offset + WeightCount + Outputs);
}
