namespace TwoLayerChainSim.Model.Learning.Aggregation;

/// <summary>
/// The coordinate-wise trimmed mean (Yin et al. 2018): the unweighted mean of each parameter without its f smallest and
/// f largest values. If 2f reaches the number of updates, the result is the median.
/// </summary>
/// <param name="trimmed">Returns f, given the number of updates.</param>
public sealed class TrimmedMean(Func<int, int> trimmed) : IAggregationRule
{
    /// <summary>
    /// The coordinate-wise median. It asks to trim all updates, which is capped so that the middle one or two remain.
    /// </summary>
    public static TrimmedMean Median { get; } = new(trimmed: updateCount => updateCount);

    /// <inheritdoc/>
    public ImmutableArray<ModelUpdate> Combine(ImmutableArray<ModelUpdate> updates, Span<float> aggregate)
    {
        var cut = Math.Min(trimmed(updates.Length), (updates.Length - 1) / 2);
        Span<float> values = new float[updates.Length];
        for (var i = 0; i < aggregate.Length; i++)
        {
            for (var j = 0; j < values.Length; j++)
            {
                values[j] = updates[j].Delta.Span[i];
            }

            values.Sort();
            var sum = 0.0;
            foreach (var value in values[cut..^cut])
            {
                sum += value;
            }

            aggregate[i] = (float)(sum / (values.Length - (2 * cut)));
        }

        return updates;
    }
}
