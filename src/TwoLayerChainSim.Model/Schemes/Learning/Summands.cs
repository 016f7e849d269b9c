using System.Numerics.Tensors;
using System.Runtime.CompilerServices;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Learning;

/// <summary>The devices' updates behind a weighted mean, or behind a model to which such a mean was added.</summary>
/// <remarks>
/// A mean of means equals the mean of all updates, apart from rounding. It is always computed as the latter, in the
/// order of the devices. Designs that use the same updates then get the same bits, and can share their training.
/// </remarks>
/// <param name="Samples">The weight with which the mean stands for these updates.</param>
internal sealed record Summands(ImmutableArray<ModelUpdate> Updates, long Samples)
{
    /// <summary>The summands by the numbers of their mean. The digest reveals a later change of these.</summary>
    private static readonly ConditionalWeakTable<float[], Tuple<Digest, Summands>> OfMeans = [];

    /// <summary>Lists the updates behind those that a rule used; null unless the rule is the weighted mean.</summary>
    public static Summands? Collect(IAggregationRule rule, IEnumerable<LocalUpdate> updates, AggregationOutcome outcome)
    {
        LocalUpdate[] used = rule is FedAvg ? [.. updates.IntersectBy(outcome.Participants, one => one.Device)] : [];
        return used.Length > 0 && used.All(update => update.Freshness == 1)
            ? Join([.. used.Select(Expand)])
            : null;
    }

    public static Summands Join(Summands[] parts) => new(
        [.. parts.SelectMany(part => part.Updates).OrderBy(update => update.Device)], parts.Sum(part => part.Samples));

    /// <summary>Remembers these updates for as long as their mean is in use.</summary>
    public void AttachTo(LocalUpdate mean) => OfMeans.Add(mean.Delta!, new(mean.Digest, this));

    public GlobalModel AddMeanTo(GlobalModel start)
    {
        var next = new float[start.Parameters!.Length];
        new FedAvg().Combine(Updates, next);
        TensorPrimitives.Add(next, start.Parameters, next);
        return GlobalModel.Of(start.Version + 1, next);
    }

    private static Summands Expand(LocalUpdate update) =>
        OfMeans.TryGetValue(update.Delta!, out var known) && known is var (digest, summands)
        && summands.Samples == update.Samples && digest == Digest.HashParameters(update.Delta)
            ? summands
            : new([new ModelUpdate(update.Device, update.Samples, update.Delta)], update.Samples);
}
