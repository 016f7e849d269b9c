namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>Sends nothing, although it listens.</summary>
public sealed class SilentReplica(FaultWindow window) : TamperingReplica(window)
{
    /// <summary>The misbehaviour.</summary>
    public static MisbehaviourEntry Entry { get; } = new(
        "silent", "Listens but sends no consensus messages", MisbehaviourEntry.Byzantine,
        scene => new SilentReplica(scene.Fault.Window))
    {
        Verb = "silent",
    };

    /// <inheritdoc/>
    protected override void Tamper(Outbox outbox, int receiver, in ConsensusMessage message)
    {
    }
}
