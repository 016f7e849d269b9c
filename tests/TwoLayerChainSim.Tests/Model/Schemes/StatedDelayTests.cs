namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>With <c>delays: stated</c> and constant delays an episode takes as many t as its hops and stores.</summary>
public class StatedDelayTests
{
    [Theory]
    [InlineData("vanilla-plain", 4)] // To the server and back.
    [InlineData("flchain", 10)] // To the leader; PBFT in 2 hops, as 3 nodes tolerate no fault; stored; to all; stored.
    // To all; PBFT in 2 hops, as votes of the leader's cell come with its proposal; stored.
    [InlineData("blockfl-bft", 7)]
    public void Only_hops_and_storage_take_time(string scheme, double units)
    {
        string[] settings =
        [
            "delays=stated", "episodes=1", "consensus.processing=3 t", "backbone.rate=1 Mbit/s",
            "radio.access-mean=5 t",
            "flchain.transfer=separate", .. SchemeRuns.Constant,
        ];

        Assert.Equal(units, SchemeRuns.Run(scheme, settings).First.Delay.Total.TotalSeconds / 0.1, 0.1);
    }

    [Theory]
    [InlineData("two-layer", "d2d.channels=1")]
    [InlineData("two-layer", "d2d.scheduling=random")]
    [InlineData("two-layer", "d2d.spectrum=own")]
    [InlineData("flchain", "radio.contention=fifo")]
    [InlineData("flchain", "consensus.entry-processing=1 t")]
    [InlineData("crowdsensing", "crowdsensing.verification=1 t")]
    [InlineData("smart-contract", "smart-contract.store-request=1 s")]
    [InlineData("smart-contract", "smart-contract.store-rate=1 Mbit/s")]
    public void Nobody_queues_for_a_channel_or_a_processor(string scheme, string limit)
    {
        string[] settings = ["delays=stated", "episodes=1", "network.devices-per-mec=25"];

        Assert.Equal(
            SchemeRuns.Run(scheme, settings).First.Delay.Total,
            SchemeRuns.Run(scheme, [.. settings, limit]).First.Delay.Total);
    }
}
