using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Consensus.Protocols.Dag;

/// <summary>
/// One replica's state machine for one graph of a DAG protocol. It creates a block per round and reports the committed
/// leader blocks in order.
/// </summary>
/// <remarks>The leader rotates each round. <see cref="DagRules"/> supplies the protocol-specific rules.</remarks>
/// <param name="height">The index of the decision, which identifies the graph in messages and signatures.</param>
/// <param name="commits">
/// Number of commits after which the node stops creating blocks. It still answers requests for missing blocks.
/// </param>
/// <param name="committed">The callback for each committed leader block.</param>
internal sealed class DagNode(
    DagRules rules, IReplicaContext context, IReplicaApplication application, int height, int commits,
    Action<Vertex> committed)
    : IConsensusProtocol
{
    private const int RoundTimer = 0;

    // These timers request missing parents after a quarter and after half of the round's timeout.
    private const int FirstParentRequestTimer = 1;
    private const int SecondParentRequestTimer = 2;

    private readonly ReplicaSettings _settings = rules.Settings;
    private readonly BlockGraph _graph = rules.Graph;

    /// <summary>The sender of echoes and of requests for missing blocks.</summary>
    private readonly BlockExchange _exchange = new(rules, context, height, isForOneCommit: commits == 1);

    /// <summary>Admitted blocks that none of this replica's blocks references yet.</summary>
    private readonly List<Vertex> _unreferenced = [];

    /// <summary>Rounds whose leader block was invalid.</summary>
    private readonly HashSet<int> _rejectedRounds = [];

    /// <summary>The round of this replica's latest block.</summary>
    private int _round = -1;

    /// <summary>The round after that of the last committed leader.</summary>
    private int _firstUncommittedRound;
    private int _commitsSoFar;

    /// <summary>Number of stalls since the last commit. A stall is a timeout that fails to end the round.</summary>
    private int _stalls;

    /// <summary>
    /// True if a quorum's blocks of this round were present at its timeout. The round may then end without its leader.
    /// </summary>
    private bool _isOverdue;

    /// <summary>The digest that stands for a vote for no leader.</summary>
    private static Digest NoLeader => default;

    private bool IsDone => _commitsSoFar == commits;

    /// <summary>The round timeout. It grows with each stall, and with each long period without a commit.</summary>
    private SimDuration Timeout
    {
        get
        {
            // In one period, every replica leads once, and the last leader gets a wave to commit.
            var roundsPerPeriod = _settings.Replicas + Mysticeti.Wave;
            var periodsWithoutCommit = (_round - _firstUncommittedRound) / roundsPerPeriod;
            return _settings.Timeout(_stalls + periodsWithoutCommit);
        }
    }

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

        // The simulator gives up once the view number in a message exceeds a limit. A DAG message normally reports its
        // round as the view, but the round does not grow during a stall. Each stall therefore adds a wave to the
        // reported view, so that endless stalls also reach the limit.
        var reportedView = _round + (_stalls * Mysticeti.Wave);
        if (timer != RoundTimer)
        {
            _exchange.AskForParents(reportedView);
            return;
        }

        var round = _round;
        _isOverdue = _graph.HasQuorum(round);

        // Echoes that were held back to save messages may be needed now.
        _exchange.ReleaseEchoes();
        Advance();
        if (_round == round && !IsDone)
        {
            // The round has stalled. Ask all replicas for the missing blocks and echoes, and wait again.
            _stalls++;
            _exchange.AskAll(reportedView);
            context.SetTimer(RoundTimer, Timeout);
        }
    }

    /// <summary>Returns true if a replica leads a round. The first leader rotates with the height.</summary>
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
    /// Returns true if a leader needs a skip proof: the signatures of a quorum that did not vote for the previous
    /// leader. Some protocols require one from a leader that does not vote for its predecessor.
    /// </summary>
    /// <param name="ballot">The leader's signed vote. Its View is the round.</param>
    private bool NeedsSkipProof(VoteCertificate ballot) =>
        rules.NeedsNoVotes && ballot.View > 0 && ballot.Value == NoLeader;

    /// <summary>Returns true if a leader block has a valid skip proof or needs none.</summary>
    private bool IsJustified(LeaderBlock block)
    {
        var ballot = block.Certificate;
        if (!NeedsSkipProof(ballot))
        {
            return true;
        }

        if (block.NoVotes is not { } proof)
        {
            return false;
        }

        // The proof's signatures must be for the same statement as the leader's own ballot.
        var expectedProof = ballot with { Signers = proof.Signers, Signatures = proof.Signatures };
        return expectedProof.IsValid(_settings.Quorum, _settings.Signer);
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
                _commitsSoFar++;
                if (IsDone)
                {
                    context.CancelTimer(RoundTimer);
                    context.CancelTimer(FirstParentRequestTimer);
                    context.CancelTimer(SecondParentRequestTimer);
                }

                committed(leader);
            }
        }
        while (!IsDone && IsRoundOver() && TryMakeBlock());
    }

    /// <summary>
    /// Returns true if the round has blocks of a quorum and need not wait for its leader any longer: the timer expired,
    /// a quorum is in the next round, or the leader's block was handled.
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
        var previousLeader = _graph.FindLeader(_round)?.Block as LeaderBlock;
        var ballot = DagBlock.CreateBallot(_settings.Signer, height, round, previousLeader?.Id ?? NoLeader);
        ImmutableArray<Digest> otherParents =
        [
            .. _unreferenced
                .Where(vertex => vertex.Round < round && vertex.Block != previousLeader)
                .Select(vertex => vertex.Block.Id),
        ];
        var block = IsLeader(_settings.Index, round)
            ? Propose(ballot, otherParents, previousLeader)
            : new DagBlock(ballot, otherParents);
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

        context.SetTimer(FirstParentRequestTimer, _settings.ComputeRetryDelay(Timeout, share: 0.25));
        context.SetTimer(SecondParentRequestTimer, _settings.ComputeRetryDelay(Timeout, share: 0.5));
        context.SetTimer(RoundTimer, Timeout);
        return true;
    }

    /// <summary>
    /// Creates this replica's leader block. Returns null while it lacks the proof required to skip the previous leader.
    /// </summary>
    private LeaderBlock? Propose(
        VoteCertificate ballot, ImmutableArray<Digest> otherParents, LeaderBlock? previousLeader)
    {
        VoteCertificate? skipProof = null;
        if (NeedsSkipProof(ballot))
        {
            var skipVotes = _graph.GetVotes(ballot.View, NoLeader);
            var countWithOwnVote = skipVotes.Count(NoLeader) + 1;
            if (countWithOwnVote < _settings.Quorum)
            {
                return null;
            }

            skipVotes.Add(_settings.Index, NoLeader, ballot.Signatures[0]);
            skipProof = skipVotes.ToCertificate(ballot.Phase, height, ballot.View, NoLeader);
        }

        var proposal = application.Propose(height);

        // A value that the previous leader has already proposed adds nothing to the block's transmitted size.
        var isRepeated = previousLeader?.Proposal.Value == proposal.Value;
        return new LeaderBlock(ballot, otherParents, proposal, isRepeated, skipProof);
    }
}
