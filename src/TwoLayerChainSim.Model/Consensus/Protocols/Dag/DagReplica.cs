namespace TwoLayerChainSim.Model.Consensus.Protocols.Dag;

/// <summary>Decides values with a DAG protocol: each height has its own graph, whose first committed leader block has the value.</summary>
internal sealed class DagReplica(
    ReplicaSettings settings, IReplicaContext context, IReplicaApplication application, Func<ReplicaSettings, DagRules> createRules)
    : IConsensusProtocol
{
    private readonly DecisionLog _decisions = new(settings, context);
    private readonly DeferredMessages _early = new(settings);
    private readonly List<DagNode> _nodes = [];

    /// <summary>The committee protocol with these rules.</summary>
    public static CommitteeProtocol Protocol(Func<ReplicaSettings, DagRules> rules, Func<int, long> messages) => new(
        (own, world, values) => new DagReplica(own, world, values, rules), BftQuorum.Faults, BftQuorum.Size, messages)
    {
        RoundsPerView = Mysticeti.Wave,

        // Nobody can vote in a graph that is stuck, so a missing vote is no ground for blame.
        VotesGoToAll = false,
    };

    public void Start()
    {
        if (settings.HasClient && settings.LeaderOf(0) == settings.Index)
        {
            // The first leader waits for the request, which the client would have repeated by then.
            context.SetTimer(0, settings.BaseTimeout);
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

        _early.Replay(Handle);
    }

    public void TimerExpired(int timer)
    {
        _nodes.LastOrDefault()?.TimerExpired(timer);
        BeginHeights();
        _early.Replay(Handle);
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
            _early.Add(message);
        }
    }

    private void BeginHeights()
    {
        while (_nodes.Count == _decisions.Height && !_decisions.IsDone)
        {
            var rules = createRules(settings);
            _nodes.Add(new(rules, context, application, _decisions.Height, commits: 1, leader => _decisions.Add(
                new(_decisions.Height, leader.Round, ((LeaderBlock)leader.Block).Proposal, rules.CertificateOf(leader.Block)))));
            _nodes[^1].Start();
            _early.MarkDue();
        }
    }
}
