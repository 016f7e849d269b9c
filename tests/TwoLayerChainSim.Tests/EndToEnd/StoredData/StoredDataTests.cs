using System.Globalization;
using System.IO.Compression;
using System.Text.Json;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.EndToEnd.Programs;

namespace TwoLayerChainSim.Tests.EndToEnd.StoredData;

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
        Assert.Contains($"release {GetRelease(part)} made", Unwrap(result.Out));
        Assert.Equal("complete", ResultFolderCheck.Manifest(PathOf("all")).GetProperty("status").GetString());
    }

    [Theory]
    [InlineData("revision-0", "run")]
    [InlineData("revision-5-stress", "stress")]
    [InlineData("revision-10", "run")]
    public void An_unfinished_study_is_not_resumed_and_the_named_command_opens_it(string stored, string command)
    {
        File.Delete(Path.Combine(Copy(stored), "part.json"));
        var before = ResultFolderCheck.Hashes(PathOf(stored));

        var resumed = Run(command, PathOf($"{stored}/s.yaml"), "--resume", "--output", PathOf(stored));
        var opened = Run("collect", PathOf(stored), "--output", PathOf("all"));

        Assert.Equal(2, resumed.ExitCode);
        Assert.Contains($"release {GetRelease(stored)} began it", resumed.Error);
        Assert.Contains($"twolayerchain collect {PathOf(stored)} --output", resumed.Error);
        Assert.True(opened.ExitCode == 0, opened.Error);
        Assert.Contains("The study is incomplete", Unwrap(opened.Out));
        AssertHasAllNumbers(PathOf(stored), PathOf("all"));
        Assert.Equal(before, ResultFolderCheck.Hashes(PathOf(stored)));
    }

    [Fact]
    public void An_unfinished_plan_gives_the_delays_and_loads_of_its_runs()
    {
        var runs = ReadRuns(Copy("unfinished-plan"));

        var result = Run("collect", PathOf("unfinished-plan"), "--output", PathOf("all"));

        IEnumerable<double?> Read(string table, string column) =>
            ResultFolderCheck.Rows(PathOf($"all/{table}.csv")).Select(row => ParseNumber(row[column])).Order();
        IEnumerable<double?> ListLoads(string list, string member) =>
            runs.SelectMany(run => run.GetProperty("Loads").GetProperty(list).EnumerateArray())
                .Select(load => (double?)load.GetProperty(member).GetDouble()).Order();
        var delays = runs.SelectMany(run => run.GetProperty("Delays").EnumerateArray());
        Assert.True(result.ExitCode == 0, result.Error);
        AssertHasAllNumbers(PathOf("unfinished-plan"), PathOf("all"));
        Assert.Equal(delays.Select(delay => (double?)delay.GetDouble()).Order(), Read("run-delays", "delay_s"));
        Assert.Equal(ListLoads("Sites", "SentBytes"), Read("run-site-loads", "sent_bytes"));
        Assert.Equal(ListLoads("Links", "BusyShare"), Read("run-link-loads", "busy_share"));
    }

    [Fact]
    public void A_damaged_line_and_a_missing_part_are_named_and_the_other_runs_open()
    {
        var part = Copy("revision-5-stress");
        var (journal, note) = (Path.Combine(part, "journal.ndjson"), Path.Combine(part, "part.json"));
        var lines = File.ReadAllLines(journal);
        lines[1] = lines[1][..100];
        lines[2] = lines[2].Replace("\"Metric\":\"", "\"Metric\":\"own_", StringComparison.Ordinal);
        File.WriteAllLines(journal, lines);
        File.WriteAllText(note, File.ReadAllText(note).Replace("\"of\": 1", "\"of\": 2", StringComparison.Ordinal));

        var result = Run("collect", part, "--output", PathOf("all"));

        var rows = ResultFolderCheck.Rows(PathOf("all/metrics.csv"));
        Assert.Contains("missing or not finished: 1,2", Unwrap(result.Out));
        Assert.Contains("1 damaged line", Unwrap(result.Out));
        Assert.Equal(lines.Length - 2, rows.DistinctBy(row => row["run_id"]).Count());
        Assert.Contains(rows, row => row["metric"].StartsWith("own_", StringComparison.Ordinal));
    }

    [Fact]
    public void The_tables_of_an_unfinished_study_are_not_taken_for_its_results()
    {
        var (scenario, part) = (Path.Combine(Released, "revision-10", "s.yaml"), PathOf("parts/part-1-of-2"));
        Run("run", scenario, "--replications", "2", "--part", "1/2", "--output", PathOf("parts"));
        File.Delete(Path.Combine(part, "part.json"));

        var opened = Run("collect", part, "--output", PathOf("all"));
        var resumed = Run("run", scenario, "--replications", "2", "--resume", "--output", PathOf("all"));

        AssertHasAllNumbers(part, PathOf("all"));
        Assert.Contains("repeat its command with --resume", Unwrap(opened.Out));
        Assert.Equal(2, resumed.ExitCode);
        Assert.Contains("only the tables of an unfinished study", resumed.Error);
    }

    [Theory]
    [MemberData(nameof(FinishedFolders))]
    public void Resume_does_not_pass_off_the_results_of_another_release(string archive)
    {
        var scenario = Path.Combine(Released, "revision-10", "s.yaml");

        var result = Run("run", scenario, "--resume", "--output", Extract(archive));

        Assert.Equal(2, result.ExitCode);
        Assert.Contains($"release {archive["finished-".Length..^".zip".Length]} finished it", result.Error);
    }

    [Fact]
    public void Every_release_has_a_part()
    {
        var changelog = File.ReadAllText(Path.Combine(SourceTree.Root, "CHANGELOG.md"));
        var latest = Regex.Match(changelog, @"^## 0\.(\d+)\.\d+ \(\d", RegexOptions.Multiline).Groups[1].Value;

        Assert.All(
            Enumerable.Range(0, int.Parse(latest, CultureInfo.InvariantCulture)),
            revision => Assert.True(File.Exists(Path.Combine(Released, $"revision-{revision}", "journal.ndjson"))));
    }

    [Theory]
    [MemberData(nameof(Parts))]
    public void The_config_of_a_part_runs_with_its_command(string part)
    {
        var note = JsonElement.Parse(File.ReadAllText(Path.Combine(Copy(part), "part.json")));
        var command = note.GetProperty("arguments")[0].GetString()!;

        var result = Run(command, PathOf($"{part}/config.yaml"), "--output", PathOf("again"));

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Empty(ResultFolderCheck.Problems(PathOf("again")));
        var message = Assert.Single(result.Error.Split('\n'), line => line.Contains("release"));
        Assert.Contains($"release {GetRelease(part)} wrote this file", message);
        Assert.DoesNotContain("release", Run("validate", PathOf("again/config.yaml")).Error);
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

    /// <summary>The folders count the releases from 0.</summary>
    private static string GetRelease(string part) => $"0.{ParseNumber(part.Split('-')[1]) + 1}.0";

    private static string Unwrap(string text) => text.ReplaceLineEndings(" ");

    private static double? ParseNumber(string text) =>
        text.Length == 0 ? null : double.Parse(text, CultureInfo.InvariantCulture);

    private static JsonElement[] ReadRuns(string folder) =>
    [
        .. File.ReadLines(Path.Combine(folder, "journal.ndjson")).Skip(1)
            .Select(line => JsonElement.Parse(line)),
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
