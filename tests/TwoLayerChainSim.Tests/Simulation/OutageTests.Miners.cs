using TwoLayerChainSim.Engine;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>Outages while miners search or servers vote.</summary>
public sealed partial class OutageTests
{
    [Theory]
    [InlineData("restart")]
    [InlineData("longest-chain")]
    public void No_client_mines_behind_a_dead_site(string policy)
    {
        string[] settings = ["episodes=1", "blade-fl.block-time=500 s", $"consensus.fork-policy={policy}"];
        var intact = Run("blade-fl", "", settings).First;
        var start = intact.EndedAt - intact.Delay.Download - intact.Delay.GlobalChain.Scale(0.99);
        var stop = start + SimDuration.FromSeconds(50_000);

        var blackout = Run("blade-fl", Down("0, 1, 2, 3", start, stop), settings).First;

        Assert.Equal((0, stop), (blackout.Counts.Aggregated, blackout.EndedAt));
        Assert.All([0, 1, 2, 3], site =>
        {
            var others = string.Join(", ", Enumerable.Range(0, 4).Except([site]));
            var run = Run("blade-fl", Down(others, start, stop), settings).Run;
            var proposer = run.Tasks[0].Scheme.Chains[0].Chain.Head!.Header.Proposer;
            Assert.Equal(site, run.World.Topology.Devices[proposer - 4].Cell);
        });
    }

    [Theory]
    [InlineData("flchain")]
    [InlineData("blockfl-pow")]
    public void A_block_on_its_way_is_lost_with_its_sender(string design)
    {
        string[] settings = ["episodes=1", "backbone.rate=10 Mbit/s", "blockfl.mining-rate=0.0001 Hz"];
        var intact = Run(design, "", settings);
        var sender = intact.Run.Tasks[0].Scheme.Chains[0].Chain.Head!.Header.Proposer;
        var halfOfTransfer = SimDuration.FromSeconds(8 * ModelBits / 10e6);
        var start = intact.First.EndedAt - intact.First.Delay.Download - halfOfTransfer;

        var run = Run(design, $"{{kind: mec-down, nodes: [{sender}], start: {Format(start)}}}", settings);

        Assert.NotEqual(sender, run.Run.Tasks[0].Scheme.Chains[0].Chain.Head!.Header.Proposer);
        Assert.True(run.First.EndedAt > intact.First.EndedAt + halfOfTransfer);
    }

    /// <summary>One miner finds a block in 1,000 s on average, and four do in 250 s.</summary>
    [Fact]
    public void Miners_that_return_take_part_in_the_race_again()
    {
        var delays = Enumerable.Range(1, 200).Select(seed => Run(
            "blockfl-pow", "{kind: mec-down, nodes: [1, 2, 3], start: 100 s, stop: 1600 s}", "episodes=1",
            "learning.parameters=1000", "blockfl.mining-rate=0.001 Hz", $"seed={seed}").First.Delay.Total.TotalSeconds);

        Assert.InRange(delays.Where(seconds => seconds > 1600).Average() - 1600, 150, 350);
    }

    [Theory]
    [InlineData("collude")]
    [InlineData("corrupt")]
    public void Servers_wait_for_an_honest_majority(string attack) => Assert.All([0, 1, 2, 3], site =>
    {
        var run = Run(
            "smart-contract", $"{{kind: mec-down, nodes: [{site}], stop: 5000 s}}", "attacks.malicious-mec-nodes=1",
            $"attacks.mec-attack={attack}");

        Assert.DoesNotContain(0, CountUpdates(run).Skip(1));
    });
}
