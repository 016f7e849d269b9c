using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Protocols.Dag;

/// <summary>Builds a graph with the other replicas, one block per round, and reports the committed leader blocks in order.</summary>
/// <param name="height">Names the graph in messages and signatures.</param>
/// <param name="commits">It stops after so many leader blocks, but still answers those who lag.</param>
internal sealed class DagNode(
    DagRules rules, IReplicaContext context, IReplicaApplication application, int height, int commits, Action<Vertex> committed)
    : IConsensusProtocol
{
    private const int RoundTimer = 0, FirstGapTimer = 1, SecondGapTimer = 2;

    private readonly ReplicaSettings _settings = rules.Settings;
    private readonly BlockGraph _graph = rules.Graph;
    private readonly BlockExchange _exchange = new(rules, context, height, isForOneCommit: commits == 1);
    private readonly List<Vertex> _unreferenced = [];
    private readonly HashSet<int> _refusedRounds = [];
    private int _round = -1;
    private int _firstOpenRound;
    private int _commits;
    private int _stalls;
    private bool _isOverdue;

    private bool IsDone => _commits == commits;

    /// <summary>Grows when a round is stuck or a whole turn of leaders has failed; one missing leader does not change it.</summary>
    private SimDuration Timeout => _settings.Timeout(_stalls + ((_round - _firstOpenRound) / (_settings.Replicas + Mysticeti.Wave)));

    public void Start()
    {
        TryMakeBlock();
        Advance();
    }

    public void Receive(in ConsensusMessage message)
    {
        var isNews = message.Body switch
        {
            DagBlock => Take(message),
            RelayedBlock relayed => Take(relayed.Original),
            _ => _exchange.Receive(message),
        };
        if (isNews)
        {
            Advance();
        }
    }

    public void TimerExpired(int timer)
    {
        if (IsDone)
        {
            return;
        }

        // For the limit on views, a stall counts as a failed wave.
        var (round, view) = (_round, _round + (_stalls * Mysticeti.Wave));
        if (timer != RoundTimer)
        {
            _exchange.AskForParents(view);
            return;
        }

        _isOverdue = _graph.HasQuorum(round);
        _exchange.ReleaseEchoes();
        Advance();
        if (_round == round && !IsDone)
        {
            _stalls++;
            _exchange.AskAll(view);
            context.SetTimer(RoundTimer, Timeout);
        }
    }

    private bool Leads(int replica, int round) => _settings.LeaderOf((long)height + round) == replica;

    /// <summary>Keeps a block if it is new and valid; true when that may let the replica go on.</summary>
    private bool Take(in ConsensusMessage message)
    {
        if (message.Height != height || DagBlock.Read(message, _settings.Signer) is not { } block || _graph.Holds(block.Id)
            || (block is LeaderBlock) != Leads(block.Author, block.Round))
        {
            return false;
        }

        if (block is LeaderBlock leader && !(IsJustified(leader) && application.IsValid(height, leader.Proposal)))
        {
            return _refusedRounds.Add(block.Round);
        }

        _graph.Add(block, message);
        _exchange.Echo(block);
        return true;
    }

    private bool NeedsNoVotes(VoteCertificate ballot) => rules.NeedsNoVotes && ballot.View > 0 && ballot.Value == default;

    private bool IsJustified(LeaderBlock block) => !NeedsNoVotes(block.Certificate)
        || (block.NoVotes is { } proof && (block.Certificate with { Signers = proof.Signers, Signatures = proof.Signatures })
            .IsValid(_settings.Quorum, _settings.Signer));

    private void Advance()
    {
        do
        {
            while (!IsDone && _graph.AdmitNext() is { } vertex)
            {
                _unreferenced.Add(vertex);
            }

            while (!IsDone && rules.NextLeader(_firstOpenRound, _round) is { } leader)
            {
                (_firstOpenRound, _stalls) = (leader.Round + 1, 0);
                if (++_commits == commits)
                {
                    Array.ForEach([RoundTimer, FirstGapTimer, SecondGapTimer], context.CancelTimer);
                }

                committed(leader);
            }
        }
        while (!IsDone && IsRoundOver() && TryMakeBlock());
    }

    /// <summary>A round always needs a quorum. It waits for its leader until the timer expires or a quorum has moved on.</summary>
    private bool IsRoundOver() => _graph.HasQuorum(_round) && (_isOverdue || _graph.HasQuorum(_round + 1)
        || ((_graph.Leader(_round) is not null || _refusedRounds.Contains(_round)) && rules.IsSettled(_round)));

    private bool TryMakeBlock()
    {
        var (round, vote) = (_round + 1, _graph.Leader(_round)?.Block as LeaderBlock);
        var ballot = DagBlock.Ballot(_settings.Signer, height, round, vote?.Id ?? default);
        ImmutableArray<Digest> others = [.. _unreferenced.Where(one => one.Round < round && one.Block != vote).Select(one => one.Block.Id)];
        if ((Leads(_settings.Index, round) ? Propose(ballot, others, vote) : new DagBlock(ballot, others)) is not { } block)
        {
            return false;
        }

        (_round, _isOverdue) = (round, false);
        _unreferenced.RemoveAll(vertex => vertex.Round < round);
        var message = block.ToMessage(_settings.Signer);
        context.Broadcast(message);
        if (!_graph.Holds(block.Id))
        {
            _graph.Add(block, message);
        }

        context.SetTimer(FirstGapTimer, Timeout.Scale(0.25));
        context.SetTimer(SecondGapTimer, Timeout.Scale(0.5));
        context.SetTimer(RoundTimer, Timeout);
        return true;
    }

    /// <summary>This replica's leader block; null while it lacks the proof that lets it pass over the previous leader.</summary>
    private LeaderBlock? Propose(VoteCertificate ballot, ImmutableArray<Digest> others, LeaderBlock? vote)
    {
        VoteCertificate? proof = null;
        if (NeedsNoVotes(ballot))
        {
            var noVotes = _graph.Votes(ballot.View, default);
            if (noVotes.Count(default) + 1 < _settings.Quorum)
            {
                return null;
            }

            noVotes.Add(_settings.Index, default, ballot.Signatures[0]);
            proof = noVotes.ToCertificate(ballot.Phase, height, ballot.View, default);
        }

        var proposal = application.Propose(height);
        return new(ballot, others, proposal, isRepeated: vote?.Proposal.Value == proposal.Value, proof);
    }
}
