using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Plan.Search;

/// <summary>The rate that a plan may state for an overloaded run.</summary>
/// <param name="IsCapacity">True if it holds for any load; false if it is the committed rate at this load.</param>
internal sealed record OverloadRate(double PerSecond, bool IsCapacity)
{
    /// <summary>Examines a run's transactions; null unless they were an overload.</summary>
    /// <remarks>
    /// Only checking takes the same time at every load. On the links, the shares of models, headers and relays change.
    /// </remarks>
    public static OverloadRate? Find(TransactionReport? report) => report switch
    {
        { Capacity: { } capacity, Bottleneck: null or ChainLimit.Checking } => new(capacity, IsCapacity: true),
        { Capacity: not null } => new(report.Committed, IsCapacity: false),
        _ => null,
    };
}
