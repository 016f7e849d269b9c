namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>
/// A MEC node that malfunctions takes part in the consensus of its shard: when it leads, it proposes the wrong aggregate that
/// it computed; when it follows, its own aggregate never equals the proposal, so it withholds its votes.
/// </summary>
internal sealed class MalfunctioningReplica() : TamperingReplica(FaultWindow.Always)
{
    protected override void Tamper(Outbox outbox, int receiver, in ConsensusMessage message)
    {
        var passes = receiver == All
            ? message.Body is IProposalBody || message.Kind == MessageKind.AppendEntries
            : message.Kind.Vote() is null;
        if (passes)
        {
            outbox.Pass(receiver, message);
        }
    }
}
