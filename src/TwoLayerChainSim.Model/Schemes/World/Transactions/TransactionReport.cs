namespace TwoLayerChainSim.Model.Schemes.World.Transactions;

/// <summary>What keeps a chain from committing more transactions. The journal stores these values.</summary>
internal enum ChainLimit
{
    Checking,
    LeadersLink,
    RoundTrips,

    /// <summary>The work that each block needs, however few transactions it holds.</summary>
    BlockSize,

    FailedLeaders,

    /// <summary>Faults delay the votes, mostly without a change of leader.</summary>
    DisturbedVotes,
    BlockPeriod,
}

/// <summary>The limit that closes a block. The journal stores these values.</summary>
internal enum BlockClosing
{
    BatchTime,
    BatchCount,
    BlockLimit,

    /// <summary>The block had room and was past its batch time, but had to wait for the block period.</summary>
    BlockPeriod,
}

/// <summary>What all chains of a run did with their background transactions. The journal stores it.</summary>
/// <param name="Offered">The arrivals per second.</param>
/// <param name="Committed">The commits per second. A relayed transaction counts once.</param>
/// <param name="LatencySeconds">The mean time from a user's site to the last storage; null under overload.</param>
/// <param name="HasDropped">Without overload, the drops were in the warm-up.</param>
internal sealed record TransactionReport(
    double Offered, double Committed, double? LatencySeconds, bool IsOverloaded, bool HasDropped)
{
    /// <summary>Under overload, the load at which the slowest chain would just keep up; otherwise null.</summary>
    public double? Capacity { get; init; }

    /// <summary>The limit of that chain; null without overload.</summary>
    public ChainLimit? Bottleneck { get; init; }

    /// <summary>The limit that closed the most blocks; null without a block.</summary>
    public BlockClosing? ClosedBy { get; init; }

    /// <summary>The standard error of the latency; null if a short run has sufficed, and under overload.</summary>
    public double? LatencyErrorSeconds { get; init; }

    /// <summary>True if the load was carried during a fault that would have ended later.</summary>
    public bool IsDuringTemporaryFault { get; init; }

    /// <summary>True if several shards carry the load on full links, so that their backlogs are random walks.</summary>
    public bool HasDriftingLatency { get; init; }

    /// <summary>Under overload, the ends of a busy link of the user's network; null if there is none.</summary>
    public string? FullLink { get; init; }
}
