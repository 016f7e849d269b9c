using static TwoLayerChainSim.Tests.EndToEnd.StatedOptions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Miner 0 finds a block at 9.8 s. Its copies would arrive at 15.8, 21.8 and 27.8 s.</summary>
[Trait("Category", "EndToEnd")]
public class MinedBlockOutageTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    /// <summary>The miners fail in this episode, whereas the mean is that of a long operation.</summary>
    private static readonly (string, string) Episode = ("episode", "1");

    [Fact]
    public void A_copy_for_a_dead_miner_saves_no_block() => Assert.Equal(
        Run($"{Down("0", "15s")},{Down("1", "12s")}").Measure("delay", Episode),
        Run($"{Down("0", "17s")},{Down("1", "12s")}").Measure("delay", Episode));

    [Fact]
    public void Dead_miners_have_no_turn_on_the_port() => Assert.Equal(
        Run(Down("2,3", "7s")).Measure("delay_gmuc", Episode),
        Run(Down("1,2", "7s")).Measure("delay_gmuc", Episode),
        0.1);

    [Fact]
    public void Later_blocks_do_not_confirm_a_lost_one() => Assert.Equal(
        1, Run($"{Down("0", "12s")},{Down("1,2,3", "12s,stop:~13s")}", "longest-chain").Measure("lost"));

    private static string Down(string sites, string start) => $"{{kind:~mec-down,nodes:~[{sites}],start:~{start}}}";

    private CommandReply Run(string faults, string policy = "restart") => CommandReply.Ask(
        "run --designs blockfl-pow --sites 4 --devices 16 --model-size 1MB --episodes 1 --backhaul 20Mbit/s "
            + "--replications 1 --set learning.mode=timing-only --set gmuc.block-content=updates "
            + $"--set consensus.fork-policy={policy} --set faults=[{faults}] {NarrowRadio} --set movement.churn=0.08",
        scratch.NewFolder());
}
