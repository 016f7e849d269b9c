namespace TwoLayerChainSim.Model.Consensus.Misbehaviour.Replicas;

/// <summary>
/// A malfunctioning MEC node in the consensus of its shard. As leader, it proposes the wrong aggregate that its
/// application computes. As follower, it withholds its votes, because its aggregate never matches the proposal.
/// </summary>
internal sealed class MalfunctioningReplica() : TamperingReplica(FaultWindow.Always)
{
    protected override void Tamper(Outbox outbox, int receiver, in ConsensusMessage message)
    {
        var isBroadcast = receiver == All;
        var isProposal = message.Body is IProposalBody || message.Kind == MessageKind.AppendEntries;
        var isVote = message.Kind.Vote() is not null;

        // Only proposals are broadcast. A message to a single receiver is sent unless it is a vote.
        var isSent = isBroadcast ? isProposal : !isVote;
        if (isSent)
        {
            outbox.Pass(receiver, message);
        }
    }
}
