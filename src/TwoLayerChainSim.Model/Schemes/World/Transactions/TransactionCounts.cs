namespace TwoLayerChainSim.Model.Schemes.World.Transactions;

/// <summary>The outcomes of background transactions that arrived at a chain one by one.</summary>
/// <param name="Committed">The number of transactions in blocks that were decided and stored.</param>
/// <param name="Dropped">The number that an overloaded chain rejected, or whose block was not decided.</param>
/// <param name="TotalLatencySeconds">The sum of the committed transactions' times from arrival to storage.</param>
internal readonly record struct TransactionCounts(long Committed, long Dropped, double TotalLatencySeconds)
{
    /// <summary>NaN if nothing was committed.</summary>
    public double MeanLatencySeconds => TotalLatencySeconds / Committed;

    /// <summary>Returns the counts of a single committed transaction.</summary>
    public static TransactionCounts CountCommit(double latencySeconds) => new(Committed: 1, Dropped: 0, latencySeconds);

    public TransactionCounts Add(TransactionCounts other) =>
        new(Committed + other.Committed, Dropped + other.Dropped, TotalLatencySeconds + other.TotalLatencySeconds);

    public TransactionCounts Subtract(TransactionCounts other) =>
        new(Committed - other.Committed, Dropped - other.Dropped, TotalLatencySeconds - other.TotalLatencySeconds);
}
