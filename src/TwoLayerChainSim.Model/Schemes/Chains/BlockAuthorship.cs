using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>Finds which member proposed a decided block, and when, and writes that into the block.</summary>
/// <remarks>
/// All correct members compute the same entries, so they share one draft of the block. Only the protocol knows who
/// leads, so the header is completed after the decision.
/// </remarks>
internal static class BlockAuthorship
{
    /// <summary>Returns the committee with members that mark each proposal as their own.</summary>
    public static CommitteeWiring Track(CommitteeWiring wiring, Simulator simulator) => wiring with
    {
        Members = [.. wiring.Members.Select(member => member with { Application = new Author(member, simulator) })],
    };

    /// <summary>Returns the block of a decided proposal as its proposer has built it.</summary>
    /// <param name="parent">The last appended block, of which a block in flight knew only the draft.</param>
    public static Block Complete(Proposal decided, Block? parent)
    {
        var draft = (Block)decided.Content!;
        var (proposer, time) = decided.Origin ?? (draft.Header.Proposer, draft.Header.Time);

        // Blocks in flight change views separately, so a parent may have been proposed after its child.
        time = SimTime.Max(time, parent?.Header.Time ?? time);
        var block = draft with
        {
            Header = draft.Header with { Proposer = proposer, Time = time, Previous = parent?.Digest ?? default },
        };
        if (proposer == draft.Header.Proposer)
        {
            return block;
        }

        bool IsModelEntry(Transaction entry) =>
            entry.Kind == TransactionKind.Aggregate && entry.Sender == draft.Header.Proposer;
        var entries =
            draft.Transactions.Select(entry => IsModelEntry(entry) ? entry with { Sender = proposer } : entry);
        return Block.Propose(draft.Header.Chain, parent, proposer, time, [.. entries]);
    }

    private sealed class Author(CommitteeMember member, Simulator simulator) : IReplicaApplication
    {
        private SimTime? _firstProposedAt;

        public Proposal Propose(int height)
        {
            _firstProposedAt ??= simulator.Now;
            return member.Application.Propose(height) with { Origin = (member.Node, _firstProposedAt.Value) };
        }

        public bool IsValid(int height, Proposal proposal) => member.Application.IsValid(height, proposal);
    }
}
