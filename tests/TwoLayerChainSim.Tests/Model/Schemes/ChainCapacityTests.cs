using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Studies.Running;
using static System.FormattableString;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>Tests of a chain's throughput against published systems and an independent simulation.</summary>
public class ChainCapacityTests
{
    private static readonly string[] Shared =
        ["network.devices-per-mec=1", "load.tasks=1", "load.task-cells=1", "gmuc.chains=area", "backbone.port=shared"];

    private static readonly string[] DataCentre =
    [
        "network.mec-nodes=4", "backbone.delay-deviation=0 t", "backbone.rate=10 Gbit/s", "consensus.store=0 t",
        "consensus.block-header=512 B", "consensus.processing=76 us",
    ];

    [Theory]
    [InlineData(4, "turns", 1.28, 2.50, 4.22, 4.66)]
    [InlineData(4, "first", 1.28, 2.53, 4.90, 10.0)]
    [InlineData(12, "turns", 1.17, 2.33, 4.08, 4.63)]
    [InlineData(12, "first", 1.17, 2.34, 4.61, 8.70)]
    [InlineData(40, "turns", 1.12, 2.13, 2.53, 2.53)]
    [InlineData(40, "first", 1.12, 2.13, 2.53, 2.53)]
    public void A_busy_chain_decides_as_many_blocks_as_its_window_allows(
        int members, string leader, params double[] blocksPerSecond) =>
            Assert.All(blocksPerSecond.Zip([1, 2, 4, 16]), expected => AssertNear(expected.First, 0.08, Feed(
                members < 40 ? 160 : expected.Second == 1 ? 10 : 40, 0, 0, "load.tasks=16",
                $"network.mec-nodes={members}", $"consensus.leader={leader}", $"gmuc.window={expected.Second}",
                "gmuc.block-limit=1 kB").Rate));

    [Fact]
    public void A_fixed_leader_is_limited_by_its_port() => AssertNear(0.909, 0.08, Feed(
        40, 0, 0, "network.mec-nodes=12", "consensus.leader=first", "consensus.block-header=1.25 MB",
        "gmuc.block-limit=1 kB",
        "backbone.rate=100 Mbit/s").Rate);

    /// <summary>
    /// Yin et al. 2019: batches of 400 over links of 10 ms. Their latency includes the reply to the client.
    /// </summary>
    [Theory]
    [InlineData(4, 19_170, 0.0842)]
    [InlineData(16, 18_620, 0.0866)]
    [InlineData(128, 15_110, 0.106)]
    public void Chained_HotStuff_matches_the_published_throughput(
        int members, double transactionsPerSecond, double latencySeconds)
    {
        string[] settings =
        [
            .. DataCentre, $"network.mec-nodes={members}", "backbone.delay-mean=10 ms",
            "gmuc.consensus=hotstuff-chained",
            "gmuc.block-limit=1 kB",
        ];
        var fed = Feed(members == 4 ? 300 : 20, 0, 400 * 256, settings);

        AssertNear(transactionsPerSecond, 0.08, 400 * fed.Rate);
        AssertNear(latencySeconds, 0.08, fed.DecisionSeconds + 0.01);
        AssertNear(
            fed.Rate, 0.08, SchemeRuns.World([.. Shared, .. settings]).Shared!.Bounds()[0].Bound.BlocksPerSecond);
        Assert.InRange(fed.Rate / Feed(6, 0, 400 * 256, [.. settings, "gmuc.window=1"]).Rate, 3, 4);
    }

    /// <summary>
    /// Thakkar et al. 2018: Fabric 1.0 checks 140 transactions a second, and cuts a block when it is full or 1 s old.
    /// </summary>
    [Theory]
    [InlineData(50, 10, 0.242)]
    [InlineData(75, 100, 1.25)]
    public void Batching_and_checking_give_the_latency_of_Fabric(double arrivals, int perBlock, double seconds)
    {
        string[] fabric =
        [
            .. DataCentre, "network.mec-nodes=8", "backbone.delay-mean=5 ms", "consensus.entry-processing=7.14 ms",
            "gmuc.batch-time=1 s",
            $"gmuc.block-limit={(1000 * perBlock) + 512} B",
        ];

        AssertNear(seconds, 0.3, Feed(1000, arrivals, 8000, fabric).WaitSeconds);
        AssertNear(140, 0.08, Feed(20 * perBlock, 0, 8000, fabric).Rate);
    }

    /// <summary>
    /// asonnino/narwhal with 59,600 transactions/s a worker (fitted on 4 workers), and asonnino/hotstuff (fitted on 10
    /// replicas): latency is flat below the published capacity, and grows above it, where a study refuses the load.
    /// </summary>
    [Theory]
    [InlineData(4, 1, 16.78, 54_000, 0.12)]
    [InlineData(4, 7, 16.78, 396_000, 0.12)]
    [InlineData(4, 10, 16.78, 590_000, 0.12)]
    [InlineData(20, 1, 9.8, 125_000, 0.25)]
    public void Capacity_grows_with_the_workers(
        int members, int workers, double microseconds, double published, double tolerance)
    {
        string[] At(double share) =>
        [
            .. Shared, .. DataCentre, $"network.mec-nodes={members}", "backbone.delay-mean=40 ms",
            "gmuc.consensus=hotstuff-two-chain",
            Invariant($"consensus.entry-processing={microseconds} us"), $"consensus.workers={workers}",
            "consensus.patience=0",
            Invariant($"transactions.rate={share * published:0}"),
        ];
        double Latency(double share) => Feed(members == 4 ? 25 : 3, 1, 0, At(share)).WaitSeconds;
        var idle = Latency(0.1);

        AssertNear(idle, 0.2, Latency(1 - tolerance));
        Assert.True(Latency(1 + tolerance) > 1.5 * idle);
        Assert.Null(Overload.FindReason(SchemeRuns.Create("two-layer", At(1 - tolerance))));
        Assert.Contains(
            Invariant($"checks at most {Math.Floor(1e6 * workers / microseconds):N0} transactions/s"),
            Overload.FindReason(SchemeRuns.Create("two-layer", At(1 + tolerance))), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(4, "shared", "325,520")]
    [InlineData(10, "pair", "2,441,406")]
    public void Link_capacity_limits_the_transaction_rate(int members, string port, string most) => Assert.Contains(
        $"at most {most} transactions/s",
        Overload.FindReason(SchemeRuns.Create(
            "two-layer", $"network.mec-nodes={members}", $"backbone.port={port}", "transactions.rate=5000000")),
        StringComparison.Ordinal);

    /// <summary>Every part gets its block, in the order in which they came: <see cref="Feed"/> checks that.</summary>
    [Theory]
    [InlineData("hotstuff-chained", "crash, count: 1")]
    [InlineData("hotstuff-chained", "crash, count: 1, start: 2 s, stop: 9 s")]
    [InlineData("hotstuff-two-chain", "crash, count: 1, start: 2 s")]
    public void A_chained_run_goes_on_after_a_view_change(string protocol, string fault)
    {
        var fed = Feed(
            60, 0, 0, "network.mec-nodes=7", $"gmuc.consensus={protocol}", "gmuc.block-limit=1 kB",
            "consensus.patience=0",
            $"faults=[{{kind: {fault}, on: mec-nodes}}]");

        Assert.InRange(fed.ViewChanges, 1, 4);
        Assert.InRange(fed.Rate, 1.3, 2.5); // One block at a time gives less than 0.8.
    }

    private static void AssertNear(double expected, double tolerance, double found) =>
        Assert.InRange(found, (1 - tolerance) * expected, (1 + tolerance) * expected);

    /// <summary>Submits parts to a chain as a Poisson stream or, at a rate of 0, all at once.</summary>
    private static (double Rate, double WaitSeconds, double DecisionSeconds, int ViewChanges) Feed(
        int parts, double arrivalsPerSecond, long partBits, params string[] settings)
    {
        var run = SchemeRuns.Create("two-layer", [.. Shared, .. settings]);
        var (world, task) = (run.World, run.Tasks[0].Task);
        var (chain, model, draws) =
            ((ModelChain)world.Shared!.Chains[0], task.Learning.InitialModel, world.Streams.Stream("arrivals"));
        var (done, at) = (new (double Came, double Left, EpisodeCounts Counts)[parts], 0.0);
        foreach (var part in Enumerable.Range(0, parts))
        {
            var came = at += arrivalsPerSecond == 0 ? 0 : -Math.Log(1 - draws.NextDouble()) / arrivalsPerSecond;
            world.Simulator.Spawn(async () =>
            {
                await world.Simulator.Delay(SimDuration.FromSeconds(came));
                var episode = new Episode(world, task, 1, new Dictionary<int, LocalUpdate>());
                Assert.NotNull(await chain.Decide(
                    episode, model, model, new([], world.Options.Chain.BlockHeaderBits + partBits, [])));
                done[part] = (came, (world.Simulator.Now - SimTime.Zero).TotalSeconds, episode.Counts);
                world.IsOver |= part == parts - 1;
            });
        }

        world.Simulator.Run();
        Assert.Null(ChainVerdict.Of(chain.Certified, world.Keys).Problem);
        Assert.Equal(done.Select(one => one.Left).Order(), done.Select(one => one.Left));

        // Blocks of one window may end in a burst, so a window that fills at once is timed from the start.
        var rate = world.Options.Gmuc.Window > 1 ? parts / done[^1].Left : (parts - 1) / (done[^1].Left - done[0].Left);
        return (
            rate, done.Average(one => one.Left - one.Came), done.Average(one => one.Counts.Decided!.Last.TotalSeconds),
            done.Sum(one => one.Counts.ViewChanges));
    }
}
