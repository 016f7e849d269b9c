namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <summary>
/// A replica of redundant BFT (Aublin, Ben Mokhtar and Quéma, "RBFT: redundant Byzantine fault tolerance", ICDCS 2013).
/// With f tolerated faults, f+1 PBFT instances with different leaders order the same requests. Only the master,
/// instance 0, decides. If the master is too slow, all instances change their leaders.
/// </summary>
/// <remarks>
/// A replica broadcasts a PROPAGATE message when it is ready for the next height. A leader proposes only after f+1
/// replicas, counting itself, have done so. Unlike in the paper, that message carries no value, the client contacts
/// only one replica, and the master's view change replaces the INSTANCE-CHANGE message.
/// </remarks>
internal class RedundantBft : IConsensusProtocol
{
    private const int Master = 0;

    /// <summary>The master's view timer, which monitors its latency.</summary>
    private const int ViewTimer = 0;

    /// <summary>The timer that runs while the master has ordered fewer heights than another instance.</summary>
    private const int ThroughputTimer = 1;

    /// <summary>The master's time to catch up with a faster instance, as a fraction of the view timeout.</summary>
    private const double CatchUpShare = 0.25;

    private readonly ReplicaSettings _settings;
    private readonly IReplicaContext _context;
    private readonly Instance[] _instances;

    /// <summary>Number of heights that each instance has ordered.</summary>
    private readonly int[] _ordered;

    /// <summary>The highest height that each replica has propagated; -1 for none.</summary>
    private readonly int[] _propagated;

    /// <summary>The last height at which the throughput timer expired. The timer runs only once per height.</summary>
    private int _lastTimedOutHeight = -1;
    private bool _isThroughputTimerSet;

    public RedundantBft(ReplicaSettings settings, IReplicaContext context, IReplicaApplication application)
    {
        _settings = settings;
        _context = context;
        _propagated = new int[settings.Replicas];
        Array.Fill(_propagated, -1);
        _ordered = new int[settings.Faults + 1];
        _instances =
            [.. Enumerable.Range(0, settings.Faults + 1).Select(number => new Instance(this, number, application))];
    }

    /// <summary>The height that the master orders next.</summary>
    private int MasterHeight => _ordered[Master];

    /// <summary>
    /// Returns the messages of a fault-free decision among n replicas: 2n(n-1) per instance, plus n(n-1) to propagate.
    /// </summary>
    public static long Messages(int replicas) =>
        ((2L * (BftQuorum.Faults(replicas) + 1)) + 1) * replicas * (replicas - 1);

    public void Start()
    {
        // With a client, the replica first waits for the client's request or for another replica's PROPAGATE message.
        if (!_settings.HasClient)
        {
            Propagate(height: 0, view: 0);
        }

        foreach (var instance in _instances)
        {
            instance.Start();
        }
    }

    public void Receive(in ConsensusMessage message)
    {
        if (message.Kind == MessageKind.Propagate)
        {
            OnPropagate(message);
        }
        else if (message.Instance >= 0 && message.Instance < _instances.Length)
        {
            if (message.Kind == MessageKind.Request)
            {
                PropagateFirstHeight();
            }

            _instances[message.Instance].Receive(message);
        }
    }

    public void TimerExpired(int timer)
    {
        if (timer == ThroughputTimer)
        {
            _isThroughputTimerSet = false;
            _lastTimedOutHeight = MasterHeight;
        }

        // Both timers must make the master abandon its view, so both are passed on as its view timer.
        _instances[Master].TimerExpired(ViewTimer);
    }

    /// <summary>
    /// Returns true if an instance's ordering is the replica's decision, which holds only for the master.
    /// </summary>
    /// <remarks>A test overrides this method to plant a bug; only that override uses the decision.</remarks>
    protected virtual bool IsDecisive(int instance, Decision decision) => instance == Master;

    private void OnPropagate(in ConsensusMessage message)
    {
        _propagated[message.From] = Math.Max(_propagated[message.From], message.Height);
        PropagateFirstHeight();
        ProposePending();
    }

    /// <summary>Broadcasts the PROPAGATE message for height 0, unless this replica has already sent one.</summary>
    private void PropagateFirstHeight()
    {
        if (_propagated[_settings.Index] < 0)
        {
            Propagate(height: 0, view: 0);
        }
    }

    private void Propagate(int height, int view)
    {
        _propagated[_settings.Index] = height;

        _context.Broadcast(new ConsensusMessage(MessageKind.Propagate, height, view, Value: default));
        ProposePending();
    }

    /// <summary>Retries the proposals that wait for f+1 PROPAGATE messages.</summary>
    private void ProposePending()
    {
        foreach (var instance in _instances)
        {
            instance.ProposeIfPending();
        }
    }

    /// <summary>Returns true if f+1 replicas have propagated a height, so that a leader may propose for it.</summary>
    private bool IsReady(int height) => _propagated.Count(known => known >= height) > _settings.Faults;

    private void OnOrdered(int instance, Decision decision)
    {
        _ordered[instance] = decision.Height + 1;
        if (IsDecisive(instance, decision))
        {
            _context.Commit(decision);
            _context.CancelTimer(ThroughputTimer);
            _isThroughputTimerSet = false;
            if (MasterHeight < _settings.Heights)
            {
                Propagate(MasterHeight, decision.View);
            }
        }

        var isMasterBehind = MasterHeight < _ordered.Max();
        if (isMasterBehind && !_isThroughputTimerSet && _lastTimedOutHeight < MasterHeight)
        {
            _isThroughputTimerSet = true;
            _context.SetTimer(ThroughputTimer, _settings.BaseTimeout.Scale(CatchUpShare));
        }
    }

    /// <summary>Moves the other unfinished instances to the master's new view.</summary>
    private void OnMasterViewChange(int view)
    {
        for (var number = 1; number < _instances.Length; number++)
        {
            if (_ordered[number] < _settings.Heights)
            {
                _instances[number].JoinView(view);
            }
        }
    }

    /// <summary>
    /// One PBFT instance. Its leader's index is that of the master's leader plus the instance number.
    /// </summary>
    private sealed class Instance(RedundantBft replica, int number, IReplicaApplication application)
        : Pbft(CreateSettings(replica._settings, number), new InstanceContext(replica, number), application)
    {
        /// <summary>True if this instance leads and waits for enough PROPAGATE messages to propose.</summary>
        private bool _isPending;

        public void ProposeIfPending()
        {
            if (_isPending)
            {
                Propose();
            }
        }

        public void JoinView(int view)
        {
            if (view > View)
            {
                MoveTo(view, tellAll: true);
            }
        }

        protected override void Propose()
        {
            _isPending = !replica.IsReady(Height);
            if (!_isPending)
            {
                base.Propose();
            }
        }

        /// <summary>Drops the waiting proposal and the other state of the view that this instance leaves.</summary>
        protected override void ForgetView()
        {
            _isPending = false;
            base.ForgetView();
        }

        private static ReplicaSettings CreateSettings(ReplicaSettings settings, int number) => settings with
        {
            FirstLeader = settings.FirstLeader + number,
            Signer = settings.Signer.ForInstance(number),
            HasClient = settings.HasClient && number == Master,
        };
    }

    /// <summary>
    /// The context of an instance. It tags messages with the instance number, and gives timers to the master only.
    /// </summary>
    private sealed class InstanceContext(RedundantBft replica, int number) : IReplicaContext
    {
        public void Send(int receiver, in ConsensusMessage message) =>
            replica._context.Send(receiver, message with { Instance = number });

        public void Broadcast(in ConsensusMessage message)
        {
            replica._context.Broadcast(message with { Instance = number });
            if (number == Master && message.Kind == MessageKind.ViewChange)
            {
                replica.OnMasterViewChange(message.View);
            }
        }

        public void SetTimer(int timer, SimDuration delay)
        {
            if (number == Master)
            {
                replica._context.SetTimer(timer, delay);
            }
        }

        public void CancelTimer(int timer)
        {
            if (number == Master)
            {
                replica._context.CancelTimer(timer);
            }
        }

        public void Commit(Decision decision) => replica.OnOrdered(number, decision);
    }
}
