using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>A CSV file of a result folder.</summary>
/// <param name="PrimaryKey">The columns that together are different in every row.</param>
internal sealed record TableDescription(
    WrittenFile File, string Title, IReadOnlyList<Column> Columns, IReadOnlyList<string> PrimaryKey)
{
    /// <summary>Writes a table, which may be long.</summary>
    public static TableDescription Write<TRow>(
        ResultFolder folder, string path, string title, IReadOnlyList<Column<TRow>> columns, IEnumerable<TRow> rows,
        params IReadOnlyList<string> primaryKey) =>
        new(folder.Write(path, text => Csv.Write(text, columns, rows)), title, columns, primaryKey);
}

/// <summary>datapackage.json: every column of every CSV file (Frictionless Data Package 1.0, Table Schema).</summary>
internal static partial class DataPackage
{
    public const string FileName = "datapackage.json";

    public static string Write(string scenario, IReadOnlyList<TableDescription> tables, IEnumerable<Metric> metrics) =>
        ResultJson.Write(new
        {
            profile = "tabular-data-package",
            name = NameOf(scenario),
            resources = tables.Zip(NamesOf(tables), Resource),
            metrics = metrics.Distinct().OrderBy(metric => metric.Name, StringComparer.Ordinal).Select(metric => new
            {
                name = metric.Name,
                unit = metric.Unit,
                description = metric is Metric<EpisodeReport> { HasMean: true }
                    ? $"{metric.Meaning} Rows without episode have the mean over the episodes of a run."
                    : metric.Meaning,
            }),
        });

    /// <summary>A name for each table: that of its file, with the folder where another folder has such a file too.</summary>
    private static IEnumerable<string> NamesOf(IReadOnlyList<TableDescription> tables)
    {
        string[] names = [.. tables.Select(table => NameOf(Path.GetFileNameWithoutExtension(table.File.Path)))];
        return names.Zip(tables, (name, table) =>
            names.Count(other => other == name) == 1 ? name : NameOf(Path.ChangeExtension(table.File.Path, null)));
    }

    /// <summary>A name as packages have it: lower case, without blanks and other characters.</summary>
    private static string NameOf(string text) => Others().Replace(text.ToLowerInvariant(), "-");

    [GeneratedRegex("[^a-z0-9._-]")]
    private static partial Regex Others();

    private static object Resource(TableDescription table, string name) => new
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
