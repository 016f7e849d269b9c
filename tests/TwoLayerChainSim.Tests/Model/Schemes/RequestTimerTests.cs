using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Tests.Model.Consensus;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>
/// A committee without a fault never changes its view, however much work its size, blocks and links make.
/// </summary>
[Trait("Category", "Soak")]
public class RequestTimerTests
{
    /// <summary>More messages than this take too long for a test.</summary>
    private const int MessagesMax = 200_000;

    public static TheoryData<string> Committees => ConsensusSelectionTests.Committees;

    [Theory]
    [InlineData(4)]
    [InlineData(30)]
    [InlineData(300)]
    public void All_mec_nodes_decide_in_the_first_view(int nodes) =>
        StaysInItsView("flchain", $"network.mec-nodes={nodes}", "network.devices-per-mec=10");

    [Fact]
    public void Mec_nodes_decide_on_large_blocks_in_the_first_view() =>
        StaysInItsView("flchain", "network.mec-nodes=4", "backbone.rate=0.5 Mbit/s");

    [Fact]
    public void A_crowded_cell_decides_in_the_first_view() => StaysInItsView(
        "two-layer",
        "network.mec-nodes=1", "network.devices-per-mec=100", "d2d.enabled=false", "consensus.processing=0.3 t");

    [Fact]
    public void Devices_decide_over_a_narrow_radio_link_in_the_first_view() => StaysInItsView(
        "blockfl-bft",
        "network.mec-nodes=1", "network.devices-per-mec=60", "consensus.processing=0 t",
        "radio.uplink-bandwidth=0.25 MHz");

    [Theory]
    [MemberData(nameof(Committees))]
    public void Every_protocol_decides_in_the_first_view_at_any_size(string protocol)
    {
        var messages = ConsensusCatalog.FindCommittee(protocol).Messages;
        Assert.All(new[] { 4, 16, 64, 250, 1_000 }.Where(size => messages(size) < MessagesMax), size =>
            Decides(protocol, size));
    }

    [Fact]
    [Trait("Category", "LongRandom")]
    public void A_thousand_replicas_that_all_talk_to_all_decide_in_the_first_view() => Decides("pbft", 1_000);

    [Fact]
    public void Copies_that_share_a_link_share_its_rate()
    {
        // A chain of four nodes: all that the first one sends goes over its one link, two thirds of it over the next.
        var delay = new BackboneOptions().Delay;
        var graph = new BackboneGraph(
            [new("a"), new("b"), new("c"), new("d")],
            [new(0, 1, 9e6, delay), new(1, 2, 4e6, delay), new(2, 3, 9e6, delay)]);
        var backbone = new BackboneNetwork(new(), graph, new(1, 0));
        Assert.Equal(2e6, backbone.BroadcastRate(0, [0, 1, 2, 3]));
        Assert.Equal(9e6, backbone.BroadcastRate(0, [1]));
        Assert.Equal(double.PositiveInfinity, backbone.BroadcastRate(0, [0]));
    }

    private static void Decides(string protocol, int size)
    {
        var load = new DecisionLoad(
            ConsensusCatalog.FindCommittee(protocol).MaxMessagesReceived(size), 0, double.PositiveInfinity);
        var options = new ChainOptions().Committee(protocol, TestCommittee.Unit, load);
        var outcome = new TestCommittee(size) { Options = options }.Decide();
        Assert.Equal((ConsensusStatus.Decided, 0), (outcome.Status, outcome.ViewChanges));
        Assert.Equal(0, outcome.MessagesByKind[(int)MessageKind.ViewChange]);
    }

    private static void StaysInItsView(string scheme, params IEnumerable<string> settings)
    {
        // The other runs of the study would make it too large for a scenario with as many nodes.
        string[] plan =
        [
            "compare.accuracy-schemes=[flchain]", "compare.delay-schemes=[flchain]", "compare.delay-replications=1",
            "episodes=1",
        ];
        var report = SchemeRuns.Run(scheme, [.. plan, .. settings]).First;
        Assert.Equal((0, 0), (report.Counts.ViewChanges, report.Counts.Lost));
    }
}
