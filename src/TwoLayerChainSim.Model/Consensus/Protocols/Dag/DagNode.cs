using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Protocols.Dag;

/// <summary>
/// One replica's state machine for one graph of a DAG protocol. It creates a block per round and reports the committed
/// leader blocks in order.
/// </summary>
/// <remarks>
/// The leader rotates each round, and a block votes for the previous round's leader by referencing its block.
/// <see cref="DagRules"/> supplies the protocol-specific rules.
/// </remarks>
/// <param name="height">The index of the decision, which identifies the graph in messages and signatures.</param>
/// <param name="commits">Number of commits after which it stops creating blocks. It still answers requests.</param>
/// <param name="committed">The callback for each committed leader block.</param>
internal sealed class DagNode(
    DagRules rules, IReplicaContext context, IReplicaApplication application, int height, int commits,
    Action<Vertex> committed)
    : IConsensusProtocol
{
    private const int RoundTimer = 0;

    // These timers request missing parents after a quarter and after half of the round's timeout.
    private const int FirstGapTimer = 1;
    private const int SecondGapTimer = 2;

    private readonly ReplicaSettings _settings = rules.Settings;
    private readonly BlockGraph _graph = rules.Graph;

    /// <summary>The sender of echoes (acknowledgements of blocks) and of requests for missing blocks.</summary>
    private readonly BlockExchange _exchange = new(rules, context, height, isForOneCommit: commits == 1);

    /// <summary>Admitted blocks that none of this replica's blocks references yet.</summary>
    private readonly List<Vertex> _unreferenced = [];

    /// <summary>Rounds whose leader block was invalid.</summary>
    private readonly HashSet<int> _rejectedRounds = [];
    private int _round = -1;

    /// <summary>The round after that of the last committed leader.</summary>
    private int _firstUncommittedRound;
    private int _commits;

    /// <summary>Number of round timeouts since the last commit after which the round still could not end.</summary>
    private int _stalls;

    /// <summary>
    /// True if the round's timer expired when it had blocks of a quorum, so the leader is no longer awaited.
    /// </summary>
    private bool _isOverdue;

    private bool IsDone => _commits == commits;

    /// <summary>
    /// The round timeout. It grows by one step with each stall, and with each full rotation of leaders plus one wave
    /// (the three rounds of a commit) without a commit. A single missing leader does not increase it.
    /// </summary>
    private SimDuration Timeout =>
        _settings.Timeout(_stalls + ((_round - _firstUncommittedRound) / (_settings.Replicas + Mysticeti.Wave)));

    public void Start()
    {
        TryMakeBlock();
        Advance();
    }

    public void Receive(in ConsensusMessage message)
    {
        var mayAdvance = message.Body switch
        {
            DagBlock => TryAddBlock(message),
            RelayedBlock relayed => TryAddBlock(relayed.Original),
            _ => _exchange.Receive(message),
        };
        if (mayAdvance)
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

        // The run is abandoned after too many views, which it reads from the view field of messages. So that a stalled
        // graph also reaches that limit, its requests report one more wave for each stall.
        var round = _round;
        var view = _round + (_stalls * Mysticeti.Wave);
        if (timer != RoundTimer)
        {
            _exchange.AskForParents(view);
            return;
        }

        _isOverdue = _graph.HasQuorum(round);

        // Echoes that were held back to save messages may be needed now.
        _exchange.ReleaseEchoes();
        Advance();
        if (_round == round && !IsDone)
        {
            _stalls++;
            _exchange.AskAll(view);
            context.SetTimer(RoundTimer, Timeout);
        }
    }

    private bool IsLeader(int replica, int round) => _settings.LeaderOf((long)height + round) == replica;

    /// <summary>
    /// Adds a new, valid block or records an invalid leader block. Returns true if the replica may now advance.
    /// </summary>
    private bool TryAddBlock(in ConsensusMessage message)
    {
        if (message.Height != height || DagBlock.Read(message, _settings.Signer) is not { } block
            || _graph.Contains(block.Id)
            || (block is LeaderBlock) != IsLeader(block.Author, block.Round))
        {
            return false;
        }

        if (block is LeaderBlock leader && !(IsJustified(leader) && application.IsValid(height, leader.Proposal)))
        {
            return _rejectedRounds.Add(block.Round);
        }

        _graph.Add(block, message);
        _exchange.Echo(block);
        return true;
    }

    /// <summary>
    /// Returns true if a leader with this ballot (signed vote) skips the previous leader, and the protocol requires it
    /// to prove that a quorum did so too. A ballot's View is its round; the default digest is a vote for no leader.
    /// </summary>
    private bool NeedsNoVotes(VoteCertificate ballot) =>
        rules.NeedsNoVotes && ballot.View > 0 && ballot.Value == default;

    private bool IsJustified(LeaderBlock block)
    {
        if (!NeedsNoVotes(block.Certificate))
        {
            return true;
        }

        if (block.NoVotes is not { } proof)
        {
            return false;
        }

        // The proof's signatures must be for the same statement as the leader's own ballot.
        var noVotes = block.Certificate with { Signers = proof.Signers, Signatures = proof.Signatures };
        return noVotes.IsValid(_settings.Quorum, _settings.Signer);
    }

    /// <summary>Admits blocks, commits leaders and starts new rounds until no further step is possible.</summary>
    private void Advance()
    {
        do
        {
            while (!IsDone && _graph.AdmitNext() is { } vertex)
            {
                _unreferenced.Add(vertex);
            }

            while (!IsDone && rules.FindNextCommittedLeader(_firstUncommittedRound, _round) is { } leader)
            {
                _firstUncommittedRound = leader.Round + 1;
                _stalls = 0;
                if (++_commits == commits)
                {
                    Array.ForEach([RoundTimer, FirstGapTimer, SecondGapTimer], context.CancelTimer);
                }

                committed(leader);
            }
        }
        while (!IsDone && IsRoundOver() && TryMakeBlock());
    }

    /// <summary>
    /// Returns true if the round has blocks of a quorum and needs no longer wait for its leader: the leader's block was
    /// handled, the timer expired, or a quorum is in the next round.
    /// </summary>
    private bool IsRoundOver() =>
        _graph.HasQuorum(_round) && (_isOverdue || _graph.HasQuorum(_round + 1) || IsLeaderHandled());

    /// <summary>
    /// Returns true if the round's leader block was admitted or rejected, and the protocol lets the round end.
    /// </summary>
    private bool IsLeaderHandled() =>
        (_graph.FindLeader(_round) is not null || _rejectedRounds.Contains(_round)) && rules.IsSettled(_round);

    /// <summary>Creates and broadcasts this replica's block of the next round. Returns false if it must wait.</summary>
    private bool TryMakeBlock()
    {
        var round = _round + 1;
        var vote = _graph.FindLeader(_round)?.Block as LeaderBlock;
        var ballot = DagBlock.CreateBallot(_settings.Signer, height, round, vote?.Id ?? default);
        ImmutableArray<Digest> others =
        [
            .. _unreferenced
                .Where(vertex => vertex.Round < round && vertex.Block != vote)
                .Select(vertex => vertex.Block.Id),
        ];
        var block = IsLeader(_settings.Index, round) ? Propose(ballot, others, vote) : new DagBlock(ballot, others);
        if (block is null)
        {
            return false;
        }

        _round = round;
        _isOverdue = false;
        _unreferenced.RemoveAll(vertex => vertex.Round < round);
        var message = block.ToMessage(_settings.Signer);
        context.Broadcast(message);
        if (!_graph.Contains(block.Id))
        {
            _graph.Add(block, message);
        }

        context.SetTimer(FirstGapTimer, Timeout.Scale(0.25));
        context.SetTimer(SecondGapTimer, Timeout.Scale(0.5));
        context.SetTimer(RoundTimer, Timeout);
        return true;
    }

    /// <summary>
    /// Creates this replica's leader block. Returns null while it lacks the proof required to skip the previous leader.
    /// </summary>
    private LeaderBlock? Propose(VoteCertificate ballot, ImmutableArray<Digest> others, LeaderBlock? vote)
    {
        VoteCertificate? proof = null;
        if (NeedsNoVotes(ballot))
        {
            // A vote for the default digest is a vote for no leader. The replica's own vote is added below.
            var noVotes = _graph.GetVotes(ballot.View, default);
            if (noVotes.Count(default) + 1 < _settings.Quorum)
            {
                return null;
            }

            noVotes.Add(_settings.Index, default, ballot.Signatures[0]);
            proof = noVotes.ToCertificate(ballot.Phase, height, ballot.View, default);
        }

        var proposal = application.Propose(height);
        return new LeaderBlock(ballot, others, proposal, isRepeated: vote?.Proposal.Value == proposal.Value, proof);
    }
}
