using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>Attacks each statement of docs/model/designs.md on trust at its bound, and beyond it.</summary>
public class TrustTests
{
    private const string Median = "aggregation.cell-rule=fedavg aggregation.rule=median";

    private static readonly string[] SevenSites =
    [
        "network.mec-nodes=7", "network.devices-per-mec=4", "episodes=4", "attacks.placement=together",
        "attacks.label-attack=none", "attacks.update-attack=sign-reversal", "attacks.update-strength=500",
        "attacks.malicious-votes=true", "attacks.detected=1", "attacks.detected-first=1",
    ];

    private static readonly string[] Training =
    [
        SchemeRuns.Training, "learning.model=softmax", "learning.samples-per-device=40", "learning.learning-rate=0.3",
        "learning.validation-samples=40", "learning.train-samples=1400", "learning.test-samples=200",
        "aggregation.check=reference", "episodes=12",
    ];

    [Theory]
    [InlineData("two-layer", "attacks.mec-attack=collude")]
    [InlineData("two-layer", "two-layer.opinions=certified")]
    [InlineData("flchain", "attacks.mec-attack=collude")]
    [InlineData("flchain-edge", "attacks.mec-attack=lie")]
    [InlineData("blockfl-pow", "attacks.mec-attack=collude")]
    [InlineData("blockfl-bft", "attacks.mec-attack=collude")]
    [InlineData("blockfl-bft", "blockfl.download=model")]
    [InlineData("crowdsensing", "attacks.mec-attack=corrupt attacks.malfunction-strength=500 aggregation.check=none")]
    [InlineData("vanilla-plain", $"attacks.mec-attack=collude {Median}")]
    public void A_design_that_trusts_every_site_survives_one_phone_but_not_its_site(string scheme, string keys)
    {
        Assert.False(
            SchemeRuns.Scenario([.. SevenSites, $"scheme={scheme}", .. keys.Split(' ')]).Settings.SurvivesBadSite);
        var alone = Train(scheme, keys, nodes: 0, devices: 1);

        Assert.InRange(alone, 0.55, 1);
        Assert.InRange(Train(scheme, keys, nodes: 1, devices: 1), 0, alone - 0.1);
    }

    [Theory]
    [InlineData("two-layer", $"{Median} two-layer.lmuc-committee=3", 2)]
    [InlineData("two-layer", "aggregation.rule=median", 2)]
    [InlineData("flchain-edge", Median, 2)]
    [InlineData("flchain", Median, 2)]
    [InlineData("blockfl-bft", Median, 2)]
    [InlineData("smart-contract", "smart-contract.scorers=0", 3)]
    public void A_median_or_a_majority_survives_one_site_and_limits_the_loss_up_to_its_bound(
        string scheme, string keys, int bound)
    {
        Assert.NotEqual(
            false,
            SchemeRuns.Scenario([.. SevenSites, $"scheme={scheme}", .. keys.Split(' ')]).Settings.SurvivesBadSite);
        var clean = Train(scheme, keys, nodes: 0, devices: 0);

        Assert.InRange(Train(scheme, keys, nodes: 1, devices: 1), clean - new StressSettings().MaxAccuracyLoss, 1);
        Assert.InRange(Train(scheme, keys, bound, devices: 4 * bound), clean - 0.15, 1);
        Assert.InRange(Train(scheme, $"{keys} attacks.mec-attack=lie", bound, devices: 4 * bound), clean - 0.15, 1);
        Assert.InRange(Train(scheme, keys, bound + 1, devices: 4 * (bound + 1)), 0, clean - 0.3);
    }

    [Theory]
    [InlineData($"aggregation.at-edge=true {Median}", true)]
    [InlineData("aggregation.rule=median", true)]
    [InlineData("aggregation.at-edge=true", false)]
    [InlineData("aggregation.rule=fedavg", false)]
    public void A_server_survives_another_site_only_with_a_median_over_the_sites(string keys, bool survives)
    {
        var settings = SchemeRuns.Scenario([.. SevenSites, "scheme=vanilla-plain", .. keys.Split(' ')]).Settings;
        var clean = Train("vanilla-plain", keys, nodes: 0, devices: 0);

        var attacked = ((string[])["collude", "lie"]).Min(attack => Train(
            "vanilla-plain", $"{keys} attacks.placement=spare-server attacks.mec-attack={attack}", nodes: 1,
            devices: 1));

        Assert.Equal(survives, settings.TrustsOnlyServer);
        Assert.Equal(survives, clean - attacked <= new StressSettings().MaxAccuracyLoss);
    }

    [Theory]
    [InlineData("two-layer", "mec-nodes", 2)]
    [InlineData("flchain", "mec-nodes", 2)]
    [InlineData("flchain-edge", "mec-nodes", 2)]
    [InlineData("two-layer", "devices", 1)]
    [InlineData("blockfl-bft", "devices", 9)]
    public void A_ledger_decides_until_a_third_of_its_voters_collude(string scheme, string voters, int bound)
    {
        bool IsHealthy(int count) => SchemeRuns.Run(
            scheme,
            [
                .. SevenSites, "episodes=1", "consensus.patience=0",
                .. voters == "devices" ? Attack(nodes: 0, count) : Attack(count, devices: 0),
            ]).Verdicts.All(verdict => verdict.Problem is null);

        Assert.True(IsHealthy(bound));
        Assert.False(IsHealthy(bound + 1));
    }

    [Theory]
    [InlineData("flchain", "flchain.consensus=pbft", "flchain.consensus=raft")]
    [InlineData("two-layer", "gmuc.consensus=pbft", "gmuc.consensus=raft")]
    public void Raft_must_trust_every_leader(string scheme, string safe, string trusting)
    {
        int CountCaptured(string key) => SchemeRuns.Run(scheme,
            [.. SevenSites, .. Training, .. Attack(nodes: 1, devices: 0), key])
            .Reports.Sum(report => report.Counts.Captured);

        Assert.Equal(0, CountCaptured(safe));
        Assert.NotEqual(0, CountCaptured(trusting));
    }

    private static string[] Attack(int nodes, int devices) =>
    [
        $"attacks.malicious-mec-nodes={nodes}",
        FormattableString.Invariant($"attacks.malicious-fraction={devices / 28.0}"),
    ];

    private static double Train(string scheme, string keys, int nodes, int devices) => SchemeRuns
        .Run(scheme, [.. SevenSites, .. Training, .. Attack(nodes, devices), .. keys.Split(' ')]).Last.Accuracy!.Value;

    [Fact]
    public void The_tuned_variants_are_those_of_the_main_job()
    {
        var rows = ScenarioReader.ReadFile("feng2022", []).Scenario!.Settings.Compare.TradeOff[2..4];

        Assert.All(rows, row => Assert.Equal(
            BuiltInVariants.All.Single(one => one.Id == row.Id).Settings,
            (row with { Changes = row.Changes.RemoveAll(change => change.Key.Path == "replications") }).Settings));
    }
}
