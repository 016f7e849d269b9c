using TwoLayerChainSim.Model.World.Traces;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Collection;

/// <summary>A period in which some devices begin transfers that <c>collection.deadline</c> would end.</summary>
/// <remarks>Spans exist without a deadline too, so that an answer can tell whether one would help.</remarks>
internal sealed class DeadlineSpan(IReadOnlyList<int> devices, SimTime start)
{
    /// <summary>The start of the next step. Transfers of the first instant count even without it.</summary>
    public SimTime End { get; set; }

    public bool Covers(TimedTransfer transfer) =>
        (transfer.RequestedAt == start || (transfer.RequestedAt > start && transfer.RequestedAt < End))
        && devices.Contains(transfer.Device);
}
