namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <summary>
/// A replica of Raft (Ongaro and Ousterhout, "In search of an understandable consensus algorithm", USENIX ATC 2014).
/// A leader replicates its log and commits the entries that a majority has stored; followers that time out elect a new
/// leader. Raft tolerates ⌊(n-1)/2⌋ crashes among n replicas but no Byzantine faults: proposals are not validated.
/// </summary>
/// <remarks>
/// This file has the follower's side; see RaftElection.cs and RaftReplication.cs for the rest. A message's View is the
/// sender's term, and its Height is the number of values that the sender has decided. The leader proposes a value only
/// after the previous one is decided. Deviations from the paper:
/// <list type="bullet">
/// <item>The committee starts with a leader for term 0.</item>
/// <item>Acknowledgements are signed, and a decision carries those of a majority as a proof for the ledger.</item>
/// <item>A follower buffers entries that arrive out of order instead of rejecting them.</item>
/// <item>A follower replies to repeated entries only if they arrive in a heartbeat.</item>
/// <item>Timeouts grow with the number of terms without a decision.</item>
/// <item>A replica that rejects a candidate with an outdated log shortens its own election timeout.</item>
/// <item>A replica that has decided all heights starts no election, but sends decisions to lagging candidates.</item>
/// </list>
/// </remarks>
internal partial class Raft : IConsensusProtocol
{
    /// <summary>The only timer: the heartbeat timer of a leader, or the election timer of any other replica.</summary>
    private const int Timer = 0;

    /// <summary>Maximum number of buffered AppendEntries messages that arrived before their predecessors.</summary>
    private const int MaxOutOfOrder = 64;

    private readonly ReplicaSettings _settings;
    private readonly IReplicaContext _context;
    private readonly IReplicaApplication _application;
    private readonly DecisionLog _decisions;
    private readonly RaftLog _log = new();
    private readonly List<ConsensusMessage> _outOfOrder = [];

    /// <summary>True once the client's request has arrived, or from the start if there is no client.</summary>
    private bool _hasRequest;

    /// <summary>True once this replica's log is known to match that of the current term's leader.</summary>
    private bool _followsLog;

    public Raft(ReplicaSettings settings, IReplicaContext context, IReplicaApplication application)
    {
        _settings = settings;
        _context = context;
        _application = application;
        _hasRequest = !settings.HasClient;
        _decisions = new DecisionLog(settings, context);

        _acknowledgements = new VoteSet(settings.Replicas);
        _matchIndex = new int[settings.Replicas];
        _sentIndex = new int[settings.Replicas];
        _probedIndex = new int[settings.Replicas];
        _hasReplied = new bool[settings.Replicas];
        _supporters = new bool[settings.Replicas];
        _others = [.. Enumerable.Range(0, settings.Replicas).Where(replica => replica != settings.Index)];
    }

    public int Term { get; private set; }

    /// <summary>True while this replica leads the term.</summary>
    public bool IsLeader { get; private set; }

    /// <summary>Index up to which this replica knows its log to be committed.</summary>
    public int CommitIndex { get; private set; }

    public RaftLog Log => _log;

    /// <summary>Number of heights decided.</summary>
    private int Height => _decisions.Height;

    public void Start()
    {
        // Term 0 needs no election: every replica acts as if it had voted for the first leader.
        _votedFor = _settings.FirstLeader;
        _followsLog = true;
        if (_votedFor == _settings.Index)
        {
            BecomeLeader();
        }
        else
        {
            ResetElectionTimer();
        }
    }

    public void Receive(in ConsensusMessage message)
    {
        if (message.View > Term)
        {
            EnterTerm(message.View);
        }

        switch (message.Kind)
        {
            case MessageKind.AppendEntries:
                OnAppendEntries(message);
                break;
            case MessageKind.AppendReply when IsLeader && message.View == Term && message.Body is AppendReply reply:
                OnAppendReply(message, reply);
                break;
            case MessageKind.RequestVote:
                OnVoteRequest(message);
                break;
            case MessageKind.VoteReply:
                OnVote(message);
                break;

            case MessageKind.Decision when _decisions.Proved(message) is { } decision:
                Decide(decision);
                break;
            case MessageKind.Request:
                OnRequest();
                break;
        }
    }

    public void TimerExpired(int timer)
    {
        if (IsLeader)
        {
            OnHeartbeatDue();
        }
        else if (!_decisions.IsDone)
        {
            StartElection();
        }
    }

    private void OnRequest()
    {
        if (!_hasRequest)
        {
            _hasRequest = true;
            if (IsLeader && MayPropose)
            {
                ProposeNext();
            }
        }
    }

    private void OnAppendEntries(in ConsensusMessage message)
    {
        if (message.View < Term)
        {
            // Send a stale leader the decisions that it has missed. It cannot wait for a new leader to do so, because
            // replicas that have decided all heights elect none.
            _decisions.SendFrom(height: message.Height, receiver: message.From);
            SendAppendReply(message.From, index: 0, isMatch: false, leaderHeight: 0);
        }
        else if (!IsLeader && message.Body is AppendEntries body)
        {
            // Only an elected leader sends entries, so a candidate withdraws by clearing the votes that it has
            // collected.
            Array.Clear(_supporters);
            ResetElectionTimer();
            ProcessEntries(message, body);
        }
    }

    /// <summary>
    /// Merges the leader's entries into the log if they connect to it; otherwise buffers or rejects them.
    /// </summary>
    private void ProcessEntries(in ConsensusMessage message, AppendEntries body)
    {
        if (!_log.Matches(body.PreviousIndex, body.PreviousTerm))
        {
            // A gap after an otherwise matching log means that earlier entries are probably still in transit.
            var hasGap = _followsLog && body.PreviousIndex > _log.LastIndex;
            if (hasGap && !body.IsHeartbeat && _outOfOrder.Count < MaxOutOfOrder)
            {
                _outOfOrder.Add(message);
            }
            else
            {
                var retryIndex = Math.Min(_log.LastIndex, body.PreviousIndex - 1);
                SendAppendReply(message.From, retryIndex, isMatch: false, leaderHeight: message.Height);
            }

            return;
        }

        _followsLog = true;
        var hasNewEntries = _log.Merge(body.PreviousIndex, body.Entries);
        var matchIndex = body.PreviousIndex + body.Entries.Length;

        // Instead of the paper's commit index, the leader sends its last decision with the certificate.
        if (body.Decided is { } decided)
        {
            AdoptDecision(decided, matchIndex);
        }

        if (hasNewEntries || body.IsHeartbeat)
        {
            SendAppendReply(message.From, matchIndex, isMatch: true, message.Height);

            // If this replica has decided more heights than the leader, send those decisions.
            _decisions.SendFrom(height: message.Height, receiver: message.From);
        }

        ProcessBufferedEntries();
    }

    /// <summary>Adopts the leader's decision if it is the next one, is proved, and has its entry in the log.</summary>
    /// <param name="matchIndex">The index up to which the log is known to match the leader's.</param>
    private void AdoptDecision(Decision decision, int matchIndex)
    {
        var index = _log.IndexOf(decision.Height);
        var hasEntry = index > 0 && index <= matchIndex;
        if (hasEntry && _decisions.Proved(DecisionLog.Message(decision)) is not null)
        {
            CommitIndex = Math.Max(CommitIndex, index);
            Decide(decision);
        }
    }

    /// <summary>
    /// Processes the buffered messages that now connect to the log, and discards those of earlier terms.
    /// </summary>
    private void ProcessBufferedEntries()
    {
        _outOfOrder.RemoveAll(message => message.View != Term);
        var next = _outOfOrder.FindIndex(
            message => message.Body is AppendEntries body && _log.Matches(body.PreviousIndex, body.PreviousTerm));
        if (next >= 0)
        {
            var message = _outOfOrder[next];
            _outOfOrder.RemoveAt(next);

            // This call ends by processing the remaining buffered messages.
            ProcessEntries(message, (AppendEntries)message.Body!);
        }
    }

    /// <summary>
    /// Tells the leader how far the logs match, with this replica's signed vote for the next value to decide.
    /// </summary>
    /// <param name="index">The index up to which the logs match or, without a match, the index to retry from.</param>
    /// <param name="leaderHeight">The number of heights that the leader has decided.</param>
    private void SendAppendReply(int leader, int index, bool isMatch, int leaderHeight)
    {
        var pending = isMatch ? FindPendingValue(index) : null;
        var signature = pending is null ? 0 : SignVote(pending);
        var reply = new AppendReply(index, isMatch, LagsBehind: Height < leaderHeight);
        _context.Send(
            leader,
            new ConsensusMessage(MessageKind.AppendReply, Height, Term, pending?.Value ?? default, signature, reply));
    }

    /// <summary>Returns the next value to decide if the log has it at or before an index; otherwise null.</summary>
    private Proposal? FindPendingValue(int lastIndex)
    {
        var index = _log.IndexOf(Height);
        return index > 0 && index <= lastIndex ? _log[index].Proposal : null;
    }

    private ulong SignVote(Proposal pending) =>
        _settings.Signer.Sign(VoteSigner.Statement(VotePhase.Commit, Height, Term, pending.Value));

    /// <summary>
    /// Announces a decision. A leader then proposes the next value if it may. A leader that may not propose instead
    /// votes for the pending value, if there is one, and sends its followers the entries that they lack.
    /// </summary>
    private void Decide(Decision decision)
    {
        _decisions.Add(decision);

        _startTerm = decision.View;
        if (_decisions.IsDone)
        {
            _context.CancelTimer(Timer);
        }

        if (IsLeader)
        {
            _acknowledgements.Clear();
            ProposeOrAcknowledge();
        }
    }
}
