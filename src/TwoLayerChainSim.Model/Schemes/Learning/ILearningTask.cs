using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Learning;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The machine-learning side of a task, as the schemes see it: training, validation, aggregation and their costs.
/// <see cref="RealLearning"/> trains real models. <see cref="TimedLearning"/> has the same sizes and times but no
/// parameters, for runs that measure only delay.
/// </summary>
public interface ILearningTask
{
    /// <summary>Number of parameters of the transmitted model.</summary>
    int ParameterCount { get; }

    /// <summary>The model before the first episode.</summary>
    GlobalModel InitialModel { get; }

    /// <summary>Returns the number of training samples of a device.</summary>
    int SamplesOf(int device);

    /// <summary>
    /// Arithmetic operations to train on one sample in all local epochs. Each epoch takes 6 operations per multiply-add
    /// of the model: 2 in the forward pass and 4 in the backward pass.
    /// </summary>
    double OperationsPerSample { get; }

    /// <summary>
    /// Returns the arithmetic operations to validate (judge) a number of updates with an update check.
    /// </summary>
    double JudgingOperations(QualityCheck check, int updates);

    /// <summary>
    /// Returns the part of <see cref="JudgingOperations"/> that is spent on training the reference. It is 0 unless an
    /// implementation models this cost.
    /// </summary>
    double ReferenceOperations(QualityCheck check) => 0;

    /// <summary>
    /// Arithmetic operations for a MEC node to verify that a reference trained by another node lowers the loss. The
    /// number is 0 unless an implementation models this cost.
    /// </summary>
    double ReferenceTrialOperations => 0;

    /// <summary>Arithmetic operations to classify one sample; 0 unless an implementation models this cost.</summary>
    double ClassificationOperations => 0;

    /// <summary>Computes the devices' updates for an episode. No simulated time passes.</summary>
    /// <param name="model">
    /// The global model from which training starts. A device with a model in <c>Trainee.Holds</c> starts from that one.
    /// </param>
    /// <param name="trainees">The devices and the share of their data that they train on.</param>
    /// <param name="episode">Episode number, from 1.</param>
    /// <returns>One update per device, in the order of <paramref name="trainees"/>.</returns>
    IReadOnlyList<LocalUpdate> Train(GlobalModel model, IReadOnlyList<Trainee> trainees, int episode);

    /// <summary>Computes a MEC node's update on the data that it has collected from devices.</summary>
    /// <param name="model">The global model from which training starts.</param>
    /// <param name="collected">The collected data, at least one sample.</param>
    /// <param name="episode">Episode number, from 1.</param>
    LocalUpdate TrainCollected(GlobalModel model, CollectedData collected, int episode);

    /// <summary>Validates updates with an update check.</summary>
    /// <param name="cell">The MEC node whose validation sample is used.</param>
    /// <param name="model">The global model from which the updates start.</param>
    /// <param name="updates">The updates in the order of their arrival.</param>
    /// <param name="episode">Episode number, from 1.</param>
    /// <returns>True for each update that passed.</returns>
    bool[] Judge(QualityCheck check, int cell, GlobalModel model, IReadOnlyList<LocalUpdate> updates, int episode);

    /// <summary>Returns the accuracy of a model plus an update on the untampered samples of each scorer.</summary>
    /// <returns>One accuracy per scorer; null in timing-only runs.</returns>
    double[]? Score(GlobalModel model, LocalUpdate update, IReadOnlyList<int> scorers) => null;

    /// <summary>Combines updates into one by the cell rule, by default their weighted mean.</summary>
    /// <param name="sender">The number that the result carries in place of a device number.</param>
    /// <param name="updates">At least one update.</param>
    LocalUpdate Join(int sender, IReadOnlyList<LocalUpdate> updates);

    /// <summary>
    /// Returns the weighted mean of a cell's updates as an update of its MEC node. It can be forwarded, recorded,
    /// validated and aggregated like a device's update. <see cref="LocalUpdate.MeanOf"/> lists the devices that
    /// contributed, so that they get the credit.
    /// </summary>
    /// <param name="updates">At least one update.</param>
    LocalUpdate Mean(int cell, IReadOnlyList<LocalUpdate> updates) =>
        Join(LocalUpdate.GetCellMeanId(cell), updates) with { MeanOf = LocalUpdate.GetContributors(updates) };

    /// <summary>Returns the next global model: the current one plus the aggregate of the updates.</summary>
    /// <param name="model">The global model from which the updates start.</param>
    /// <param name="updates">The updates; if there are none, the parameters stay unchanged.</param>
    AggregatedModel Aggregate(GlobalModel model, IReadOnlyList<LocalUpdate> updates);

    /// <summary>Returns the mean of several global models of one task. Repeat a model to give it more weight.</summary>
    /// <param name="models">At least one model.</param>
    GlobalModel Average(IReadOnlyList<GlobalModel> models);

    /// <summary>Returns the accuracy and loss on the test set, or null in timing-only runs.</summary>
    EvaluationResult? Evaluate(GlobalModel model);
}

/// <summary>The result of an aggregation.</summary>
/// <param name="Model">The next global model.</param>
/// <param name="Used">The senders whose updates were used, ascending: devices, or MEC nodes if those train.</param>
public readonly record struct AggregatedModel(GlobalModel Model, IReadOnlyList<int> Used)
{
    /// <summary>The model from which the aggregation started; null if it is unknown.</summary>
    internal GlobalModel? Start { get; init; }

    /// <summary>The updates whose mean was added to <see cref="Start"/>; null for any other rule.</summary>
    internal Summands? Summands { get; init; }

    /// <summary>Counts the samples of the used updates. Means must have been expanded.</summary>
    internal long CountSamples(IEnumerable<LocalUpdate> updates)
    {
        var used = Used.ToHashSet();
        bool IsUsed(LocalUpdate update) =>
            update.MeanOf.IsDefaultOrEmpty ? used.Contains(update.Device) : update.MeanOf.Any(used.Contains);
        return updates.Where(IsUsed).Sum(update => (long)update.Samples);
    }

    /// <summary>
    /// Returns a copy in which <see cref="Used"/> lists, instead of the sender of a cell's mean update, the devices
    /// that contributed to that mean.
    /// </summary>
    /// <param name="updates">The input of the aggregation.</param>
    internal AggregatedModel ExpandMeans(IReadOnlyList<LocalUpdate> updates)
    {
        var hasNoCellMeans = updates.All(update => update.MeanOf.IsDefault);
        if (hasNoCellMeans)
        {
            return this;
        }

        var senders = Used.ToHashSet();
        var contributors = LocalUpdate.GetContributors(updates.Where(update => senders.Contains(update.Device)));
        var dropped = updates.SelectMany(update => update.Dropped).ToHashSet();
        return this with { Used = contributors.RemoveAll(dropped.Contains) };
    }
}

/// <summary>A device that trains in an episode.</summary>
/// <param name="Share">The share of its samples that it trains on, in (0, 1], counted from its first sample.</param>
public readonly record struct Trainee(int Device, double Share = 1)
{
    /// <summary>True for a malicious device that does not tamper with its labels in this episode.</summary>
    public bool Behaves { get; init; }

    /// <summary>
    /// The outdated or corrupt model that the device holds and trains from; null if it has the current global model.
    /// </summary>
    public GlobalModel? Holds { get; init; }

    /// <summary>The terms of DP-SGD; null for ordinary training.</summary>
    internal DpSgdTerms? DpSgd { get; init; }

    /// <summary>Returns the privacy noise that the task prescribes for a number of samples; null for none.</summary>
    internal Func<int, NoiseAllowance>? GetNoise { get; init; }

    /// <summary>Returns how many of the device's <paramref name="samples"/> it trains on, rounded up.</summary>
    public int Samples(int samples) => Rounding.Up(Share * samples);
}
