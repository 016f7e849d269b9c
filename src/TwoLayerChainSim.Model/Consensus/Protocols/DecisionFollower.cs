namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <summary>
/// A replica outside the voting committee. It accepts decisions with a valid quorum certificate, and fetches them from
/// the committee after a timeout.
/// </summary>
internal class DecisionFollower : IConsensusProtocol
{
    private const int FetchTimer = 0;

    private readonly ReplicaSettings _settings;
    private readonly IReplicaContext _context;
    private readonly DecisionLog _decisions;

    /// <summary>Decisions that arrived before those of lower heights. They are replayed after each decision.</summary>
    private readonly DeferredMessages _deferred;

    private readonly MessageHandler _handle;
    private readonly int[] _committee;
    private int _fetchAttempts;

    /// <param name="settings">The replica's settings; <see cref="ReplicaSettings.Leaders"/> is the committee.</param>
    public DecisionFollower(ReplicaSettings settings, IReplicaContext context)
    {
        // With HasClient, the decision log would send each decision to the client that requested it. Only committee
        // members may do that.
        _settings = settings with { HasClient = false };
        _context = context;
        _decisions = new DecisionLog(_settings, context);
        _deferred = new DeferredMessages(settings);
        _handle = Handle;
        _committee = [.. settings.Leaders.Order()];
    }

    public void Start() => UpdateTimer();

    public void Receive(in ConsensusMessage message)
    {
        Handle(message);
        _deferred.Replay(_handle);
    }

    public void TimerExpired(int timer)
    {
        _fetchAttempts++;

        // A follower has no view of its own, so the view field carries the number of the attempt.
        _context.Multicast(
            _committee,
            new ConsensusMessage(MessageKind.Fetch, _decisions.Height, View: _fetchAttempts, Value: default));
        UpdateTimer();
    }

    /// <summary>Returns the next decision if the message proves it; otherwise null.</summary>
    protected virtual Decision? VerifyDecision(in ConsensusMessage message) => _decisions.Proved(message);

    private void Handle(in ConsensusMessage message)
    {
        if (message.Kind == MessageKind.Request)
        {
            _context.Send(_settings.LeaderOf(view: 0), message);
        }
        else if (message.Kind == MessageKind.Decision && message.Height > _decisions.Height)
        {
            _deferred.Add(message);
        }
        else if (!_decisions.IsDone && VerifyDecision(message) is { } decision)
        {
            _decisions.Add(decision);
            _deferred.MarkDue();
            _fetchAttempts = 0;
            UpdateTimer();
        }
    }

    private void UpdateTimer()
    {
        if (_decisions.IsDone)
        {
            _context.CancelTimer(FetchTimer);
        }
        else
        {
            _context.SetTimer(FetchTimer, _settings.Timeout(_fetchAttempts));
        }
    }
}
