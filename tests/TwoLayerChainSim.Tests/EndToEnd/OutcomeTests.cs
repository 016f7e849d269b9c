using TwoLayerChainSim.Cli.Hosting;
using TwoLayerChainSim.Cli.Output;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Run;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Unusual ends of runs that were allowed to start.</summary>
[Trait("Category", "EndToEnd")]
public class OutcomeTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    [Fact]
    public void A_ledger_that_is_not_live_is_a_verdict_with_all_results()
    {
        var (result, folder) = Run(
            "run", "--replications", "1", "--set", "network.mec-nodes=2", "--set",
            "attacks.malfunctioning-mec-nodes=1");

        Assert.Equal(3, result.ExitCode);
        Assert.Matches("! A global chain of two-layer stopped making progress.*exit code 3", result.Out);
        Assert.Contains("gmuc-shard-0 of two-layer, replication 0: no progress", result.Out, StringComparison.Ordinal);
        Assert.Empty(ResultFolderCheck.Problems(folder));
        var verdict = ResultFolderCheck.Manifest(folder).GetProperty("verdicts")[0];
        Assert.False(verdict.GetProperty("isAsExpected").GetBoolean());
        Assert.Equal(1, ResultFolderCheck.Manifest(folder).GetProperty("usedRuns").GetInt32());
        Assert.Contains(
            "not as expected", File.ReadAllText(Path.Combine(folder, "report.html")), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("[safe-and-live, no-progress]", 0)]
    [InlineData("[no-progress]", 3)]
    [InlineData("[safe-and-live, diverged]", 3)]
    public void The_expected_verdicts_determine_the_exit_code(string expected, int exitCode)
    {
        var (result, folder) = Run(
            "run", "--replications", "1", "--set", "network.mec-nodes=2", "--set", "attacks.malfunctioning-mec-nodes=1",
            "--set", "attacks.malicious-votes=false", "--set", $"expect.verdicts={expected}");

        Assert.Equal(exitCode, result.ExitCode);
        Assert.Contains(
            exitCode == 0 ? "progress, as the scenario expects:" : "The scenario does not expect that", result.Out,
            StringComparison.Ordinal);
        Assert.Matches(@"\n\s*gmuc-shard-0\s+no progress since 0 s\s", result.Out);
        var ledgers = ResultFolderCheck.Rows(Path.Combine(folder, "verdicts.csv"));
        Assert.DoesNotContain("lmuc-", result.Out, StringComparison.Ordinal);
        Assert.Equal(["no-progress", "safe-and-live", "safe-and-live"], ledgers.Select(row => row["verdict"]));
        Assert.Equal("0", ledgers[0]["no_progress_since_s"]);
    }

    [Fact]
    public void Ledgers_that_attackers_block_as_expected_are_summed_up_by_scheme()
    {
        var (result, folder) = Run(
            "run", "--replications", "2", "--set", "scheme=blockfl-bft", "--set", "learning.mode=timing-only", "--set",
            "episodes=1", "--set", "attacks.malicious-votes=true",
            "--set", "attacks.malicious-fraction=0.5", "--set", "attacks.malfunctioning-mec-nodes=0");

        Assert.Equal(0, result.ExitCode);
        Assert.Contains(
            "2 of 2 ledgers stopped making progress, as the scenario expects: malicious devices blocked the last "
                + "decision in blockfl-bft "
                + "(see verdicts.csv).",
            result.Out, StringComparison.Ordinal);
        Assert.Equal(
            ["outvoted", "outvoted"],
            ResultFolderCheck.Rows(Path.Combine(folder, "verdicts.csv")).Select(row => row["verdict"]));
        Assert.Contains(
            "All 2 planned runs completed", File.ReadAllText(Path.Combine(folder, "report.html")),
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_run_without_training_has_a_short_report_and_no_list_of_sound_ledgers()
    {
        var (result, folder) =
            Run("run", "--set", "learning.mode=timing-only", "--set", "attacks.malicious-fraction=0");

        Assert.DoesNotContain("lmuc-0", result.Out, StringComparison.Ordinal);
        Assert.Matches(@"All 10 ledgers are safe and live \(20 blocks verify\)", result.Out);
        var page = File.ReadAllText(Path.Combine(folder, "report.html")).Replace("\n", "", StringComparison.Ordinal);
        Assert.StartsWith(
            "<strong>Map of the scenario.", Assert.Single(page.Split("<figcaption>")[1..]), StringComparison.Ordinal);
        Assert.Contains("<summary>All numbers", page, StringComparison.Ordinal);
    }

    [Fact]
    public void Missing_PNG_files_are_explained_in_one_line()
    {
        var (folder, error) = (study.NewFolder(), new StringWriter { NewLine = "\n" });
        Directory.CreateDirectory(Path.Combine(folder, "figures"));
        File.WriteAllText(Path.Combine(folder, "figures", "fig5a.svg"), "<svg/>");
        var terminal = new Terminal(TextWriter.Null, error);
        Log.Use(new StandardErrorLogger(terminal));
        terminal.WriteFolder(folder);

        Assert.Matches(
            @"^note: no PNG files [^\n]* no font [^\n]*; convert their SVG files\n[^\n]+\n$", error.ToString());
    }

    /// <summary>Every shard reports each of its episodes.</summary>
    [Fact]
    public async Task Progress_ends_at_all_of_the_work_with_several_shards()
    {
        var scenario = ScenarioReader.ReadText(WithoutMalfunction + "gmuc: {shards: 2}\n", "shards.yaml").Scenario;
        var shares = new SharesOfWork();

        await new StudyPipeline(TimeProvider.System).RunAsync(
            new RunExperiment(scenario!), new() { Location = new() { Output = study.NewFolder() } }, shares,
            CancellationToken.None);

        Assert.Equal(1, shares.Most, 1e-9);
    }

    private sealed class SharesOfWork : IProgress<ExperimentProgress>
    {
        public double Most { get; private set; }

        public void Report(ExperimentProgress value) => Most =
            Math.Max(Most, value.Total > 0 ? value.Done / value.Total : 0);
    }

    /// <summary>
    /// Two of four leaders equivocate, and the run goes on: blocks of other episodes, the results of all of them.
    /// </summary>
    [Fact]
    public void A_committee_that_diverges_is_a_verdict_with_all_results()
    {
        var (result, folder) = RunWithFault(
            "{kind: equivocating-leader, on: mec-nodes, count: 2}", "--set", "episodes=8",
            "--set", "consensus.leader=turns");

        Assert.Equal(3, result.ExitCode);
        Assert.Matches(@"gmuc-shard-0 of two-layer, replication 0: diverged at height\s+\d: two\s+correct", result.Out);
        Assert.Empty(ResultFolderCheck.Problems(folder));
        var ledger =
            ResultFolderCheck.Rows(Path.Combine(folder, "verdicts.csv")).Single(row => row["ledger"] == "gmuc-shard-0");
        Assert.Equal("diverged", ledger["verdict"]);
        Assert.Matches("^[1-7]$", ledger["blocks"]);
        var delays = ResultFolderCheck.Rows(Path.Combine(folder, "metrics.csv")).Where(row => row["metric"] == "delay");
        Assert.Equal(8, delays.Count(row => row["episode"].Length > 0));
    }

    [Fact]
    public void A_captured_committee_is_live_and_said_to_be_captured()
    {
        var (result, _) = RunWithFault(
            "{kind: collude, on: mec-nodes, count: 3}", "--set", "learning.mode=timing-only", "--attackers", "0");

        Assert.Equal(0, result.ExitCode);
        Assert.Matches(@"captured by\s+a\s+coalition: \d+ of the decisions", result.Out);
    }

    /// <summary>
    /// 10,000 h for each message: an Int64 of nanoseconds, 292 years, is over after some hundred episodes.
    /// </summary>
    [Fact]
    public void A_failed_run_does_not_discard_the_other_runs()
    {
        var (result, folder) = Run(
            "compare", "--set", "time-unit=1 h", "--set", "backbone.delay-mean=10000 t", "--set", "episodes=300",
            "--set", "compare.accuracy-schemes=[vanilla-ideal]", "--set", "compare.delay-schemes=[vanilla-ideal]",
            "--set", "compare.delay-episodes=1");

        Assert.Equal(1, result.ExitCode);
        Assert.Matches(
            @"error: 2 of 6 runs failed; tiny, vanilla-ideal, [^\n]*replication \d, seed 1: [^\n]+\n\S+\n\z",
            result.Error);
        Assert.DoesNotContain("   at ", result.Error, StringComparison.Ordinal);
        Assert.Matches(
            @"<ul class=""caveats"".*\n<li>The ideal server: \d of 6 runs failed; tiny, [^\n]*seed 1: \S",
            File.ReadAllText(Path.Combine(folder, "report.html")));
        Assert.Contains("Delay by number of devices", result.Out, StringComparison.Ordinal);
        Assert.Empty(ResultFolderCheck.Problems(folder));
        var manifest = ResultFolderCheck.Manifest(folder);
        Assert.Equal(4, manifest.GetProperty("usedRuns").GetInt32());
        Assert.All(
            manifest.GetProperty("censoredRuns").EnumerateArray(),
            run => Assert.Contains("failed at", run.GetProperty("reason").GetString(), StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("attacks.malicious-fraction=1")]
    [InlineData("attacks.malicious-fraction=0")]
    [InlineData("network.devices-per-mec=1")]
    [InlineData("network.devices-per-mec=1", "network.mec-nodes=1", "attacks.malfunctioning-mec-nodes=0")]
    [InlineData("episodes=1")]
    [InlineData("learning.mode=timing-only")]
    [InlineData("compare.delay-devices=[1]")]
    public void Extreme_but_valid_settings_run(params string[] settings)
    {
        var (result, folder) = Run("compare", [.. settings.SelectMany(setting => new[] { "--set", setting })]);

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Empty(ResultFolderCheck.Problems(folder));
    }

    [Fact]
    public void Each_task_has_its_own_figures_and_answers()
    {
        var (result, folder) = Run(
            "compare", "--set", "gmuc.shards=2", "--set", "attacks.malfunctioning-mec-nodes=0", "--set",
            "attacks.malicious-fraction=0");

        Assert.True(result.ExitCode == 0, result.Out);
        string[] figures = ["fig5a-task-0", "fig5a-task-1", "fig5b-task-0", "fig5b-task-1"];
        Assert.All(
            figures, figure => Assert.True(File.Exists(Path.Combine(folder, "figures", figure + ".svg")), figure));
        Assert.Matches(@"\nTask 1: Test accuracy \(fraction\) after episode 2: ", result.Out);
        Assert.DoesNotMatch(@"\n(?!Task).*Test accuracy \(fraction\) after episode 2: ", result.Out);
        Assert.Empty(ResultFolderCheck.Problems(folder));
    }

    private static string WithoutMalfunction => TinyStudy.Yaml.Replace(", malfunctioning-mec-nodes: 1", "");

    private (CliResult Result, string Folder) RunWithFault(string fault, params string[] more)
    {
        var scenario = Path.Combine(study.NewFolder(), "faulty.yaml");
        File.WriteAllText(scenario, WithoutMalfunction + $"faults:\n  - {fault}\n");
        var folder = study.NewFolder();
        return (InProcessCli.RunReal(
            ["run", scenario, "--replications", "1", "--progress", "off", "--output", folder, .. more]), folder);
    }

    private (CliResult Result, string Folder) Run(string verb, params string[] more)
    {
        var folder = study.NewFolder();
        return (InProcessCli.RunReal([verb, study.Scenario, "--progress", "off", "--output", folder, .. more]), folder);
    }
}
