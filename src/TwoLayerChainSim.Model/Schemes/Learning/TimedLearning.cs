using System.ComponentModel;
using System.Runtime.CompilerServices;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>Learning without parameters: the sizes and times of the real thing, for runs that measure delay only.</summary>
/// <param name="validationSamples">Validation samples of each MEC node.</param>
public sealed class TimedLearning(
    IModelSize model, int samplesPerDevice, int validationSamples, int localEpochs) : ILearningTask, ICountsActivity
{
    private readonly ActivityCounter _activity = new();

    ActivityCounter ICountsActivity.Activity => _activity;

    /// <summary>Keeps programs running that were compiled against the first release.</summary>
    [EditorBrowsable(EditorBrowsableState.Never), OverloadResolutionPriority(-1)]
    public TimedLearning(IModel model, int samplesPerDevice, int validationSamples, int localEpochs)
        : this((IModelSize)model, samplesPerDevice, validationSamples, localEpochs)
    {
    }

    /// <summary>What checks say; null where every update passes. Default null.</summary>
    public StandInVerdicts? Verdicts { get; init; }

    /// <inheritdoc/>
    public int ParameterCount => model.ParameterCount;

    /// <inheritdoc/>
    public GlobalModel InitialModel { get; } = new(0, default, null);

    /// <inheritdoc/>
    public double JudgingOperations(QualityCheck check, int updates) =>
        QualityOptions.Operations(check, updates, model, validationSamples, localEpochs);

    /// <inheritdoc/>
    public double ReferenceOperations(QualityCheck check) =>
        QualityOptions.ReferenceOperations(check, model, validationSamples, localEpochs);

    /// <inheritdoc/>
    public double ReferenceTrialOperations => QualityOptions.ReferenceTrialOperations(model, validationSamples);

    /// <inheritdoc/>
    public int SamplesOf(int device) => samplesPerDevice;

    /// <inheritdoc/>
    public double OperationsPerSample => 6.0 * model.OperationCount * localEpochs;

    /// <inheritdoc/>
    public IReadOnlyList<LocalUpdate> Train(GlobalModel model, IReadOnlyList<Trainee> trainees, int episode)
    {
        Verdicts?.Trained(trainees);
        return LocalUpdate.StandIns([.. trainees.Select(trainee => (trainee.Device, trainee.Samples(samplesPerDevice)))], episode);
    }

    /// <inheritdoc/>
    public LocalUpdate TrainCollected(GlobalModel model, CollectedData collected, int episode) =>
        LocalUpdate.StandIn(collected.MecNode, collected.Samples, episode);

    /// <inheritdoc/>
    public bool[] Judge(QualityCheck check, int cell, GlobalModel model, IReadOnlyList<LocalUpdate> updates, int episode)
    {
        _activity.AddCheck(check, updates.Count);
        return [.. updates.Select(update => Verdicts?.Passes(update, check, model, episode) ?? true)];
    }

    /// <inheritdoc/>
    public LocalUpdate Join(int sender, IReadOnlyList<LocalUpdate> updates) =>
        new(sender, updates.Sum(update => update.Samples), Combine(updates, update => update.Digest), null);

    /// <inheritdoc/>
    public AggregatedModel Aggregate(GlobalModel model, IReadOnlyList<LocalUpdate> updates) => new(
        new(model.Version + 1, Combine(updates, update => update.Digest), null) { HasLearned = model.HasLearned || updates.Count > 0 },
        [.. updates.Select(update => update.Device).Order()]);

    /// <inheritdoc/>
    public GlobalModel Average(IReadOnlyList<GlobalModel> models) =>
        new(models[0].Version, Combine(models, model => model.Digest), null) { HasLearned = models.Any(model => model.HasLearned) };

    /// <inheritdoc/>
    public EvaluationResult? Evaluate(GlobalModel model) => null;

    private static Digest Combine<T>(IReadOnlyList<T> parts, Func<T, Digest> digestOf)
    {
        var bytes = new byte[parts.Count * Digest.Bytes];
        for (var i = 0; i < parts.Count; i++)
        {
            digestOf(parts[i]).CopyTo(bytes.AsSpan(i * Digest.Bytes));
        }

        return Digest.Of(bytes);
    }
}
