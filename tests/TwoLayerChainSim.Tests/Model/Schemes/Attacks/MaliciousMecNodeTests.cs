using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>MEC nodes that are malicious for a whole run.</summary>
public class MaliciousMecNodeTests
{
    private const string OneNode = "attacks.malicious-mec-nodes=1";
    private const string AllNodes = "attacks.malicious-mec-nodes=3";

    [Fact]
    public void A_corrupting_node_malfunctions_in_every_episode()
    {
        var world = SchemeRuns.World(OneNode, "attacks.mec-attack=corrupt");

        Assert.Single(world.Malfunctioning(episode: 1), malfunctions => malfunctions);
        Assert.All(Enumerable.Range(2, 8), later => Assert.Equal(world.Malfunctioning(1), world.Malfunctioning(later)));
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    [InlineData("vanilla-plain")]
    [InlineData("blockfl-pow")]
    public void A_lying_node_shuts_out_the_honest_devices_of_its_cell(string scheme) =>
        Assert.Equal(8, SchemeRuns.Run(scheme, OneNode, "attacks.mec-attack=lie").Last.Counts.Aggregated);

    /// <summary>Five of seven sites are a quorum. The liar passes on one of its four devices.</summary>
    [Theory]
    [InlineData("flchain", "false", 17)]
    [InlineData("flchain-edge", "false", 17)]
    [InlineData("flchain-edge", "true", 25)]
    public void A_leader_omits_the_sites_that_the_quorum_can_spare_unless_all_have_their_updates(
        string scheme, string hasBroadcast, int used)
    {
        var run = SchemeRuns.Run(
            scheme, OneNode, "attacks.mec-attack=omit", "attacks.placement=with-sites", "network.mec-nodes=7",
            "attacks.malicious-fraction=0.01", "episodes=7", $"consensus.early-broadcast={hasBroadcast}");

        // The first site leads last.
        Assert.Equal([25, 25, 25, 25, 25, 25, used], run.Reports.Select(report => report.Counts.Aggregated));
    }

    [Fact]
    public void A_node_cannot_lie_about_certified_verdicts()
    {
        var run = SchemeRuns.Run("two-layer", OneNode, "attacks.mec-attack=lie", "two-layer.uplink=certified");

        Assert.Equal(12, run.Last.Counts.Aggregated);
    }

    [Fact]
    public void A_lying_node_keeps_rejected_attackers_selected()
    {
        var run = SchemeRuns.Run(
            "two-layer", AllNodes, "attacks.mec-attack=lie", "attacks.malicious-fraction=0.25",
            "attacks.detected-first=1");

        Assert.Equal(3, run.First.Counts.RejectedMalicious);
        Assert.Equal((3, 3), (run.Last.Counts.Selected, run.Last.Counts.SelectedMalicious));
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    public void Colluding_nodes_stall_a_committee_and_capture_it_with_a_quorum(string scheme)
    {
        EpisodeCounts Run(int colluders) => SchemeRuns.Run(
            scheme, "episodes=1", "network.mec-nodes=4", $"attacks.malicious-mec-nodes={colluders}").First.Counts;

        Assert.Equal((0, 0), (Run(colluders: 1).Lost, Run(colluders: 1).Captured));
        Assert.True(Run(colluders: 2).Lost > 0);
        Assert.True(Run(colluders: 3).Captured > 0);
    }

    [Theory]
    [InlineData("vanilla-plain")]
    [InlineData("crowdsensing")]
    public void Colluding_nodes_change_the_model_of_schemes_in_which_they_compute_it(string scheme)
    {
        string[] settings =
            [SchemeRuns.Training, AllNodes, "attacks.malicious-fraction=1", "attacks.label-attack=none"];

        var lying = SchemeRuns.Run(scheme, [.. settings, "attacks.mec-attack=lie"]);
        var colluding = SchemeRuns.Run(scheme, settings);

        Assert.NotEqual(lying.Last.Loss, colluding.Last.Loss);
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    public void A_poisoned_reference_makes_the_check_reject_honest_updates(string scheme)
    {
        int CountRejectedHonest(params string[] attack) => SchemeRuns.Run(
                scheme,
                [
                    SchemeRuns.Training, "aggregation.check=reference", "learning.validation-samples=80",
                    "learning.local-epochs=3", "episodes=3", .. attack,
                ])
            .Reports.Sum(report => report.Counts.Rejected);

        Assert.True(CountRejectedHonest(OneNode, "attacks.mec-attack=poison-reference") > CountRejectedHonest());
    }

    [Fact]
    public void More_malicious_nodes_than_nodes_are_rejected()
    {
        var (scenario, diagnostics) = SchemeRuns.Read("attacks.malicious-mec-nodes=4");

        Assert.Null(scenario);
        Assert.Contains("network.mec-nodes", string.Join('\n', diagnostics), StringComparison.Ordinal);
    }
}
