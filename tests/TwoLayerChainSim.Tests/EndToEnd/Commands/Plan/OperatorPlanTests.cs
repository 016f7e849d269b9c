using System.Text.RegularExpressions;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Plan;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Tables;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Simulation;
using TwoLayerChainSim.Tests.Studies.Measurements;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The command plan, asked in an operator's words.</summary>
[Trait("Category", "EndToEnd")]
public class OperatorPlanTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private static readonly string[] Question = ["--devices", "8", "--sites", "8", "--deadline", "10s"];

    [Fact]
    public void A_met_deadline_is_reported_with_its_outage_headroom_and_assumptions()
    {
        string[] question = ["--devices", "8", "--sites", "4", "--deadline", "10 s", "--outages", "1"];
        (CliResult Result, string Folder)[] steps =
        [
            Plan([.. question, "--dry-run"]),
            Plan(question),
            Plan([.. question, "--network", SensitivityContexts.GraphMl("towns.graphml"), "--time", "10min"]),
        ];

        Assert.Equal([0, 0, 0], steps.Select(step => step.Result.ExitCode));
        var (estimate, answer, onMap) = (steps[0].Result.Out, steps[1].Result.Out, steps[2].Result.Out);
        Assert.False(Directory.Exists(steps[0].Folder));
        Assert.InRange(Count(estimate, @"About (\d+) runs") / Count(answer, @"\. (\d+) runs\."), 0.8, 1.25);
        Assert.Matches(
            @"(?s)^Use two-layer with 1 shard: .*\n95 % of [^\n]* within \S+ s, with 1 site down", answer);
        Assert.Contains("costs no updates", answer);
        Assert.Contains("chooses the sites needs 2 to break a shard", answer);
        Assert.Matches("Simulated: .*4 sites × 2 devices.*102 kB", answer);
        Assert.Matches(@"! With a model of 407 kB .* no option\s+is\s+fast\s+enough", answer);

        var roomy = Plan([.. question.Select(word => word == "10 s" ? "20 s" : word)]).Result.Out;
        Assert.Matches(@"(?s)(\nWith .*?advice\s+stays.*?){3}", roomy);
        Assert.Matches(@"\nThere is room for a model of [\d,]+ parameters, or for \d+ devices", roomy);

        // Two of the four sites have no neighbour.
        Assert.InRange(Count(onMap, @"costs (\S+) % of the updates"), 5, 20);
        var report = File.ReadAllText(Path.Combine(steps[2].Folder, "report.html"));
        Assert.Contains("Sites down: 1;", report, StringComparison.Ordinal);
        Assert.Contains("<h1>A plan for 8 devices on 4 sites</h1>", report, StringComparison.Ordinal);
        Assert.Empty(ResultFolderCheck.Problems(steps[2].Folder));
    }

    [Fact]
    [Trait("Category", "Soak")]
    public void A_varied_assumption_gives_the_same_answer_as_a_plan_with_that_setting()
    {
        string[] question = ["--devices", "16", "--sites", "16", "--deadline", "12s"];
        var (fast, slow) = (Plan([.. question, "--set", "backbone.rate=10Mbit/s", "--set", "plan.runs=200"]).Result.Out,
            Plan([.. question, "--set", "backbone.rate=1Mbit/s", "--set", "plan.runs=8"]).Result.Out);

        Assert.StartsWith("Use two-layer with 1 shard", fast, StringComparison.Ordinal);
        Assert.InRange(Count(slow, @"^Two-layer with (\d) shards"), 2, 4);
        Assert.Equal(
            Count(slow, @"^Two-layer with (\d) shards"),
            Count(fast, @"\n! With links of 1 Mbit/s instead of 10, use (\d) shards"));
    }

    [Theory]
    [InlineData(1, @"so far \(not confirmed\)")]
    [InlineData(23, @"\(likely, but not confirmed\)")]
    public void The_limit_of_runs_is_kept_exactly_and_ends_with_the_best_so_far(int runs, string doubt)
    {
        var (result, folder) = Plan([.. Question, "--set", $"plan.runs={runs}", "--threads", "3"]);

        Assert.Equal(4, result.ExitCode);
        Assert.Matches($"(?s)^Two-layer with 1 shard meets [^.]*{doubt}.* 8 sites", result.Out);
        Assert.Equal(runs == 1, result.Out.Contains("Inconclusive", StringComparison.Ordinal));
        Assert.Equal(
            runs, ResultFolderCheck.Rows(Path.Combine(folder, "metrics.csv")).DistinctBy(row => row["run_id"]).Count());
        Assert.Equal(result.Out, Plan(Path.Combine(folder, "config.yaml"), "--threads", "1").Result.Out);
    }

    [Fact]
    public void An_interrupted_plan_answers_and_resumes_to_the_same_bytes()
    {
        var scenario = OperatorQuestion.Expand(
            ScenarioReader.ReadText(
                "plan: {devices: 8, sites: 8, deadline: 10 s, runs: 40}", "question.yaml")).Scenario!;
        var (cut, whole) = (Path.Combine(study.NewFolder(), "results"), Path.Combine(study.NewFolder(), "results"));
        using var stop = new CancellationTokenSource();
        void StopAtFirstTable(IEnumerable<string> sentences, ResultTable? table)
        {
            if (table is not null)
            {
                stop.Cancel();
            }
        }

        ExperimentOutcome Run(string folder, CancellationToken cancellation) =>
            new StudyPipeline(TimeProvider.System).Run(
                new PlanExperiment(scenario, new TickingClock()) { Show = StopAtFirstTable },
                new() { Threads = 1, Location = new() { Output = folder, Resume = Directory.Exists(folder) } },
                new Progress<ExperimentProgress>(), cancellation);

        var early = Run(cut, stop.Token);

        Assert.Matches(@"Interrupted after \d runs\.", File.ReadAllText(Path.Combine(cut, "report.html")));
        Assert.Matches(@"(?s)^[^.]+not confirmed.* --resume.* \d runs so far\.", string.Join(' ', early.Findings));
        Assert.Equal(
            Run(whole, CancellationToken.None).Findings, Run(cut, CancellationToken.None).Findings.AsEnumerable());
        Assert.Equal(ResultFolderCheck.Hashes(whole), ResultFolderCheck.Hashes(cut));
    }

    [Fact]
    public void The_likely_answer_is_shown_once_while_the_plan_still_runs()
    {
        var scenario = OperatorQuestion.Expand(
            ScenarioReader.ReadText("plan: {devices: 8, sites: 8, deadline: 10 s, runs: 12}", "q.yaml")).Scenario!;
        var shown = new List<string>();

        new StudyPipeline(TimeProvider.System).Run(
            new PlanExperiment(scenario, new TickingClock()) { Show = (sentences, _) => shown.AddRange(sentences) },
            new() { Threads = 1, Location = new() { Output = Path.Combine(study.NewFolder(), "results") } },
            new Progress<ExperimentProgress>(), CancellationToken.None);

        Assert.Single(shown, text => text.EndsWith("(likely, but not confirmed).", StringComparison.Ordinal));
    }

    [Fact]
    public void The_time_left_is_known_early_when_all_runs_take_the_same_time()
    {
        var scenario = OperatorQuestion.Expand(
            ScenarioReader.ReadText("plan: {devices: 8, sites: 8, deadline: 10 s}", "q.yaml")).Scenario!;
        var left = new List<double>();
        using var folder = ResultFolder.Create(
            new() { Output = "results" }, new("q", "", ["gmuc.shards", PlanVariation.Column], []) { IsOpen = true },
            new MemoryStore(), TimeProvider.System);

        var plan = new PlanStudy(scenario, new StudyRunner { Folder = folder });

        new PlanSession(plan, new TickingClock()).Run((_, seconds) => left.Add(seconds()));

        Assert.All(left.Index().SkipLast(20), after => Assert.InRange(after.Item / (left.Count - after.Index), 0.5, 2));
    }

    [Theory]
    [InlineData("plan needs a scenario file or a question")]
    [InlineData("plan.sites: is missing", "--devices", "9")]
    [InlineData(
        "--outages: .*survives at most 2 outages", "--devices", "9", "--sites", "9", "--deadline", "1s", "--outages",
        "3")]
    [InlineData(
        "--devices: .*each site needs a device; give at least 9", "--devices", "5", "--sites", "9", "--deadline", "1s")]
    [InlineData("--time: found '5'", "--time", "5")]
    [InlineData("--time: found 'min'", "--time", "min")]
    public void An_invalid_question_names_the_missing_input(string message, params string[] arguments)
    {
        var (result, folder) = Plan(arguments);

        Assert.Equal(2, result.ExitCode);
        Assert.Matches(message, result.Error);
        Assert.False(Directory.Exists(folder));
    }

    private static double Count(string text, string pattern)
    {
        Assert.True(Regex.IsMatch(text, pattern), text);
        return double.Parse(
            Regex.Match(text, pattern).Groups[1].Value, System.Globalization.CultureInfo.InvariantCulture);
    }

    private (CliResult Result, string Folder) Plan(params string[] arguments)
    {
        var folder = Path.Combine(study.NewFolder(), "results");
        return (InProcessCli.RunReal(["plan", .. arguments, "--output", folder, "--progress", "off"]), folder);
    }

    /// <summary>A clock that advances by one second at each reading.</summary>
    private sealed class TickingClock : TimeProvider
    {
        private long _seconds;

        public override long TimestampFrequency => 1;

        public override long GetTimestamp() => _seconds++;
    }
}
