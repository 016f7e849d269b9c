using TwoLayerChainSim.Commands.Stress;
using TwoLayerChainSim.Commands.Stress.Suite;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Resolving;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Tests.Commands.Stress;

public class SuitePlanTests
{
    /// <summary>Reads a suite that by default has one scheme, variant, partition and replication.</summary>
    internal static ResolvedScenario ReadSuite(params string[] settings)
    {
        string[] small =
        [
            "stress.schemes=[flchain]", "stress.partitions=[iid]", "stress.replications=1",
            "stress.attacks=[label-flip]", "stress.malicious-devices=[20, 40, 60]",
            "compare.variants={Two-layer hardened: {scheme: two-layer, aggregation.rule: median}}",
        ];
        var overrides = settings.Concat(small).Select(setting => setting.Split('=', 2))
            .DistinctBy(pair => pair[0])
            .Select(pair => new ScenarioOverride(pair[0], pair[1]));
        return ScenarioReader.ReadFile("attack-suite", overrides).Scenario!;
    }

    [Fact]
    public void Every_attack_is_valid_and_differs_from_the_others()
    {
        string[] names = [.. AttackSuite.Attacks.Select(attack => attack.Name)];
        var suite = new SuitePlan(
            ReadSuite($"stress.attacks=[{string.Join(", ", names)}]", "stress.malicious-devices=[20]"));

        var attacked = suite.Series.Where(series => series.Case.Design == "flchain")
            .Select(series => series.Steps.Single().Run.Scenario.ConfigHash);
        Assert.Equal(names.Length, attacked.Distinct().Count());
    }

    [Fact]
    public void Poisoners_vote_honestly_and_the_chain_is_attacked_once_without_training()
    {
        var suite = new SuitePlan(ReadSuite(
            "stress.attacks=[label-flip, voters]", "stress.partitions=[iid, dirichlet]",
            "compare.variants={}"));

        var runs = suite.Series.ToLookup(series => series.Case.Attack.Name, series => series.Steps[0].Run);
        Assert.All(runs["label-flip"], run => Assert.Equal((true, false), Describe(run)));
        Assert.All(runs["voters"], run => Assert.Equal((false, true), Describe(run)));
        Assert.Equal(2, runs["label-flip"].DistinctBy(run => run.Key).Count());
        Assert.Single(runs["voters"].DistinctBy(run => run.Key));

        static (bool Trains, bool Obstructs) Describe(PlannedRun run) =>
            (run.ReportsScores, run.Scenario.Settings.World.Attacks.Votes().Any());
    }

    [Fact]
    public void The_suite_attacks_the_chain_of_a_scenario_that_does_not_train()
    {
        var suite = new SuitePlan(
            ReadSuite("stress.attacks=[voters]", "learning.mode=timing-only"));

        Assert.Equal([20, 40, 60], suite.Series[0].Steps.Select(step => step.Percent));
    }

    [Fact]
    public void The_suite_has_its_own_defaults_and_reports_shares_of_whole_devices()
    {
        var scenario = ScenarioReader.ReadText(
            "network: {mec-nodes: 4, devices-per-mec: 2}\nstress: {suite: v2, replications: 7}", "own.yaml").Scenario!;

        var suite = new SuitePlan(scenario);

        Assert.Equal(7, suite.Settings.Replications);
        Assert.Contains("bounded-backdoor", suite.Settings.Attacks);
        Assert.DoesNotContain("replacement", suite.Settings.Attacks);

        // The default shares are 1 to 5 of the 8 devices.
        Assert.Equal([13, 25, 38, 50, 63], suite.Series[0].Steps.Select(step => step.Percent));
    }

    [Fact]
    public void Attacks_share_a_baseline_without_attackers_unless_they_need_another_system()
    {
        var suite = new SuitePlan(ReadSuite(
            "stress.attacks=[label-flip, backdoor, arrive-first]", "stress.partitions=[iid, label-shards]",
            "attacks.malfunctioning-mec-nodes=1", "attacks.malicious-mec-nodes=1"));

        // There are 2 designs and 2 partitions, and each pair has a baseline with and without the precondition.
        var baselines = suite.Series.Select(series => series.Baseline).DistinctBy(run => run.Key).ToArray();
        Assert.Equal(2 * 2 * 2, baselines.Length);
        Assert.All(baselines, run => Assert.True(run.Scenario.Settings.World.Attacks
            is { MaliciousFraction: 0, MaliciousMecNodes: 0, MalfunctioningMecNodes: 0 }));
        Assert.All(suite.Series, series => Assert.All(series.Runs, run =>
        {
            Assert.Equal(series.Case.Design, run.Key.Scheme);
            Assert.Equal(series.Case.Partition, run.Scenario["learning.partition"].Value.Text);
            var expectedShare = series.Case.Attack.Name == "arrive-first" ? 0.5 : 1;
            Assert.Equal(expectedShare, run.Scenario.Settings.World.Collection.Share);
        }));
    }

    [Fact]
    public void Shares_of_MEC_nodes_are_whole_nodes_and_are_tried_once()
    {
        var suite = new SuitePlan(ReadSuite(
            "stress.attacks=[mec-nodes]", "network.mec-nodes=4", "stress.malicious-devices=[0, 10, 30, 50, 60]"));

        var steps = suite.Series[0].Steps;
        Assert.Equal([25, 50], steps.Select(step => step.Percent));
        Assert.Equal([1, 2], steps.Select(step => step.Run.Scenario.Settings.World.Attacks.MaliciousMecNodes));
    }

    [Fact]
    public void A_share_refers_to_the_nodes_of_each_variant()
    {
        var suite = new SuitePlan(ReadSuite(
            "stress.attacks=[mec-nodes]", "stress.malicious-devices=[40]",
            "compare.variants={Large: {network.mec-nodes: 10}}"));

        Assert.Equal(
            [2, 4],
            suite.Series.Select(series => series.Steps[0].Run.Scenario.Settings.World.Attacks.MaliciousMecNodes));
    }

    [Fact]
    public void Equivocation_is_added_to_the_faults_of_a_variant()
    {
        var suite = new SuitePlan(ReadSuite(
            "stress.attacks=[equivocation]",
            "compare.variants={Crashes: {faults: [{kind: crash, on: mec-nodes, nodes: [1, 2], from-episode: 2}]}}"));

        static string ListFaults(PlannedRun run) =>
            string.Join(' ', run.Scenario.Settings.World.Faults.Faults.Select(fault => fault.Kind.Name));
        Assert.Equal(["", "crash"], suite.Series.Select(series => ListFaults(series.Baseline)));
        Assert.Equal(
            ["equivocating-leader", "crash equivocating-leader"],
            suite.Series.Select(series => ListFaults(series.Steps[0].Run)));
    }

    [Fact]
    public void A_variant_of_the_command_line_is_one_more_row()
    {
        var scenario = Replace(ReadSuite(), ["Mine: aggregation.rule=median"]).Scenario!;

        Assert.Equal(["flchain", "two-layer-hardened", "mine"], new SuitePlan(scenario).Designs.AsEnumerable());
    }

    [Fact]
    public void A_variant_of_the_command_line_replaces_a_shipped_one_of_the_same_name()
    {
        var shipped = ScenarioReader.ReadFile("attack-suite").Scenario!;

        var scenario = Replace(shipped, ["undefended: scheme=flchain"]).Scenario!;

        var variant = Assert.Single(scenario.Settings.Compare.Variants, one => one.Id.StartsWith('u'));
        Assert.Equal(("undefended", "{scheme: flchain}"), (variant.Id, variant.Settings));
    }

    [Fact]
    public void Any_scenario_can_name_the_hardened_variant()
    {
        var scenario = Replace(ResolvedScenario.Default, ["two-layer-hardened"]).Scenario!;

        Assert.Equal(
            ScenarioReader.ReadFile("attack-suite").Scenario!.Settings.Compare.Variants[0].Settings,
            scenario.Settings.Compare.Variants.Single().Settings);
    }

    [Theory]
    [InlineData("learning.mode=timing-only", "measures accuracy")]
    [InlineData("stress.malicious-devices=[0]", "needs attackers")]
    [InlineData("learning.partition=label-shards", "uses stress.partitions")]
    [InlineData("compare.variants={Mine: {attacks.label-attack: random}}", "remove it from the variant 'Mine'")]
    public void A_setting_that_the_suite_would_ignore_is_an_error(string setting, string message)
    {
        var error = Assert.Throws<InputException>(() => new SuitePlan(ReadSuite(setting)));

        Assert.Contains(message, error.Diagnostics[0].ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("v2", "own", "seed=1", "none", "reference")]
    [InlineData("v2", "same", "seed=1", "reference", "reference")]
    [InlineData("none", "same", "seed=1", "reference", "reference")]
    [InlineData("none", "same", "two-layer.quality-check=cosine", "cosine", "cosine")]
    [InlineData("none", "own", "seed=1", "none", "reference")]
    [InlineData("none", "own", "aggregation.check=cosine", "cosine", "reference")]
    [InlineData("none", "none", "seed=1", "none", "none")]
    public void The_defence_decides_the_checks_of_all_runs(
        string suite, string defence, string setting, string commonCheck, string twoLayerCheck)
    {
        var experiment = StressExperiment.Create(ReadSuite(
            $"stress.suite={suite}", "stress.byzantine-mec-nodes=[0]", $"compare.defence={defence}", setting));

        // The scenario of the experiment becomes config.yaml, so it must have the checks too.
        Assert.All(experiment.Runs.Select(run => run.Scenario).Append(experiment.Scenario), scenario =>
        {
            Assert.Equal(commonCheck, scenario["aggregation.check"].Value.Text);
            Assert.Equal(twoLayerCheck, scenario["two-layer.quality-check"].Value.Text);
        });
    }

    private static ScenarioReadResult Replace(ResolvedScenario scenario, string[] variants) =>
        scenario.WithChanges([], [], layers => layers.Set([VariantReader.ReadTyped(layers, variants)]));
}
