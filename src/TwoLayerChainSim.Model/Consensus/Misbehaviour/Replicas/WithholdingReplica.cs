namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>
/// Keeps its votes to itself, and decisions too, since they may be proved by them; it still proposes when it leads and takes
/// part in changing views.
/// </summary>
internal sealed class WithholdingReplica(FaultWindow window) : TamperingReplica(window)
{
    public static MisbehaviourEntry Entry { get; } = new(
        "withhold-votes", "Keeps its votes to itself", MisbehaviourEntry.Byzantine,
        scene => new WithholdingReplica(scene.Fault.Window));

    protected override void Tamper(Outbox outbox, int receiver, in ConsensusMessage message)
    {
        if (message.Body is not Decision && !outbox.IsVote(message))
        {
            outbox.Pass(receiver, message);
        }
    }
}
