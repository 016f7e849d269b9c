using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Compare;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Plan;
using TwoLayerChainSim.Commands.Stress;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A verdict is shown before the side results, stays as it is, and survives an interruption.</summary>
[Trait("Category", "EndToEnd")]
public class EarlyAnswerTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    /// <summary>The last study is long enough for an early verdict.</summary>
    private const string TradeOff = """
        environment: feng2022
        episodes: 2
        replications: 2
        learning: {model: softmax, train-samples: 2000, test-samples: 100, samples-per-device: 20}
        compare:
          defence: own
          accuracy-schemes: [two-layer, flchain]
          delay-replications: 0
          trade-off: {FLchain robust: {scheme: flchain-robust}, Central robust: {scheme: central-robust}}
          studies:
            town: {environment: metro-5g, network.mec-nodes: 4}
            a compromised site: {metric: accuracy, network.mec-nodes: 4,
              attacks: {malicious-mec-nodes: 1, placement: together}}
            side: {designs: [two-layer], network.devices-per-mec: 50, learning.mode: timing-only, replications: 40}
        """;

    private const string Paper = """
        environment: feng2022
        episodes: 2
        replications: 2
        learning: {model: softmax, train-samples: 4000, test-samples: 100, samples-per-device: 100}
        compare:
          answer: paper
          defence: own
          accuracy-schemes: [two-layer, flchain]
          delay-replications: 0
          studies:
            curve: {designs: [two-layer, flchain], axis: network.devices-per-mec=50, delays: stated,
              learning.mode: timing-only, replications: 12}
        """;

    private const string Stress = """
        episodes: 2
        network: {mec-nodes: 4, devices-per-mec: 2}
        learning.test-samples: 200
        attacks: {malicious-fraction: 0, malfunctioning-mec-nodes: 0}
        compare.designs: [flchain, vanilla-plain]
        stress: {replications: 1}
        """;

    [Fact]
    public void The_blocks_of_a_comparison_appear_in_turn_and_do_not_change()
    {
        var (outcome, shown) = Run(() => new CompareExperiment(Comparison.Create(Read(TradeOff))), scratch.NewFolder());

        Assert.Equal(3, outcome.Answer.Blocks.Count);
        Assert.Equal(
            outcome.Answer.Blocks.SelectMany(block => new[] { block.Question, block.Verdict }),
            shown.Where(text => text != StagedStudy.Continuation));
    }

    [Fact]
    [Trait("Category", "LongRandom")]
    public void An_interrupted_comparison_keeps_its_first_block() => AssertSurvivesInterruption(
        () => new CompareExperiment(Comparison.Create(Read(TradeOff))), "Two-layer is");

    [Fact]
    public void The_accuracy_of_the_paper_precedes_its_delays() => AssertSurvivesInterruption(
        () => new CompareExperiment(Comparison.Create(Read(Paper))), "learn");

    [Fact]
    public void An_interrupted_stress_test_keeps_its_verdict() =>
        AssertSurvivesInterruption(() => StressExperiment.Create(Read(Stress)), "One malicious device");

    [Theory]
    [InlineData("Use two-layer with 1 shard", "plan.deadline=2min", "plan.devices=8")]
    [InlineData("Two-layer misses", "plan.deadline=5s", "plan.devices=8", "plan.runs=100")]
    [InlineData("Up to", "plan.deadline=1min")]
    [Trait("Category", "LongRandom")]
    public void A_plan_shows_its_confirmed_verdict_before_its_side_results(string opening, params string[] keys)
    {
        var scenario = ReadPlan(keys);
        Experiment Create() => new PlanExperiment(scenario, TimeProvider.System);
        var (whole, cut) = (scratch.NewFolder(), scratch.NewFolder());

        var (outcome, _) = Run(Create, whole);
        var verdict = Run(Create, cut, stopsAt: opening).Shown.Single(text => text.StartsWith(opening));

        Assert.DoesNotContain("not confirmed", verdict);
        Assert.StartsWith(verdict.Split($" {StagedStudy.Continuation}")[0], outcome.Answer.Verdict);
        Assert.InRange(CountRows(cut), 1, CountRows(whole) - 1);
    }

    [Fact]
    public void Early_verdicts_go_to_standard_error_only_with_the_progress()
    {
        var file = scratch.PathOf("stress.yaml");
        File.WriteAllText(file, Stress);
        CliResult Ask(string progress) =>
            InProcessCli.RunAsTyped("stress", file, "--progress", progress, "--output", scratch.NewFolder());

        var (watched, silent) = (Ask("plain"), Ask("off"));

        Assert.Contains(watched.Out.Split('\n')[0], watched.Error);
        Assert.DoesNotContain("fall", silent.Error);
        Assert.Equal(silent.Out.Split("Try it")[0], watched.Out.Split("Try it")[0]);
    }

    internal static ResolvedScenario ReadPlan(params string[] keys)
    {
        string[] all = ["plan.sites=4", "environment=public-lte", "learning.parameters=500000", .. keys];
        var question = new Question { Keys = [.. all.Select(ScenarioOverride.Parse)] };
        return ScenarioChanges.RequireValid(QuestionResolver.Resolve(question, CommandTerms.Plan));
    }

    private static ResolvedScenario Read(string yaml) =>
        ScenarioChanges.RequireValid(ScenarioReader.ReadText(yaml, "early.yaml"));

    private static int CountRows(string folder) => File.ReadLines(Path.Combine(folder, "metrics.csv")).Count();

    private static (ExperimentOutcome Outcome, List<string> Shown) Run(
        Func<Experiment> create, string folder, string? stopsAt = null)
    {
        using var stop = new CancellationTokenSource();
        var (experiment, shown) = (create(), new List<string>());
        experiment.Show = (sentences, _) =>
        {
            shown.AddRange(sentences);
            if (stopsAt is not null && shown.Any(text => text.Contains(stopsAt)))
            {
                stop.Cancel();
            }
        };
        var isResumed = Directory.EnumerateFiles(folder).Any();
        var location = new ResultLocation { Output = folder, Resume = isResumed };
        var outcome = new StudyPipeline(TimeProvider.System)
            .Run(experiment, new() { Location = location }, new Progress<ExperimentProgress>(), stop.Token);
        return (outcome, shown);
    }

    private void AssertSurvivesInterruption(Func<Experiment> create, string words)
    {
        var (whole, cut) = (scratch.NewFolder(), scratch.NewFolder());

        var (early, shown) = Run(create, cut, stopsAt: words);

        Assert.Equal(shown.Single(text => text.Contains(words)), early.Answer.Verdict);
        Assert.Equal(CaveatKind.Interrupted, early.Answer.Caveats[0].Kind);
        Assert.DoesNotContain(early.Answer.Caveats, caveat => caveat.Kind == CaveatKind.LeftOut);
        Assert.StartsWith(early.Answer.Verdict, Run(create, whole).Outcome.Answer.Verdict);
        Run(create, cut);
        Assert.Equal(ResultFolderCheck.Hashes(whole), ResultFolderCheck.Hashes(cut));
    }
}
