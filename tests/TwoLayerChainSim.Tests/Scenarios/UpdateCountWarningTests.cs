using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Warnings;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Scenarios;

/// <summary>A rule or an attack that gets too few updates is reported before the run.</summary>
public class UpdateCountWarningTests
{
    private const string Alie = "attacks.label-attack=none, attacks.update-attack=alie, attacks.malicious-fraction=";

    /// <summary>4 cells of 10 devices.</summary>
    private static readonly string[] World =
    [
        "scheme=vanilla-plain", "network.mec-nodes=4", "network.devices-per-mec=10", "learning.train-samples=5000",
    ];

    [Theory]
    [MemberData(nameof(SchemeRuns.Schemes), MemberType = typeof(SchemeRuns))]
    public void The_predicted_updates_are_those_of_a_run(string scheme)
    {
        string[] changes =
        [
            "collection.sample=1", "collection.sample=0.25", "collection.share=0.55", "gmuc.shards=2",
            "two-layer.selected-devices=2, blade-fl.clients=7", "flchain.mode=asynchronous, flchain.block-share=0.1",
        ];

        // An edge server has no update if its few sampled devices sell no data, which the settings do not show.
        foreach (var change in changes.Except(scheme == "crowdsensing" ? ["collection.sample=0.25"] : []))
        {
            string[] settings =
            [
                .. World, $"scheme={scheme}", "crowdsensing.sensing-cost=0", "two-layer.cross-chain=updates",
                .. change.Split(", "),
            ];
            var scenario = SchemeRuns.Scenario(settings).Settings;

            var predicted = SchemeCatalog.Find(scheme).CountUpdates(scenario.World, scenario.Schemes);

            // A run counts the devices behind a mean.
            var aggregated = SchemeRuns.Run(scheme, settings).First.Counts.Aggregated;
            var expected = scheme == "flchain-edge" ? scenario.World.CellsPerTask : aggregated;
            Assert.Equal((change, expected), (change, predicted.Aggregated));
        }
    }

    [Theory]
    [InlineData("aggregation.rule=krum, collection.sample=0.1", "no guarantee for 4 updates")]
    [InlineData("aggregation.rule=krum, collection.share=0.1", "no guarantee for 4 updates")]
    [InlineData("aggregation.rule=krum, collection.drop-out=0.9", "no guarantee for 4 updates")]
    [InlineData("aggregation.rule=krum, aggregation.at-edge=true", "no guarantee for 4 updates")]
    [InlineData("aggregation.rule=krum, scheme=two-layer, aggregation.cell-rule=median", "no guarantee for 4 updates")]
    [InlineData("aggregation.rule=multi-krum, aggregation.at-edge=true, network.mec-nodes=3", "tolerates none")]
    [InlineData("aggregation.rule=trimmed-mean, aggregation.assumed-malicious=0.02", "gets 40 updates")]
    [InlineData("aggregation.rule=median, collection.sample=0.1, gmuc.shards=2", "gets 2 updates")]
    [InlineData(
        "aggregation.rule=median, scheme=two-layer, two-layer.selected-devices=1, load.tasks=1, gmuc.chains=area, "
            + "gmuc.shards=2", "gets 1 update in two-layer")]
    [InlineData("aggregation.mixing=nearest-neighbours, aggregation.assumed-malicious=0.02", "mixing gets 40")]
    [InlineData(Alie + "0.05", "2 of the 40 updates")]
    [InlineData(Alie + "0.2, attacks.knowledge=cell", "2 of the 10 updates")]
    [InlineData(Alie + "0.2, collection.sample=0.2", "set attacks.alie-z")]
    public void Too_few_updates_get_a_warning(string changes, string expected) =>
        Assert.Contains(expected, Assert.Single(FindWarnings(changes)), StringComparison.Ordinal);

    [Theory]
    [InlineData("aggregation.rule=krum")]
    [InlineData("aggregation.rule=krum, collection.sample=0.1, learning.mode=timing-only")]
    [InlineData("aggregation.rule=trimmed-mean, collection.sample=0.1")]
    [InlineData("aggregation.rule=trimmed-mean, aggregation.assumed-malicious=0")]
    [InlineData("collection.sample=0.1, gmuc.shards=4")]
    [InlineData(Alie + "0.2")]
    [InlineData(Alie + "0.05, attacks.alie-z=1")]
    [InlineData(Alie + "0.05, attacks.sybil-identities=2")]
    [InlineData(Alie + "0.05, scheme=crowdsensing")]
    [InlineData(Alie + "0.05, scheme=vanilla-ideal")]
    public void Enough_updates_get_no_warning(string changes) => Assert.Empty(FindWarnings(changes));

    [Fact]
    public void The_points_of_a_sweep_share_one_warning()
    {
        var read = SchemeRuns.Read([.. World, SchemeRuns.Training, "aggregation.rule=krum", "collection.sample=0.1"]);
        var sweep = new Study(read.Scenario!, [new Axis("network.mec-nodes", ["8", "4", "2"])], Replications: 1);

        var warnings = InapplicableSettings.FindWarnings(read, sweep.PlanRuns());

        Assert.Single(warnings, warning => warning.Key == "aggregation.rule");
    }

    private static IEnumerable<string> FindWarnings(string changes)
    {
        var read = SchemeRuns.Read([.. World, SchemeRuns.Training, .. changes.Split(", ")]);
        return InapplicableSettings.FindWarnings(read, Study.FromScenario(read.Scenario!).PlanRuns())
            .Where(warning => warning.Key is "aggregation.rule" or "aggregation.mixing" or "attacks.update-attack")
            .Select(warning => warning.Message)
            .Where(message => !message.StartsWith("has no effect", StringComparison.Ordinal));
    }
}
