using TwoLayerChainSim.Model.World.Traces;

namespace TwoLayerChainSim.Model.Schemes.Episodes.Collection;

/// <summary>A period in which some devices begin transfers that <c>collection.deadline</c> would end.</summary>
/// <remarks>Spans exist without a deadline too, so that an answer can tell whether one would help.</remarks>
internal sealed class DeadlineSpan(IReadOnlyList<int> devices, SimTime start)
{
    /// <summary>The time from which transfers belong to a later step. Those of the first instant always count.</summary>
    public SimTime End { get; set; }

    public bool Covers(TimedTransfer transfer) =>
        (transfer.RequestedAt == start || (transfer.RequestedAt > start && transfer.RequestedAt < End))
        && devices.Contains(transfer.Device);
}

/// <summary>The methods that note an episode's <see cref="DeadlineSpan"/>s.</summary>
internal static class DeadlineSpans
{
    public static void NoteDeadline(this Episode episode, DeadlineSpan span)
    {
        if (episode.World.Measured?.Rates is not null)
        {
            episode.Log.DeadlineSpans.Add(span);
        }
    }

    /// <summary>Notes that the deadline would end the transfers of some devices that begin now.</summary>
    public static void NoteDeadline(this Episode episode, IReadOnlyList<int> devices) =>
        episode.NoteDeadline(new DeadlineSpan(devices, episode.World.Simulator.Now));
}
