namespace TwoLayerChainSim.Model.Schemes.Episodes.Collection;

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
