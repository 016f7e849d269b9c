namespace TwoLayerChainSim.Model.Consensus.Timing;

/// <summary>
/// A message-by-message timing model of one fault-free PBFT round among the blockchain nodes of Hu et al. 2021 (Sec.
/// IV-C and Fig. 6). It is independent of the simulator's PBFT protocol.
/// </summary>
/// <remarks>
/// There are n = 3f+1 replicas. The leader (replica 0) verifies and aggregates the updates of the edge servers and
/// hashes the block. Blocks and votes are sent to one receiver after another. Processors and uplinks are FIFO queues.
/// When all replicas run on one host they share a single queue, and the delay grows faster than n. Replies to the
/// task's requestor use a separate channel and cost the replicas nothing.
/// </remarks>
internal sealed class PbftRound
{
    private const int Leader = 0;

    /// <summary>Speed at which a processor hashes.</summary>
    private const double HashBitsPerSecond = 3.2e9;

    /// <summary>Speed at which a processor aggregates updates.</summary>
    private const double AggregationBitsPerSecond = 8e9;

    private readonly Simulator _simulator = new();
    private readonly PbftTimingOptions _options;
    private readonly int _replicas;
    private readonly FifoServer[] _processors;
    private readonly FifoServer[] _uplinks;
    private readonly ReplicaProgress[] _progress;
    private readonly List<SimTime> _replies = [];

    /// <summary>The time to send a block, and the receiver's time to check it.</summary>
    private readonly (SimDuration Sending, SimDuration Check) _block;

    /// <summary>The time to send a vote, and the receiver's time to check it.</summary>
    private readonly (SimDuration Sending, SimDuration Check) _vote;
    private long _messages;

    private PbftRound(int replicas, int edgeServers, PbftTimingOptions options)
    {
        _options = options;
        _replicas = replicas;
        _progress = new ReplicaProgress[replicas];
        var isShared = options.Mode != PbftTimingMode.Dedicated;
        _processors = CreateQueues(isShared);

        // On a single host, computing and sending use the same queue.
        _uplinks = isShared ? _processors : CreateQueues(isShared: false);

        var blockBits = options.BlockBits(edgeServers);
        var votesCarryBlock = options.Mode == PbftTimingMode.SingleHostFullVotes;

        // On a single host, each received message costs a fixed handling time in addition to its check.
        var handlingSeconds = isShared ? options.HandlingTimeSeconds : 0;
        var hashSeconds = blockBits / HashBitsPerSecond;

        // Checking a block means hashing it and verifying the signatures of the edge servers and the leader.
        _block = (
            SendingTime(blockBits),
            SimDuration.FromSeconds(handlingSeconds + hashSeconds + ((edgeServers + 1) * options.VerifyTimeSeconds)));
        _vote = (
            SendingTime(options.VoteSizeBits + (votesCarryBlock ? blockBits : 0)),
            SimDuration.FromSeconds(handlingSeconds + options.VerifyTimeSeconds + (votesCarryBlock ? hashSeconds : 0)));
    }

    private enum Phase
    {
        PrePrepare,
        Prepare,
        Commit,
    }

    /// <summary>The number f of faulty replicas that PBFT tolerates.</summary>
    private int Faults => (_replicas - 1) / 3;

    /// <summary>Simulates the agreement on one block and returns its times.</summary>
    /// <param name="replicas">Number n of replicas, at least 4.</param>
    /// <param name="edgeServers">Number E of edge servers whose updates the block holds, at least 1.</param>
    public static PbftTimes Time(int replicas, int edgeServers, PbftTimingOptions options)
    {
        Require.That(replicas >= 4, $"{replicas} replicas; at least 4 are needed to tolerate a fault");
        return new PbftRound(replicas, edgeServers, options).Run(edgeServers);
    }

    private PbftTimes Run(int edgeServers)
    {
        var verifySeconds = edgeServers * _options.VerifyTimeSeconds;
        var aggregateSeconds = edgeServers * _options.UpdateSizeBits / AggregationBitsPerSecond;
        var hashSeconds = _options.BlockBits(edgeServers) / HashBitsPerSecond;
        var leaderWork = SimDuration.FromSeconds(verifySeconds + aggregateSeconds + hashSeconds);

        ScheduleAt(_processors[Leader].Enter(leaderWork), () =>
        {
            _progress[Leader].HasBlock = true;
            Broadcast(Leader, Phase.PrePrepare);
        });
        _simulator.Run();

        // The requestor of the learning task accepts the block when f+1 replies have arrived.
        _replies.Sort();
        var commits = _progress.Select(replica => replica.CommittedAt ?? SimTime.MaxValue).ToArray();
        return new PbftTimes(
            ReplyQuorum: _replies[Faults], LastCommit: commits.Max(), LeaderCommit: commits[Leader], _messages);
    }

    private void Broadcast(int sender, Phase phase)
    {
        var (sending, check) = phase == Phase.PrePrepare ? _block : _vote;
        foreach (var receiver in Enumerable.Range(0, _replicas).Where(receiver => receiver != sender))
        {
            _messages++;
            var sent = _uplinks[sender].Enter(sending);
            var arrival = sent + SimDuration.FromSeconds(_options.PropagationSeconds);
            ScheduleAt(arrival, () =>
            {
                var checkedAt = _processors[receiver].Enter(check);
                ScheduleAt(checkedAt, () => Handle(receiver, phase));
            });
        }
    }

    private void Handle(int replica, Phase phase)
    {
        ref var progress = ref _progress[replica];
        switch (phase)
        {
            case Phase.PrePrepare:
                progress.HasBlock = true;
                progress.Prepares++; // The replica's own prepare.
                Broadcast(replica, Phase.Prepare);
                break;
            case Phase.Prepare:
                progress.Prepares++;
                break;
            default:
                progress.Commits++;
                break;
        }

        Advance(replica, ref progress);
    }

    private void Advance(int replica, ref ReplicaProgress progress)
    {
        // A replica is prepared once it has the block and 2f prepares of backups, including its own.
        if (!progress.IsPrepared && progress.HasBlock && progress.Prepares >= 2 * Faults)
        {
            progress.IsPrepared = true;
            progress.Commits++; // The replica's own commit.
            Broadcast(replica, Phase.Commit);
        }

        // A replica commits once it has 2f+1 commits, including its own.
        if (progress.IsPrepared && progress.CommittedAt is null && progress.Commits >= (2 * Faults) + 1)
        {
            progress.CommittedAt = _simulator.Now;

            _messages++;
            _replies.Add(_simulator.Now + SendingTime(_options.VoteSizeBits)
                + SimDuration.FromSeconds(_options.PropagationSeconds));
        }
    }

    private void ScheduleAt(SimTime time, Action action) => _simulator.After(time - _simulator.Now, action);

    private SimDuration SendingTime(long bits) => SimDuration.FromSeconds(bits / _options.UplinkBitsPerSecond);

    /// <summary>Returns the queue of each replica. If the queue is shared, all entries are the host's queue.</summary>
    private FifoServer[] CreateQueues(bool isShared)
    {
        var host = new FifoServer(_simulator);
        return [.. Enumerable.Range(0, _replicas).Select(_ => isShared ? host : new FifoServer(_simulator))];
    }

    private struct ReplicaProgress
    {
        public bool HasBlock;
        public bool IsPrepared;
        public int Prepares;
        public int Commits;
        public SimTime? CommittedAt;
    }
}

/// <summary>Result of the timing model for one block.</summary>
/// <param name="ReplyQuorum">When f+1 replies have reached the requestor: the delay of Fig. 6.</param>
/// <param name="LastCommit">When the last replica has committed.</param>
/// <param name="Messages">Messages sent, replies included: 2n² - n.</param>
internal readonly record struct PbftTimes(SimTime ReplyQuorum, SimTime LastCommit, SimTime LeaderCommit, long Messages);
