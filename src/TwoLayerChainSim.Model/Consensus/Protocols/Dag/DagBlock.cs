using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Protocols.Dag;

/// <summary>A block of the graph. Its reference to the previous round's leader block is its vote.</summary>
internal class DagBlock : IMessageBody
{
    /// <summary>Size of a reference to another block.</summary>
    public const long ReferenceBits = 8 * Digest.Bytes;

    /// <param name="ballot">The author's signed vote; it names the height and the round.</param>
    /// <param name="others">All references but the vote.</param>
    /// <param name="payload">Digest of the value that the block carries, if any.</param>
    public DagBlock(VoteCertificate ballot, ImmutableArray<Digest> others, in Digest payload = default)
    {
        (Certificate, Others, References) = (ballot, others, ballot.Value == default ? others : others.Add(ballot.Value));
        ulong[] words = [ballot.Signatures[0], payload.Prefix, .. others.Select(other => other.Prefix)];
        Id = Digest.Of(System.Runtime.InteropServices.MemoryMarshal.AsBytes(words.AsSpan()));
    }

    public Digest Id { get; }

    /// <summary>The author's signed vote.</summary>
    public VoteCertificate Certificate { get; }

    public int Author => Certificate.Signers[0];

    public int Round => Certificate.View;

    /// <summary>The leader block that it votes for; the default digest for none.</summary>
    public Digest VotesFor => Certificate.Value;

    public ImmutableArray<Digest> Others { get; }

    public ImmutableArray<Digest> References { get; }

    public virtual long SizeBits => References.Length * ReferenceBits;

    /// <summary>A vote for a leader block or, with the default digest, for none.</summary>
    public static VoteCertificate Ballot(VoteSigner signer, int height, int round, in Digest leader) => new(
        VotePhase.Commit, height, round, leader, [signer.Replica],
        [signer.Sign(VoteSigner.Statement(VotePhase.Commit, height, round, leader))]);

    /// <summary>The block in a message of its author; null if it is not properly signed.</summary>
    public static DagBlock? Read(in ConsensusMessage message, VoteSigner verifier)
    {
        if (message.Body is not DagBlock block
            || (block.Author, block.Certificate.Height, block.Round) != (message.From, message.Height, message.View))
        {
            return null;
        }

        // The signed header has the last word on the vote, so an author who votes twice has made two blocks.
        var (phase, value) = block is LeaderBlock ? (VotePhase.Prepare, block.Id) : (VotePhase.Commit, message.Value);
        return !verifier.Verifies(message.From, VoteSigner.Statement(phase, message.Height, message.View, value), message.Signature) ? null
            : block is LeaderBlock || value == block.VotesFor ? block
            : new(block.Certificate with { Value = value, Signatures = [message.Signature] }, block.Others);
    }

    /// <summary>The message in which its author sends it.</summary>
    public virtual ConsensusMessage ToMessage(VoteSigner signer) =>
        new(MessageKind.Block, Certificate.Height, Round, VotesFor, Certificate.Signatures[0], this) { From = Author };
}

/// <summary>The block of a round's leader, the only one that proposes a value.</summary>
/// <param name="isRepeated">Whether the block that it votes for has the same value, which then need not travel again.</param>
/// <param name="noVotes">Proof that a quorum did not vote for the previous leader, where the protocol needs it.</param>
internal sealed class LeaderBlock(
    VoteCertificate ballot, ImmutableArray<Digest> others, Proposal proposal, bool isRepeated, VoteCertificate? noVotes)
    : DagBlock(ballot, others, proposal.Value), IProposalBody
{
    public Proposal Proposal => proposal;

    public VoteCertificate? NoVotes => noVotes;

    public override long SizeBits => base.SizeBits + (isRepeated ? 0 : proposal.SizeBits) + (noVotes?.SizeBits ?? 0);

    Digest IProposalBody.Vote => Id;

    IProposalBody IProposalBody.Replace(Proposal other) => new LeaderBlock(Certificate, Others, other, isRepeated: false, noVotes);

    public override ConsensusMessage ToMessage(VoteSigner signer) => base.ToMessage(signer) with
    {
        Kind = MessageKind.PrePrepare,
        Value = Id,
        Signature = signer.Sign(VoteSigner.Statement(VotePhase.Prepare, Certificate.Height, Round, Id)),
    };
}

/// <summary>Another author's block, passed on under that author's signature.</summary>
internal sealed record RelayedBlock(ConsensusMessage Original) : IMessageBody
{
    public long SizeBits => Original.Body!.SizeBits + Signature.WireBits;
}

/// <summary>What a replica holds when it asks for the rest: block ids, and whether each has enough echoes.</summary>
internal sealed record Inventory(IReadOnlyDictionary<Digest, bool> Blocks) : IMessageBody
{
    public long SizeBits => Blocks.Count * DagBlock.ReferenceBits;
}
