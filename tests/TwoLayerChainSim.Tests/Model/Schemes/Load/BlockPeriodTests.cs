using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.World.Transactions;

namespace TwoLayerChainSim.Tests.Model.Schemes.Load;

/// <summary>The pause of voting chains after each commit.</summary>
public class BlockPeriodTests
{
    private const double Seconds = 30;
    private static readonly string[] Paused = [.. SchemeRuns.Constant, "consensus.block-period=30 s", "episodes=3"];

    private static readonly string[] Loaded =
    [
        .. SchemeRuns.Constant, "episodes=1", "load.tasks=1", "load.task-cells=1", "gmuc.chains=area",
        "network.mec-nodes=4", "network.devices-per-mec=1", "backbone.delay-mean=1 ms", "backbone.rate=10 Gbit/s",
        "consensus.processing=0 t", "consensus.store=0 t", "consensus.block-period=2 s",
    ];

    [Theory]
    [InlineData("two-layer")]
    [InlineData("two-layer-capped")]
    [InlineData("flchain")]
    [InlineData("flchain", "flchain.mode=asynchronous")]
    [InlineData("blockfl-bft")]
    [InlineData("crowdsensing")]
    [InlineData("two-layer", "load.tasks=3", "load.task-cells=1", "gmuc.chains=area", "gmuc.batch-count=1")]
    [InlineData("two-layer", "load.tasks=3", "gmuc.chains=area", "gmuc.consensus=hotstuff-chained")]
    public void Every_chain_pauses_between_its_blocks_and_no_leader_times_out(string scheme, params string[] settings)
    {
        var run = SchemeRuns.Run(scheme, [.. Paused, .. settings]);

        Assert.All(run.Run.Tasks[0].Scheme.Chains, chain =>
        {
            var blocks = chain.Chain.Blocks;
            Assert.True(blocks.Count >= 3);
            Assert.All(
                blocks.Zip(blocks.Skip(1), (block, next) => (next.Header.Time - block.Header.Time).TotalSeconds),
                gap => Assert.InRange(gap, Seconds + 1e-3, double.PositiveInfinity));
        });
        Assert.All(run.Reports, report => Assert.Equal((0, 0), (report.Counts.ViewChanges, report.Counts.Lost)));
    }

    [Theory]
    [InlineData("flchain")]
    [InlineData("blockfl-bft")]
    public void The_wait_is_in_the_stage_of_the_chain(string scheme)
    {
        var free = SchemeRuns.Run(scheme, [.. Paused, "consensus.block-period=0 s"]).Last.Delay;
        var paused = SchemeRuns.Run(scheme, Paused).Last.Delay;

        Assert.Equal(Seconds + free.GlobalChain.TotalSeconds, paused.Total.TotalSeconds, tolerance: 0.3);
        Assert.Equal(
            (paused.Total - free.Total).TotalSeconds, (paused.GlobalChain - free.GlobalChain).TotalSeconds, 0.1);
    }

    [Fact]
    public void Voting_local_chains_pause_too_but_mined_ones_do_not()
    {
        // Only devices are slow to vote, so the local chains set the pace.
        string[] settings = [.. Paused, "consensus.device-processing=50"];
        var voted = SchemeRuns.Run("two-layer", settings).Last.Delay;
        var mined = SchemeRuns.Run("two-layer", [.. settings, "two-layer.lmuc-consensus=pow", "episodes=2"]).Last.Delay;

        Assert.InRange(voted.LocalChain.TotalSeconds, Seconds / 2, voted.Total.TotalSeconds);
        Assert.InRange(mined.GlobalChain.TotalSeconds, Seconds / 2, mined.Total.TotalSeconds);
    }

    [Fact]
    public void The_second_episode_of_two_layer_is_that_of_a_long_run()
    {
        var run = SchemeRuns.Run("two-layer", [.. Paused, "consensus.device-processing=50", "episodes=40"]);

        Assert.Equal(run.Last.Delay.Total.TotalSeconds, run.Reports[1].Delay.Total.TotalSeconds, tolerance: 0.3);
    }

    [Fact]
    public void A_period_that_ends_during_the_training_costs_nothing() => Assert.Equal(
        SchemeRuns.Run("two-layer", [.. Paused, "consensus.block-period=0 s"]).Last.EndedAt,
        SchemeRuns.Run("two-layer", [.. Paused, "consensus.block-period=1 ms"]).Last.EndedAt);

    [Theory]
    [InlineData("pbft", 100)]
    [InlineData("hotstuff-chained", 100)]
    [InlineData("raft", 8000)] // A block holds more than the usual limit of the queue.
    public void A_transaction_waits_half_a_period(string protocol, int perSecond)
    {
        var load = RunLoad(
            $"gmuc.consensus={protocol}", $"transactions.total={perSecond}", "consensus.entry-processing=0 s",
            "gmuc.batch-count=0", "gmuc.block-limit=10 MB", "transactions.size=100 B").TotalLoad!;

        Assert.Equal(1.02, load.LatencySeconds!.Value, tolerance: 0.03);
        Assert.Equal((false, BlockClosing.BlockPeriod), (load.HasDropped, load.ClosedBy));
    }

    [Theory]
    [InlineData(1, "0.33 ms")]
    [InlineData(1, "0 ms")]
    [InlineData(2, "1 ms")]
    public void The_bound_on_transactions_is_just_above_the_simulated_capacity(int shards, string check)
    {
        string[] settings =
        [
            $"network.mec-nodes={4 * shards}", $"gmuc.shards={shards}", $"consensus.entry-processing={check}",
            "transactions.total=1000",
        ];
        var world = SchemeRuns.World([.. Loaded, .. settings]);
        var bound = world.TransactionMeter!.Bound;

        // The report's own rate is cut off at the bound, so the blocks of the ledger are counted.
        var run = SchemeRuns.Run("two-layer", [.. Loaded, .. settings]).Run;
        var blocks = run.Tasks[0].Scheme.Chains[^1].Chain.Blocks;
        var cycle = (blocks[^2].Header.Time - blocks[2].Header.Time).TotalSeconds / (blocks.Count - 4);
        var entriesPerTransaction = 2 - (1.0 / shards);
        Assert.InRange(shards * 500 / cycle / entriesPerTransaction / bound, 0.97, 1);
        Assert.Equal(ChainLimit.BlockPeriod, run.Load!.TotalLoad!.Bottleneck);
    }

    [Fact]
    public void The_bound_on_blocks_is_the_rate_of_a_busy_chain()
    {
        string[] settings = [.. Loaded, "load.tasks=4", "episodes=5", "gmuc.batch-count=1", "consensus.store=0.5 s"];
        var bound = SchemeRuns.World(settings).Shared!.Bounds()[0].Bound.BlocksPerSecond;

        Assert.Equal(bound, SchemeRuns.Run("two-layer", settings).Run.Load!.EpisodesPerSecond, tolerance: 0.03);
    }

    private static LoadReport RunLoad(params string[] settings) =>
        SchemeRuns.Run("two-layer", [.. Loaded, .. settings]).Run.Load!;
}
