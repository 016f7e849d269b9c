namespace TwoLayerChainSim.Model.Learning;

/// <summary>What trains and scores the models of a task: the built-in training, or a program of the user's.</summary>
public interface ITrainer
{
    /// <summary>What links and processors see of the model.</summary>
    IModelSize Model { get; }

    /// <summary>Writes the parameters before the first episode.</summary>
    /// <param name="parameters">Destination, one value a parameter.</param>
    void Initialise(Span<float> parameters, RandomStream stream);

    /// <summary>Trains several devices at the same time; each update follows from its own task alone.</summary>
    /// <param name="parameters">The global model, from which those train that have no other.</param>
    /// <returns>One report a task, in the order of the tasks.</returns>
    TrainingReport[] Train(IReadOnlyList<TrainingTask> tasks, float[] parameters);

    /// <summary>Accuracy and loss on all images of the test set.</summary>
    EvaluationResult Evaluate(float[] parameters, LabelledImages test);

    /// <summary>Accuracy and loss on some training images.</summary>
    /// <param name="indices">Which of the images; at least one.</param>
    EvaluationResult Evaluate(float[] parameters, LabelledImages train, ReadOnlySpan<int> indices);
}

/// <summary>The built-in training of a built-in model.</summary>
/// <param name="threads">Devices that train at the same time, at least 1; does not change results.</param>
public sealed class BuiltInTrainer(IModel model, TrainingOptions options, int threads) : ITrainer
{
    private readonly ParallelTraining _training = new(model, options, threads);
    private readonly Evaluation _evaluation = new(model);

    /// <inheritdoc/>
    public IModelSize Model => model;

    /// <inheritdoc/>
    public void Initialise(Span<float> parameters, RandomStream stream) => model.Initialise(parameters, stream);

    /// <inheritdoc/>
    public TrainingReport[] Train(IReadOnlyList<TrainingTask> tasks, float[] parameters) => _training.Train(tasks, parameters);

    /// <inheritdoc/>
    public EvaluationResult Evaluate(float[] parameters, LabelledImages test) => _evaluation.Evaluate(parameters, test);

    /// <inheritdoc/>
    public EvaluationResult Evaluate(float[] parameters, LabelledImages train, ReadOnlySpan<int> indices) =>
        _evaluation.Evaluate(parameters, train, indices);
}
