using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>A chain of MEC nodes that decides on several blocks at the same time.</summary>
public class ChainWindowTests
{
    /// <summary>Six tasks on one chain, whose blocks have room for one of them.</summary>
    private static readonly string[] OneTaskPerBlock =
    [
        "network.mec-nodes=12", "network.devices-per-mec=2", "load.tasks=6", "load.task-cells=3", "gmuc.chains=area",
        "gmuc.block-limit=1 kB", "backbone.port=shared", "episodes=10",
    ];

    [Fact]
    public void Concurrent_blocks_remove_the_queueing_delay()
    {
        var (alone, four) = (Load("gmuc.window=1"), Load("gmuc.window=4"));

        Assert.True(
            four.EpisodesPerSecond > 1.8 * alone.EpisodesPerSecond,
            $"{four.EpisodesPerSecond} of {alone.EpisodesPerSecond}");
        Assert.All(four.Busy, share => Assert.InRange(share, 0, 1));
    }

    /// <summary>
    /// Every protocol appends its blocks in order, each on the one before, also where leaders fail and blocks are lost.
    /// </summary>
    [Theory]
    [InlineData("pbft")]
    [InlineData("raft")]
    [InlineData("rbft-reduced")]
    [InlineData("hotstuff")]
    [InlineData("ibft")]
    [InlineData("hotstuff-chained")]
    public void Ledgers_stay_consistent_when_decisions_fail(string protocol)
    {
        var run = SchemeRuns.Run(
            "two-layer",
            [
                .. OneTaskPerBlock, "gmuc.window=4", $"gmuc.consensus={protocol}",
                "faults=[{kind: crash, layer: global, count: 1, start: 4 s, stop: 12 s}, "
                    + "{kind: equivocating-leader, on: validators, layer: global, count: 1}]",
            ]);

        Assert.All(run.Verdicts, verdict => Assert.Null(verdict.DivergedAt));
        Assert.All(
            run.Run.Tasks, task => Assert.Equal(10, run.Reports.Count(report => report.Task == task.Task.Index)));
    }

    /// <summary>
    /// Blocks a second of a chain that is never idle, by an independent simulation of committees of 4, 12 and 40
    /// members with processors, ports and stores of their own: the bound lies above, and not far.
    /// </summary>
    [Theory]
    [InlineData(4, 1, 1.28)]
    [InlineData(12, 1, 1.17)]
    [InlineData(40, 1, 1.12)]
    [InlineData(4, 16, 4.66)]
    [InlineData(12, 16, 4.63)]
    [InlineData(40, 16, 2.53)]
    public void The_capacity_bound_is_close_to_the_throughput_of_a_saturated_chain(
        int members, int window, double blocksPerSecond)
    {
        var world = SchemeRuns.World(
            $"network.mec-nodes={members}", "network.devices-per-mec=1", "load.tasks=2", "load.task-cells=2",
            "gmuc.chains=area",
            "backbone.port=shared", "backbone.delay-mean=2 t", "backbone.delay-deviation=1.1 t",
            "consensus.processing=0.05 t",
            "consensus.store=1 t", $"gmuc.window={window}");

        var (_, size, bound) = Assert.Single(world.Shared!.Bounds());

        Assert.Equal(members, size);
        Assert.InRange(bound.BlocksPerSecond, 0.97 * blocksPerSecond, 1.1 * blocksPerSecond);
    }

    [Theory]
    [InlineData("attacks.malfunctioning-mec-nodes=0")]
    [InlineData("attacks.malfunctioning-mec-nodes=2")]
    [InlineData("faults=[{kind: crash, on: mec-nodes, layer: global, count: 6, start: 4 s, stop: 20 s}]")]
    [InlineData("faults=[{kind: mec-down, count: 1, from-episode: 3, to-episode: 5}]")]
    public void A_chained_protocol_is_faster_in_one_long_run(string trouble)
    {
        var run = SchemeRuns.Run("two-layer", [.. OneTaskPerBlock, "gmuc.consensus=hotstuff-chained", trouble]);
        var alone = Load("gmuc.consensus=hotstuff-chained", "gmuc.window=1", trouble);

        Assert.All(run.Verdicts, verdict => Assert.Null(verdict.DivergedAt));
        Assert.InRange(run.Run.Load!.EpisodesPerSecond / alone.EpisodesPerSecond, 1.2, 4.5);
    }

    private static LoadReport Load(params string[] settings) =>
        SchemeRuns.Run("two-layer", [.. OneTaskPerBlock, .. settings]).Run.Load!;
}
