using System.Buffers.Binary;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <summary>
/// A block of chained HotStuff. It carries the value for its height and the quorum certificate of its parent.
/// </summary>
/// <remarks>
/// Blocks are ordered by view and then by height. In the paper (Yin et al., PODC 2019) each block has its own view, so
/// the view alone orders them. Here a block also holds object references to its ancestors, so a replica never has to
/// fetch a missing ancestor as in the paper. The ancestors add nothing to a block's transmitted size.
/// </remarks>
internal sealed class ChainBlock : IProposalBody
{
    public ChainBlock(int view, CertifiedBlock? parent, Proposal proposal)
    {
        View = view;
        Parent = parent;
        Proposal = proposal;
        Height = parent is null ? 0 : parent.Block.Height + 1;

        // The block's digest covers the value, the parent's digest, the view and the height.
        Span<byte> content = stackalloc byte[(2 * Digest.Bytes) + (2 * sizeof(int))];
        proposal.Value.CopyTo(content);
        (parent?.Block.Vote ?? default).CopyTo(content[Digest.Bytes..]);
        BinaryPrimitives.WriteInt32BigEndian(content[(2 * Digest.Bytes)..], view);
        BinaryPrimitives.WriteInt32BigEndian(content[^sizeof(int)..], Height);
        Vote = Digest.Of(content);
    }

    /// <summary>The value of a filler block, proposed only so that earlier blocks get decided.</summary>
    public static Proposal Empty { get; } = new(Value: default, SizeBits: 0);

    /// <summary>The view in which the block is proposed.</summary>
    public int View { get; }

    /// <summary>Number of ancestors.</summary>
    public int Height { get; }

    /// <summary>The parent block and its quorum certificate; null for the first block.</summary>
    public CertifiedBlock? Parent { get; }

    public Proposal Proposal { get; }

    /// <summary>The digest of the block, which replicas vote for.</summary>
    public Digest Vote { get; }

    public long SizeBits => Proposal.SizeBits + (Certificate?.SizeBits ?? 0);

    /// <summary>The parent's quorum certificate, which this block carries; null for the first block.</summary>
    public VoteCertificate? Certificate => Parent?.Certificate;

    /// <summary>Returns a block with the same view and parent that proposes another value.</summary>
    public IProposalBody Replace(Proposal proposal) => new ChainBlock(View, Parent, proposal);

    /// <summary>
    /// Returns true if this block is later than the other by view, then height, or if the other is null.
    /// </summary>
    public bool IsAbove(ChainBlock? other) =>
        other is null || View > other.View || (View == other.View && Height > other.Height);
}

/// <summary>A block together with its quorum certificate.</summary>
internal sealed record CertifiedBlock(ChainBlock Block, VoteCertificate Certificate) : IMessageBody
{
    public long SizeBits => Block.SizeBits + Certificate.SizeBits;

    /// <summary>Returns true if the certificate is valid and belongs to this block.</summary>
    /// <remarks>Chained HotStuff has only one kind of vote, which is signed as a prepare vote.</remarks>
    public bool IsValid(ReplicaSettings settings) =>
        Certificate.Phase == VotePhase.Prepare && Certificate.Height == Block.Height && Certificate.View == Block.View
        && Certificate.Value == Block.Vote && Certificate.IsValid(settings.Quorum, settings.Signer);
}
