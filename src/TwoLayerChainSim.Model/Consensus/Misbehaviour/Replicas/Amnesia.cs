namespace TwoLayerChainSim.Model.Consensus.Misbehaviour.Replicas;

/// <summary>
/// The misbehaviour "amnesia": a replica crashes and restarts without its state, so it may contradict its earlier
/// messages.
/// </summary>
internal static class Amnesia
{
    /// <summary>The entry in <see cref="MisbehaviourCatalog"/>.</summary>
    public static MisbehaviourEntry Entry { get; } = new(
        "amnesia", "Crashes and restarts with no memory", Source: MisbehaviourEntry.Byzantine,
        Behaviour: scene => CrashedReplica.FromFault(scene.Fault, forgets: true));
}
