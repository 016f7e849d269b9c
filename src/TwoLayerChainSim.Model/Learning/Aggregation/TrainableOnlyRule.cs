using TwoLayerChainSim.Model.Learning.Training;

namespace TwoLayerChainSim.Model.Learning.Aggregation;

/// <summary>
/// Applies a rule that measures norms or distances to the trainable parameters alone. Each statistic becomes its median
/// over the updates that the rule used, because the rule's bounds do not cover it.
/// </summary>
internal sealed class TrainableOnlyRule(IAggregationRule rule, TrainableParameters trainable) : IAggregationRule
{
    /// <inheritdoc/>
    public IAggregationRule WithReference(Func<float[]> trainReference) =>
        new TrainableOnlyRule(rule.WithReference(() => trainable.Select(trainReference())), trainable);

    /// <inheritdoc/>
    public ImmutableArray<ModelUpdate> Combine(ImmutableArray<ModelUpdate> updates, Span<float> aggregate)
    {
        ImmutableArray<ModelUpdate> parts = [.. updates.Select(trainable.Select)];
        var weights = new float[parts[0].Delta.Length];
        var devices = rule.Combine(parts, weights).Select(update => update.Device).ToHashSet();
        ImmutableArray<ModelUpdate> used = [.. updates.Where(update => devices.Contains(update.Device))];
        var statistics = new float[aggregate.Length - weights.Length];
        if (!used.IsEmpty)
        {
            TrimmedMean.Median.Combine([.. used.Select(trainable.SelectStatistics)], statistics);
        }

        trainable.Join(weights, statistics, aggregate);
        return used;
    }
}
