using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Stress.Limits;
using TwoLayerChainSim.Commands.Stress.Trials;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Tests.Commands.Stress;

/// <summary>The runs that the search for limits saves change none of its limits.</summary>
[Trait("Category", "Soak")]
public class LimitSavingTests
{
    private const string Robust = "central-robust,flchain-robust,two-layer-robust";

    [Fact]
    public void The_robust_designs_share_most_runs_and_each_shared_run_has_the_harm_of_an_own_one()
    {
        var runs = Start(Robust, "attacks.sybil-identities=2");
        var server = FindModel(runs, "central-robust");

        var shared = runs.Search(server);
        int Count(string design) => runs.Keys.Count(key => key.Scheme == $"limit-{design}");
        Assert.InRange(Count("central-robust"), 3, Count("two-layer-robust") / 3);

        var alone = server with { Guide = null };
        Assert.Equal(runs.Search(alone).Count, shared.Count);
        TrialSample[] exact = [.. shared.Samples.Where(sample => sample.Runs[0].Likeness == RunLikeness.Exact)];
        runs.Execute([.. exact.Select(sample => alone.Plan(sample.Trial))]);
        Assert.Equal(
            exact.Select(sample => sample.Runs[0].Harm),
            exact.Select(sample => runs.CreateJudge(alone).Read(sample.Trial).Runs[0].Harm));
    }

    /// <summary>Devices that vote against honest updates stall local chains, which FLchain lacks.</summary>
    [Fact]
    public void A_harm_that_only_two_layer_suffers_is_found_there_and_not_passed_on()
    {
        var runs = Start(Robust, "attacks.sybil-identities=1");
        var twoLayer = FindModel(runs, "two-layer-robust");
        var blocking = new SuiteAttack(
            "blocking", Label: "", Meaning: "", "attacks.label-attack=flip", "attacks.malicious-votes=true",
            "attacks.placement=half-cells");
        twoLayer = twoLayer with { Attacks = [twoLayer.Attacks[0], new(blocking, "")], Counts = [1, 6] };
        var flChain = FindModel(runs, "flchain-robust") with
        {
            Attacks = twoLayer.Attacks,
            Counts = twoLayer.Counts,
            Guide = twoLayer,
        };

        runs.Search(flChain);

        var trial = new AttackTrial(twoLayer.Attacks[1], Count: 6);
        runs.Execute([twoLayer.Plan(trial)]);
        var judge = runs.CreateJudge(flChain);
        judge.Conclude();
        Assert.NotEmpty(runs.CreateJudge(twoLayer).Read(trial).Broken);
        Assert.All(judge.Read(trial).Runs, run => Assert.Equal("limit-flchain-robust", run.Key.Scheme));
    }

    [Theory]
    [InlineData("two-layer.quality-check=none")]
    [InlineData("attacks.malicious-mec-nodes=1", "attacks.malicious-fraction=0.2")]
    public void Designs_whose_defences_differ_share_nothing(params string[] settings) =>
        Assert.Null(FindModel(Start("two-layer-robust,flchain-robust", settings), "flchain-robust").Guide);

    [Fact]
    public void Two_sites_give_the_limit_of_a_local_chain_that_all_give()
    {
        var runs = Start("two-layer", "learning.mode=timing-only");
        var question = runs.Plan.Questions.Single(one => one.Kind == LimitKind.DevicesLedger);

        var limit = runs.Search(question);

        Assert.Equal(2, question.Plan(limit.Break!.Trial).Scenario.Settings.World.MecNodes);
        var whole = Start("two-layer", "learning.mode=timing-only");
        Assert.Equal(whole.Search(question with { HasIndependentSites = false }).Count, limit.Count);
    }

    [Fact]
    public void A_deployment_that_fails_without_attackers_is_noticed_although_two_of_its_sites_work()
    {
        var runs = Start("two-layer", "learning.mode=timing-only");
        var question = runs.Plan.Questions.Single(one => one.Kind == LimitKind.DevicesLedger);
        var stalled = runs.Search(runs.Plan.Questions.Single(one => one.Kind == LimitKind.SitesLedger)).Break!;
        runs.Search(question);

        ReplicationResult? Find(RunKey key) =>
            runs.Find(key == question.GetKey(AttackTrial.Unattacked) ? stalled.Typical.Key : key);

        Assert.Equal(0, new LimitJudge(question, Find).Conclude().Count);
    }

    [Fact]
    public void Trials_that_share_the_outcomes_of_local_chains_give_the_results_of_those_that_do_not()
    {
        var asked = new Question().With(Flag.Sites, "4").With(Flag.Devices, "16").With(new("stress.trials", "20"));
        var scenario = QuestionResolver.Resolve(asked, CommandTerms.Stress).Scenario!;
        PlannedRun[] shared = [.. new StressPlan(scenario).Runs.Where(run => run.Trials?.LocalOutcomes is not null)];
        PlannedRun[] alone = [.. shared.Select(run => run with { Trials = run.Trials! with { LocalOutcomes = null } })];

        double?[] Measure(PlannedRun[] runs) =>
            [.. StudyRunner.Measure(scenario, runs, threads: 2).Rows.Select(row => row.Measurement.Value)];

        Assert.True(shared.Length > 10);
        Assert.Equal(Measure(alone), Measure(shared));
    }

    private static LimitQuestion FindModel(LimitRuns runs, string design) =>
        runs.Plan.Questions.Single(one => one.Design == design && one.Kind == LimitKind.DevicesModel);

    private static LimitRuns Start(string designs, params string[] settings) => new(
        settings.Concat(["learning.test-samples=300", "stress.replications=1"]).Select(ScenarioOverride.Parse)
            .Aggregate(
                new Question().With(Flag.Designs, designs).With(Flag.Sites, "4").With(Flag.Devices, "16")
                    .With(Flag.Episodes, "3"),
                (asked, setting) => asked.With(setting)));
}
