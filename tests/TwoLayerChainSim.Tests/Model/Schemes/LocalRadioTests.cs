using System.Collections.Immutable;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>How members of a local chain reach each other.</summary>
public class LocalRadioTests
{
    private const long Vote = 4096;
    private const double Propagation = 0.05;

    private static readonly string[] OneCell =
        ["network.mec-nodes=1", "network.devices-per-mec=6", "d2d.range=40 m", .. SchemeRuns.Constant];

    [Fact]
    public void Members_in_range_hear_one_broadcast_and_the_MEC_node_gets_the_message_by_the_uplink()
    {
        var scene = Scene.Of([.. OneCell, "d2d.range=100 m"]);
        var arrivals = scene.Send(0, [1, 2, 3, 4, 5, LocalRadio.Mec]);
        var direct = scene.Hand.Direct(0, [1, 2, 3, 4, 5], Vote);
        Assert.All(Enumerable.Range(1, 5), device => Assert.Equal(direct + Propagation, arrivals[device], 5e-9));

        // The broadcast takes its channel of 1 MHz from the uplink while both are in the air.
        var uplink = scene.Hand.Up(0, Vote, share: 0.95);
        Assert.True(uplink < direct);
        Assert.Equal(uplink, arrivals[LocalRadio.Mec], 5e-9);
        Assert.Equal((5, 1), (scene.Radio.MessagesOverD2d, scene.Radio.MessagesOverCellular));
        Assert.Equal((Vote, Vote, 0), (scene.Traffic.D2dBits, scene.Traffic.UplinkBits, scene.Traffic.DownlinkBits));
    }

    [Fact]
    public void Members_out_of_range_are_served_through_the_base_station()
    {
        var scene = Scene.Of(OneCell);
        var near = Enumerable.Range(1, 5).Where(device => scene.Hand.Between(0, device) <= 40).ToArray();
        var far = Enumerable.Range(1, 5).Except(near).ToArray();
        Assert.NotEmpty(near);
        Assert.NotEmpty(far);
        var arrivals = scene.Send(0, [1, 2, 3, 4, 5]);
        var direct = scene.Hand.Direct(0, near, Vote) + Propagation;
        var relayed = scene.Hand.Up(0, Vote, share: 0.95) + scene.Hand.Down(far, Vote);
        Assert.All(near, device => Assert.Equal(direct, arrivals[device], 5e-9));
        Assert.All(far, device => Assert.Equal(relayed, arrivals[device], 5e-9));
        Assert.Equal((near.Length, far.Length), (scene.Radio.MessagesOverD2d, scene.Radio.MessagesOverCellular));
    }

    [Theory]
    [InlineData("members")]
    [InlineData("all")]
    public void Members_out_of_range_are_served_by_a_relay_or_else_by_the_base_station(string relays)
    {
        // Two of the six devices only relay, where that is wanted.
        var scene = Scene.Of([.. OneCell, $"d2d.relays={relays}"], idle: [4, 5]);
        int[] relaying = relays == "all" ? [1, 2, 3, 4, 5] : [1, 2, 3];
        bool Near(int one, int other) => one != other && scene.Hand.Between(one, other) <= 40;
        int[] direct = [.. Enumerable.Range(1, 3).Where(member => Near(0, member))];
        int[] relayed =
            [
                .. Enumerable.Range(1, 3).Except(direct)
                    .Where(member => relaying.Any(relay => Near(0, relay) && Near(relay, member))),
            ];
        var arrivals = scene.Send(0, [1, 2, 3]);
        Assert.Equal(
            (direct.Length + relayed.Length, relayed.Length, 3 - direct.Length - relayed.Length),
            (scene.Radio.MessagesOverD2d, scene.Radio.MessagesRelayed, scene.Radio.MessagesOverCellular));
        Assert.All(relayed, member => Assert.InRange(arrivals[member], 2 * Propagation, 4 * Propagation));
        Assert.Equal(relayed.Length > 0 ? 2 * Vote : Vote, scene.Traffic.D2dBits);
    }

    [Fact]
    public void Unselected_devices_relay_only_if_enabled()
    {
        string[] settings = ["network.devices-per-mec=12", "two-layer.selected-devices=4", "d2d.range=40 m"];
        var (none, members, all) = (Run("none"), Run("members"), Run("all"));
        Assert.Equal(0, none.MessagesRelayed);
        Assert.True(members.MessagesRelayed < all.MessagesRelayed);
        Assert.Equal(
            none.MessagesOverD2d + none.MessagesOverCellular, all.MessagesOverD2d + all.MessagesOverCellular);
        Assert.Equal((12, 12), (none.Aggregated, all.Aggregated));

        EpisodeCounts Run(string relays) =>
            SchemeRuns.Run("two-layer", [.. settings, .. SchemeRuns.Constant, $"d2d.relays={relays}"]).First.Counts;
    }

    [Fact]
    public void Without_D2D_everything_goes_through_the_base_station()
    {
        var scene = Scene.Of([.. OneCell, "d2d.enabled=false"]);
        var arrivals = scene.Send(0, [1, 2, LocalRadio.Mec]);
        var uplink = scene.Hand.Up(0, Vote);
        Assert.Equal(uplink, arrivals[LocalRadio.Mec], 5e-9);
        Assert.All([1, 2], device => Assert.Equal(uplink + scene.Hand.Down([1, 2], Vote), arrivals[device], 5e-9));
        Assert.Equal((0, 3), (scene.Radio.MessagesOverD2d, scene.Radio.MessagesOverCellular));
    }

    [Fact]
    public void The_MEC_node_sends_by_one_multicast()
    {
        var scene = Scene.Of(OneCell);
        var arrivals = scene.Send(LocalRadio.Mec, [0, 3, 5]);
        Assert.All([0, 3, 5], device => Assert.Equal(scene.Hand.Down([0, 3, 5], Vote), arrivals[device], 5e-9));
        Assert.Equal(Vote, scene.Traffic.DownlinkBits);
        Assert.Equal(3, scene.Radio.MessagesOverCellular);
    }

    [Fact]
    public void Only_the_addressed_members_receive_a_message_and_each_once()
    {
        var scene = Scene.Of([.. OneCell, "d2d.range=100 m"]);
        Assert.Equal([2, 4], scene.Send(0, [2, 4]).Keys.Order());
        Assert.Equal(0, scene.Traffic.UplinkBits);
    }

    [Fact]
    public void The_share_of_messages_over_D2D_is_reported()
    {
        Assert.All(SchemeRuns.Run("two-layer").Reports, report => Assert.True(report.Counts.MessagesOverD2d > 0));
        Assert.All(SchemeRuns.Run("two-layer", "d2d.enabled=false").Reports, report =>
            Assert.Equal(0, report.Counts.MessagesOverD2d));
        Assert.All(SchemeRuns.Run("flchain").Reports, report => Assert.Equal(0, report.Counts.MessagesOverCellular));
    }

    /// <summary>The radio of one cell in an idle world.</summary>
    private sealed record Scene(SimulatedWorld World, LocalRadio Radio, TrafficMeter Traffic, HandRadio Hand)
    {
        public static Scene Of(params IEnumerable<string> settings) => Of(settings, idle: []);

        public static Scene Of(IEnumerable<string> settings, ImmutableArray<int> idle)
        {
            var world = SchemeRuns.World(settings);
            var task = new FederatedTask(0, [0], new Averaging());
            var episode = new Episode(world, task, 1, ImmutableDictionary<int, LocalUpdate>.Empty);
            ImmutableArray<int> members = [.. world.Topology.DevicesOf(0).Except(idle)];
            var selection = new CellSelection(members, members) { Reputations = [], Idle = idle };
            return new(world, new(world, 0, selection, episode), episode.Traffic, new(world));
        }

        /// <summary>Returns the seconds until each member receives the message.</summary>
        public Dictionary<int, double> Send(int from, int[] to)
        {
            var arrivals = new Dictionary<int, double>();
            Radio.Send(from, to, Vote, member => arrivals.Add(member, World.Simulator.Now.TotalSeconds));
            World.Simulator.Run();
            Assert.Equal(to.Order(), arrivals.Keys.Order());
            return arrivals;
        }
    }
}
