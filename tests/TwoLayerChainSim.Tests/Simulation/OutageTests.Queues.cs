using TwoLayerChainSim.Engine;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>Updates that peers relay, or that outlast their episode.</summary>
public sealed partial class OutageTests
{
    private const string Asynchronous = "flchain.mode=asynchronous";
    private const string SlowLastLink = "A,B,1000,1\nB,C,1000,1\nC,D,1,1";

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void Clients_at_dead_sites_relay_nothing(int seed)
    {
        var first = Run(
            "blade-fl", "{kind: mec-down, nodes: [A, B], start: 0.001 s}", UseLinks(SlowLastLink), "episodes=1",
            "network.devices-per-mec=2", $"seed={seed}").First;

        Assert.Equal(4, first.Counts.Aggregated);
        Assert.InRange(first.Delay.Upload.TotalSeconds / (ModelBits / 1e6), 2, 9);
    }

    [Theory]
    [InlineData("flchain", 60)]
    [InlineData("crowdsensing", 3)]
    public void A_leader_that_fails_while_gathering_loses_its_own_updates(string design, int updates)
    {
        string[] settings =
        [
            UseLinks("A,B,1000,1\nB,C,1000,1\nC,D,10,1"), "consensus.early-broadcast=false", "consensus.leader=D",
            "episodes=1", "network.devices-per-mec=20",
        ];
        var intact = Run(design, "", settings).First;
        var start = intact.EndedAt - intact.Delay.Download - intact.Delay.GlobalChain - SimDuration.FromSeconds(1);

        var run = Run(design, $"{{kind: mec-down, nodes: [D], start: {Format(start)}}}", settings);

        Assert.Equal((updates * 4 / 3, updates), (intact.Counts.Aggregated, run.First.Counts.Aggregated));
        Assert.Equal(updates / 3, run.Run.World.Outages.Report!.UpdatesLost);
    }

    [Fact]
    public void An_outage_of_whole_episodes_ends_the_transfers_of_earlier_ones()
    {
        var run = Run(
            "blade-fl", "{kind: mec-down, nodes: [D], from-episode: 2, to-episode: 2}",
            UseLinks("A,B,1000,1\nB,C,1000,1\nC,D,0.01,1"), "backbone.transfer=flows", "collection.deadline=300 s");

        Assert.InRange(run.Run.World.Outages.Report!.CatchUp!.Seconds / (ModelBits / 1e4), 1, 1.2);
    }

    [Theory]
    [InlineData("1", 8)]
    [InlineData("0.5", 4)]
    public void Devices_that_go_offline_and_return_fill_every_asynchronous_block(string share, int updates)
    {
        var run = RunOnDistantSites(
            "flchain", "", getEarlySeconds: _ => 1, Asynchronous, $"flchain.block-share={share}",
            "devices.cpu-min=0.01 GHz", "devices.cpu-max=0.1 GHz");

        Assert.All(CountUpdates(run), used => Assert.Equal(updates, used));
    }

    [Theory]
    [InlineData("0, 1, 2, 3")]
    [InlineData("2")]
    public void Destroyed_updates_fill_no_asynchronous_block(string sites)
    {
        string[] settings = [Asynchronous, "flchain.block-share=0.125", "episodes=10", "backbone.rate=1 Mbit/s"];
        var second = Run("flchain", "", settings).Reports[1];
        var start = second.EndedAt - second.Delay.Download - second.Delay.GlobalChain - Blink;

        var run = Run("flchain", Down(sites, start, start + SimDuration.FromSeconds(1)), settings);

        Assert.All(CountUpdates(run).Skip(2), used => Assert.Equal(2, used));
        Assert.InRange(run.Run.World.Outages.Report!.UpdatesLost, 2, 16);
    }
}
