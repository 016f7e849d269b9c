using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <summary>
/// The base class of protocols with one leader per view. It manages heights, the views within a height, the view timer,
/// view changes, and the catch-up of lagging replicas.
/// </summary>
/// <remarks>
/// A replica that abandons a view broadcasts a view change. It joins a later view once more than f replicas have moved
/// on. It restarts the view timer once a quorum has sent view changes for its view (Castro and Liskov, OSDI 1999,
/// sections 4.4 and 4.5.2). That code is in ViewReplicaChange.cs. If the committee has a client, the first leader waits
/// for the client's request before it proposes. The leader of a later view does not wait, because the client would have
/// repeated the request by then.
/// </remarks>
public abstract partial class ViewReplica : IConsensusProtocol
{
    /// <summary>The id of the view timer, which is the replica's only timer.</summary>
    private const int ViewTimer = 0;

    /// <summary>Messages for a later height or view. They are replayed when the replica enters a new view.</summary>
    private readonly DeferredMessages _deferred;

    private readonly DecisionLog _decisions;
    private readonly ViewChangeLog _viewChanges;
    private readonly MessageHandler _handle;

    /// <summary>True if this replica has sent its view change for the current view a second time.</summary>
    private bool _hasRepeatedViewChange;

    /// <summary>True once a quorum of view changes for the current view has restarted the view timer.</summary>
    private bool _sawQuorumOfViewChanges;

    /// <summary>True once the client's request has arrived, or from the start if there is no client.</summary>
    private bool _hasRequest;

    /// <summary>Initializes a replica; it acts only after <see cref="Start"/>.</summary>
    protected ViewReplica(ReplicaSettings settings, IReplicaContext context, IReplicaApplication application)
    {
        Settings = settings;
        Context = context;
        Application = application;
        _deferred = new DeferredMessages(settings);
        _decisions = new DecisionLog(settings, context);
        _viewChanges = new ViewChangeLog(settings.Replicas);
        _handle = Handle;
        _hasRequest = !settings.HasClient;
    }

    /// <summary>The replica's configuration.</summary>
    protected ReplicaSettings Settings { get; }

    /// <summary>The context through which the replica sends messages, sets timers and announces decisions.</summary>
    protected IReplicaContext Context { get; }

    /// <summary>The application that creates and validates proposals.</summary>
    protected IReplicaApplication Application { get; }

    /// <summary>The height that is being decided, from 0.</summary>
    protected int Height => _decisions.Height;

    /// <summary>The current view, from 0.</summary>
    protected int View { get; private set; }

    /// <summary>The view in which the height began.</summary>
    protected int StartView { get; private set; }

    /// <summary>
    /// True if the current view is in normal operation; false from a view change until the new leader proposes.
    /// </summary>
    protected bool IsOpen { get; private set; }

    /// <summary>
    /// The value of this height that was prepared in the highest view so far, as far as this replica knows.
    /// </summary>
    protected PreparedValue? HighestPrepared { get; set; }

    /// <summary>True when this replica leads the view.</summary>
    protected bool IsLeader => LeaderOf(View) == Settings.Index;

    /// <summary>The client's index, which follows those of the replicas.</summary>
    private int ClientIndex => Settings.Replicas;

    /// <inheritdoc/>
    public void Start()
    {
        EnterHeight(0);
        _deferred.Replay(_handle);
    }

    /// <inheritdoc/>
    public void Receive(in ConsensusMessage message)
    {
        Handle(message);
        _deferred.Replay(_handle);
    }

    /// <inheritdoc/>
    public void TimerExpired(int timer)
    {
        if (!_decisions.IsDone)
        {
            OnViewTimer();
            _deferred.Replay(_handle);
        }
    }

    /// <summary>
    /// True if a replica waits once for others that are still in an earlier view. On its first timeout it then repeats
    /// its view change instead of moving on. This is needed if replicas may begin a height in different views.
    /// </summary>
    protected virtual bool RepeatsViewChange => false;

    /// <summary>Returns the index of the leader of a view at the current height.</summary>
    protected virtual int LeaderOf(int view) => Settings.LeaderOf(view);

    /// <summary>Returns the view in which the height after a decision begins.</summary>
    protected virtual int FirstViewAfter(Decision last) => 0;

    /// <summary>Clears the protocol's state for the decided height.</summary>
    protected abstract void ForgetHeight();

    /// <summary>
    /// Clears the protocol's state for the current view, after saving the state that later views need.
    /// </summary>
    protected abstract void ForgetView();

    /// <summary>Starts the protocol's work on a new height, after the replica has entered its first view.</summary>
    protected abstract void BeginHeight();

    /// <summary>Proposes a value as leader of the height's first view.</summary>
    protected abstract void Propose();

    /// <summary>Proposes a value as leader of a new view, given the view changes of a quorum.</summary>
    protected abstract void OpenView(ImmutableArray<ViewChange> viewChanges);

    /// <summary>Handles a protocol-specific message for the current height.</summary>
    protected abstract void OnProtocolMessage(in ConsensusMessage message);

    /// <summary>Handles a decision before the next height begins.</summary>
    protected virtual void OnDecided(Decision decision)
    {
    }

    /// <summary>Handles a checkpoint of any height, in protocols that have them.</summary>
    protected virtual void OnCheckpoint(in ConsensusMessage message)
    {
    }

    /// <summary>
    /// Returns true if a message is for the current, open view. Defers a message for a view that is not yet open.
    /// </summary>
    protected bool IsDue(in ConsensusMessage message)
    {
        if (message.View > View || (message.View == View && !IsOpen))
        {
            _deferred.Add(message);
        }

        return message.View == View && IsOpen;
    }

    /// <summary>Defers a message until the replica's state advances.</summary>
    protected void Postpone(in ConsensusMessage message) => _deferred.Add(message);

    /// <summary>Schedules the deferred messages to be handled after the current message.</summary>
    protected void ResumePostponed() => _deferred.MarkDue();

    /// <summary>
    /// Proposes if this replica leads. At the first height it does so only after the client's request, if there is a
    /// client.
    /// </summary>
    protected void ProposeIfAsked()
    {
        if (IsLeader && (_hasRequest || Height > 0))
        {
            Propose();
        }
    }

    /// <summary>
    /// Starts normal operation in a view: the first view of a height, or one whose leader has proposed.
    /// </summary>
    protected void EnterView(int view)
    {
        LeaveViewFor(view);
        IsOpen = true;
        SetTimer();
    }

    /// <summary>Announces a decision and begins the next height.</summary>
    protected void Decide(Decision decision)
    {
        // Replicas that have already abandoned the view would not reach this decision themselves.
        SendToViewChangers(decision);
        _decisions.Add(decision);
        OnDecided(decision);
        EnterHeight(FirstViewAfter(decision));
    }

    /// <summary>Returns true if a message carries its sender's valid signature for a vote of the given phase.</summary>
    protected virtual bool IsSigned(VotePhase phase, in ConsensusMessage message) => Settings.Signer.Verifies(
        message.From, VoteSigner.Statement(phase, message.Height, message.View, message.Value), message.Signature);

    /// <summary>
    /// Returns the message's decision if it is for the current height and has a valid certificate; otherwise null.
    /// </summary>
    /// <param name="message">A message of kind <see cref="MessageKind.Decision"/>.</param>
    protected virtual Decision? Proved(in ConsensusMessage message) => _decisions.Proved(message);

    /// <summary>Signs a vote of this height and view.</summary>
    protected ulong SignVote(VotePhase phase, in Digest value) =>
        Settings.Signer.Sign(VoteSigner.Statement(phase, Height, View, value));

    private void Handle(in ConsensusMessage message)
    {
        if (message.Kind == MessageKind.Fetch)
        {
            // A lagging replica asks for the decisions from its height on.
            _decisions.SendFrom(message.Height, receiver: message.From);
            return;
        }

        if (message.Kind == MessageKind.Checkpoint)
        {
            OnCheckpoint(message);
            return;
        }

        if (message.Height != Height || _decisions.IsDone)
        {
            HandleOtherHeight(message);
            return;
        }

        switch (message.Kind)
        {
            case MessageKind.ViewChange:
                OnViewChange(message);
                break;
            case MessageKind.Decision:
                if (Proved(message) is { } decision)
                {
                    Decide(decision);
                }

                break;
            case MessageKind.Request:
                OnRequest(message);
                break;
            default:
                OnProtocolMessage(message);
                break;
        }
    }

    private void HandleOtherHeight(in ConsensusMessage message)
    {
        if (message.Height > Height)
        {
            _deferred.Add(message);
        }
        else if (message.Kind == MessageKind.ViewChange)
        {
            // The sender is stuck at a height that this replica has decided; send it the missing decisions.
            _decisions.SendFrom(message.Height, receiver: message.From);
        }
    }

    private void OnRequest(in ConsensusMessage message)
    {
        if (_hasRequest)
        {
            return;
        }

        _hasRequest = true;
        var isInInitialView = Height == 0 && View == 0 && IsOpen;
        if (!isInInitialView)
        {
            // Later leaders propose without a request.
            return;
        }

        if (IsLeader)
        {
            Propose();
        }
        else if (message.From == ClientIndex)
        {
            // Forward the request, because the client does not know the leader.
            Context.Send(LeaderOf(View), message);
        }
    }

    private void EnterHeight(int view)
    {
        ForgetHeight();
        HighestPrepared = null;
        StartView = view;
        _viewChanges.Clear();
        if (_decisions.IsDone)
        {
            Context.CancelTimer(ViewTimer);
            return;
        }

        EnterView(view);
        BeginHeight();
    }

    private void LeaveViewFor(int next)
    {
        ForgetView();
        View = next;
        _sawQuorumOfViewChanges = false;
        _hasRepeatedViewChange = false;
        _deferred.MarkDue();
    }

    /// <summary>Restarts the view timer. Its timeout grows with the number of failed views at this height.</summary>
    private void SetTimer() => Context.SetTimer(ViewTimer, Settings.Timeout(View - StartView));
}
