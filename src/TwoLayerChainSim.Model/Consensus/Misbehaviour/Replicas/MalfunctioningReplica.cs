namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>
/// A malfunctioning MEC node in the consensus of its shard. As leader, it proposes its own wrong aggregate. As
/// follower, it withholds its votes, because its aggregate never matches the proposal.
/// </summary>
internal sealed class MalfunctioningReplica() : TamperingReplica(FaultWindow.Always)
{
    protected override void Tamper(Outbox outbox, int receiver, in ConsensusMessage message)
    {
        // Of its broadcasts only proposals are sent; of its direct messages, all except votes.
        var passes = receiver == All
            ? message.Body is IProposalBody || message.Kind == MessageKind.AppendEntries
            : message.Kind.Vote() is null;
        if (passes)
        {
            outbox.Pass(receiver, message);
        }
    }
}
