using TwoLayerChainSim.Commands.Stress;
using TwoLayerChainSim.Commands.Stress.Suite;
using TwoLayerChainSim.Model.Schemes.World.Shards;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Tests.Commands.Stress;

/// <summary>The suite's runs without training against the hypergeometric distribution of the attackers.</summary>
[Trait("Category", "Soak")]
public class ChainClosedFormTests
{
    private const double Level = 0.999;

    private const int Runs = 400;

    /// <summary>A local chain of 6 devices and a MEC node has a quorum of 5.</summary>
    [Theory]
    [Trait("Category", "LongRandom")]
    [InlineData(40, 12)]
    [InlineData(50, 15)]
    public void Voters_capture_two_layer_if_a_cell_has_five_of_them(int percent, int attackers) => AssertProbability(
        HypergeometricLaw.SomeHasMore(30, attackers, Enumerable.Repeat((Size: 6, Tolerated: 4), 5)),
        "two-layer", "voters", percent);

    [Theory]
    [InlineData("mec-nodes", 0.4)]
    [InlineData("mec-nodes-placed", 1)]
    public void Two_of_five_MEC_nodes_capture_a_server_if_it_is_one_of_them(string attack, double expected) =>
        AssertProbability(expected, "vanilla-plain", attack, percent: 40);

    [Fact]
    [Trait("Category", "LongRandom")]
    public void Two_of_twelve_MEC_nodes_stall_two_layer_if_they_share_a_shard()
    {
        string[] shards = ["network.mec-nodes=12", "gmuc.shards=3", "network.devices-per-mec=3"];
        var expected = HypergeometricLaw.SomeHasMore(12, 2, Enumerable.Repeat((Size: 4, Tolerated: 1), 3));

        AssertProbability(expected, "two-layer", "mec-nodes", percent: 17, shards);
        AssertProbability(1, "two-layer", "mec-nodes-placed", percent: 17, shards);
    }

    private static void AssertProbability(
        double expected, string scheme, string attack, int percent, params string[] settings)
    {
        var suite = new SuitePlan(SuitePlanTests.ReadSuite(
        [
            "stress.suite=v2", $"stress.schemes=[{scheme}]", $"stress.attacks=[{attack}]", "compare.variants={}",
            $"stress.malicious-devices=[{percent}]", "episodes=2", "stress.max-slowdown=1000", .. settings,
        ]));
        var count = expected == 1 ? 10 : Runs;
        var series = suite.Series.Single();
        AttackSeries[] replications = [.. Enumerable.Range(0, count).Select(i => series.Select(series.Steps[0], i))];
        var results = new StudyRunner().Simulate(suite.Scenario, SuitePlan.ListRuns(replications))
            .ToDictionary(result => result.Run);
        var search = new BreakingSearch(suite.Settings, results.GetValueOrDefault);

        // In two episodes, local chains that all stall once would count as a stall of the task.
        var outcome = scheme == "two-layer" && attack != "voters" ? AttackOutcome.Stalled : AttackOutcome.Unsafe;
        var broken = replications.Count(one => search.Evaluate(one).Outcome == outcome);

        var interval = Proportion.Compute(broken, count, Level);
        Assert.InRange(expected, interval.Low, interval.High);
    }
}
