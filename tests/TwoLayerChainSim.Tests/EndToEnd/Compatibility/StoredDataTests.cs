using System.Globalization;
using System.IO.Compression;
using System.Text.Json;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Experiments.Studies.Programs;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>What any release stored opens whole. The files in <c>Data/released</c> are as those wrote them.</summary>
[Trait("Category", "EndToEnd")]
public class StoredDataTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private static readonly string Released = Path.Combine(AppContext.BaseDirectory, "Data", "released");

    private readonly string _folder = study.NewFolder();

    public static TheoryData<string> Parts => ListEntries("revision-*");

    public static TheoryData<string> FinishedFolders => ListEntries("finished-*.zip");

    [Theory]
    [MemberData(nameof(Parts))]
    public void A_collected_part_has_all_its_numbers_its_settings_and_its_run_ids(string part)
    {
        var result = Run("collect", Copy(part), "--output", PathOf("all"));

        Assert.True(result.ExitCode == 0, result.Error);
        AssertHasAllNumbers(PathOf(part), PathOf("all"));
    }

    [Theory]
    [MemberData(nameof(Parts))]
    public void The_config_of_a_part_runs_with_its_command(string part)
    {
        var note = JsonDocument.Parse(File.ReadAllText(Path.Combine(Copy(part), "part.json"))).RootElement;
        var command = note.GetProperty("arguments")[0].GetString()!;

        var result = Run(command, PathOf($"{part}/config.yaml"), "--output", PathOf("again"));

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Empty(ResultFolderCheck.Problems(PathOf("again")));
    }

    [Theory]
    [MemberData(nameof(FinishedFolders))]
    public void Doctor_checks_a_finished_folder_and_its_ledger(string archive)
    {
        var folder = Extract(archive);

        var intact = Run("doctor", folder);
        File.AppendAllText(Path.Combine(folder, "metrics.csv"), "\n");
        var changed = Run("doctor", folder);

        Assert.True(intact.ExitCode == 0, intact.Error);
        Assert.Contains("files are intact", intact.Out);
        Assert.Equal(File.Exists(Path.Combine(folder, "blocks.csv")), intact.Out.Contains("ledger: all digests"));
        Assert.Contains("metrics.csv was changed", changed.Error);
    }

    [PythonTheory("numpy, pandas")]
    [MemberData(nameof(FinishedFolders))]
    [Trait("Category", "Linux")]
    public void Python_reads_every_row_of_a_finished_folder(string archive)
    {
        const string Code = """
            import sys, twolayerchain
            result = twolayerchain.Result(sys.argv[1])
            tables = [*result.tables.values(), *(figure.data for figure in result.figures.values())]
            print(sum(map(len, tables)), float(result.metrics.value.sum()))
            """;
        var folder = Extract(archive);
        using var cli = new CliRunner();
        cli.Environment["PYTHONPATH"] = Path.Combine(SourceTree.Root, "python");

        var result = cli.Execute(Python.Find("numpy, pandas")!, "-c", Code, folder);

        Assert.True(result.ExitCode == 0, result.Error);
        var printed = Array.ConvertAll(result.Out.Split(' '), ParseNumber);
        var tables = Directory.GetFiles(folder, "*.csv", SearchOption.AllDirectories);
        var sum = ResultFolderCheck.Rows(Path.Combine(folder, "metrics.csv")).Sum(row => ParseNumber(row["value"]));
        Assert.Equal(tables.Sum(table => File.ReadLines(table).Count() - 1), printed[0]);
        Assert.Equal(1, printed[1]!.Value / sum!.Value, tolerance: 1e-12);
    }

    private static TheoryData<string> ListEntries(string pattern) =>
        [.. Directory.GetFileSystemEntries(Released, pattern).Select(path => Path.GetFileName(path))];

    private static CliResult Run(params string[] arguments) => InProcessCli.RunAsTyped(arguments);

    private static double? ParseNumber(string text) =>
        text.Length == 0 ? null : double.Parse(text, CultureInfo.InvariantCulture);

    private static JsonElement[] ReadRuns(string folder) =>
    [
        .. File.ReadLines(Path.Combine(folder, "journal.ndjson")).Skip(1)
            .Select(line => JsonDocument.Parse(line).RootElement),
    ];

    private static void AssertHasAllNumbers(string stored, string collected)
    {
        var runs = ReadRuns(stored);
        var rows = ResultFolderCheck.Rows(Path.Combine(collected, "metrics.csv"));
        var expected =
            from run in runs
            from value in run.GetProperty("Values").EnumerateArray()
            select (
                $"{run.GetProperty("Scheme")} {run.GetProperty("Replication")} {value.GetProperty("Task")} "
                    + $"{value.GetProperty("Episode")} {value.GetProperty("Metric")}",
                ParseNumber($"{value.GetProperty("Value")}"));
        var found =
            from row in rows
            where row["metric"] != "completed"
            select (
                $"{row["scheme"]} {row["replication"]} {row["task"]} {row["episode"]} {row["metric"]}",
                ParseNumber(row["value"]));

        Assert.NotEmpty(expected);
        Assert.Equal(expected.Order(), found.Order());
        Assert.Equal(runs.Length, rows.DistinctBy(row => row["run_id"]).Count());
        Assert.All(rows, row => Assert.StartsWith($"{runs[0].GetProperty("Configuration")}", row["run_id"]));
        Assert.Equal(
            runs.SelectMany(run => run.GetProperty("Ledgers").EnumerateArray())
                .Select(ledger => $"{ledger.GetProperty("Chain")} {ledger.GetProperty("Blocks")}").Order(),
            ResultFolderCheck.Rows(Path.Combine(collected, "verdicts.csv"))
                .Select(row => $"{row["ledger"]} {row["blocks"]}").Order());
        Assert.Equal(
            File.ReadAllText(Path.Combine(stored, "config.yaml")),
            File.ReadAllText(Path.Combine(collected, "config.yaml")));
        Assert.Empty(ResultFolderCheck.Problems(collected));

        var check = Run("doctor", collected);
        bool AnyRunHas(string member) => runs.Any(run => run.TryGetProperty(member, out _));
        Assert.True(check.ExitCode == 0, check.Error);
        Assert.Equal(AnyRunHas("Blocks"), check.Out.Contains("ledger: all digests"));
        Assert.Equal(AnyRunHas("Devices"), File.Exists(Path.Combine(collected, "devices.csv")));
    }

    private string Copy(string name)
    {
        Directory.CreateDirectory(PathOf(name));
        foreach (var file in Directory.GetFiles(Path.Combine(Released, name)))
        {
            File.Copy(file, PathOf($"{name}/{Path.GetFileName(file)}"));
        }

        return PathOf(name);
    }

    private string Extract(string archive)
    {
        ZipFile.ExtractToDirectory(Path.Combine(Released, archive), PathOf("finished"));
        return PathOf("finished");
    }

    private string PathOf(string name) => Path.Combine(_folder, name);
}
