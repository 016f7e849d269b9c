using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The command plan from the command line to the folder.</summary>
[Trait("Category", "EndToEnd")]
public class PlanTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private static readonly string Shards = Path.Combine(SourceTree.Root, "topologies", "plan-shards.yaml");

    /// <summary>A network that takes some milliseconds a run.</summary>
    private static readonly string[] Small =
        ["network.mec-nodes=12", "network.devices-per-mec=1", "load.tasks=6", "load.task-cells=1", "episodes=3"];

    [Fact]
    public void The_answer_has_its_reasons_and_does_not_depend_on_threads()
    {
        string[] question =
        [
            "gmuc.block-limit=1 kB", "gmuc.window=1", "plan.vary=['gmuc.shards=1,2,3,4']",
            "plan.targets=['delay p80 <= 3 s','capture <= 1e-6']",
        ];
        var (one, folder) = Plan(["--threads", "1"], question);
        var (three, other) = Plan(["--threads", "3"], question);

        Assert.True(one.ExitCode == 0, one.Error);
        Assert.Equal(one.Out, three.Out);
        Assert.Equal(ResultFolderCheck.Hashes(folder), ResultFolderCheck.Hashes(other));
        Assert.Empty(ResultFolderCheck.Problems(folder));
        Assert.Matches(
            @"(?s)^Use \d shards: the cheapest option that meets every target\.\s+The runs confirm this with 95 % "
                + @"confidence\..* model of [\d.]+ kB.*\n80 % of ",
            one.Out);
        Assert.Matches(
            @"\nRefused: \d shards? \(\S+\)\. 80 % of episodes finish within \S+ s\. Busiest: chains \(\d+ % busy",
            one.Out);
        var rows = ResultFolderCheck.Rows(Path.Combine(folder, "plan.csv"));
        Assert.Equal(["1", "2", "3", "4"], rows.Select(row => row["gmuc.shards"]));
        Assert.Single(rows, row => row["verdict"] == "answer");
        Assert.Equal(
            [
                "busy-by-shards", "capture-by-shards", "load-delay-p80-by-shards", "load-delay-p95-by-shards",
                "throughput-by-shards",
            ],
            Directory.EnumerateFiles(Path.Combine(folder, "figures"), "*.svg").Select(Path.GetFileNameWithoutExtension)
                .Order());
        var report = File.ReadAllText(Path.Combine(folder, "report.html"));
        Assert.Contains("<caption>Candidates, the cheapest first</caption>", report, StringComparison.Ordinal);
        Assert.Contains("Delay p80 by number of shards", report, StringComparison.Ordinal);
        Assert.StartsWith(
            "gmuc_shards,two_layer_load_delay_p80_s,",
            File.ReadAllText(Path.Combine(folder, "figures", "load-delay-p80-by-shards.csv")),
            StringComparison.Ordinal);
    }

    [Fact]
    public void Unsafe_candidates_are_left_out_without_a_run()
    {
        var (result, folder) =
            Plan([], "plan.vary=['gmuc.shards=3,4,6']", "plan.targets=['delay p50 <= 1 h','capture <= 0.1']",
                "plan.byzantine-mec-nodes=2");

        Assert.True(result.ExitCode == 4, result.Error);
        Assert.StartsWith("No candidate meets all targets", result.Out, StringComparison.Ordinal);
        Assert.Contains("3 shards (unsafe-committee: capture probability).", result.Out, StringComparison.Ordinal);
        Assert.Contains("4 or 6 shards (unsafe-committee: less than 4 members).", result.Out, StringComparison.Ordinal);
        Assert.All(ResultFolderCheck.Rows(Path.Combine(folder, "plan.csv")), row => Assert.Equal("0", row["runs"]));
    }

    [Theory]
    [InlineData("plan.vary: nothing varies", "plan.vary=[]")]
    [InlineData("plan.vary: found 'gmuc.shards'; allowed: key=a,b,c", "plan.vary=['gmuc.shards']")]
    [InlineData("plan.targets: found 'delay < 3'; allowed: delay p95 <= 5 s", "plan.targets=['delay < 3']")]
    [InlineData(
        "plan.deadline: is missing", "plan.targets=['capture <= 0.1']", "plan.vary=['gmuc.members=4,6']")]
    [InlineData("nothing is learned", "plan.targets=['accuracy >= 0.9']")]
    public void A_question_that_cannot_be_answered_is_refused_before_anything_runs(
        string named, params string[] settings)
    {
        var (result, folder) = Plan([], settings);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(named, result.Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(folder));
    }

    [Fact]
    public void A_capture_target_also_applies_to_shards_with_tasks_of_their_own()
    {
        var (result, _) = Plan(
            [], "load.tasks=0", "gmuc.consensus=raft", "plan.targets=['delay p95 <= 3 s','capture <= 0.1']");

        Assert.StartsWith("No candidate meets all targets (unsafe-committee: capture probability)", result.Out);
    }

    [Fact]
    public void The_documented_question_matches_the_shipped_scenario()
    {
        var page = File.ReadAllText(Path.Combine(SourceTree.Root, "docs", "guides", "plan.md"));
        var question = page.Split("```yaml\n")[2].Split("```")[0];

        Assert.Contains(question, File.ReadAllText(Shards), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "Soak")]
    public void The_documented_output_matches_the_command() =>
        CommandPage.AssertIsTrue(
            "guides/plan.md", "--output", Path.Combine(study.NewFolder(), "results"), "--progress", "off");

    [Theory]
    [InlineData("  vary: ['gmuc.shards']", "plan.vary: found 'gmuc.shards'; allowed: key=a,b,c")]
    [InlineData("  vary: ['gmuc.shards=1,1']", "plan.vary: gmuc.shards = 1 of two-layer is listed twice")]
    [InlineData(
        "  vary: ['gmuc.shards=1,none']",
        "plan.vary: gmuc.shards: found 'none' (not a number); allowed: a whole number from")]
    [InlineData("  targets: ['delay < 3']", "plan.targets: found 'delay < 3'; allowed: delay p95 <= 5 s")]
    [InlineData("  prices: ['scheme=1']", "plan.prices: found 'scheme=1'; allowed: key=price")]
    public void The_validate_command_checks_the_plan_section(string line, string problem)
    {
        var file = Path.Combine(study.NewFolder(), "question.yaml");
        string[] good = ["  vary: ['gmuc.shards=1,2']", "  targets: ['delay p95 <= 3 s']"];
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        File.WriteAllLines(file, ["name: question", "plan:", line, .. good.Where(other => other[..6] != line[..6])]);
        var result = InProcessCli.RunReal("validate", file);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains($"{file}:3:", result.Error, StringComparison.Ordinal);
        Assert.Contains(problem, result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_timer_too_short_for_any_decision_is_named()
    {
        var (result, _) =
            Plan([], "consensus.view-timeout=0.001 t", "consensus.processing=0 t", "consensus.patience=2");

        Assert.True(result.ExitCode == 4, result.Error);
        Assert.Contains(
            "its chains reach no decision; raise consensus.view-timeout", result.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void Candidates_are_ordered_by_price()
    {
        var (result, folder) = Plan(
            [], "plan.vary=['network.mec-nodes=8,12','gmuc.shards=1,2']",
            "plan.prices=['gmuc.shards=10','network.mec-nodes=1']",
            "plan.targets=['delay p50 <= 1 h']", "plan.runs=60");

        Assert.True(result.ExitCode == 0, result.Error);
        Assert.Equal(
            ["18", "22", "28", "32"],
            ResultFolderCheck.Rows(Path.Combine(folder, "plan.csv")).Select(row => row["price"]));
    }

    private (CliResult Result, string Folder) Plan(string[] options, params string[] settings)
    {
        var folder = Path.Combine(study.NewFolder(), "results");
        var result = InProcessCli.RunReal(
        [
            "plan", Shards, "--output", folder, "--progress", "off", .. options,
            .. Small.Where(setting => !settings.Any(other => KeyOf(other) == KeyOf(setting))).Concat(settings)
                .SelectMany(setting => (string[])["--set", setting]),
        ]);
        return (result, folder);
    }

    private static string KeyOf(string setting) => setting.Split('=')[0];
}
