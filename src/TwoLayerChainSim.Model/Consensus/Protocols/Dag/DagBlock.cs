using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Protocols.Dag;

/// <summary>
/// A block of a DAG protocol. Each replica creates one block per round, which references earlier blocks. A reference to
/// the previous round's leader block is a vote for it.
/// </summary>
internal class DagBlock : IMessageBody
{
    /// <summary>Size in bits of a reference to another block.</summary>
    public const long ReferenceBits = 8 * Digest.Bytes;

    /// <param name="ballot">
    /// The author's signed vote for the previous round's leader block, or for none. Its View is this block's round. Its
    /// Height is the position in the chain that the replicas are deciding.
    /// </param>
    /// <param name="others">The references other than the vote.</param>
    /// <param name="payload">Digest of the value that the block carries, if any.</param>
    public DagBlock(VoteCertificate ballot, ImmutableArray<Digest> others, in Digest payload = default)
    {
        Certificate = ballot;
        Others = others;
        References = ballot.Value == default ? others : others.Add(ballot.Value);

        // The id hashes the ballot's signature, which covers author, height, round and vote, together with the first 64
        // bits (Prefix) of the payload and of each other reference.
        ulong[] words = [ballot.Signatures[0], payload.Prefix, .. others.Select(other => other.Prefix)];
        Id = Digest.Of(System.Runtime.InteropServices.MemoryMarshal.AsBytes(words.AsSpan()));
    }

    public Digest Id { get; }

    /// <summary>The author's signed vote (the ballot), stored as a certificate with one signer.</summary>
    public VoteCertificate Certificate { get; }

    public int Author => Certificate.Signers[0];

    public int Round => Certificate.View;

    /// <summary>The id of the leader block voted for; the default digest for no vote.</summary>
    public Digest VotesFor => Certificate.Value;

    /// <summary>The references other than the vote.</summary>
    public ImmutableArray<Digest> Others { get; }

    /// <summary>All references; the vote, if any, comes last.</summary>
    public ImmutableArray<Digest> References { get; }

    public virtual long SizeBits => References.Length * ReferenceBits;

    /// <summary>Creates a signed vote for a leader block or, with the default digest, for no leader.</summary>
    /// <remarks>
    /// Every signed statement names a phase. A ballot uses Commit, and a leader's signature on its block uses Prepare.
    /// </remarks>
    public static VoteCertificate CreateBallot(VoteSigner signer, int height, int round, in Digest leader) => new(
        VotePhase.Commit, height, round, leader, [signer.Replica],
        [signer.Sign(VoteSigner.Statement(VotePhase.Commit, height, round, leader))]);

    /// <summary>
    /// Returns the block in a message from its author; null if the header or the signature does not match.
    /// </summary>
    public static DagBlock? Read(in ConsensusMessage message, VoteSigner verifier)
    {
        if (message.Body is not DagBlock block
            || (block.Author, block.Certificate.Height, block.Round) != (message.From, message.Height, message.View))
        {
            return null;
        }

        // A leader signs its block's id. Any other author signs only its vote, which is the message's Value.
        var (phase, signedValue) =
            block is LeaderBlock ? (VotePhase.Prepare, block.Id) : (VotePhase.Commit, message.Value);
        var statement = VoteSigner.Statement(phase, message.Height, message.View, signedValue);
        if (!verifier.Verifies(message.From, statement, message.Signature))
        {
            return null;
        }

        if (block is LeaderBlock || signedValue == block.VotesFor)
        {
            return block;
        }

        // A Byzantine author has equivocated by signing a different vote than the one in its block. Treat the message
        // as a second block of that author, with the signed vote.
        var secondBallot = block.Certificate with { Value = signedValue, Signatures = [message.Signature] };
        return new DagBlock(secondBallot, block.Others);
    }

    /// <summary>Returns the message in which the author sends the block.</summary>
    public virtual ConsensusMessage ToMessage(VoteSigner signer) =>
        new(MessageKind.Block, Certificate.Height, Round, VotesFor, Certificate.Signatures[0], this) { From = Author };
}

/// <summary>The block of a round's leader. Only leader blocks propose a value.</summary>
/// <param name="isRepeated">
/// True if the previous leader's block, which this block votes for, proposed the same value. The value's size is then
/// not counted again.
/// </param>
/// <param name="noVotes">The proof that a quorum did not vote for the previous leader; null if not required.</param>
internal sealed class LeaderBlock(
    VoteCertificate ballot, ImmutableArray<Digest> others, Proposal proposal, bool isRepeated, VoteCertificate? noVotes)
    : DagBlock(ballot, others, proposal.Value), IProposalBody
{
    public Proposal Proposal => proposal;

    public VoteCertificate? NoVotes => noVotes;

    public override long SizeBits => base.SizeBits + (isRepeated ? 0 : proposal.SizeBits) + (noVotes?.SizeBits ?? 0);

    /// <summary>The digest that replicas vote for. It is the block's id, not the proposed value's digest.</summary>
    Digest IProposalBody.Vote => Id;

    /// <summary>Returns a copy that proposes another value. Faulty replicas use it to alter a proposal.</summary>
    IProposalBody IProposalBody.Replace(Proposal other) =>
        new LeaderBlock(Certificate, Others, other, isRepeated: false, noVotes);

    public override ConsensusMessage ToMessage(VoteSigner signer) => base.ToMessage(signer) with
    {
        Kind = MessageKind.PrePrepare,
        Value = Id,
        Signature = signer.Sign(VoteSigner.Statement(VotePhase.Prepare, Certificate.Height, Round, Id)),
    };
}

/// <summary>Another author's block, relayed with that author's signature.</summary>
internal sealed record RelayedBlock(ConsensusMessage Original) : IMessageBody
{
    public long SizeBits => Original.Body!.SizeBits + Signature.WireBits;
}

/// <summary>
/// The body of a request for missing blocks. It lists the ids of the blocks that the requester already has. An id's
/// flag is true if the block is certified.
/// </summary>
internal sealed record Inventory(IReadOnlyDictionary<Digest, bool> Blocks) : IMessageBody
{
    public long SizeBits => Blocks.Count * DagBlock.ReferenceBits;
}
