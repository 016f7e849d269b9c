using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Learning;

/// <summary>
/// The learning task of timing-only runs. It has the sizes and operation counts of real training, but its updates and
/// models are placeholders that consist of a digest without parameters.
/// </summary>
/// <param name="validationSamples">Validation samples of each MEC node.</param>
internal sealed class TimedLearning(
    IModelSize model, int samplesPerDevice, int validationSamples, int localEpochs) : ILearningTask, ICountsActivity
{
    /// <summary>The run's counts of attacks and defences. This class records only its update checks there.</summary>
    private readonly ActivityCounter _activity = new();

    ActivityCounter ICountsActivity.Activity => _activity;

    /// <summary>The random stand-in for the update check; null (the default) lets every update pass.</summary>
    public StandInVerdicts? Verdicts { get; init; }

    /// <summary>The settings of the update check, which affect only its cost here.</summary>
    internal QualityOptions Quality { get; init; } = new();

    /// <summary>The samples of each device; null if all have the same number.</summary>
    internal int[]? SamplesByDevice { get; init; }

    /// <inheritdoc/>
    public int ParameterCount => model.ParameterCount;

    /// <inheritdoc/>
    public GlobalModel InitialModel { get; } = new(Version: 0, Digest: default, Parameters: null);

    /// <summary>Returns the arithmetic operations to validate a number of updates with an update check.</summary>
    public double JudgingOperations(QualityCheck check, int updates) =>
        QualityOptions.Operations(check, updates, model, validationSamples, localEpochs)
        + Quality.CountMemoryOperations(check, updates, model);

    /// <summary>Returns the operations that the check spends on training its reference.</summary>
    public double ReferenceOperations(QualityCheck check) =>
        QualityOptions.ReferenceOperations(check, model, validationSamples, localEpochs);

    /// <summary>
    /// Arithmetic operations for a MEC node to verify that a reference trained by another node lowers the loss.
    /// </summary>
    public double ReferenceTrialOperations => QualityOptions.ReferenceTrialOperations(model, validationSamples);

    /// <inheritdoc/>
    public int SamplesOf(int device) => SamplesByDevice?[device] ?? samplesPerDevice;

    /// <summary>
    /// Arithmetic operations to train on one sample in all local epochs. Each epoch takes 6 operations per multiply-add
    /// of the model: 2 in the forward pass and 4 in the backward pass.
    /// </summary>
    public double OperationsPerSample => 6.0 * model.OperationCount * localEpochs;

    /// <inheritdoc/>
    public double ClassificationOperations => 2.0 * model.OperationCount;

    /// <inheritdoc/>
    public IReadOnlyList<LocalUpdate> Train(GlobalModel model, IReadOnlyList<Trainee> trainees, int episode)
    {
        Verdicts?.Trained(trainees);

        return LocalUpdate.StandIns(
            [.. trainees.Select(trainee => (trainee.Device, trainee.Samples(SamplesOf(trainee.Device))))], episode);
    }

    /// <summary>Returns the placeholder update of a MEC node that trains on data collected from its devices.</summary>
    public LocalUpdate TrainCollected(GlobalModel model, CollectedData collected, int episode) =>
        LocalUpdate.StandIn(collected.MecNode, collected.Samples, episode);

    /// <summary>Returns, for each update, whether it passes the update check.</summary>
    public bool[] Judge(
        QualityCheck check, int cell, GlobalModel model, IReadOnlyList<LocalUpdate> updates, int episode)
    {
        _activity.AddCheck(check, updates.Count);
        return [.. updates.Select(update => Verdicts?.Passes(update, updates, check, model, episode) ?? true)];
    }

    /// <summary>Returns the placeholder for the mean of several updates.</summary>
    public LocalUpdate Join(int sender, IReadOnlyList<LocalUpdate> updates) =>
        new(sender, updates.Sum(update => update.Samples), CombineDigests(updates, update => update.Digest),
            Delta: null);

    /// <inheritdoc/>
    public AggregatedModel Aggregate(GlobalModel model, IReadOnlyList<LocalUpdate> updates)
    {
        var next =
            new GlobalModel(model.Version + 1, CombineDigests(updates, update => update.Digest), Parameters: null)
            {
                HasLearned = model.HasLearned || updates.Count > 0,
            };
        return new AggregatedModel(next, [.. updates.Select(update => update.Device).Order()]);
    }

    /// <inheritdoc/>
    public GlobalModel Average(IReadOnlyList<GlobalModel> models) =>
        new(models[0].Version, CombineDigests(models, model => model.Digest), Parameters: null)
        {
            HasLearned = models.Any(model => model.HasLearned),
        };

    /// <inheritdoc/>
    public EvaluationResult? Evaluate(GlobalModel model) => null;

    /// <summary>Hashes the items' digests, so that different inputs give different placeholders.</summary>
    private static Digest CombineDigests<T>(IReadOnlyList<T> items, Func<T, Digest> digestOf)
    {
        var bytes = new byte[items.Count * Digest.Bytes];
        for (var i = 0; i < items.Count; i++)
        {
            digestOf(items[i]).CopyTo(bytes.AsSpan(i * Digest.Bytes));
        }

        return Digest.Of(bytes);
    }
}
