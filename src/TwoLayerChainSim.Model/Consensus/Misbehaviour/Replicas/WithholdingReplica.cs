namespace TwoLayerChainSim.Model.Consensus.Misbehaviour.Replicas;

/// <summary>
/// A Byzantine replica that withholds its votes, and also decision messages, whose certificates may contain its votes.
/// It still proposes as leader and takes part in view changes.
/// </summary>
/// <param name="window">The period in which the fault is active.</param>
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
