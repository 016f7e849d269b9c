namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>Tests of the upload to a MEC node that does not vote on its local chain.</summary>
public class CertifiedUplinkTests
{
    private static readonly string[] Certified =
        [.. SchemeRuns.Constant, "two-layer.uplink=certified", "d2d.range=10 km", "episodes=1", "network.mec-nodes=1"];

    private const long Update = (7850 * 32) + 512;

    [Fact]
    public void One_device_sends_the_certified_block_and_its_mean()
    {
        // A header, an entry for each update and for the mean, the signatures of a quorum, and the mean; the votes go
        // over D2D.
        var run = SchemeRuns.Run("two-layer", Certified);
        Assert.Equal(200_000 + (5 * 256) + (3 * 512) + Update, run.First.Effort.UplinkBits);
        Assert.Equal(2 * 4 * 3, run.First.Effort.LocalChainMessages);
        Assert.Equal(4, run.First.Counts.Aggregated);
    }

    [Fact]
    public void Without_a_block_every_device_sends_its_update()
    {
        var run = SchemeRuns.Run(
            "two-layer", [.. Certified, "attacks.malicious-fraction=0.5", "attacks.malicious-votes=true"]);
        Assert.Equal((1, 4 * Update), (run.First.Counts.Lost, run.First.Effort.UplinkBits));
    }

    [Fact]
    public void A_device_alone_is_its_own_committee()
    {
        var run = SchemeRuns.Run("two-layer", [.. Certified, "network.devices-per-mec=1"]);
        Assert.Equal(1, run.First.Counts.Aggregated);
    }

    [Theory]
    [InlineData("two-layer.opinions=mec", true)]
    [InlineData("two-layer.opinions=certified", false)]
    [InlineData("two-layer.uplink=certified", false)]
    public void A_lying_MEC_node_harms_honest_reputations_unless_opinions_are_certified(string setting, bool isHeard)
    {
        var run = SchemeRuns.Run(
            "two-layer", "attacks.malfunctioning-mec-nodes=1", "attacks.lying-mec-nodes=true", "episodes=3", setting);
        Assert.Equal(isHeard, run.Reports.Any(report => report.Counts.Selected < 12));
    }
}
