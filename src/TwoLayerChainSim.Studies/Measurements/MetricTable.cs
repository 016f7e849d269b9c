using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>A row of metrics.csv: one number and the run it belongs to.</summary>
internal sealed record MetricRow
{
    /// <summary>Creates a row and checks that reading it back from the CSV file will give the same row.</summary>
    public MetricRow(RunKey run, Measurement measurement)
    {
        var (metric, value, episode, task) = measurement;
        Require.That(
            value is null || double.IsFinite(value.Value),
            $"{metric.Name} of {run.Scheme}, replication {run.Replication} is {value}, not a finite number");
        Require.That(episode is null or >= 0, $"episode {episode} of {metric.Name} is negative");
        Require.That(task.Length == 0 || NameRule.IsName(task), $"task '{task}' of {metric.Name} is not a name");
        Run = run;
        Measurement = measurement;
    }

    public RunKey Run { get; }

    public Measurement Measurement { get; }

    /// <summary>The status of the row's point. Reports add it; the file does not have it.</summary>
    public DesignStatus Status { get; init; }

    /// <inheritdoc cref="DesignResult.MaxGainByExclusion"/>
    public double MaxGainByExclusion { get; init; } = double.PositiveInfinity;
}

/// <summary>
/// The rows of metrics.csv in the order of <see cref="RowOrder"/>. Run, task, episode and metric together identify a
/// row.
/// </summary>
internal sealed class MetricTable
{
    private ILookup<string, MetricRow>? _byMetric;

    /// <summary>Sorts the rows and checks that no measurement is listed twice.</summary>
    public MetricTable(IReadOnlyList<string> sweptKeys, IEnumerable<MetricRow> rows)
    {
        SweptKeys = [.. sweptKeys];
        var runs = rows.GroupBy(row => row.Run).ToArray();
        foreach (var run in runs)
        {
            var unknownKey = run.Key.Swept.Select(swept => swept.Key).FirstOrDefault(key => !SweptKeys.Contains(key));
            Require.That(unknownKey is null, $"swept key {unknownKey} of run {run.Key.RunId} is not a column");
        }

        Array.Sort(runs, (a, b) => RowOrder.CompareRuns(a.Key, b.Key, SweptKeys));
        Rows = [.. runs.SelectMany(SortRows)];
    }

    public IReadOnlyList<string> SweptKeys { get; }

    /// <summary>
    /// The rows, sorted by <see cref="RowOrder.CompareRuns"/>, then <see cref="RowOrder.CompareMeasurements"/>.
    /// </summary>
    public IReadOnlyList<MetricRow> Rows { get; }

    /// <summary>The score that judges learning in the table's study.</summary>
    public LearningScore Score { get; init; } = LearningScore.Plain;

    /// <summary>Returns the rows of one metric, in table order.</summary>
    public IEnumerable<MetricRow> GetRows(Metric metric) =>
        (_byMetric ??= Rows.ToLookup(row => row.Measurement.Metric.Name))[metric.Name];

    private static MetricRow[] SortRows(IGrouping<RunKey, MetricRow> run)
    {
        MetricRow[] sorted = [.. run];
        Array.Sort(sorted, (a, b) => RowOrder.CompareMeasurements(a.Measurement, b.Measurement));
        for (var i = 1; i < sorted.Length; i++)
        {
            var (metric, _, episode, _) = sorted[i].Measurement;
            Require.That(
                RowOrder.CompareMeasurements(sorted[i - 1].Measurement, sorted[i].Measurement) < 0,
                $"{metric.Name} of {run.Key.Scheme}, replication {run.Key.Replication}, episode {episode} was "
                    + $"measured twice");
        }

        return sorted;
    }
}

/// <summary>
/// The sort orders of the rows in result files. They depend only on the content, never on which run finished first.
/// </summary>
internal static class RowOrder
{
    /// <summary>Compares runs by scheme, swept values in column order, replication and seed.</summary>
    public static int CompareRuns(RunKey a, RunKey b, IReadOnlyList<string> sweptKeys)
    {
        var order = string.CompareOrdinal(a.Scheme, b.Scheme);
        for (var i = 0; order == 0 && i < sweptKeys.Count; i++)
        {
            order = CompareTexts(a.GetSweptValue(sweptKeys[i]), b.GetSweptValue(sweptKeys[i]));
        }

        order = order != 0 ? order : a.Replication.CompareTo(b.Replication);
        return order != 0 ? order : a.Seed.CompareTo(b.Seed);
    }

    /// <summary>Compares the measurements of a run by task, episode (whole-run values first) and metric.</summary>
    public static int CompareMeasurements(Measurement a, Measurement b)
    {
        var order = CompareTexts(a.Task, b.Task);
        order = order != 0 ? order : Nullable.Compare(a.Episode, b.Episode);
        return order != 0 ? order : string.CompareOrdinal(a.Metric.Name, b.Metric.Name);
    }

    /// <summary>
    /// Compares the texts of two table cells: empty texts first, then numbers by value, then names. Ties are broken
    /// ordinally.
    /// </summary>
    public static int CompareTexts(string a, string b)
    {
        if (a == b)
        {
            return 0;
        }

        var order = GetSortValue(a).CompareTo(GetSortValue(b));
        return order != 0 ? order : string.CompareOrdinal(a, b);
    }

    private static double GetSortValue(string text) =>
        text.Length == 0 ? double.NegativeInfinity : CsvNumbers.TryParse(text) ?? double.PositiveInfinity;
}
