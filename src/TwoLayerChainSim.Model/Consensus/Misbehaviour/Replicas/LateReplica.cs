namespace TwoLayerChainSim.Model.Consensus.Misbehaviour.Replicas;

/// <summary>The misbehaviour "late": a replica sends all its messages with a fixed delay.</summary>
internal static class LateReplica
{
    public static MisbehaviourEntry Entry { get; } = new(
        "late", "Sends everything late by the given delay", MisbehaviourEntry.Byzantine,
        scene => new DelayedLeader(scene.Fault.Delay, scene.Fault.Window, everything: true))
    {
        Needs = ["delay"],
        Strength = fault => fault.Delay.TotalSeconds,
    };
}
