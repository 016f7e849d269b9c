namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>A replica that receives messages but sends none while the fault is active.</summary>
public sealed class SilentReplica(FaultWindow window) : TamperingReplica(window)
{
    /// <summary>The entry in <see cref="MisbehaviourCatalog"/>.</summary>
    public static MisbehaviourEntry Entry { get; } = new(
        "silent", "Listens but sends no consensus messages", Source: MisbehaviourEntry.Byzantine,
        Behaviour: scene => new SilentReplica(scene.Fault.Window))
    {
        Verb = "silent",
    };

    /// <inheritdoc/>
    protected override void Tamper(Outbox outbox, int receiver, in ConsensusMessage message)
    {
        // Drop the message.
    }
}
