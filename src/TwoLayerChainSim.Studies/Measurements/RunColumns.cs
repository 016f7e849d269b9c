using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>
/// The columns that several CSV files of a result folder share. Each factory takes a function that reads the value from
/// a row.
/// </summary>
internal static class RunColumns
{
    /// <summary>
    /// Returns the column of run ids. Runs with the same configuration, scheme, swept values and replication have the
    /// same id.
    /// </summary>
    public static Column<TRow> RunId<TRow>(Func<TRow, RunKey> run) => new(
        "run_id", "string", "id of the run: same configuration, scheme, swept values and replication, same id",
        row => run(row).RunId);

    public static Column<TRow> Replication<TRow>(Func<TRow, RunKey> run) => new(
        "replication", "integer",
        "index of the replication, from 0; schemes of one replication share their random streams",
        row => run(row).Replication);

    /// <summary>Returns the columns that identify a point of a study: the scheme, then the swept keys.</summary>
    /// <remarks>
    /// A swept column usually holds a key's value without its unit. It may instead hold a label for the purpose of the
    /// run, such as a what-if. It is empty for a run to which it does not apply ("where nothing is to say").
    /// </remarks>
    public static IEnumerable<Column<TRow>> Point<TRow>(
        IEnumerable<string> sweptKeys, Func<TRow, string> scheme, Func<TRow, string, string> valueOf) =>
        sweptKeys
            .Select(key => new Column<TRow>(
                key, "string",
                "swept key of the scenario in its unit, or what the run was made for; empty where nothing is to say",
                row => valueOf(row, key)))
            .Prepend(new("scheme", "string", "name of the scheme", row => scheme(row)));

    public static Column<TRow> Task<TRow>(Func<TRow, string> task) =>
        new("task", "string", "name of the learning task; empty for all tasks together", row => task(row));

    /// <summary>Returns the column of episode numbers. It is empty for a value that describes the whole run.</summary>
    public static Column<TRow> Episode<TRow>(Func<TRow, int?> episode) =>
        new("episode", "integer", "episode; empty for a number of the whole run", row => episode(row));

    /// <summary>Returns the columns of the metric's name and unit.</summary>
    public static IEnumerable<Column<TRow>> Metric<TRow>(Func<TRow, Model.Schemes.Metric> metric) =>
    [
        new("metric", "string", "what was measured", row => metric(row).Name),
        new("unit", "string", "unit of the value; 1 for a number without dimension", row => metric(row).Unit),
    ];

    /// <summary>Extracts the swept keys from a file's header. They lie between two groups of fixed columns.</summary>
    /// <param name="header">The column names.</param>
    /// <param name="before">The number of columns before the swept keys.</param>
    /// <param name="columns">A function that returns the file's columns for given swept keys.</param>
    /// <exception cref="FormatException">The header does not have the expected columns.</exception>
    public static string[] SweptKeys<TRow>(
        string[] header, int before, Func<string[], IReadOnlyList<Column<TRow>>> columns)
    {
        // Without swept keys, the function returns only the fixed columns.
        var own = columns([]);
        var after = own.Count - before;
        var names = header[..(Array.LastIndexOf(header, own[^1].Name) + 1)]; // Empty columns may follow.
        string[] sweptKeys = [.. names.Skip(before).SkipLast(after)];
        return names.SequenceEqual(columns(sweptKeys).Select(column => column.Name))
            ? sweptKeys
            : throw new FormatException($"'{string.Join(',', header)}' are not the columns of this file");
    }

    /// <summary>
    /// Reads the swept values of a CSV line. An empty table cell means that the run does not sweep that key.
    /// </summary>
    public static SweptValue[] Read(IEnumerable<string> sweptKeys, IEnumerable<string> cells) =>
        [.. sweptKeys.Zip(cells, (key, cell) => new SweptValue(key, cell)).Where(swept => swept.Value.Length > 0)];
}
