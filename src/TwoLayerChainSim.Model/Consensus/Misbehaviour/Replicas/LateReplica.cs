namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>The misbehaviour "late": a replica sends all its messages with a fixed delay.</summary>
internal static class LateReplica
{
    public static MisbehaviourEntry Entry { get; } = new(
        "late", "Sends everything late by the given delay", MisbehaviourEntry.Byzantine,
        // With "everything", DelayedLeader delays all messages instead of only proposals. scene.Fault is the fault as
        // the scenario gives it, and its Window is the period in which it is active.
        scene => new DelayedLeader(scene.Fault.Delay, scene.Fault.Window, everything: true))
    {
        // A scenario that uses this fault must set its parameter "delay".
        Needs = ["delay"],
        // A fault of strength 0 is skipped.
        Strength = fault => fault.Delay.TotalSeconds,
    };
}
