namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <content>
/// The leader's side of Raft's log replication (Ongaro and Ousterhout 2014, sections 5.3 and 5.4.2). The pending value
/// is the log's value for the next height to decide.
/// </content>
internal partial class Raft
{
    /// <summary>
    /// Number of heartbeats within which a leader must hear from a majority, or step down (Ongaro 2014, section 6.2).
    /// </summary>
    private const int HeartbeatsWithoutMajority = 4;

    /// <summary>The signed votes for the pending value, from which the decision's certificate is made.</summary>
    private readonly VoteSet _acknowledgements;

    /// <summary>The indices of all other replicas.</summary>
    private readonly int[] _others;

    /// <summary>Per follower, the last log index known to match.</summary>
    private readonly int[] _matchIndex;

    /// <summary>Per follower, the last log index sent.</summary>
    private readonly int[] _sentIndex;

    /// <summary>
    /// Per follower, the lowest index retried after a log mismatch. <see cref="SendEntries"/> resets it.
    /// </summary>
    private readonly int[] _probedIndex;

    /// <summary>Per follower, whether it has replied since the last check for a majority.</summary>
    private readonly bool[] _hasReplied;

    private int _heartbeats;

    /// <summary>
    /// The heartbeat interval as a fraction of the timeout. A heartbeat repeats all unacknowledged entries.
    /// </summary>
    public static double HeartbeatShare => 0.5;

    /// <summary>
    /// True if the next value can be proposed. The leader of term 0 needs the client's request; later leaders assume
    /// that the client has repeated it.
    /// </summary>
    private bool MayPropose =>
        (_hasRequest || Term > 0) && !_decisions.IsDone && FindPendingValue(_log.LastIndex) is null;

    /// <summary>
    /// Returns true if storage on a majority suffices to commit an entry. This holds only for entries of the leader's
    /// own term; earlier entries are committed together with a later one (section 5.4.2).
    /// </summary>
    protected virtual bool IsCommittable(LogEntry entry) => entry.Term == Term;

    private void BecomeLeader()
    {
        IsLeader = true;
        _heartbeats = 0;
        Array.Clear(_supporters);
        Array.Clear(_matchIndex);
        Array.Clear(_hasReplied);
        Array.Fill(_sentIndex, _log.LastIndex);
        _acknowledgements.Clear();
        var hasPendingValue = FindPendingValue(_log.LastIndex) is not null;
        if (hasPendingValue && !IsCommittable(_log[_log.IndexOf(Height)]))
        {
            // An inherited value is committed through a no-op entry of the leader's own term (section 8).
            Append(new LogEntry(Term, Height, Proposal: null));
        }
        else if (Term > 0 || MayPropose)
        {
            // An elected leader sends a message even if it cannot propose, so that the followers learn of it.
            ProposeOrAcknowledge();
        }
        else
        {
            // The first leader still waits for the client's request.
            SetHeartbeat();
        }
    }

    /// <summary>
    /// Proposes the next value if possible; otherwise votes for the pending value and updates the followers.
    /// </summary>
    private void ProposeOrAcknowledge()
    {
        if (MayPropose)
        {
            ProposeNext();
        }
        else
        {
            Acknowledge();
            SendEntries(isHeartbeat: false);
        }
    }

    private void ProposeNext() => Append(new LogEntry(Term, Height, _application.Propose(Height)));

    private void Append(LogEntry entry)
    {
        _log.Add(entry);
        Acknowledge();
        SendEntries(isHeartbeat: false);
        AdvanceCommitIndex();
    }

    /// <summary>Adds the leader's own vote for the pending value.</summary>
    private void Acknowledge()
    {
        if (FindPendingValue(_log.LastIndex) is { } pending)
        {
            _acknowledgements.Add(_settings.Index, pending.Value, SignVote(pending));
        }
    }

    private void OnHeartbeatDue()
    {
        if (++_heartbeats % HeartbeatsWithoutMajority == 0)
        {
            var reachable = 1 + _hasReplied.Count(hasReplied => hasReplied); // Includes the leader.
            if (reachable < _settings.Quorum)
            {
                StepDown();
                return;
            }

            Array.Clear(_hasReplied);

            // If the client's request has still not arrived, it was lost. Act as if the client had repeated it.
            OnRequest();
        }

        SendEntries(isHeartbeat: true);
    }

    /// <summary>
    /// Sends each follower its unsent entries or, in a heartbeat, its unacknowledged entries. Uses one broadcast if all
    /// followers need the same entries.
    /// </summary>
    private void SendEntries(bool isHeartbeat)
    {
        // For each follower, the index after which its entries start.
        var previousIndices = isHeartbeat ? _matchIndex : _sentIndex;
        var commonIndex = _others.Length == 0 ? _log.LastIndex : previousIndices[_others[0]];
        if (Array.TrueForAll(_others, replica => previousIndices[replica] == commonIndex))
        {
            _context.Broadcast(CreateAppendEntries(commonIndex, isHeartbeat));
        }
        else
        {
            Array.ForEach(
                _others, replica => _context.Send(replica, CreateAppendEntries(previousIndices[replica], isHeartbeat)));
        }

        Array.Fill(_sentIndex, _log.LastIndex);

        Array.Fill(_probedIndex, int.MaxValue);
        SetHeartbeat();
    }

    private void SetHeartbeat()
    {
        if (!_decisions.IsDone)
        {
            _context.SetTimer(Timer, _settings.ComputeRetryDelay(Timeout, HeartbeatShare));
        }
    }

    private ConsensusMessage CreateAppendEntries(int previous, bool isHeartbeat)
    {
        var pending = FindPendingValue(_log.LastIndex);
        return new ConsensusMessage(
            MessageKind.AppendEntries, Height, Term, pending?.Value ?? default, pending is null ? 0 : SignVote(pending),
            new AppendEntries(
                previous, _log.GetTerm(previous), _log.GetEntriesFrom(previous + 1), _decisions.Last, isHeartbeat));
    }

    private void OnAppendReply(in ConsensusMessage message, AppendReply reply)
    {
        _hasReplied[message.From] = true;
        if (reply.LagsBehind)
        {
            // The follower has decided fewer heights, so send it the missing decisions.
            _decisions.SendFrom(message.Height, message.From);
        }

        var index = Math.Clamp(reply.Index, 0, _log.LastIndex);
        if (!reply.Success)
        {
            ProbeFrom(message.From, index);
            return;
        }

        _matchIndex[message.From] = Math.Max(_matchIndex[message.From], index);

        var hasVoteForHeight = message.Height == Height && message.Signature != 0;
        if (hasVoteForHeight && _settings.Signer.Verifies(
            message.From, VoteSigner.Statement(VotePhase.Commit, Height, Term, message.Value), message.Signature))
        {
            _acknowledgements.Add(message.From, message.Value, message.Signature);
        }

        AdvanceCommitIndex();
    }

    /// <summary>
    /// Resends the entries after an index to a follower whose log did not match. Does nothing if the same or a lower
    /// index has been tried since the last call of <see cref="SendEntries"/>.
    /// </summary>
    private void ProbeFrom(int follower, int index)
    {
        if (index < _probedIndex[follower])
        {
            _probedIndex[follower] = index;
            _context.Send(follower, CreateAppendEntries(Math.Max(index, _matchIndex[follower]), isHeartbeat: false));
        }
    }

    /// <summary>
    /// Raises the commit index to the last entry that a majority has stored, and decides the pending value if it is
    /// committed and has the signed votes of a majority.
    /// </summary>
    private void AdvanceCommitIndex()
    {
        for (var index = _log.LastIndex; index > CommitIndex; index--)
        {
            if (IsCommittable(_log[index]) && CountHolders(index) >= _settings.Quorum)
            {
                CommitIndex = index;
            }
        }

        if (FindPendingValue(CommitIndex) is { } pending && _acknowledgements.Count(pending.Value) >= _settings.Quorum)
        {
            var certificate = _acknowledgements.ToCertificate(VotePhase.Commit, Height, Term, pending.Value);
            Decide(new Decision(Height, Term, pending, certificate));
        }
    }

    /// <summary>Counts the replicas, including this one, that have the log up to an index.</summary>
    private int CountHolders(int index)
    {
        var holders = 1;
        foreach (var replica in _others)
        {
            holders += _matchIndex[replica] >= index ? 1 : 0;
        }

        return holders;
    }
}
