using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>metrics.csv, tidy: one number a row, and every row says where it comes from.</summary>
internal static class MetricCsv
{
    private const int ColumnsBeforeSwept = 3;

    public static IReadOnlyList<Column<MetricRow>> Columns(IReadOnlyList<string> sweptKeys) =>
    [
        RunColumns.RunId<MetricRow>(row => row.Run),
        new("scenario", "string", "name of the scenario", row => row.Run.Scenario),
        .. RunColumns.Point<MetricRow>(sweptKeys, row => row.Run.Scheme, (row, key) => row.Run.ValueOf(key)),
        RunColumns.Task<MetricRow>(row => row.Measurement.Task),
        RunColumns.Replication<MetricRow>(row => row.Run),
        new("seed", "integer", "seed of the experiment", row => row.Run.Seed.ToString(CultureInfo.InvariantCulture)),
        RunColumns.Episode<MetricRow>(row => row.Measurement.Episode),
        .. RunColumns.Metric<MetricRow>(row => row.Measurement.Metric),
        new("value", "number", "the measured number, in the unit of the same row; empty when it does not exist",
            row => row.Measurement.Value),
    ];

    /// <exception cref="FormatException">The text is not a metrics table.</exception>
    public static MetricTable Read(Stream text)
    {
        var rows = new List<MetricRow>();
        return new MetricTable(Read(text, rows.Add), rows);
    }

    /// <summary>The rows that reports are made of, of a table that may be longer than memory.</summary>
    /// <exception cref="FormatException">The text is not a metrics table.</exception>
    public static MetricTable ReadLast(Stream text)
    {
        var (rows, last) = (new List<MetricRow>(), new LastRows<MetricRow>(row => row.Measurement));
        RunKey? run = null;
        var sweptKeys = Read(text, row =>
        {
            if (row.Run != run)
            {
                rows.AddRange(last.Take());
                run = row.Run;
            }

            // Of the delays of all episodes reports show the median.
            (row.Measurement.Metric == Metrics.Delay ? rows.Add : (Action<MetricRow>)last.Add)(row);
        });
        rows.AddRange(last.Take());
        return new MetricTable(sweptKeys, rows);
    }

    /// <summary>Reads row by row.</summary>
    /// <returns>The swept keys.</returns>
    private static string[] Read(Stream text, Action<MetricRow> take)
    {
        using var lines = Csv.Read(text).GetEnumerator();
        lines.MoveNext();
        var sweptKeys = RunColumns.SweptKeys(lines.Current, ColumnsBeforeSwept, Columns);
        RunKey? run = null;
        while (lines.MoveNext())
        {
            var cells = lines.Current;
            run = run?.RunId == cells[0] ? run : ReadRun(cells, sweptKeys);
            take(new MetricRow(run, ReadMeasurement(cells.AsSpan(ColumnsBeforeSwept + sweptKeys.Length))));
        }

        return sweptKeys;
    }

    private static RunKey ReadRun(string[] cells, string[] sweptKeys)
    {
        var after = ColumnsBeforeSwept + sweptKeys.Length;
        var run = new RunKey(
            cells[1], cells[2], RunColumns.Read(sweptKeys, cells.Skip(ColumnsBeforeSwept)),
            int.Parse(cells[after + 1], CultureInfo.InvariantCulture),
            ulong.Parse(cells[after + 2], CultureInfo.InvariantCulture))
        {
            Configuration = RunKey.ConfigurationOf(cells[0]),
        };
        return run.RunId == cells[0]
            ? run
            : throw new FormatException($"run_id {cells[0]} does not belong to its row (expected {run.RunId})");
    }

    private static Measurement ReadMeasurement(ReadOnlySpan<string> cells) =>
        new(MetricCatalog.Find(cells[4]), CsvNumbers.Read(cells[6]), CsvNumbers.ReadWhole(cells[3]), cells[0]);
}
