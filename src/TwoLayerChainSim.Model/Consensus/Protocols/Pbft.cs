namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <summary>
/// A replica of PBFT (Castro and Liskov, OSDI 1999) with the phases pre-prepare, prepare and commit. After a timeout or
/// an invalid proposal the view changes. If a value may already be decided, the new leader must propose it again.
/// Heights are sequential, and the view carries over to the next height.
/// </summary>
/// <remarks>
/// With quorum size Q, a replica is prepared once it has the leader's pre-prepare and Q-1 prepare votes of distinct
/// backups. It decides once it is prepared and has Q commit votes. Its own votes count. A lagging replica receives the
/// decisions that it missed, with their commit certificates, in reply to its view change or its fetch request. It sends
/// that request when a checkpoint shows that it is behind.
/// </remarks>
internal class Pbft : ViewReplica
{
    private readonly VoteSet _prepares;
    private readonly VoteSet _commits;
    private readonly Checkpoints _checkpoints;
    private bool _isPrepared;
    private Proposal? _proposal;

    public Pbft(ReplicaSettings settings, IReplicaContext context, IReplicaApplication application)
        : base(settings, context, application)
    {
        _prepares = new VoteSet(settings.Replicas);
        _commits = new VoteSet(settings.Replicas);
        _checkpoints = new Checkpoints(settings, context);
    }

    /// <summary>True when the leader sends a prepare vote as well; false when its proposal is its vote.</summary>
    protected virtual bool LeaderPrepares => false;

    /// <summary>
    /// Returns the value that a new view must propose because it may be decided: the one prepared in the highest view.
    /// Returns null if the leader may propose any value. Leader and backups apply the same rule.
    /// </summary>
    protected virtual PreparedValue? FindRequiredValue(ImmutableArray<ViewChange> viewChanges) =>
        ViewChange.Highest(viewChanges);

    /// <summary>
    /// True, because PBFT replicas may begin a height in different views. A replica that is in a later view than others
    /// repeats its view change on its first timeout instead of moving on, so that they can catch up.
    /// </summary>
    protected override bool RepeatsViewChange => true;

    protected override int FirstViewAfter(Decision last) => last.View;

    protected override void OnDecided(Decision decision) => _checkpoints.Add(decision, View);

    protected override void OnCheckpoint(in ConsensusMessage message) => _checkpoints.Receive(message, Height, View);

    protected override void ForgetHeight() => _isPrepared = false;

    /// <summary>Clears the view's state, after saving a prepared value for the next view change.</summary>
    protected override void ForgetView()
    {
        if (_isPrepared)
        {
            var certificate = _prepares.ToCertificate(VotePhase.Prepare, Height, View, _proposal!.Value);
            HighestPrepared = new PreparedValue(certificate, _proposal);
        }

        _isPrepared = false;
        _proposal = null;
        _prepares.Clear();
        _commits.Clear();
    }

    /// <summary>
    /// Proposes if this replica leads. At the first height, it waits for the request of the client, if any.
    /// </summary>
    protected override void BeginHeight() => ProposeIfAsked();

    protected override void Propose()
    {
        var proposal = Application.Propose(Height);
        var signature = SignVote(VotePhase.Prepare, proposal.Value);
        Context.Broadcast(
            new ConsensusMessage(MessageKind.PrePrepare, Height, View, proposal.Value, signature, proposal));
        Accept(proposal, signature);
    }

    protected override void OpenView(ImmutableArray<ViewChange> viewChanges)
    {
        var proposal = FindRequiredValue(viewChanges)?.Proposal ?? Application.Propose(Height);
        var signature = SignVote(VotePhase.Prepare, proposal.Value);
        var newView = new NewView(Height, View, viewChanges, proposal);
        Context.Broadcast(new ConsensusMessage(MessageKind.NewView, Height, View, proposal.Value, signature, newView));
        Accept(proposal, signature);
    }

    protected override void OnProtocolMessage(in ConsensusMessage message)
    {
        if (message.Kind == MessageKind.NewView)
        {
            OnNewView(message);
            return;
        }

        switch (message.Kind)
        {
            case MessageKind.PrePrepare when IsDue(message):
                OnPrePrepare(message);
                break;
            case MessageKind.Prepare when IsDue(message):
                OnPrepare(message);
                break;
            case MessageKind.Commit when IsDue(message):
                OnCommit(message);
                break;
        }
    }

    private void OnPrePrepare(in ConsensusMessage message)
    {
        // A plain pre-prepare is valid only in the view in which the height began. A later view must be opened by a
        // NEW-VIEW message, whose view changes justify the value.
        var isExpected = View == StartView && _proposal is null && message.From == LeaderOf(View);
        if (!isExpected || message.Body is not Proposal proposal || proposal.Value != message.Value
            || !IsSigned(VotePhase.Prepare, message))
        {
            return;
        }

        if (Application.IsValid(Height, proposal))
        {
            Accept(proposal, message.Signature);
        }
        else
        {
            GiveUpView();
        }
    }

    private void OnNewView(in ConsensusMessage message)
    {
        var isForLaterView = message.View > View;
        var isAwaited = message.View == View && !IsOpen;
        if (!(isForLaterView || isAwaited) || message.From != LeaderOf(message.View))
        {
            return;
        }

        if (message.Body is NewView newView && IsJustified(newView, message))
        {
            EnterView(message.View);
            Accept(newView.Proposal, message.Signature);
        }
        else if (isAwaited)
        {
            GiveUpView();
        }
    }

    /// <summary>Returns true if a new view's proposal is consistent with the view changes of a quorum.</summary>
    protected virtual bool IsJustified(NewView newView, in ConsensusMessage message)
    {
        var isWellFormed = newView.Height == message.Height && newView.View == message.View
            && newView.Proposal.Value == message.Value && IsSigned(VotePhase.Prepare, message)
            && newView.HasQuorum(Settings);
        if (!isWellFormed)
        {
            return false;
        }

        return FindRequiredValue(newView.ViewChanges) is { } required
            ? required.Proposal.Value == newView.Proposal.Value
            : Application.IsValid(Height, newView.Proposal);
    }

    private void Accept(Proposal proposal, ulong leaderSignature)
    {
        _proposal = proposal;
        if (!LeaderPrepares)
        {
            // The leader's prepare vote is its proposal.
            _prepares.Add(LeaderOf(View), proposal.Value, leaderSignature);
        }

        if (LeaderPrepares || !IsLeader)
        {
            var signature = SignVote(VotePhase.Prepare, proposal.Value);
            _prepares.Add(Settings.Index, proposal.Value, signature);
            Context.Broadcast(new ConsensusMessage(MessageKind.Prepare, Height, View, proposal.Value, signature));
        }

        CheckPrepared();
    }

    private void OnPrepare(in ConsensusMessage message)
    {
        var isFromVoter = LeaderPrepares || message.From != LeaderOf(View);
        var isCountable = !_isPrepared && isFromVoter && IsSigned(VotePhase.Prepare, message);
        if (isCountable && _prepares.Add(message.From, message.Value, message.Signature))
        {
            CheckPrepared();
        }
    }

    private void OnCommit(in ConsensusMessage message)
    {
        if (IsSigned(VotePhase.Commit, message) && _commits.Add(message.From, message.Value, message.Signature))
        {
            CheckCommitted();
        }
    }

    private void CheckPrepared()
    {
        if (_isPrepared || _proposal is null || !Settings.HasQuorum(_prepares, _proposal.Value))
        {
            return;
        }

        _isPrepared = true;
        var signature = SignVote(VotePhase.Commit, _proposal.Value);
        _commits.Add(Settings.Index, _proposal.Value, signature);
        Context.Broadcast(new ConsensusMessage(MessageKind.Commit, Height, View, _proposal.Value, signature));
        CheckCommitted();
    }

    private void CheckCommitted()
    {
        if (_isPrepared && Settings.HasQuorum(_commits, _proposal!.Value))
        {
            var certificate = _commits.ToCertificate(VotePhase.Commit, Height, View, _proposal.Value);
            Decide(new Decision(Height, View, _proposal, certificate));
        }
    }
}
