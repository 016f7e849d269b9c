namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>
/// A malfunctioning MEC node in the consensus of its shard. As leader, it proposes the wrong aggregate that its
/// application computes. As follower, it withholds its votes, because its aggregate never matches the proposal.
/// </summary>
internal sealed class MalfunctioningReplica() : TamperingReplica(FaultWindow.Always)
{
    protected override void Tamper(Outbox outbox, int receiver, in ConsensusMessage message)
    {
        // Of its broadcasts only proposals are sent, including Raft's AppendEntries. Of its messages to a single
        // receiver, all except votes are sent.
        var passes = receiver == All
            ? message.Body is IProposalBody || message.Kind == MessageKind.AppendEntries
            : message.Kind.Vote() is null;
        if (passes)
        {
            outbox.Pass(receiver, message);
        }
    }
}
