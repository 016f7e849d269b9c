using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Studies.Tables;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The text that shows a reviewer what a command answered and wrote.</summary>
/// <remarks>
/// Numbers are means with five digits. Nearly any change of the model moves one, and its line names the metric.
/// </remarks>
internal static class Snapshot
{
    private const int LineWidth = 120;

    /// <param name="folder">The result folder; null if the command writes none.</param>
    /// <param name="events">The simulated events, including those of runs that are not stored.</param>
    public static string Write(SampleStudy study, CliResult result, string? folder, long events)
    {
        var words = study.Command.Concat(study.Input).Select(word => word.Contains(' ') ? $"'{word}'" : word);
        var text = new StringBuilder($"$ twolayerchain {string.Join(' ', words)}\n{result.Out}");
        var messages = result.Error.Split('\n').Where(line => Regex.IsMatch(line, "(warning|error): "));
        text.AppendJoin("", messages.Select(line => $"{line}\n")).Append(
            CultureInfo.InvariantCulture, $"exit code {result.ExitCode}\n");
        text.Append(CultureInfo.InvariantCulture, $"work: {CountRuns(folder)} stored runs, {events} events\n");
        if (folder is not null)
        {
            DescribeFolder(folder, text);
        }

        var withoutPaths = study.Input.Aggregate(
            text.ToString(), (all, word) => all.Replace(SampleStudy.Resolve(word), word, StringComparison.Ordinal));
        withoutPaths = Regex.Replace(withoutPaths, @"(Try it: .*?twolayerchain \w+ ).*[/\\](.*\.yaml)'?", "$1$2");
        return Regex.Replace(withoutPaths, "^Report: .*", "Report: report.html", RegexOptions.Multiline);
    }

    private static int CountRuns(string? folder)
    {
        var path = Path.Combine(folder ?? "", "metrics.csv");
        return folder is not null && File.Exists(path) ? ReadTable(path).Rows.CountBy(row => row["run_id"]).Count() : 0;
    }

    private static void DescribeFolder(string folder, StringBuilder text)
    {
        var files = ResultFolderCheck.Hashes(folder).Keys;
        var figures = files.Where(file => file.StartsWith("figures/", StringComparison.Ordinal)).ToArray();
        text.Append('\n').Append(Wrap("files:", files.Except(figures)));
        text.Append(Wrap("figures:", figures.Select(figure => Path.GetFileNameWithoutExtension(figure)).Distinct()));
        foreach (var file in files.Where(file => Regex.IsMatch(file, @"^[^/]*\.csv$") && file != "table.csv"))
        {
            var (columns, rows) = ReadTable(Path.Combine(folder, file));
            var means = columns.Select(column => Mean(rows, column) is { } mean ? $"{column}={mean}" : column);
            text.Append(Wrap($"{file} ({rows.Count} rows):", file is "metrics.csv" or "summary.csv" ? columns : means));
            if (file == "metrics.csv")
            {
                DescribeMetrics(rows, text);
            }
        }
    }

    /// <summary>Appends a table with the mean of each metric for each scheme, except zeros and details.</summary>
    private static void DescribeMetrics(List<Dictionary<string, string>> rows, StringBuilder text)
    {
        string[] schemes = [.. rows.Select(row => row["scheme"]).Distinct()];
        AppendRow("", schemes);
        foreach (var metric in rows.GroupBy(row => row["metric"]).OrderBy(group => group.Key, StringComparer.Ordinal))
        {
            var byScheme = metric.ToLookup(row => row["scheme"]);
            string[] means = [.. schemes.Select(scheme => Mean(byScheme[scheme], "value") ?? "-")];
            if (means.Any(mean => mean is not ("0" or "-")) && !Regex.IsMatch(metric.Key, "^(recall|setup_delay)_"))
            {
                AppendRow(metric.Key, means);
            }
        }

        void AppendRow(string name, IEnumerable<string> cells) => text
            .Append(CultureInfo.InvariantCulture, $"    {name,-28}")
            .AppendJoin(' ', cells.Zip(schemes, (cell, scheme) => cell.PadLeft(Math.Max(10, scheme.Length))))
            .Append('\n');
    }

    /// <summary>Returns the mean of a column's filled cells; null unless all of them are numbers.</summary>
    private static string? Mean(IEnumerable<Dictionary<string, string>> rows, string column)
    {
        double?[] numbers =
        [
            .. rows.Select(row => row[column]).Where(cell => cell.Length > 0)
                .Select(cell => double.TryParse(cell, CultureInfo.InvariantCulture, out var n) ? n : (double?)null),
        ];
        var isNumeric = column != "run_id" && !numbers.Contains(null);
        return isNumeric ? numbers.Average()?.ToString("G5", CultureInfo.InvariantCulture) : null;
    }

    public static (string[] Columns, List<Dictionary<string, string>> Rows) ReadTable(string path)
    {
        using var file = File.OpenRead(path);
        string[][] lines = [.. Csv.Read(file)];
        return (lines[0], [.. lines.Skip(1).Select(cells => lines[0].Zip(cells).ToDictionary())]);
    }

    private static string Wrap(string heading, IEnumerable<string> words)
    {
        List<string> lines = [heading];
        foreach (var word in words)
        {
            if (lines[^1].Length + word.Length >= LineWidth)
            {
                lines.Add(" ");
            }

            lines[^1] += $" {word}";
        }

        return string.Join('\n', lines) + "\n";
    }
}
