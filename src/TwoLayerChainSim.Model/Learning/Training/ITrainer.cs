using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Model.Learning.Training;

/// <summary>Trains and scores the models of a learning task, with the built-in training or a user's program.</summary>
internal interface ITrainer
{
    /// <summary>The size of the model, which determines transfer and training times.</summary>
    IModelSize Model { get; }

    /// <summary>Writes the parameters of the model before the first episode.</summary>
    /// <param name="parameters">The destination, with one element per parameter.</param>
    void Initialise(Span<float> parameters, RandomStream stream);

    /// <summary>
    /// Trains several devices in parallel. A <see cref="TrainingTask"/> is the local training of one device, and its
    /// result does not depend on the other tasks.
    /// </summary>
    /// <param name="parameters">The global model, from which a device starts unless its task has other values.</param>
    /// <returns>One report per task, in the order of the tasks.</returns>
    TrainingReport[] Train(IReadOnlyList<TrainingTask> tasks, float[] parameters);

    /// <summary>Returns the accuracy and loss on the whole test set.</summary>
    EvaluationResult Evaluate(float[] parameters, LabelledImages test);

    /// <summary>Returns the accuracy and loss on some training images.</summary>
    /// <param name="indices">Indices of the images; at least one.</param>
    EvaluationResult Evaluate(float[] parameters, LabelledImages train, ReadOnlySpan<int> indices);

    /// <summary>Returns the accuracy and loss against a shard's labels. The default takes the true labels.</summary>
    EvaluationResult Evaluate(float[] parameters, TrainingShard shard) =>
        Evaluate(parameters, shard.Data, shard.Indices);
}

/// <summary>Trains and scores a built-in model inside the simulator's process.</summary>
/// <param name="threads">Number of devices that train in parallel, at least 1; does not change results.</param>
internal sealed class BuiltInTrainer(IModel model, TrainingOptions options, int threads) : ITrainer
{
    private readonly ParallelTraining _training = new(model, options, threads);
    private readonly Evaluation _evaluation = new(model);

    /// <inheritdoc/>
    public IModelSize Model => model;

    /// <inheritdoc/>
    public void Initialise(Span<float> parameters, RandomStream stream) => model.Initialise(parameters, stream);

    /// <inheritdoc/>
    public TrainingReport[] Train(IReadOnlyList<TrainingTask> tasks, float[] parameters) =>
        _training.Train(tasks, parameters);

    /// <inheritdoc/>
    public EvaluationResult Evaluate(float[] parameters, LabelledImages test) => _evaluation.Evaluate(parameters, test);

    /// <inheritdoc/>
    public EvaluationResult Evaluate(float[] parameters, LabelledImages train, ReadOnlySpan<int> indices) =>
        _evaluation.Evaluate(parameters, train, indices);

    EvaluationResult ITrainer.Evaluate(float[] parameters, TrainingShard shard) =>
        _evaluation.Evaluate(parameters, shard.Data, shard.Indices, shard.Labels);
}
