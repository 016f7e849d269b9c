using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus;

/// <summary>A message between replicas. It is a value type, so sending it does not allocate.</summary>
/// <param name="Height">The index of the decision that the message concerns, from 0.</param>
/// <param name="View">View (term, round) in which it was sent, from 0.</param>
/// <param name="Value">Digest of the value voted for or proposed.</param>
/// <param name="Signature">The sender's simulated signature; see <see cref="VoteSigner"/>.</param>
/// <param name="Body">The payload, e.g. a proposal; null for a plain vote.</param>
public readonly record struct ConsensusMessage(
    MessageKind Kind, int Height, int View, Digest Value, ulong Signature = 0, IMessageBody? Body = null)
{
    /// <summary>
    /// Index of the sender in the committee. The simulator sets it on sending, so a replica cannot impersonate another.
    /// </summary>
    public int From { get; init; }

    /// <summary>
    /// Index of the protocol instance that the message belongs to. The protocol Redundant BFT (RBFT) runs several
    /// instances in parallel, of which only instance 0 decides. All other protocols use 0.
    /// </summary>
    public int Instance { get; init; }
}

/// <summary>The immutable payload of a message that carries more than a vote.</summary>
public interface IMessageBody
{
    /// <summary>The size of the payload in bits.</summary>
    long SizeBits { get; }

    /// <summary>The quorum certificate in the payload; null if it has none.</summary>
    VoteCertificate? Certificate => null;
}

/// <summary>A message body by which a leader proposes a value.</summary>
public interface IProposalBody : IMessageBody
{
    /// <summary>The proposed value.</summary>
    Proposal Proposal { get; }

    /// <summary>
    /// The digest that replicas vote for: that of the value or, in protocols that vote on blocks, that of the block.
    /// </summary>
    Digest Vote { get; }

    /// <summary>Returns a copy of this body that proposes another value.</summary>
    IProposalBody Replace(Proposal proposal);
}

/// <summary>A value proposed for decision.</summary>
/// <param name="Value">The digest of the value, e.g. of a block header.</param>
/// <param name="Content">The value itself, e.g. the block. Only applications read it; protocols do not.</param>
public sealed record Proposal(Digest Value, long SizeBits, object? Content = null) : IProposalBody
{
    /// <summary>The node that first proposed the value, and the time; null if nobody records them.</summary>
    internal (int Node, SimTime Time)? Origin { get; init; }

    Proposal IProposalBody.Proposal => this;

    Digest IProposalBody.Vote => Value;

    IProposalBody IProposalBody.Replace(Proposal proposal) => proposal;
}

/// <summary>A decided value with the certificate that proves it.</summary>
/// <param name="Height">The index of the decision, from 0.</param>
public sealed record Decision(int Height, int View, Proposal Proposal, VoteCertificate Certificate) : IMessageBody
{
    /// <inheritdoc/>
    public long SizeBits => Proposal.SizeBits + Certificate.SizeBits;
}

/// <summary>
/// The kinds of consensus messages. They follow PBFT (Castro and Liskov, OSDI 1999) unless noted otherwise.
/// </summary>
public enum MessageKind
{
    /// <summary>A client asks for a decision.</summary>
    Request,

    /// <summary>The leader proposes a value; it counts as the leader's prepare vote.</summary>
    PrePrepare,

    /// <summary>A replica other than the leader accepts the proposal of the view.</summary>
    Prepare,

    /// <summary>A replica has seen a quorum of prepare votes.</summary>
    Commit,

    /// <summary>A replica abandons a view and reports the value that it has prepared.</summary>
    ViewChange,

    /// <summary>The leader of a new view proposes, with the view changes that justify the value.</summary>
    NewView,

    /// <summary>A decision with its commit certificate, for a replica that has fallen behind.</summary>
    Decision,

    /// <summary>A replica tells the client that the value is decided.</summary>
    Reply,

    /// <summary>A replica's vote in response to the leader's prepare certificate (HotStuff).</summary>
    PreCommit,

    /// <summary>The leader broadcasts a quorum certificate, which starts the next voting phase (HotStuff).</summary>
    Certificate,

    /// <summary>A replica that has fallen behind asks for the decisions from a height on.</summary>
    Fetch,

    /// <summary>A replica forwards a request to all others (redundant BFT).</summary>
    Propagate,

    /// <summary>
    /// A leader sends log entries and its commit index (Raft: Ongaro and Ousterhout, USENIX ATC 2014).
    /// </summary>
    AppendEntries,

    /// <summary>A follower reports how far its log matches the leader's (Raft).</summary>
    AppendReply,

    /// <summary>A candidate requests votes to become leader (Raft).</summary>
    RequestVote,

    /// <summary>A replica grants or denies its vote to a candidate (Raft).</summary>
    VoteReply,

    /// <summary>A replica announces the digest of its decisions up to a height.</summary>
    Checkpoint,

    /// <summary>
    /// A block of a protocol that builds a directed acyclic graph (DAG) of blocks; it carries its author's vote. The
    /// block of a round's leader is sent as a <see cref="PrePrepare"/> instead.
    /// </summary>
    Block,

    /// <summary>A replica's signed acknowledgement of a DAG block. A quorum of echoes certifies the block.</summary>
    Echo,

    /// <summary>A replica lists the blocks that it holds and asks for the rest.</summary>
    Sync,

    /// <summary>A block, an echo or a certificate, sent again in answer to a <see cref="Sync"/>.</summary>
    Relay,
}

/// <summary>Extension methods for <see cref="MessageKind"/>.</summary>
public static class MessageKinds
{
    /// <summary>
    /// Returns the voting phase in which a message of this kind counts as its sender's vote; null if the kind is no
    /// vote for a value. A proposal counts as the leader's prepare vote.
    /// </summary>
    public static VotePhase? Vote(this MessageKind kind) => kind switch
    {
        MessageKind.PrePrepare or MessageKind.NewView or MessageKind.Prepare => VotePhase.Prepare,
        MessageKind.PreCommit => VotePhase.PreCommit,
        MessageKind.Commit or MessageKind.Block => VotePhase.Commit,
        _ => null,
    };
}
