using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>The format of metrics.csv: one measurement per row, with the columns that identify its run.</summary>
internal static class MetricCsv
{
    private const int ColumnsBeforeSwept = 3;

    /// <summary>Returns the columns, with one for each key that the study varies.</summary>
    public static IReadOnlyList<Column<MetricRow>> Columns(IReadOnlyList<string> sweptKeys) =>
    [
        RunColumns.RunId<MetricRow>(row => row.Run),
        new("scenario", "string", "name of the scenario", row => row.Run.Scenario),
        .. RunColumns.Point<MetricRow>(sweptKeys, row => row.Run.Scheme, (row, key) => row.Run.GetSweptValue(key)),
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
        var sweptKeys = Read(text, rows.Add);
        return new MetricTable(sweptKeys, rows);
    }

    /// <summary>
    /// Reads only the rows that reports need, so the file may be larger than memory. It keeps the rows without an
    /// episode, which describe a whole run. It also keeps the last episode's row of each metric (see
    /// <see cref="LastRows{TRow}"/>) and all delays, and adds the means over episodes that the file lacks.
    /// </summary>
    /// <exception cref="FormatException">The text is not a metrics table.</exception>
    public static MetricTable ReadLast(Stream text) => KeepLast(take => Read(text, take));

    /// <summary>Reduces rows as <see cref="ReadLast"/> does.</summary>
    /// <param name="read">Passes each row to a callback, and returns the swept keys.</param>
    public static MetricTable KeepLast(Func<Action<MetricRow>, IReadOnlyList<string>> read)
    {
        var rows = new List<MetricRow>();
        var last = new LastRows<MetricRow>(row => row.Measurement);
        var sums = new Dictionary<(Metric Metric, string Task), (double Sum, int Count)>();
        RunKey? run = null;
        var sweptKeys = read(row =>
        {
            if (row.Run != run)
            {
                EndRun();
                run = row.Run;
            }

            if (row.Measurement is { Episode: not null, Value: { } value, Task: var task, Metric: var metric }
                && metric is Metric<EpisodeReport> { Summary: RunSummary.Mean, HasMean: false })
            {
                var (sum, count) = sums.GetValueOrDefault((metric, task));
                sums[(metric, task)] = (sum + value, count + 1);
            }

            // Reports show the median delay over all episodes, so every delay row is kept.
            if (row.Measurement.Metric == Metrics.Delay)
            {
                rows.Add(row);
            }
            else
            {
                last.Add(row);
            }
        });
        EndRun();
        return new MetricTable(sweptKeys, rows);

        void EndRun()
        {
            rows.AddRange(last.Take());
            foreach (var ((metric, task), (sum, count)) in sums)
            {
                rows.Add(new MetricRow(run!, new Measurement(metric, sum / count, Task: task)));
            }

            sums.Clear();
        }
    }

    private static string[] Read(Stream text, Action<MetricRow> take)
    {
        using var lines = Csv.Read(text).GetEnumerator();
        lines.MoveNext();
        var sweptKeys = RunColumns.SweptKeys(lines.Current, ColumnsBeforeSwept, Columns);
        RunKey? run = null;
        while (lines.MoveNext())
        {
            var fields = lines.Current;

            // The rows of a run are consecutive, so they share one RunKey. The first field is the run id.
            run = run?.RunId == fields[0] ? run : ReadRun(fields, sweptKeys);
            take(new MetricRow(run, ReadMeasurement(fields.AsSpan(ColumnsBeforeSwept + sweptKeys.Length))));
        }

        return sweptKeys;
    }

    private static RunKey ReadRun(string[] fields, string[] sweptKeys)
    {
        var afterSwept = ColumnsBeforeSwept + sweptKeys.Length;
        var run = new RunKey(
            scenario: fields[1],
            scheme: fields[2],
            swept: RunColumns.Read(sweptKeys, fields.Skip(ColumnsBeforeSwept)),
            replication: int.Parse(fields[afterSwept + 1], CultureInfo.InvariantCulture),
            seed: ulong.Parse(fields[afterSwept + 2], CultureInfo.InvariantCulture))
        {
            // The run id begins with a hash of the scenario's settings, which has no column of its own.
            Configuration = RunKey.GetConfiguration(fields[0]),
        };

        // The id is a hash of the other columns, so a mismatch reveals a damaged row.
        return run.RunId == fields[0]
            ? run
            : throw new FormatException($"run_id {fields[0]} does not belong to its row (expected {run.RunId})");
    }

    /// <param name="fields">
    /// The fields after the swept keys: task, replication, seed, episode, metric, unit, value.
    /// </param>
    private static Measurement ReadMeasurement(ReadOnlySpan<string> fields) => new(
        Metric: MetricCatalog.Find(fields[4]),
        Value: CsvNumbers.Read(fields[6]),
        Episode: CsvNumbers.ReadWhole(fields[3]),
        Task: fields[0]);
}
