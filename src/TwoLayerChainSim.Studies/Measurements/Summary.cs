using TwoLayerChainSim.Model.Schemes.Episodes.Privacy;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>A row of summary.csv: one metric of one scheme at one point of the sweep, over the replications.</summary>
/// <param name="Task">Name of the learning task; empty for all tasks together.</param>
/// <param name="Episode">The episode, from 0; null for a value that describes a whole run.</param>
/// <param name="Estimate">The mean and its confidence interval, over the replications that have a value.</param>
/// <param name="Planned">The number of planned replications, with or without a value.</param>
internal sealed record SummaryRow(
    string Scheme, IReadOnlyList<SweptValue> Swept, string Task, Metric Metric, int? Episode, Estimate Estimate,
    int Planned)
{
    /// <summary>
    /// The number of replications without a value, because they failed, were interrupted or did not measure this
    /// metric. If it is above 0, the mean covers only the other replications and may be biased.
    /// </summary>
    public int Censored => Planned - Estimate.Count;

    /// <summary>Median over the replications; see <see cref="TargetTimes.Median"/> for times to an accuracy.</summary>
    public double? Median { get; init; }

    /// <summary>The status of the row's point. Reports add it; the file does not have it.</summary>
    public DesignStatus Status { get; init; }

    /// <summary>The score that judges learning in the row's study.</summary>
    public LearningScore Score { get; init; } = LearningScore.Plain;

    /// <summary>True for a value from one run. The metric "completed" does not count: failed runs have it.</summary>
    public bool IsOfOneRun => Metric != Metrics.Completed && Estimate.Count == 1;

    /// <summary>Returns the value of a swept key, or an empty text if this row does not sweep it.</summary>
    public string GetSweptValue(string key) => Swept.FirstOrDefault(swept => swept.Key == key).Value ?? string.Empty;
}

/// <summary>The aggregation of metrics.csv into summary.csv.</summary>
internal static class Summary
{
    /// <summary>Returns one row per (scheme, swept values, task, metric, episode), in table order.</summary>
    public static IReadOnlyList<SummaryRow> Compute(MetricTable table) => [.. Compute(table.Rows)];

    /// <summary>Summarises rows that come in table order, with only one point in memory at a time.</summary>
    public static IEnumerable<SummaryRow> Compute(IEnumerable<MetricRow> rows)
    {
        RunKey? firstRunOfPoint = null;
        PointNumbers? point = null; // Collects the measurements of the current point.
        foreach (var row in rows)
        {
            if (firstRunOfPoint is null || !AreAtOnePoint(firstRunOfPoint, row.Run))
            {
                foreach (var summary in point?.Summarise() ?? [])
                {
                    yield return summary;
                }

                firstRunOfPoint = row.Run;
                point = new PointNumbers(row.Run);
            }

            point!.Add(row);
        }

        foreach (var summary in point?.Summarise() ?? [])
        {
            yield return summary;
        }
    }

    private static bool AreAtOnePoint(RunKey one, RunKey other) =>
        ReferenceEquals(one, other) || (one.Scheme == other.Scheme && one.Swept.SequenceEqual(other.Swept));
}

/// <summary>The format of summary.csv, which has the statistics of each metric over the replications.</summary>
internal static class SummaryCsv
{
    /// <summary>Returns the columns.</summary>
    public static IReadOnlyList<Column<SummaryRow>> Columns(IReadOnlyList<string> sweptKeys) =>
    [
        .. RunColumns.Point<SummaryRow>(sweptKeys, row => row.Scheme, (row, key) => row.GetSweptValue(key)),
        RunColumns.Task<SummaryRow>(row => row.Task),
        .. RunColumns.Metric<SummaryRow>(row => row.Metric),
        RunColumns.Episode<SummaryRow>(row => row.Episode),
        new("n", "integer", "replications used", row => row.Estimate.Count),
        new("mean", "number", "mean over the replications, in the unit of the same row", row => row.Estimate.Mean),
        new("sd", "number", "sample standard deviation, in the unit of the same row; empty for n < 2",
            row => row.Estimate.StandardDeviation),

        new("ci95_low", "number",
            "lower end of the 95 % confidence interval (Student t; Clopper-Pearson for 'completed')",
            row => row.Estimate.Low),
        new("ci95_high", "number",
            "upper end of the 95 % confidence interval (Student t; Clopper-Pearson for 'completed')",
            row => row.Estimate.High),
        new("planned", "integer", "replications planned: n + censored", row => row.Planned),
        new("censored", "integer", "replications without a value; above 0 the mean is over the survivors only", row =>
            row.Censored),

        new("p50", "number",
            "median over the replications, in the unit of the same row; of a time to an accuracy censored ones count "
                + "as the longest, and it is empty when they are the median", row => row.Median),
    ];

    /// <summary>Reads the rows lazily.</summary>
    /// <exception cref="FormatException">The text is not a summary table.</exception>
    public static IEnumerable<SummaryRow> Read(Stream text)
    {
        string[]? sweptKeys = null;
        foreach (var cells in Csv.Read(text))
        {
            if (sweptKeys is null)
            {
                sweptKeys = RunColumns.SweptKeys(cells, before: 1, Columns);
            }
            else
            {
                yield return ReadRow(cells, sweptKeys);
            }
        }
    }

    /// <summary>
    /// Reads only the rows that reports need. For each point, these are the rows that describe a whole run and the rows
    /// of the last episode. For accuracy and backdoor success, the rows of every episode are kept.
    /// </summary>
    /// <remarks>The first row that rests on one run is kept too, so that the report can warn of it.</remarks>
    public static IReadOnlyList<SummaryRow> ReadForReport(Stream text)
    {
        // Each row keeps its index, so that the file's order can be restored at the end.
        var kept = new List<(int Index, SummaryRow Row)>();

        var last = new LastRows<(int Index, SummaryRow Row)>(entry => ToMeasurement(entry.Row));
        var hasSingleRun = false;
        SummaryRow? previous = null;
        foreach (var (index, row) in Read(text).Index())
        {
            var startsNewPoint = previous is not null
                && !(previous.Scheme == row.Scheme && previous.Swept.SequenceEqual(row.Swept));
            if (startsNewPoint)
            {
                kept.AddRange(last.Take());
            }

            previous = row;
            var isFirstMatch = row.IsOfOneRun && !hasSingleRun;
            hasSingleRun |= isFirstMatch;
            var isReadByEpisode = LearningScore.IsScore(row.Metric) || SiteMetrics.IsMeanScore(row.Metric)
                || row.Metric == Metrics.BackdoorSuccess || row.Metric == PrivacyMetrics.LabelLeak;
            if (isFirstMatch || (isReadByEpisode && row.Episode is not null))
            {
                kept.Add((index, row));
            }
            else
            {
                last.Add((index, row));
            }
        }

        return [.. kept.Concat(last.Take()).OrderBy(row => row.Index).Select(row => row.Row)];
    }

    private static Measurement ToMeasurement(SummaryRow row) =>
        new(row.Metric, row.Estimate.Mean, row.Episode, row.Task);

    private static SummaryRow ReadRow(string[] cells, string[] sweptKeys)
    {
        // The cells after the swept keys: task, metric, unit, episode, n, mean, sd, low, high, planned, censored, p50.
        var after = cells[(1 + sweptKeys.Length)..];
        var estimate = new Estimate(
            Count: CsvNumbers.ReadWhole(after[4])!.Value,
            Mean: CsvNumbers.Read(after[5]),
            StandardDeviation: CsvNumbers.Read(after[6]),
            Low: CsvNumbers.Read(after[7]),
            High: CsvNumbers.Read(after[8]));
        return new SummaryRow(
            Scheme: cells[0],
            Swept: RunColumns.Read(sweptKeys, cells.Skip(1)),
            Task: after[0],
            Metric: MetricCatalog.Find(after[1]),
            Episode: CsvNumbers.ReadWhole(after[3]),
            estimate,
            Planned: CsvNumbers.ReadWhole(after[9])!.Value)
        {
            Median = CsvNumbers.Read(after[11]),
        };
    }
}
