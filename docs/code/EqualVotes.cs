using TwoLayerChainSim.Model.Learning.Aggregation;

internal sealed class EqualVotes : IAggregationRule
{
    public static AggregationEntry Entry { get; } = new(
        "equal-votes", "Mean in which the number of samples does not count", "me", _ => new EqualVotes());

    public ImmutableArray<ModelUpdate> Combine(ImmutableArray<ModelUpdate> updates, Span<float> aggregate)
    {
        aggregate.Clear();
        // by ascending device number: sums are the same every time
        foreach (var update in updates)
        {
            for (var i = 0; i < aggregate.Length; i++)
            {
                aggregate[i] += update.Delta.Span[i] / updates.Length;
            }
        }

        // those that had an influence: they are counted and paid
        return updates;
    }
}
