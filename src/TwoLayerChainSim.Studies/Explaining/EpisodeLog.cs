using TwoLayerChainSim.Model.Schemes.Episodes;

namespace TwoLayerChainSim.Studies.Explaining;

/// <summary>The milestones of one episode of one task, in order of time.</summary>
internal sealed class EpisodeLog(Episode episode)
{
    public Episode Episode => episode;

    public List<(SimTime At, Milestone Milestone)> Entries { get; } = [];

    /// <summary>Returns the milestones of one type with their times.</summary>
    public IEnumerable<(SimTime At, T Milestone)> List<T>()
        where T : Milestone =>
        from entry in Entries where entry.Milestone is T select (entry.At, (T)entry.Milestone);
}
