using System.Text.RegularExpressions;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Studies.Storage;

/// <summary>The description of a written CSV file for the data dictionary.</summary>
/// <param name="PrimaryKey">The columns that together identify a row; null if there are none.</param>
internal sealed record TableDescription(
    WrittenFile File, string Title, IReadOnlyList<Column> Columns, IReadOnlyList<string>? PrimaryKey)
{
    /// <summary>Streams a table to a CSV file of the folder and returns its description.</summary>
    public static TableDescription Write<TRow>(
        ResultFolder folder, string path, string title, IReadOnlyList<Column<TRow>> columns, IEnumerable<TRow> rows,
        params IReadOnlyList<string> primaryKey) =>
        new(folder.Write(path, text => Csv.Write(text, columns, rows)), title, columns, primaryKey);
}

/// <summary>
/// The data dictionary datapackage.json, which describes every column of every CSV file (Frictionless Data Package 1.0,
/// Table Schema).
/// </summary>
internal static partial class DataPackage
{
    public const string FileName = "datapackage.json";

    /// <summary>Returns the JSON text, with the schema of each table and the meaning of each metric.</summary>
    /// <param name="scenario">The name of the scenario, after which the package is named.</param>
    public static string Write(string scenario, IReadOnlyList<TableDescription> tables, IEnumerable<Metric> metrics) =>
        ResultJson.Write(new
        {
            profile = "tabular-data-package",
            name = ToPackageName(scenario),
            resources = tables.Zip(NameTables(tables), DescribeResource),
            metrics = metrics.Distinct().OrderBy(metric => metric.Name, StringComparer.Ordinal).Select(metric => new
            {
                name = metric.Name,
                unit = metric.Unit,

                description = metric is Metric<EpisodeReport> { HasMean: true }
                    ? $"{metric.Meaning} Rows without episode have the mean over the episodes of a run."
                    : metric.Meaning,
            }),
        });

    /// <summary>
    /// Returns a unique name for each table: its file name, with the folder added if file names collide.
    /// </summary>
    private static IEnumerable<string> NameTables(IReadOnlyList<TableDescription> tables)
    {
        string[] names = [.. tables.Select(table => ToPackageName(Path.GetFileNameWithoutExtension(table.File.Path)))];
        return names.Zip(tables, (name, table) =>
            names.Count(other => other == name) == 1
                ? name
                : ToPackageName(Path.ChangeExtension(table.File.Path, null)));
    }

    /// <summary>
    /// Converts a text to a valid name in a data package: lower case, with a hyphen in place of any character other
    /// than a letter, a digit, <c>.</c>, <c>_</c> or <c>-</c>.
    /// </summary>
    private static string ToPackageName(string text) => InvalidCharacter().Replace(text.ToLowerInvariant(), "-");

    [GeneratedRegex("[^a-z0-9._-]")]
    private static partial Regex InvalidCharacter();

    private static object DescribeResource(TableDescription table, string name) => new
    {
        profile = "tabular-data-resource",
        name,
        title = table.Title,
        path = table.File.Path,
        format = "csv",
        mediatype = "text/csv",
        encoding = "utf-8",
        bytes = table.File.Bytes,
        hash = $"sha256:{table.File.Sha256}",
        dialect = new { delimiter = ",", lineTerminator = "\n", header = true },
        schema = new { fields = table.Columns, missingValues = new[] { string.Empty }, primaryKey = table.PrimaryKey },
    };
}
