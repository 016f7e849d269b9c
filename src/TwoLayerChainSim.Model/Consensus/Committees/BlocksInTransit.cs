using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Committees;

/// <summary>The proposals that are on their way to one replica, and the decisions that wait for them.</summary>
/// <remarks>
/// In a chained protocol, small descendants can overtake a large block and prove that it is decided. The replica can
/// store that block only once it has arrived.
/// </remarks>
internal sealed class BlocksInTransit(Action<Decision> commit)
{
    private readonly HashSet<Digest> _awaited = [];
    private readonly HashSet<Digest> _received = [];
    private readonly Queue<Decision> _decisions = [];

    public void Expect(in ConsensusMessage message)
    {
        if (message.Body is IProposalBody { Proposal: { SizeBits: > 0 } block } && !_received.Contains(block.Value))
        {
            _awaited.Add(block.Value);
        }
    }

    /// <summary>Notes that a message has arrived or is lost. A replica fetches a lost block at no cost.</summary>
    public void EndTransit(in ConsensusMessage message)
    {
        if (message.Body is IProposalBody { Proposal: { SizeBits: > 0 } block } && _received.Add(block.Value))
        {
            _awaited.Remove(block.Value);
            CommitAvailable();
        }
    }

    public void Commit(Decision decision)
    {
        _decisions.Enqueue(decision);
        CommitAvailable();
    }

    private void CommitAvailable()
    {
        while (_decisions.TryPeek(out var decision) && !_awaited.Contains(decision.Proposal.Value))
        {
            commit(_decisions.Dequeue());
        }
    }
}
