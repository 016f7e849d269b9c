using TwoLayerChainSim.Engine.Randomness;

namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <content>
/// Raft's leader election (Ongaro and Ousterhout 2014, sections 5.2 and 5.4.1). A message's view is its term.
/// </content>
internal partial class Raft
{
    /// <summary>For a candidate, the replicas that voted for it, including itself; otherwise all false.</summary>
    private readonly bool[] _supporters;
    private int? _votedFor;

    /// <summary>The term of the last decision.</summary>
    private int _startTerm;

    /// <summary>True if the running election timer was shortened.</summary>
    private bool _isTimerShortened;

    /// <summary>
    /// The election timeout before randomization. It grows with the number of terms since the last decision, to adapt
    /// to unknown message delays. Only every second term counts, so that one split vote does not lengthen it.
    /// </summary>
    private SimDuration Timeout => _settings.Timeout((Term - _startTerm) / 2);

    /// <summary>
    /// Returns true if the candidate's log is at least as up to date as this replica's (the election restriction).
    /// </summary>
    protected virtual bool IsUpToDate(VoteRequest candidate) =>
        candidate.LastTerm > _log.LastTerm
        || (candidate.LastTerm == _log.LastTerm && candidate.LastIndex >= _log.LastIndex);

    /// <summary>Returns true if this replica has voted for no other candidate in this term.</summary>
    protected virtual bool IsFreeToVoteFor(int candidate) => _votedFor is null || _votedFor == candidate;

    /// <summary>Moves to a later term, whose leader is not yet known.</summary>
    private void EnterTerm(int term)
    {
        Term = term;
        _votedFor = null;

        _followsLog = false;
        Array.Clear(_supporters);
        if (IsLeader)
        {
            StepDown();
        }
    }

    private void StepDown()
    {
        IsLeader = false;
        ResetElectionTimer();
    }

    /// <summary>
    /// Sets the election timer to between one and two timeouts. The value comes from a hash of replica, height and
    /// term, so replicas rarely time out together and split the vote.
    /// </summary>
    /// <param name="isShortened">
    /// True to wait at most half a timeout instead. If the timer is already shortened, it then keeps running unchanged.
    /// </param>
    private void ResetElectionTimer(bool isShortened = false)
    {
        if (_decisions.IsDone || (isShortened && _isTimerShortened))
        {
            return;
        }

        _isTimerShortened = isShortened;

        var heightAndTerm = ((ulong)Height << 32) | (uint)Term;
        var hash = StableHash.Combine(StableHash.Combine(_settings.Seed, heightAndTerm), (ulong)_settings.Index);
        var uniform = StableHash.ToUniform(hash);
        _context.SetTimer(Timer, Timeout.Scale(isShortened ? uniform / 2 : 1 + uniform));
    }

    private void StartElection()
    {
        EnterTerm(Term + 1);
        _votedFor = _settings.Index;
        _supporters[_settings.Index] = true;
        ResetElectionTimer();

        _context.Broadcast(new ConsensusMessage(
            MessageKind.RequestVote, Height, Term, Value: default,
            Body: new VoteRequest(_log.LastIndex, _log.LastTerm)));
        LeadIfElected();
    }

    private void OnVoteRequest(in ConsensusMessage message)
    {
        // If the candidate has decided fewer heights, send it the missing decisions.
        _decisions.SendFrom(message.Height, message.From);
        var isOfThisTerm = message.View == Term;
        var isUpToDate = message.Body is VoteRequest candidate && IsUpToDate(candidate);
        var isGranted = isOfThisTerm && isUpToDate && IsFreeToVoteFor(message.From);
        if (isGranted)
        {
            _votedFor = message.From;
            ResetElectionTimer();
        }
        else if (isOfThisTerm && !isUpToDate && !IsLeader)
        {
            // This replica's log is more up to date, so it is more likely to win and should start an election soon.
            ResetElectionTimer(isShortened: true);
        }

        _context.Send(
            message.From,
            new ConsensusMessage(MessageKind.VoteReply, Height, Term, Value: default, Body: new VoteReply(isGranted)));
    }

    private void OnVote(in ConsensusMessage message)
    {
        // If the voter has decided fewer heights, send it the missing decisions.
        _decisions.SendFrom(message.Height, message.From);
        var isCandidate = _supporters[_settings.Index];
        if (message.View == Term && isCandidate && message.Body is VoteReply { IsGranted: true })
        {
            _supporters[message.From] = true;
            LeadIfElected();
        }
    }

    private void LeadIfElected()
    {
        if (!IsLeader && _supporters.Count(supports => supports) >= _settings.Quorum)
        {
            BecomeLeader();
        }
    }
}
