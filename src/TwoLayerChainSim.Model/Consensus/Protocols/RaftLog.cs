using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <summary>
/// The Raft log of one replica. Indices begin at 1. A height differs from the log index because the log also holds
/// no-op entries, which have no value.
/// </summary>
internal sealed class RaftLog
{
    /// <summary>The term at index 0, before the first entry.</summary>
    private const int NoTerm = -1;

    private readonly List<LogEntry> _entries = [];

    /// <summary>Index of the last entry; 0 for an empty log.</summary>
    public int LastIndex => _entries.Count;

    public int LastTerm => GetTerm(LastIndex);

    /// <summary>The entry at an index from 1 to <see cref="LastIndex"/>.</summary>
    public LogEntry this[int index] => _entries[index - 1];

    /// <summary>Returns the term of the entry at an index from 0 to <see cref="LastIndex"/>.</summary>
    public int GetTerm(int index) => index == 0 ? NoTerm : this[index].Term;

    /// <summary>
    /// Returns true if the entry at the index has the given term. By Raft's log matching property, all earlier entries
    /// then match too.
    /// </summary>
    public bool Matches(int index, int term) => index >= 0 && index <= LastIndex && GetTerm(index) == term;

    /// <summary>Returns the log index of the last entry with a value for a height; 0 if there is none.</summary>
    public int IndexOf(int height) =>
        1 + _entries.FindLastIndex(entry => entry.Height == height && entry.Proposal is not null);

    /// <summary>Returns the entries from an index on.</summary>
    public ImmutableArray<LogEntry> GetEntriesFrom(int index) => [.. _entries.Skip(index - 1)];

    public void Add(LogEntry entry) => _entries.Add(entry);

    /// <summary>
    /// Merges a leader's entries: matching entries stay, and the log is replaced from the first conflicting or missing
    /// entry on (Ongaro and Ousterhout 2014, Fig. 2, AppendEntries steps 3 and 4).
    /// </summary>
    /// <param name="previous">Index of the entry before the given ones, which must match the leader's.</param>
    /// <returns>True if the log changed.</returns>
    public bool Merge(int previous, ImmutableArray<LogEntry> entries)
    {
        for (var i = 0; i < entries.Length; i++)
        {
            var index = previous + 1 + i;
            if (!Matches(index, entries[i].Term))
            {
                _entries.RemoveRange(index - 1, LastIndex - index + 1);
                _entries.AddRange(entries.AsSpan()[i..]);
                return true;
            }
        }

        return false;
    }
}

/// <summary>An entry of the replicated log.</summary>
/// <param name="Term">Term of the leader that made it.</param>
/// <param name="Height">The index of the decision that the leader was working on when it made the entry.</param>
/// <param name="Proposal">
/// The value; null for the no-op entry with which a new leader commits inherited entries.
/// </param>
internal sealed record LogEntry(int Term, int Height, Proposal? Proposal);

/// <summary>A leader's message with log entries and its last decision; it may be an empty heartbeat.</summary>
/// <param name="PreviousIndex">Index of the entry before the first one sent; 0 if there is none.</param>
/// <param name="Decided">
/// The leader's last decision, if any. It replaces the paper's commit index. Its certificate consists of the signed
/// acknowledgements of a majority. It proves that the decided entry and all earlier ones are committed.
/// </param>
/// <param name="IsHeartbeat">True for a periodic message, which is answered even if it has no new entries.</param>
internal sealed record AppendEntries(
    int PreviousIndex, int PreviousTerm, ImmutableArray<LogEntry> Entries, Decision? Decided,
    bool IsHeartbeat) : IMessageBody
{
    public long SizeBits => Entries.Sum(entry => entry.Proposal?.SizeBits ?? 0) + (Decided?.Certificate.SizeBits ?? 0);

    /// <summary>Digests of the values in the entries.</summary>
    public IEnumerable<Digest> Values =>
        Entries.Where(entry => entry.Proposal is not null).Select(entry => entry.Proposal!.Value);
}

/// <summary>A follower's reply to <see cref="AppendEntries"/>.</summary>
/// <param name="Index">On success, the index up to which the logs match; otherwise the index to retry from.</param>
/// <param name="Success">True if the entry before those sent is in the follower's log.</param>
/// <param name="LagsBehind">Whether the follower lacks decisions that the leader has.</param>
internal sealed record AppendReply(int Index, bool Success, bool LagsBehind) : IMessageBody
{
    /// <summary>Zero, because the fixed-size header of every message covers the fields of this body.</summary>
    public long SizeBits => 0;
}

/// <summary>A candidate's request for votes, which describes the end of its log.</summary>
/// <param name="LastIndex">Index of the candidate's last entry; 0 for an empty log.</param>
internal sealed record VoteRequest(int LastIndex, int LastTerm) : IMessageBody
{
    /// <summary>Zero, because the fixed-size header of every message covers the fields of this body.</summary>
    public long SizeBits => 0;
}

/// <summary>The reply to a <see cref="VoteRequest"/>.</summary>
internal sealed record VoteReply(bool IsGranted) : IMessageBody
{
    /// <summary>Zero, because the fixed-size header of every message covers the fields of this body.</summary>
    public long SizeBits => 0;
}
