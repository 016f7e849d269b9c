using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The way in which background transactions reach a chain.</summary>
public enum TransactionArrivals
{
    [Choice("Members exchange them in batches, outside the blocks", "asonnino/hotstuff, benchmark")]
    Batches,

    [Choice("One by one at equal intervals; blocks contain them", "Hyperledger Fabric under a fixed-rate load")]
    Even,

    [Choice("One by one at random times; blocks contain them", "Hyperledger Fabric; [P] independent users")]
    Poisson,
}

/// <summary>
/// The settings for background transactions: traffic of other users that a chain of MEC nodes orders besides the blocks
/// of the learning tasks.
/// </summary>
/// <remarks>
/// By default each member of a chain receives an equal share of the transactions, and sends them to all other members
/// in batches. A member votes on a proposal only when it has every batch that the leader had. Alternatively the
/// transactions arrive singly and queue for the chain's blocks together with the tasks' models.
/// </remarks>
public sealed record TransactionOptions
{
    /// <summary>The source of the defaults: the benchmark in this GitHub repository.</summary>
    private const string Source = "asonnino/hotstuff, benchmark";

    /// <summary>The condition under which the settings of batches have an effect.</summary>
    /// <remarks>
    /// With <c>load.tasks=0</c>, tasks do not share MEC nodes, and transactions always arrive in batches.
    /// </remarks>
    private const string HasBatches = "transactions.rate!=0 and load.tasks=0 or transactions.arrivals=batches";

    private const string WhenOffered = "transactions.rate!=0 or transactions.total!=0";

    [Setting("Background transactions per second on each chain of MEC nodes", "[P] none; " + Source, 0, 10_000_000)]
    public double Rate { get; init; }

    [Setting("Background transactions per second that the shards divide, in place of transactions.rate",
        "[P] none", 0, 10_000_000)]
    public double Total { get; init; }

    [Setting("Share of transactions.total that a second shard must also commit; auto is 1 - 1/shards",
        "BlockEmulator: accounts placed by address", 0, 1, Unset = "auto", When = "transactions.total!=0")]
    public double? CrossShard { get; init; }

    [Setting("Share of transactions.total that goes to the first shard; the rest spreads evenly over all shards",
        "[P] none; hot accounts stay in one shard", 0, 1, When = "transactions.total!=0")]
    public double HotShare { get; init; }

    [Setting("Relative load of each shard, including relays, in place of transactions.hot-share; [] for even",
        "[P] even", 0, 1_000_000_000, AllowsAnyOrder = true, When = "transactions.total!=0")]
    public ImmutableArray<double> ShardWeights { get; init; } = [];

    [Setting("How background transactions reach a chain; single ones have the metric transaction_latency", "[P]",
        When = $"{WhenOffered} and load.tasks!=0")]
    public TransactionArrivals Arrivals { get; init; }

    [Setting("Size of a background transaction", Source, "1 bit", "1 GB", Unit = "B", When = WhenOffered)]
    public long SizeBits { get; init; } = 4_096;

    [Setting(
        "A batch is sent as soon as it reaches this size", Source, "1 kbit", "1 GB", Unit = "kB",
        When = HasBatches)]
    public long BatchSizeBits { get; init; } = 4_000_000;

    [Setting(
        "A batch is sent after this time however small it is", Source, "1 ms", "1 h", When = HasBatches)]
    public SimDuration BatchTime { get; init; } = SimDuration.FromMilliseconds(100);

    /// <summary>Returns the mean of the new transactions per second at a chain, without relayed ones.</summary>
    internal double GetRatePerChain(int shards) => Total > 0 ? Total / shards : Rate;

    /// <summary>Returns the share of the transactions that are relayed to a second shard.</summary>
    internal double GetCrossShare(int shards)
    {
        if (Total == 0 || shards == 1)
        {
            return 0;
        }

        // Each relayed transaction has an entry outside the busiest shard, so the other shards' weights limit them.
        var mostRelays = (shards / GetPeakWeight(shards)) - 1;
        return Math.Min(GetWantedCrossShare(shards), Math.Max(0, mostRelays));
    }

    /// <summary>Returns the entries of a shard as a multiple of the mean of all shards.</summary>
    internal double GetWeight(int shard, int shards)
    {
        if (Total == 0 || shards == 1)
        {
            return 1;
        }

        if (ShardWeights.Length == shards)
        {
            return ShardWeights[shard] / ShardWeights.Average();
        }

        var entries = 1 + GetWantedCrossShare(shards);
        return (entries - HotShare + (shard == 0 ? HotShare * shards : 0)) / entries;
    }

    /// <summary>Returns the weight of the busiest shard, by which the capacity is below that of an even load.</summary>
    internal double GetPeakWeight(int shards) => Enumerable.Range(0, shards).Max(shard => GetWeight(shard, shards));

    internal bool IsUneven(int shards) =>
        Enumerable.Range(0, shards).Any(shard => GetWeight(shard, shards) != GetWeight(0, shards));

    /// <summary>Returns the interval between one member's batches and the size of each.</summary>
    /// <param name="members">The number of members, which share the transactions equally.</param>
    internal (SimDuration Interval, long Bits) GetBatching(int members)
    {
        var bitsPerSecond = Rate * SizeBits / members;
        var seconds = Math.Min(BatchTime.TotalSeconds, BatchSizeBits / bitsPerSecond);
        return (SimDuration.FromSeconds(seconds), (long)Math.Ceiling(bitsPerSecond * seconds));
    }

    /// <summary>A hot transaction stays in its shard, so only the others can be relayed.</summary>
    private double GetWantedCrossShare(int shards) => (1 - HotShare) * (CrossShard ?? 1 - (1.0 / shards));
}
