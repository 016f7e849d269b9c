namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The load of one fault-free consensus decision on the committee's busiest node and its link. Timeouts are derived
/// from it.
/// </summary>
/// <param name="Messages">The maximum number of messages that the node processes.</param>
/// <param name="ProposalBits">The proposal's size times the number of copies that the link carries.</param>
/// <param name="RateBitsPerSecond">The rate of the link, positive.</param>
public sealed record DecisionLoad(double Messages, long ProposalBits, double RateBitsPerSecond)
{
    /// <summary>The time that the proposal loses to TCP's slow start.</summary>
    internal SimDuration SlowStart { get; init; }
}
