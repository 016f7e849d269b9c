using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Tables;
using static TwoLayerChainSim.Tests.Manual.ReferencePage;

namespace TwoLayerChainSim.Tests.Manual;

/// <summary>A result folder, and the command that wrote it.</summary>
internal sealed record SampleFolder(string Command, string Path);

/// <summary>The generator of result-files.md, from sample result folders and their datapackage.json.</summary>
internal static class ResultFileReference
{
    /// <summary>The content of each file and subfolder, in the order of the page.</summary>
    private static readonly (string Name, string Content)[] Files =
    [
        ("report.html", "the answer, figures, tables and episode player; works offline"),
        ("figures/", "each figure as SVG, PNG and pgfplots, with the CSV file that the LaTeX file reads"),
        ("table.csv", "[the whole table of the answer](#tables-and-figures), if it has one"),
        ("table.md", "the same in Markdown"),
        ("table.tex", "the same as a LaTeX `tabular`"),
        ("config.yaml",
            "the scenario that [gives these results again](../guides/results.md); values that the command derives are "
            + "comments"),
        ("manifest.json", "the status, the failed runs and the hash of each file"),
        ("timing.json",
            "when, where and on which [engine](../evidence/speed.md#engines) the study ran, and the hashes of its PNG "
            + "files; the only file that differs between repeats"),
        ("datapackage.json",
            "the meaning, type and unit of every metric and column (a Frictionless Data Package), except those of "
            + "`points.csv` and `results.csv`"),
        ("metrics.csv", "one measured number per row; see [the metrics](metrics.md)"),
        ("summary.csv", "means and 95 % intervals, cut to what the metric can be"),
        ("verdicts.csv", "whether each ledger was safe and live; of `reproduce`, the verdict on each claim"),
        ("devices.csv", "[each device in each episode](../model/incentives.md#see-every-device)"),
        ("blocks.csv", "[the decided blocks](ledger.md) of the first replication, if the design has a chain"),
        ("entries.csv", "their updates, anchors, opinions and payments"),
        ("site-loads.csv", "[each site's shard, traffic and storage](../guides/results.md#loads-of-sites-and-links)"),
        ("link-loads.csv", "[each link's traffic](../guides/results.md#loads-of-sites-and-links), the busiest first"),
        ("rules.log", "[what your rules printed](../extending/device-rules.md#output-and-errors), if anything"),
        ("scores.csv", "each design's accuracy and time to a target accuracy, if runs train"),
        ("variants.csv", "the keys that each named variant sets, if there are variants"),
        ("what-if.csv", "the means under each what-if, if there are what-ifs"),
        ("assumptions.csv", "one row per changed setting"),
        ("worlds.csv", "one row per drawn world, in which several settings change at once"),
        ("attacks/", "a scenario for each break in `limits.csv`, with which `run` repeats it"),
        ("limits.csv", "of a plain stress test: the fewest devices and sites that break each design"),
        ("breaking-points.csv", "of the attack suite: the share of attackers that breaks each design"),
        ("break-probabilities.csv", "of the attack suite: how many runs broke at each share"),
        ("without-attack.csv", "of the attack suite: each design's accuracy and delay without attackers"),
        ("plan.csv", "each candidate configuration, and whether it meets the targets"),
        ("capacity.csv", "the delay for several numbers of devices, if `plan` seeks the most"),
        ("shards.csv", "delay, throughput and safety for each number of shards"),
        ("growth.csv", "the advice for each listed number of sites or devices"),
        ("changes.csv", "the changes that were tried, and whether each meets the deadline"),
        ("calibration.csv", "each measurement beside its simulated value"),
        ("calibrated.yaml", "the scenario with the fitted constants"),
        ("recommended.yaml", "the advice of `plan` as a short scenario; `recommended-*.yaml` for a list of sizes"),
        ("closest.yaml", "in its place, the fastest deployment if none meets the deadline"),
        ("upgraded.yaml", "the same with an upgrade of the links that are its bottleneck"),
        ("worst-link.yaml", "the same without the link whose loss hurts most"),
        ("worst-site.yaml", "the same without the site whose loss hurts most"),
        ("inputs/", "copies of the input files that these scenarios name"),
        ("points.csv", "the points of all reproduced figures, with their means and 95 % intervals"),
        ("verdicts.md", "the verdicts in the form of [the record of claims](../reproduce.md)"),
        ("results.csv", "the outcome of the game; the columns depend on its kind"),
    ];

    /// <summary>The writers of the files that no sample has, because the samples need no Python or network.</summary>
    private static readonly Dictionary<string, string> Unsampled = new()
    {
        ["rules.log"] = "studies with rules in Python",
        ["growth.csv"] = "`plan` with a list of sites or devices",
        ["closest.yaml"] = "`plan`",
        ["upgraded.yaml"] = "`plan` on a network of links",
        ["worst-link.yaml"] = "`plan` on a network of links",
        ["worst-site.yaml"] = "`plan` on a network of links",
    };

    /// <summary>Columns whose names depend on the study, found by the text "name: description".</summary>
    private static readonly (string Text, string Name, string Meaning)[] Families =
    [
        (": swept key of", "KEY",
            "one column for each key that the study varies, in the key's unit, or for a label of the run's purpose; "
            + "empty where it does not apply"),
        (": A key that varies", "KEY", "One column for each key that varies."),
        (", in SI units.$", "KEY", "One column for each drawn key, in SI units."),
        ("^delay_.*: Delay of .* in s.$", "delay_DESIGN", "One column for each design, with its delay in s."),
        (": Measured over all runs", "TARGET", "The value of each target over all runs, such as `delay_p95_s`."),
        ("_score: ", "TARGET_score", "Mean score for the target; a percentile such as p95 needs 0.95."),
        ("_score_low: ", "TARGET_score_low", "Lower end of the score's 95 % interval, from all runs."),
        ("_score_high: ", "TARGET_score_high", "Upper end of that interval."),
    ];

    public static string Write(IReadOnlyList<SampleFolder> folders)
    {
        var writers = folders
            .SelectMany(folder => ListEntries(folder.Path), (folder, name) => (folder.Command, Name: name))
            .ToLookup(entry => entry.Name, entry => entry.Command);
        var names = Files.Select(file => file.Name).ToArray();
        var undescribed = writers.Select(file => file.Key).Except(names).ToArray();
        Assert.True(undescribed.Length == 0, $"describe in ResultFileReference: {string.Join(", ", undescribed)}");
        Assert.Equal(Unsampled.Keys.Order(), names.Except(writers.Select(file => file.Key)).Order());

        // The columns of table.csv depend on the question.
        var tables = folders.SelectMany(ReadTables)
            .Where(table => names.Contains(table.File) && table.File != "table.csv")
            .GroupBy(table => (table.File, table.Kind)).OrderBy(kind => Array.IndexOf(names, kind.Key.File))
            .ToLookup(kind => kind.Key.File);
        var commands = folders.Select(folder => folder.Command).Distinct().ToArray();
        var text = new StringBuilder("## Files\n\n");
        text.Append(FormatTable(["file", "content", "written by"], Files.Select(file => new[]
        {
            tables.Contains(file.Name) ? $"[`{file.Name}`](#{ToAnchor(file.Name)})" : FormatCode(file.Name),
            file.Content,

            // Only one sample has variants, but every command that measures runs writes their file.
            Unsampled.GetValueOrDefault(file.Name)
                ?? FormatCommands(writers[file.Name == "variants.csv" ? "metrics.csv" : file.Name], commands),
        })));
        var firstFiles = new Dictionary<Column, string>();
        foreach (var file in tables)
        {
            text.Append("## ").Append(file.Key).Append("\n\n");
            foreach (var kind in file)
            {
                var ofCommands = FormatCommands(kind.Select(table => table.Command), commands);
                text.Append(file.Count() > 1 ? FormatParagraph($"As written by {ofCommands}:") : "");
                var rows = MergeColumns(kind).Select(column => DescribeOnce(column, file.Key, firstFiles));
                text.Append(FormatTable(["column", "meaning"], rows));
            }
        }

        return text.ToString();
    }

    private static IEnumerable<string> ListEntries(string folder) => new DirectoryInfo(folder)
        .EnumerateFileSystemInfos().Select(entry => entry is DirectoryInfo ? $"{entry.Name}/" : entry.Name);

    private static string FormatCommands(IEnumerable<string> writers, string[] commands)
    {
        // A command with an option is named only if the command alone does not write the file.
        string[] bare = [.. commands.Where(command => !command.Contains(' '))];
        string[] others = [.. bare.Except(writers)];
        return others.Length == 0 ? "all"
            : others.Length < bare.Length / 2 ? $"all but {FormatCode(others)}"
            : FormatCode(writers.Distinct().Where(
                writer => bare.Contains(writer) || !writers.Contains(writer.Split(' ')[0])));
    }

    private static IEnumerable<SampleTable> ReadTables(SampleFolder folder)
    {
        var package = JsonElement.Parse(File.ReadAllText(Path.Combine(folder.Path, DataPackage.FileName)));
        return package.GetProperty("resources").EnumerateArray().Select(resource => new SampleTable(
            folder.Command,
            resource.GetProperty("path").GetString()!,
            resource.GetProperty("schema").GetProperty("fields").Deserialize<Column[]>(JsonSerializerOptions.Web)!));
    }

    /// <summary>Lists the columns that any of the tables has, each after the column that precedes it there.</summary>
    private static List<Column> MergeColumns(IEnumerable<SampleTable> tables)
    {
        List<Column> merged = [];
        foreach (var table in tables)
        {
            var previous = -1;
            foreach (var column in table.Columns.Select(Generalize))
            {
                var index = merged.FindIndex(other => other.Name == column.Name);
                previous = index < 0 ? previous + 1 : index;
                if (index < 0)
                {
                    merged.Insert(previous, column);
                }
            }
        }

        return merged;
    }

    /// <summary>Returns a column's row, with a link in place of a long meaning that an earlier file has.</summary>
    private static string[] DescribeOnce(Column column, string file, Dictionary<Column, string> firstFiles)
    {
        const int LongMeaning = 40;
        var isRepeated = column.Description.Length > LongMeaning && !firstFiles.TryAdd(column, file);
        var meaning = isRepeated
            ? $"see [`{firstFiles[column]}`](#{ToAnchor(firstFiles[column])})"
            : Escape(column.Description);
        return [FormatCode(column.Name), meaning];
    }

    private static Column Generalize(Column column)
    {
        var family = Array.Find(Families, family => Regex.IsMatch($"{column.Name}: {column.Description}", family.Text));
        return family.Name is null ? column : column with { Name = family.Name, Description = family.Meaning };
    }

    private sealed record SampleTable(string Command, string File, Column[] Columns)
    {
        /// <summary>What tells different tables of one file name apart.</summary>
        public string Kind => File is "verdicts.csv" or "assumptions.csv" ? Columns[0].Name : "";
    }
}
