using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>A row of summary.csv: one metric of one scheme at one point of the sweep, over the replications.</summary>
/// <param name="Task">Name of the learning task; empty for all tasks together.</param>
/// <param name="Episode">Episode, from 0; null for a number of the whole run.</param>
/// <param name="Estimate">Mean and interval over the replications that were used.</param>
/// <param name="Planned">Number of replications that were planned: used plus censored.</param>
internal sealed record SummaryRow(
    string Scheme, IReadOnlyList<SweptValue> Swept, string Task, Metric Metric, int? Episode, Estimate Estimate, int Planned)
{
    /// <summary>
    /// Replications whose value is missing: failed, interrupted or without this number. When it is above 0 the mean is over
    /// the survivors only and must be read with care.
    /// </summary>
    public int Censored => Planned - Estimate.Count;

    /// <summary>Median over the replications; see <see cref="TargetTimes.Median"/> for times to an accuracy.</summary>
    public double? Median { get; init; }

    /// <summary>Value of a swept key, or an empty text when this row does not sweep it.</summary>
    public string ValueOf(string key) => Swept.FirstOrDefault(swept => swept.Key == key).Value ?? string.Empty;
}

/// <summary>Condenses metrics.csv into summary.csv.</summary>
internal static class Summary
{
    /// <summary>One row per (scheme, swept values, task, metric, episode), in the order of the table.</summary>
    public static IReadOnlyList<SummaryRow> Of(MetricTable table) => [.. Of(table.Rows)];

    /// <summary>The same of rows in the order of the table, of which only those of one point of the study are in memory.</summary>
    public static IEnumerable<SummaryRow> Of(IEnumerable<MetricRow> rows)
    {
        (RunKey Run, PointNumbers Numbers)? point = null;
        foreach (var row in rows)
        {
            if (point is not { } last || !AreAtOnePoint(last.Run, row.Run))
            {
                foreach (var summary in point?.Numbers.Summarise() ?? [])
                {
                    yield return summary;
                }

                point = new(row.Run, new PointNumbers(row.Run));
            }

            point.Value.Numbers.Add(row);
        }

        foreach (var summary in point?.Numbers.Summarise() ?? [])
        {
            yield return summary;
        }
    }

    private static bool AreAtOnePoint(RunKey one, RunKey other) =>
        ReferenceEquals(one, other) || (one.Scheme == other.Scheme && one.Swept.SequenceEqual(other.Swept));
}

/// <summary>summary.csv: each metric over the replications; planned = n + censored in every row.</summary>
internal static class SummaryCsv
{
    public static IReadOnlyList<Column<SummaryRow>> Columns(IReadOnlyList<string> sweptKeys) =>
    [
        .. RunColumns.Point<SummaryRow>(sweptKeys, row => row.Scheme, (row, key) => row.ValueOf(key)),
        RunColumns.Task<SummaryRow>(row => row.Task),
        .. RunColumns.Metric<SummaryRow>(row => row.Metric),
        RunColumns.Episode<SummaryRow>(row => row.Episode),
        new("n", "integer", "replications used", row => row.Estimate.Count),
        new("mean", "number", "mean over the replications, in the unit of the same row", row => row.Estimate.Mean),
        new("sd", "number", "sample standard deviation, in the unit of the same row; empty for n < 2",
            row => row.Estimate.StandardDeviation),
        new("ci95_low", "number", "lower end of the 95 % confidence interval (Student t; Clopper-Pearson for 'completed')",
            row => row.Estimate.Low),
        new("ci95_high", "number", "upper end of the 95 % confidence interval (Student t; Clopper-Pearson for 'completed')",
            row => row.Estimate.High),
        new("planned", "integer", "replications planned: n + censored", row => row.Planned),
        new("censored", "integer", "replications without a value; above 0 the mean is over the survivors only", row => row.Censored),
        new("p50", "number", "median over the replications, in the unit of the same row; of a time to an accuracy censored ones count "
            + "as the longest, and it is empty when they are the median", row => row.Median),
    ];

    /// <summary>Reads the rows one after the other.</summary>
    /// <exception cref="FormatException">The text is not a summary table.</exception>
    public static IEnumerable<SummaryRow> Read(Stream text)
    {
        string[]? sweptKeys = null;
        foreach (var cells in Csv.Read(text))
        {
            if (sweptKeys is null)
            {
                sweptKeys = RunColumns.SweptKeys(cells, 1, Columns);
            }
            else
            {
                yield return ReadRow(cells, sweptKeys);
            }
        }
    }

    /// <summary>The rows that reports show: of each point the last ones, all of the accuracy, and the first of few runs.</summary>
    /// <param name="fewReplications">Counts of which the report has something to say when they occur, each a test of its own.</param>
    public static IReadOnlyList<SummaryRow> ReadForReport(Stream text, params IReadOnlyList<Func<int, bool>> fewReplications)
    {
        var (shown, last) = (new List<(int Place, SummaryRow Row)>(), new LastRows<(int Place, SummaryRow Row)>(row => NumberOf(row.Row)));
        var unseen = fewReplications.ToList();
        SummaryRow? before = null;
        foreach (var (place, row) in Read(text).Index())
        {
            if (before is not null && !(before.Scheme == row.Scheme && before.Swept.SequenceEqual(row.Swept)))
            {
                shown.AddRange(last.Take());
            }

            before = row;
            if (unseen.RemoveAll(test => row.Metric != Metrics.Completed && test(row.Estimate.Count)) > 0
                || (row.Metric == Metrics.Accuracy && row.Episode is not null))
            {
                shown.Add((place, row));
            }
            else
            {
                last.Add((place, row));
            }
        }

        return [.. shown.Concat(last.Take()).OrderBy(row => row.Place).Select(row => row.Row)];
    }

    private static Measurement NumberOf(SummaryRow row) => new(row.Metric, row.Estimate.Mean, row.Episode, row.Task);

    private static SummaryRow ReadRow(string[] cells, string[] sweptKeys)
    {
        var after = cells[(1 + sweptKeys.Length)..];
        double?[] numbers = [.. after[5..9].Select(CsvNumbers.Read)];
        return new SummaryRow(
            cells[0], RunColumns.Read(sweptKeys, cells.Skip(1)), after[0], MetricCatalog.Find(after[1]), CsvNumbers.ReadWhole(after[3]),
            new Estimate(CsvNumbers.ReadWhole(after[4])!.Value, numbers[0], numbers[1], numbers[2], numbers[3]),
            CsvNumbers.ReadWhole(after[9])!.Value)
        {
            Median = CsvNumbers.Read(after[11]),
        };
    }
}
