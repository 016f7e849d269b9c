#pragma warning disable CS1591 // The Choice attributes document the members.

namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>The level of detail with which outages of sites are simulated.</summary>
public enum OutageModel
{
    [Choice("A timed outage acts at once, and a site that returns fetches what it has missed before it votes", "[P]")]
    Detailed,

    [Choice("A site misses only the episodes that begin during an outage, and returns at no cost", "[P]")]
    WholeEpisodes,
}

/// <summary>The fault "mec-down": a MEC node is down, both as a committee member and as a base station.</summary>
internal static class MecOutage
{
    public static MisbehaviourEntry Entry { get; } = new(
        "mec-down",
        "A MEC node is down and loses the updates that it holds; from the next episode on, its devices attach to the "
            + "neighbouring cell with the best path, or sit out",
        "[P] outage of an edge site")
    {
        Apply = ApplyFault,
        Targets = [FaultTarget.MecNodes],
        LastsEpisodes = true,
    };

    /// <summary>
    /// Crashes the victims for the whole of a committee's consensus, and stops waiting for their decisions.
    /// </summary>
    private static void ApplyFault(FaultScene scene)
    {
        scene.Behave(new CrashedReplica(FaultWindow.Always));
        scene.GiveUp(scene.Replicas, from: SimTime.Zero);
    }
}
