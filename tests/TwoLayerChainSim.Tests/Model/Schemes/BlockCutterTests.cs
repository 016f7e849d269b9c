using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Chains;
using static System.FormattableString;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>Tests of the count, size and time limits of a block, and of transactions that arrive singly.</summary>
public class BlockCutterTests
{
    /// <summary>One episode of several seconds, on a chain whose only delay is 10 ms to store a block.</summary>
    private static readonly string[] InstantChain =
    [
        .. SchemeRuns.Constant, "episodes=1", "load.tasks=1", "load.task-cells=1", "network.mec-nodes=4",
        "network.devices-per-mec=1", "devices.cycles-per-operation=5000", "backbone.delay-mean=0 t",
        "backbone.rate=1000 Gbit/s", "consensus.processing=0 t", "consensus.store=10 ms", "transactions.rate=100",
        "transactions.arrivals=even",
    ];

    /// <summary>
    /// Transactions arrive every 10 ms. In a full block of n they wait (n - 1) × 5 ms on average; in a block of n that
    /// times out, they wait the timeout minus that time.
    /// </summary>
    [Theory]
    [InlineData("gmuc.batch-count=5", 5, 20)]
    [InlineData("gmuc.block-limit=28584 B", 7, 30)] // The header has 25,000 B and a transaction 512 B.
    [InlineData("gmuc.batch-count=500", 20, 105)] // The arrival at the timeout starts the next block.
    [InlineData("gmuc.batch-time=195 ms", 20, 100)]
    [InlineData("gmuc.batch-time=0 s", 1, 0)]
    public void A_block_is_cut_at_the_first_limit_that_it_reaches(string limit, int perBlock, double waitMs)
    {
        var run = Run("gmuc.batch-time=200 ms", limit);

        var blocks = run.Tasks[0].Scheme.Chains[0].Chain.Blocks.Where(block => block.Transactions.Length > 0);
        Assert.All(blocks.Take(10), block => Assert.Equal(perBlock, block.Transactions.Length));
        Assert.Equal(waitMs + 10, 1e3 * LoadMetrics.TransactionLatency.Of(run.Load!)!.Value, tolerance: 2);
        Assert.Equal(100, LoadMetrics.TransactionThroughput.Of(run.Load!)!.Value, tolerance: 2);
    }

    [Fact]
    public void Poisson_arrivals_at_one_store_give_the_latency_of_an_MD1_queue()
    {
        var run = Run("transactions.arrivals=poisson", "transactions.rate=500", "consensus.store=1 ms",
            "gmuc.batch-count=1", "flchain.consensus=raft", "consensus.leader=first");

        // At a utilisation of 0.5, the mean wait is half of the service time.
        Assert.Equal(1.5, 1e3 * LoadMetrics.TransactionLatency.Of(run.Load!)!.Value, tolerance: 0.15);
    }

    [Fact]
    public void An_overloaded_chain_commits_its_capacity_and_drops_the_rest()
    {
        var run = Run("transactions.rate=4000", "gmuc.batch-count=20", "gmuc.batch-time=1 s");

        Assert.Equal(2000, LoadMetrics.TransactionThroughput.Of(run.Load!)!.Value, tolerance: 20);
        Assert.InRange(LoadMetrics.TransactionsDropped.Of(run.Load!)!.Value, 500, 2000);
    }

    [Theory]
    [InlineData("pbft")]
    [InlineData("raft")]
    [InlineData("hotstuff-chained")]
    public void Blocks_of_other_users_are_not_charged_to_an_episode(string protocol)
    {
        string[] settings =
            [.. InstantChain, $"flchain.consensus={protocol}", "backbone.delay-mean=1 ms", "gmuc.batch-time=100 ms"];

        var loaded = SchemeRuns.Run("flchain", settings);
        var idle = SchemeRuns.Run("flchain", [.. settings, "transactions.rate=0"]);

        Assert.All(loaded.Verdicts, verdict => Assert.Null(verdict.Problem));
        var idleMessages = idle.Reports[0].Effort.GlobalChainMessages;
        Assert.InRange(loaded.Reports[0].Effort.GlobalChainMessages, 1, 2 * idleMessages);
        Assert.Null(LoadMetrics.TransactionLatency.Of(idle.Run.Load!));
    }

    [Fact]
    public void Transactions_are_dropped_while_the_committee_has_no_quorum()
    {
        var run = Run(
            "gmuc.batch-time=100 ms", "consensus.view-timeout=100 ms",
            "faults=[{kind: crash, on: mec-nodes, count: 2, start: 1 s, stop: 3 s}]");

        Assert.InRange(run.Load!.Transactions!.Value.Dropped, 100, 300);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void The_count_also_limits_the_tasks_in_a_block(int count)
    {
        var run = SchemeRuns.Run(
            "two-layer", "load.tasks=4", "load.task-cells=1", "network.mec-nodes=4", "gmuc.chains=area",
            "gmuc.batch-time=1 h", Invariant($"gmuc.batch-count={count}")).Run;

        var blocks = run.World.Shared!.Chains.OfType<ModelChain>().Single().Certified.Chain.Blocks;
        var modelsPerBlock =
            blocks.Select(block => block.Transactions.Count(entry => entry.Kind == TransactionKind.Aggregate));
        Assert.Equal(count, modelsPerBlock.Max());
        Assert.True(run.Load!.Length.TotalSeconds < 60);
    }

    private static SchemeRun Run(params string[] settings) =>
        SchemeRuns.Run("flchain", [.. InstantChain, .. settings]).Run;
}
