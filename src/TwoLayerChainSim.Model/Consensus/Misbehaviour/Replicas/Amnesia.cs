namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>A replica that was down and begins anew without any memory: it may contradict what it said before.</summary>
public static class Amnesia
{
    /// <summary>The misbehaviour.</summary>
    public static MisbehaviourEntry Entry { get; } = new(
        "amnesia", "Crashes and restarts with no memory", MisbehaviourEntry.Byzantine,
        scene => CrashedReplica.Of(scene.Fault, forgets: true));
}
