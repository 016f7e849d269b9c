namespace TwoLayerChainSim.Model.Learning.Aggregation;

/// <summary>
/// The coordinate-wise trimmed mean (Yin et al. 2018): the unweighted mean of each parameter without its f smallest and
/// f largest values. If 2f reaches the number of updates, the result is the median.
/// </summary>
/// <param name="trimmed">Returns f, given the number of updates.</param>
internal sealed class TrimmedMean(Func<int, int> trimmed) : IAggregationRule
{
    /// <summary>
    /// The coordinate-wise median: the mean that trims as much as possible, leaving the middle one or two values.
    /// </summary>
    public static TrimmedMean Median { get; } = new(trimmed: updateCount => updateCount);

    /// <inheritdoc/>
    public ImmutableArray<ModelUpdate> Combine(ImmutableArray<ModelUpdate> updates, Span<float> aggregate)
    {
        const int Width = ColumnSorter.Width;
        var mostThatLeavesAValue = (updates.Length - 1) / 2;
        var cut = Math.Min(trimmed(updates.Length), mostThatLeavesAValue);
        var keptCount = updates.Length - (2 * cut);

        // Process the parameters in blocks. A block is a table with one row per update and one column per parameter.
        // The last block may be narrower; its unused columns are sorted too, but never read.
        var table = new float[updates.Length * Width];
        Span<double> sums = stackalloc double[Width];
        for (var start = 0; start < aggregate.Length; start += Width)
        {
            var columns = Math.Min(Width, aggregate.Length - start);
            for (var row = 0; row < updates.Length; row++)
            {
                updates[row].Delta.Span.Slice(start, columns).CopyTo(table.AsSpan(row * Width));
            }

            ColumnSorter.Sort(table);
            sums.Clear();
            for (var row = cut; row < cut + keptCount; row++)
            {
                WeightedSum.AddScaled(table.AsSpan(row * Width, columns), factor: 1, sums);
            }

            for (var column = 0; column < columns; column++)
            {
                aggregate[start + column] = (float)(sums[column] / keptCount);
            }
        }

        return updates;
    }
}
