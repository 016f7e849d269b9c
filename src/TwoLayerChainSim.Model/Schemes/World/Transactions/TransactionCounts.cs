namespace TwoLayerChainSim.Model.Schemes.World.Transactions;

/// <summary>The outcomes of background transactions that arrived at a chain one by one.</summary>
/// <param name="Committed">The number of transactions in blocks that were decided and stored.</param>
/// <param name="Dropped">The number that an overloaded chain rejected, or whose block was not decided.</param>
/// <param name="TotalLatencySeconds">The sum of the committed ones' times from the leader's queue to storage.</param>
/// <param name="TotalTravelSeconds">The sum of their times on the way to that queue.</param>
internal readonly record struct TransactionCounts(
    long Committed, long Dropped, double TotalLatencySeconds, double TotalTravelSeconds)
{
    /// <summary>The part of the latency that shows a backlog; NaN if nothing was committed.</summary>
    public double MeanLatencySeconds => TotalLatencySeconds / Committed;

    /// <summary>The mean time from a user's site to storage; NaN if nothing was committed.</summary>
    public double MeanUserLatencySeconds => (TotalLatencySeconds + TotalTravelSeconds) / Committed;

    /// <summary>Returns the counts of a single committed transaction.</summary>
    public static TransactionCounts CountCommit(SimDuration latency, SimDuration travel) =>
        new(Committed: 1, Dropped: 0, latency.TotalSeconds, travel.TotalSeconds);

    public TransactionCounts Add(TransactionCounts other) => new(
        Committed + other.Committed, Dropped + other.Dropped, TotalLatencySeconds + other.TotalLatencySeconds,
        TotalTravelSeconds + other.TotalTravelSeconds);

    public TransactionCounts Subtract(TransactionCounts other) => new(
        Committed - other.Committed, Dropped - other.Dropped, TotalLatencySeconds - other.TotalLatencySeconds,
        TotalTravelSeconds - other.TotalTravelSeconds);
}
