using TwoLayerChainSim.Experiments;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Tests.Experiments.Studies.Stress;

public class SuitePlanTests
{
    /// <summary>
    /// Reads the shipped suite with one scheme, partition and replication, unless the settings differ.
    /// </summary>
    internal static ResolvedScenario ReadSuite(params string[] settings)
    {
        string[] small =
        [
            "stress.schemes=[flchain]", "stress.partitions=[iid]", "stress.replications=1",
            "stress.attacks=[label-flip]", "stress.malicious-devices=[20, 40, 60]",
        ];
        var overrides = settings.Concat(small).Select(setting => setting.Split('=', 2))
            .DistinctBy(pair => pair[0])
            .Select(pair => new ScenarioOverride(pair[0], pair[1]));
        return ScenarioReader.ReadFile("attack-suite", overrides).Scenario!;
    }

    [Fact]
    public void Stored_results_without_the_key_get_every_attack() => Assert.Equal(
        AttackSuite.AllNames, $"[{string.Join(", ", AttackSuite.Attacks.Select(attack => attack.Name))}]");

    [Fact]
    public void Every_attack_is_valid_and_differs_from_the_others()
    {
        var suite = new SuitePlan(ReadSuite($"stress.attacks={AttackSuite.AllNames}", "stress.malicious-devices=[20]"));

        var attacked = suite.Series.Where(series => series.Case.Design == "flchain")
            .Select(series => series.Steps.Single().Run.Scenario.ConfigHash);
        Assert.Equal(AttackSuite.Attacks.Length, attacked.Distinct().Count());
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
    public void A_variant_of_the_command_line_is_one_more_row()
    {
        var scenario = VariantReader.Replace(ReadSuite(), ["Mine: aggregation.rule=median"]).Scenario!;

        Assert.Equal(["flchain", "two-layer-hardened", "mine"], new SuitePlan(scenario).Designs.AsEnumerable());
    }

    [Fact]
    public void Any_scenario_can_name_the_hardened_variant()
    {
        var scenario = VariantReader.Replace(ResolvedScenario.Default, ["two-layer-hardened"]).Scenario!;

        Assert.Equal(ReadSuite()[Variant.Key].Value.Yaml, scenario[Variant.Key].Value.Yaml);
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
    [InlineData("v1", "seed=1", "reference", "reference")]
    [InlineData("none", "seed=1", "reference", "reference")]
    [InlineData("none", "two-layer.quality-check=cosine", "cosine", "cosine")]
    [InlineData("none", "aggregation.check=none", "none", "reference")]
    [InlineData("none", "compare.defence=own", "none", "reference")]
    [InlineData("none", "compare.defence=none", "none", "none")]
    public void All_designs_get_the_same_check_unless_the_user_sets_one(
        string suite, string setting, string commonCheck, string twoLayerCheck)
    {
        var experiment =
            StressExperiment.Create(ReadSuite($"stress.suite={suite}", "stress.byzantine-mec-nodes=[0]", setting));

        // The scenario of the experiment becomes config.yaml, so it must have the checks too.
        Assert.All(experiment.Runs.Select(run => run.Scenario).Append(experiment.Scenario), scenario =>
        {
            Assert.Equal(commonCheck, scenario["aggregation.check"].Value.Text);
            Assert.Equal(twoLayerCheck, scenario["two-layer.quality-check"].Value.Text);
        });
    }
}
