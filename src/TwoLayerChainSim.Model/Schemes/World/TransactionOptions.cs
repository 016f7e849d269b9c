namespace TwoLayerChainSim.Model.Schemes;

/// <summary>Transactions of others that chains of MEC nodes order beside their own blocks.</summary>
public sealed record TransactionOptions
{
    private const string Source = "asonnino/hotstuff, benchmark";

    [Setting("Background transactions per second on each chain of MEC nodes; members spread equal shares in batches and vote "
        + "once they hold all the leader's batches", "[P] none; " + Source, 0, 10_000_000)]
    public double Rate { get; init; }

    [Setting("Size of a background transaction", Source, "1 bit", "1 GB", Unit = "B", When = "transactions.rate!=0")]
    public long SizeBits { get; init; } = 4_096;

    [Setting("A batch is sent as soon as it reaches this size", Source, "1 kbit", "1 GB", Unit = "kB", When = "transactions.rate!=0")]
    public long BatchSizeBits { get; init; } = 4_000_000;

    [Setting("A batch is sent after this time however small it is", Source, "1 ms", "1 h", When = "transactions.rate!=0")]
    public SimDuration BatchTime { get; init; } = SimDuration.FromMilliseconds(100);

    /// <summary>Time from one batch of a member to the next, and the size of each in bit.</summary>
    /// <param name="members">Members that share the transactions.</param>
    internal (SimDuration Interval, long Bits) BatchesOf(int members)
    {
        var bitsPerSecond = Rate * SizeBits / members;
        var seconds = Math.Min(BatchTime.TotalSeconds, BatchSizeBits / bitsPerSecond);
        return (SimDuration.FromSeconds(seconds), (long)Math.Ceiling(bitsPerSecond * seconds));
    }
}
