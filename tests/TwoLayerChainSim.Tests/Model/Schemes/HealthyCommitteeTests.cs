namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>A committee without faults decides, however slow its links are, unless the user limits its wait.</summary>
public class HealthyCommitteeTests
{
    /// <summary>Latencies far above the first timeout of 3.5 s.</summary>
    private static readonly string[] SlowLinks = ["backbone.delay-mean=20 s", "radio.access-mean=10 s"];

    [Theory]
    [MemberData(nameof(ToleratedFaultTests.Protocols), MemberType = typeof(ToleratedFaultTests))]
    public void Every_protocol_of_sites_decides_on_slow_links(string protocol) =>
        Assert.Equal(0, CountStalls("flchain", [.. SlowLinks, $"flchain.consensus={protocol}"]));

    [Theory]
    [InlineData("two-layer")]
    [InlineData("blockfl-bft")]
    public void Devices_decide_on_slow_links_unless_their_patience_is_fixed(string design)
    {
        Assert.Equal(0, CountStalls(design, SlowLinks));
        Assert.NotEqual(0, CountStalls(design, [.. SlowLinks, "consensus.patience=2"]));
    }

    private static int CountStalls(string design, string[] settings) => SchemeRuns.Run(
        design,
        [
            "network.mec-nodes=4", "network.devices-per-mec=3", "episodes=2", "d2d.enabled=false",
            "attacks.malicious-fraction=0", "attacks.malfunctioning-mec-nodes=0", .. settings,
        ]).Verdicts.Sum(verdict => verdict.Stalls);
}
