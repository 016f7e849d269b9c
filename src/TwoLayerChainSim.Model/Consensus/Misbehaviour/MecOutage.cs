namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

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
