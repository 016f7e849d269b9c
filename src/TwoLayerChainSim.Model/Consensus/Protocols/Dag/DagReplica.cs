namespace TwoLayerChainSim.Model.Consensus.Protocols.Dag;

/// <summary>
/// A replica that decides values with a DAG protocol. Each height has its own graph. The first leader block that is
/// committed in it supplies the decided value.
/// </summary>
internal sealed class DagReplica(
    ReplicaSettings settings, IReplicaContext context, IReplicaApplication application,
    Func<ReplicaSettings, DagRules> createRules)
    : IConsensusProtocol
{
    private readonly DecisionLog _decisions = new(settings, context);
    private readonly DeferredMessages _deferred = new(settings);

    /// <summary>
    /// This replica's state machines, one for the graph of each height. Finished ones still answer replicas that lag.
    /// </summary>
    private readonly List<DagNode> _graphs = [];

    /// <summary>Creates the committee protocol for the given DAG rules.</summary>
    /// <param name="messages">Returns the number of messages in a fault-free decision among n replicas.</param>
    public static CommitteeProtocol CreateProtocol(Func<ReplicaSettings, DagRules> rules, Func<int, long> messages) =>
        new(
            (settings, context, application) => new DagReplica(settings, context, application, rules),
            BftQuorum.Faults,
            BftQuorum.Size,
            messages)
        {
            // A commit takes a wave, so a wave counts as one view when a run's length is limited.
            RoundsPerView = Mysticeti.Wave,

            // Votes are in fact broadcast. This flag is false because it also decides who is blamed for a failed
            // decision. With true, every member whose vote is missing would be blamed. In a stalled graph, however,
            // even correct replicas cannot vote.
            VotesGoToAll = false,
        };

    public void Start()
    {
        if (settings.HasClient && settings.LeaderOf(0) == settings.Index)
        {
            // The first leader waits for the client's request, but for at most one timeout: the client would have
            // repeated a lost request by then.
            context.SetTimer(timer: 0, settings.BaseTimeout);
        }
        else
        {
            BeginHeights();
        }
    }

    public void Receive(in ConsensusMessage message)
    {
        if (message.Kind == MessageKind.Request)
        {
            BeginHeights();
        }
        else
        {
            Handle(message);
        }

        _deferred.Replay(Handle);
    }

    public void TimerExpired(int timer)
    {
        // There is no graph yet if the timer ends the first leader's wait for the client's request.
        _graphs.LastOrDefault()?.TimerExpired(timer);
        BeginHeights();
        _deferred.Replay(Handle);
    }

    private void Handle(in ConsensusMessage message)
    {
        if (message.Height < _graphs.Count)
        {
            _graphs[message.Height].Receive(message);
            BeginHeights();
        }
        else if (message.Kind != MessageKind.Sync)
        {
            // Keep a message for a later height. A request for missing blocks (Sync) is dropped: it will be repeated.
            _deferred.Add(message);
        }
    }

    /// <summary>
    /// Starts the graph of the next height once all earlier heights are decided. Repeats this if the new graph decides
    /// at once.
    /// </summary>
    private void BeginHeights()
    {
        while (_graphs.Count == _decisions.Height && !_decisions.IsDone)
        {
            var rules = createRules(settings);
            void Decide(Vertex leader)
            {
                var proposal = ((LeaderBlock)leader.Block).Proposal;
                var certificate = rules.GetCertificate(leader.Block);
                _decisions.Add(new Decision(_decisions.Height, leader.Round, proposal, certificate));
            }

            // The graph stops growing after one commit, because a height needs only one leader block.
            _graphs.Add(new DagNode(rules, context, application, _decisions.Height, commits: 1, Decide));
            _graphs[^1].Start();

            _deferred.MarkDue();
        }
    }
}
