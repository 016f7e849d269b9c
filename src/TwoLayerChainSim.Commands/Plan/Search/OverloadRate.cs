using TwoLayerChainSim.Model.Schemes.World.Transactions;

namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>The rate that a plan may state for an overloaded run: the load that its slowest shard allows.</summary>
/// <param name="IsCapacity">False if it is about the committed rate, which holds only for this load.</param>
internal sealed record OverloadRate(double PerSecond, bool IsCapacity)
{
    /// <summary>The share of the committed rate from which the shards count as equally fast.</summary>
    private const double BalancedShare = 0.95;

    /// <summary>Examines a run's transactions; null unless they were an overload.</summary>
    /// <remarks>
    /// Only checking takes the same time at every load. On the links, the shares of models, headers and relays change.
    /// Beside a slow shard, the others commit more the more is offered, so the committed rate overstates the capacity.
    /// </remarks>
    public static OverloadRate? Find(TransactionReport? report) => report is { Capacity: { } capacity }
        ? new(capacity, report.Bottleneck is null or ChainLimit.Checking || capacity < BalancedShare * report.Committed)
        : null;
}
