using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus;

/// <summary>A message between replicas, passed by value: sending one allocates nothing.</summary>
/// <param name="Height">Which decision it is about, from 0.</param>
/// <param name="View">View (term, round) in which it was sent, from 0.</param>
/// <param name="Value">Digest of the value voted for or proposed.</param>
/// <param name="Signature">The sender's simulated signature; see <see cref="VoteSigner"/>.</param>
/// <param name="Body">What goes beyond a vote, e.g. the proposal; null for a plain vote.</param>
public readonly record struct ConsensusMessage(
    MessageKind Kind, int Height, int View, Digest Value, ulong Signature = 0, IMessageBody? Body = null)
{
    /// <summary>Index of the sender in the committee. Set by the host, so that no replica can speak in another's name.</summary>
    public int From { get; init; }

    /// <summary>Number of the protocol instance where several run side by side, else 0; only instance 0 decides.</summary>
    public int Instance { get; init; }
}

/// <summary>The immutable part of a message that is larger than a vote.</summary>
public interface IMessageBody
{
    /// <summary>Its size in bits.</summary>
    long SizeBits { get; }

    /// <summary>The votes of a quorum that it shows; null when it shows none.</summary>
    VoteCertificate? Certificate => null;
}

/// <summary>A message body by which a leader proposes a value.</summary>
public interface IProposalBody : IMessageBody
{
    /// <summary>The value.</summary>
    Proposal Proposal { get; }

    /// <summary>What replicas vote for: the digest of the value or, in protocols that vote for blocks, of the block.</summary>
    Digest Vote { get; }

    /// <summary>The same body with another value.</summary>
    IProposalBody Replace(Proposal proposal);
}

/// <summary>A value proposed for decision.</summary>
/// <param name="Value">Its digest, e.g. of a block header.</param>
/// <param name="Content">The content by reference, e.g. the block; replicas do not look at it, applications may.</param>
public sealed record Proposal(Digest Value, long SizeBits, object? Content = null) : IProposalBody
{
    Proposal IProposalBody.Proposal => this;

    Digest IProposalBody.Vote => Value;

    IProposalBody IProposalBody.Replace(Proposal proposal) => proposal;
}

/// <summary>A decided value with the certificate that proves it.</summary>
/// <param name="Height">Which decision, from 0.</param>
public sealed record Decision(int Height, int View, Proposal Proposal, VoteCertificate Certificate) : IMessageBody
{
    /// <inheritdoc/>
    public long SizeBits => Proposal.SizeBits + Certificate.SizeBits;
}

/// <summary>Kinds of consensus messages (Castro and Liskov, OSDI 1999, unless said otherwise).</summary>
public enum MessageKind
{
    /// <summary>A client asks for a decision.</summary>
    Request,

    /// <summary>The leader proposes a value; it counts as the leader's prepare vote.</summary>
    PrePrepare,

    /// <summary>A backup accepts the proposal of the view.</summary>
    Prepare,

    /// <summary>A replica has seen a quorum of prepare votes.</summary>
    Commit,

    /// <summary>A replica gives up a view and reports what it has prepared.</summary>
    ViewChange,

    /// <summary>The leader of a new view proposes, with the view changes that justify the value.</summary>
    NewView,

    /// <summary>A decision with its commit certificate, for a replica that has fallen behind.</summary>
    Decision,

    /// <summary>A replica tells the client that the value is decided.</summary>
    Reply,

    /// <summary>A replica has seen the prepare votes of a quorum, which the leader shows (HotStuff).</summary>
    PreCommit,

    /// <summary>The leader shows the votes of a quorum, on which the next vote follows (HotStuff).</summary>
    Certificate,

    /// <summary>A replica that has fallen behind asks for the decisions from a height on.</summary>
    Fetch,

    /// <summary>A replica tells all others that there is something to decide (redundant BFT).</summary>
    Propagate,

    /// <summary>A leader sends entries of its log, or tells what is decided (Ongaro and Ousterhout, USENIX ATC 2014).</summary>
    AppendEntries,

    /// <summary>A follower says how far its log agrees with the leader's.</summary>
    AppendReply,

    /// <summary>A replica stands for leadership.</summary>
    RequestVote,

    /// <summary>A replica grants its vote to a candidate, or does not.</summary>
    VoteReply,

    /// <summary>A replica tells the digest of all that it has decided up to a height.</summary>
    Checkpoint,

    /// <summary>A block of a DAG protocol, with its author's vote. A leader's block is a <see cref="PrePrepare"/>.</summary>
    Block,

    /// <summary>A replica vouches for a block of a certified DAG.</summary>
    Echo,

    /// <summary>A replica lists the blocks that it holds and asks for the rest.</summary>
    Sync,

    /// <summary>A block, an echo or a certificate, sent again in answer to a <see cref="Sync"/>.</summary>
    Relay,
}

/// <summary>What messages stand for.</summary>
public static class MessageKinds
{
    /// <summary>The vote that the signature of such a message is; null when it is none or signs more than a vote.</summary>
    public static VotePhase? Vote(this MessageKind kind) => kind switch
    {
        MessageKind.PrePrepare or MessageKind.NewView or MessageKind.Prepare => VotePhase.Prepare,
        MessageKind.PreCommit => VotePhase.PreCommit,
        MessageKind.Commit or MessageKind.Block => VotePhase.Commit,
        _ => null,
    };
}
