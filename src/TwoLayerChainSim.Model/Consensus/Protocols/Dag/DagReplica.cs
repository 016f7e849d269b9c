namespace TwoLayerChainSim.Model.Consensus.Protocols.Dag;

/// <summary>
/// A replica that decides values with a DAG protocol. Each height (decision) has its own graph, whose first committed
/// leader block supplies the value.
/// </summary>
internal sealed class DagReplica(
    ReplicaSettings settings, IReplicaContext context, IReplicaApplication application,
    Func<ReplicaSettings, DagRules> createRules)
    : IConsensusProtocol
{
    private readonly DecisionLog _decisions = new(settings, context);
    private readonly DeferredMessages _deferred = new(settings);

    /// <summary>The state machine of each height's graph. Finished ones still answer replicas that lag.</summary>
    private readonly List<DagNode> _nodes = [];

    /// <summary>Creates the committee protocol for the given DAG rules and message count.</summary>
    public static CommitteeProtocol CreateProtocol(Func<ReplicaSettings, DagRules> rules, Func<int, long> messages) =>
        new(
            (settings, context, application) => new DagReplica(settings, context, application, rules),
            BftQuorum.Faults,
            BftQuorum.Size,
            messages)
        {
            // A commit takes three rounds (a wave), so three rounds count as one view when a run's length is limited.
            RoundsPerView = Mysticeti.Wave,

            // Votes are broadcast, but true would make replicas blame every member whose vote is missing after a
            // failure. That would be wrong here, because even correct replicas cannot vote in a stalled graph.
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
        // There is no node yet if the timer ends the first leader's wait for the client's request.
        _nodes.LastOrDefault()?.TimerExpired(timer);
        BeginHeights();
        _deferred.Replay(Handle);
    }

    private void Handle(in ConsensusMessage message)
    {
        if (message.Height < _nodes.Count)
        {
            _nodes[message.Height].Receive(message);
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
        while (_nodes.Count == _decisions.Height && !_decisions.IsDone)
        {
            var rules = createRules(settings);
            void Decide(Vertex leader)
            {
                var proposal = ((LeaderBlock)leader.Block).Proposal;
                var certificate = rules.GetCertificate(leader.Block);
                _decisions.Add(new Decision(_decisions.Height, leader.Round, proposal, certificate));
            }

            _nodes.Add(new DagNode(rules, context, application, _decisions.Height, commits: 1, Decide));
            _nodes[^1].Start();

            // Request the replay of the messages that were deferred for this height.
            _deferred.MarkDue();
        }
    }
}
