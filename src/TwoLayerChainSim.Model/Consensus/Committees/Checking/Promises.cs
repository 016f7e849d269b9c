using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Committees.Checking;

/// <summary>
/// A record of the promises of correct replicas, used to detect contradictions. A promise is a statement that must not
/// be contradicted later: a vote, a claim to be the leader, or a checkpoint (the digest of its state at a height).
/// </summary>
/// <remarks>
/// A correct replica votes for one value per height, view and message kind. All correct replicas together have one
/// leader per Raft term and one state digest per checkpoint.
/// </remarks>
internal sealed class Promises
{
    /// <summary>The value voted for, by hash of voter, message kind, height and view.</summary>
    private readonly Dictionary<ulong, Digest> _votesSeen = [];

    /// <summary>The leader of each Raft term. A message carries the term as its view.</summary>
    private readonly Dictionary<int, int> _leaders = [];

    /// <summary>The announced state digest of each checkpoint, by height.</summary>
    private readonly Dictionary<int, Digest> _states = [];

    /// <summary>
    /// Records a message of a correct replica. Returns null if it contradicts nothing. Otherwise returns the name of
    /// the failed check (<c>Checker</c>) and a description of the violation (<c>Clause</c>).
    /// </summary>
    public (string Checker, string Clause)? RecordAndCheck(in ConsensusMessage message) => message.Kind switch
    {
        MessageKind.AppendEntries when !TryRecord(_leaders, message.View, message.From) =>
            ("election", "two correct replicas lead one term"),
        MessageKind.Checkpoint when !TryRecord(_states, message.Height, message.Value) =>
            ("checkpoint", "correct replicas tell two states at one height"),
        _ when IsVote(message) && !TryRecord(_votesSeen, VoteKey(message), message.Value) =>
            ("promise", "a correct replica votes for two values in one view"),
        _ => null,
    };

    /// <summary>Records a statement. Returns false if a different one is already recorded under the key.</summary>
    private static bool TryRecord<TKey, TValue>(Dictionary<TKey, TValue> statements, TKey key, TValue value)
        where TKey : notnull
        where TValue : IEquatable<TValue> =>
        statements.TryAdd(key, value) || statements[key].Equals(value);

    private static bool IsVote(in ConsensusMessage message) => message.Kind.Vote() is not null;

    /// <summary>Returns a hash of the voter, message kind, height and view.</summary>
    private static ulong VoteKey(in ConsensusMessage message) => StableHash.Combine(
        ((ulong)message.From << 8) | (uint)message.Kind, ((ulong)message.Height << 32) | (uint)message.View);
}

/// <summary>
/// A record of the proposals and prepare votes sent, used to check that the votes of correct replicas are justified.
/// </summary>
/// <remarks>
/// A prepare vote must be for a proposal of the view's leader. A pre-commit or commit vote needs the prepare votes of a
/// quorum. A proposal counts as its sender's prepare vote. The checker does not know the leader, so it only checks that
/// a leader can exist: one replica must have proposed every value that got a correct prepare vote in the view.
/// </remarks>
internal sealed class PrepareVotes(int quorum)
{
    /// <summary>The prepare votes already counted, as hashes of height, view, value and voter.</summary>
    private readonly HashSet<ulong> _votesSeen = [];

    /// <summary>The number of prepare votes, by hash of height, view and value.</summary>
    private readonly Dictionary<ulong, int> _counts = [];

    /// <summary>Bit set of the replicas that proposed a value, by hash of height, view and value.</summary>
    private readonly Dictionary<ulong, ulong> _proposers = [];

    /// <summary>Bit set of the replicas that may still be the leader of a view.</summary>
    private readonly Dictionary<(int Height, int View), ulong> _leaderCandidates = [];

    /// <summary>Records the sender of a proposal.</summary>
    public void RecordProposal(in ConsensusMessage message)
    {
        var key = Key(message.Height, message.View, message.Value);
        _proposers[key] = _proposers.GetValueOrDefault(key) | Bit(message.From);
    }

    /// <summary>Records a vote. Only the first prepare vote of a replica for a value counts.</summary>
    public void RecordVote(int voter, VotePhase phase, int height, int view, in Digest value)
    {
        var key = Key(height, view, value);
        if (phase == VotePhase.Prepare && _votesSeen.Add(StableHash.Combine(key, (ulong)voter)))
        {
            _counts[key] = _counts.GetValueOrDefault(key) + 1;
        }
    }

    /// <summary>
    /// Returns the rule that a correct replica's vote violates; null for a justified vote or another message.
    /// </summary>
    public string? FindViolation(in ConsensusMessage message)
    {
        var key = Key(message.Height, message.View, message.Value);
        return message.Kind switch
        {
            MessageKind.PreCommit or MessageKind.Commit when _counts.GetValueOrDefault(key) < quorum =>
                "a correct replica votes to commit what no quorum has prepared",
            MessageKind.Prepare when !NarrowLeaderCandidates(message, _proposers.GetValueOrDefault(key)) =>
                "correct replicas follow two leaders in one view",
            _ => null,
        };
    }

    /// <summary>
    /// Narrows the view's leader candidates to the replicas that proposed the value voted for. Returns false if none
    /// remains.
    /// </summary>
    private bool NarrowLeaderCandidates(in ConsensusMessage message, ulong proposers)
    {
        var key = (message.Height, message.View);
        const ulong AllReplicas = ulong.MaxValue;
        var candidates = _leaderCandidates.GetValueOrDefault(key, AllReplicas) & proposers;
        _leaderCandidates[key] = candidates;
        return candidates != 0;
    }

    /// <summary>
    /// Returns a replica's bit. Beyond 64 replicas bits are shared, which can hide a violation but never cause a false
    /// one.
    /// </summary>
    private static ulong Bit(int replica) => 1UL << (replica % 64);

    private static ulong Key(int height, int view, in Digest value) =>
        StableHash.Combine(value.Prefix, unchecked(((ulong)(uint)height << 32) | (uint)view));
}
