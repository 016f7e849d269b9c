namespace TwoLayerChainSim.Scenarios.Files.Training;

/// <summary>The search for a column that gives the label away, such as the kind or the cost of a fault.</summary>
internal static class LabelLeaks
{
    /// <summary>The fewest rows in a group whose labels do not agree by chance.</summary>
    private const int MinimumRows = 10;

    /// <summary>The share of the errors of guessing that a column may leave.</summary>
    private const double ErrorShare = 0.02;

    public static bool IsLeak(InputColumn column, byte[] labels, int classCount)
    {
        // Of a measurement, only a gap or a zero may be telling.
        var maximumGroups = Math.Min(InputColumn.MaximumCategories, labels.Length / MinimumRows);
        var isMeasurement = column.Values.Distinct().Skip(maximumGroups).Any();
        var groups = new Dictionary<double, int[]>();
        var ranges = new (double Low, double High)?[classCount];
        foreach (var (value, label) in column.Values.Zip(labels))
        {
            var group = isMeasurement && Math.Abs(value) > 0 ? 1 : value;
            (groups.GetValueOrDefault(group) ?? (groups[group] = new int[classCount]))[label]++;
            var (low, high) = ranges[label] ?? (value, value);
            ranges[label] = (double.MinNumber(low, value), double.MaxNumber(high, value));
        }

        int[] totals = [.. Enumerable.Range(0, classCount).Select(label => groups.Values.Sum(one => one[label]))];
        var commonest = Array.IndexOf(totals, totals.Max());
        var errors = groups.Values.Sum(counts => counts.Sum() - counts.Max());
        var tellsAll = errors <= ErrorShare * (labels.Length - totals[commonest]);

        var flagsRareClass = groups.Count == 2 && 3 * totals[commonest] > 2 * labels.Length
            && groups.Values.Any(counts => counts.Sum() >= MinimumRows && counts[commonest] == 0);

        var ascending = ranges.Order().ToArray();
        var hasThresholds = ascending.Zip(ascending.Skip(1)).All(pair => pair.First?.High < pair.Second?.Low);
        return tellsAll || flagsRareClass || hasThresholds;
    }
}
