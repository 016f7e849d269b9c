using System.Numerics;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Committees.Checking;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Commands.Swarm;

/// <summary>The options for running one record.</summary>
internal sealed record SwarmRunOptions
{
    /// <summary>
    /// A protocol that replaces the record's, e.g. one with a planted bug; null (the default) for none.
    /// </summary>
    public CommitteeProtocol? ProtocolOverride { get; init; }

    /// <summary>An observer in addition to the checkers, e.g. an event log; null (the default) for none.</summary>
    public ICommitteeObserver? Observer { get; init; }

    /// <summary>True to list all dropped, held and duplicated messages in the result. Default false.</summary>
    public bool ListMessageFaults { get; init; }
}

/// <summary>Runs one record, checks safety and liveness, and classifies the outcome as a verdict.</summary>
internal static class SwarmRunner
{
    private const long MessagesMax = 2_000_000;

    /// <summary>A smaller limit for runs whose faults allow a stall, which could otherwise go on for long.</summary>
    private const long MessagesMaxIfStallAllowed = 50_000;
    private const long EventsMax = 8_000_000;

    public static SwarmResult Run(SwarmRecord record, SwarmRunOptions? options = null)
    {
        options ??= new();
        var entry = ConsensusCatalog.Find(record.Protocol);
        var protocol = ConsensusCatalog.FindCommittee(record.Protocol);
        var expectation = SwarmExpectation.Derive(record, entry.FaultModel, protocol);
        return new ScenarioRun(record, options, protocol, expectation).Run();
    }

    /// <summary>
    /// Returns an equivalent record in which the run's message faults are listed instead of drawn, so that they can be
    /// removed one by one.
    /// </summary>
    public static SwarmRecord Freeze(SwarmRecord record, SwarmResult result)
    {
        // The argument "faults" affects only the clock's deadline, which is not used here.
        var endOfTemporaryFaults = new LivenessClock(record, faults: 0).Healed;
        return record with
        {
            // The list of message faults replaces the random faults and the temporary partitions.
            MessageFaults = result.MessageFaults,
            LossPermille = 0,
            DuplicatePermille = 0,
            HoldPermille = 0,
            Partitions = [.. record.Partitions.Where(partition => partition.StopUs == PartitionPeriod.Never)],

            // The list applies only before HealUs, which must therefore not precede the end of a replaced partition.
            HealUs = Microseconds.FromTime(endOfTemporaryFaults),
        };
    }

    private sealed class ScenarioRun
    {
        private readonly SwarmRecord _record;
        private readonly SwarmRunOptions _options;
        private readonly CommitteeProtocol _protocol;
        private readonly SwarmExpectation _expectation;
        private readonly Simulator _simulator = new(limits: new() { Events = EventsMax });

        /// <summary>
        /// The list to which the network adds each dropped, held or duplicated message; null if not wanted.
        /// </summary>
        private readonly List<MessageFault>? _messageFaults;

        private readonly SwarmProbes _probes = new();

        private readonly SwarmNetwork _network;
        private readonly LivenessClock _clock;
        private readonly ConsensusCheckers _checkers;
        private readonly SwarmMonitor _monitor;
        private readonly KeyRing _keys;

        /// <summary>The bit set of the replicas that are not Byzantine.</summary>
        private readonly ulong _correct;
        private string _reason = "";

        /// <summary>The verdict for a reached limit or an exception; null if neither occurred.</summary>
        private SwarmVerdict? _failure;

        public ScenarioRun(
            SwarmRecord record, SwarmRunOptions options, CommitteeProtocol protocol, SwarmExpectation expectation)
        {
            _record = record;
            _options = options;
            _protocol = protocol;
            _expectation = expectation;
            _messageFaults = options.ListMessageFaults ? [] : null;
            _network = new SwarmNetwork(record, _messageFaults);

            // With randomly drawn leaders, more than f faulty ones can follow each other. The deadline allows for them,
            // unless the run may stall anyway.
            var extraFaultyLeaders = expectation.MayStall ? 0 : protocol.MaxConsecutiveFaultyLeaders;
            _clock = new LivenessClock(record, protocol.Faults(record.Replicas) + extraFaultyLeaders);
            _keys = new KeyRing(record.Seed);
            var byzantine = record.Faults
                .Where(fault => fault.IsByzantine)
                .Aggregate(0UL, (bits, fault) => bits | (1UL << fault.Replica));
            _correct = ~byzantine;
            int[] nodes = [.. Enumerable.Range(0, record.Replicas)];
            _checkers = new ConsensusCheckers(record.Replicas, protocol.Quorum(record.Replicas), IsCorrect)
            {
                // Any replica's signer can verify the signatures of all replicas.
                Verifier = VoteSigner.ForCommittee(_keys, nodes)[0],
                IsAcceptable = SwarmValue.IsValid,
            };
            _monitor = new SwarmMonitor(record, _correct, _checkers, _clock, _network, _probes, options.Observer);
        }

        private long MessageLimit => _expectation.MayStall ? MessagesMaxIfStallAllowed : MessagesMax;

        public SwarmResult Run()
        {
            var hasDecidedAll = false;
            try
            {
                hasDecidedAll = RunToTheDeadline();
            }
            catch (SimulationException e)
            {
                Fail(SwarmVerdict.Limit, e.Message);
            }
            catch (Exception e) when (e is InvariantException or ArgumentException or InvalidOperationException
                or ArithmeticException or IndexOutOfRangeException or NullReferenceException or KeyNotFoundException)
            {
                Fail(SwarmVerdict.Crash, $"{e.GetType().Name}: {e.Message}");
            }

            var verdict = DetermineVerdict(hasDecidedAll);
            RecordFinalProbes(verdict);
            return new SwarmResult
            {
                Verdict = verdict,
                Violations = [.. _checkers.Violations],
                Reason = _reason,
                Events = _simulator.ExecutedEvents,
                Decisions = _monitor.Decisions,
                TraceHash = _monitor.TraceHash,
                Probes = _probes.Hit,
                MessageFaults = [.. _messageFaults ?? []],
            };
        }

        private bool IsCorrect(int replica) => (_correct >> replica & 1) != 0;

        private void Fail(SwarmVerdict verdict, string reason)
        {
            _failure = verdict;
            _reason = reason;
        }

        /// <summary>Runs until all replicas that must decide have done so, or the next decision is overdue.</summary>
        /// <returns>True if all have decided; no message is then in flight.</returns>
        private bool RunToTheDeadline()
        {
            var run = CommitteeRun.Start(_simulator, CreateOptions(), CreateWiring());

            // No deadline applies until the network and the crashed replicas have recovered.
            _simulator.Run(_clock.Healed);

            // Set the first deadline. It allows time to process the messages that are still in flight.
            _clock.Restart(_clock.Healed, _monitor.MessagesInFlight);

            // Each decision postpones the deadline, so an unchanged deadline means that it was missed.
            SimTime until;
            do
            {
                until = _clock.Deadline;
                _simulator.Run(until);
            }
            while (!run.Finished.IsCompleted && _clock.Deadline != until);

            var outcome = run.Outcome;
            if (!run.Finished.IsCompleted)
            {
                _reason = $"no decision from {_clock.Healed} to {until}";
                return false;
            }

            // Let the remaining messages arrive, then check that each one was either delivered or lost. A finished
            // committee sends nothing more, so the outcome's message count is final.
            _simulator.Run();
            _checkers.CheckConservation(outcome.Messages);
            if (outcome.Messages >= MessageLimit)
            {
                Fail(SwarmVerdict.Limit, outcome.Reason);
            }

            return outcome.Status == ConsensusStatus.Decided;
        }

        private SwarmVerdict DetermineVerdict(bool hasDecidedAll)
        {
            if (_checkers.Violations.Count > 0)
            {
                return _expectation.MayBreak ? SwarmVerdict.BrokenAsExpected : SwarmVerdict.Violation;
            }

            // Without a quorum, replicas change views until they reach the limit; that counts as a stall.
            var isStallUntilLimit = _failure == SwarmVerdict.Limit && _expectation.MayStall;
            if (_failure is not null && !isStallUntilLimit)
            {
                return _failure.Value;
            }

            if (hasDecidedAll)
            {
                return SwarmVerdict.SafeLive;
            }

            if (!_expectation.MayStall)
            {
                return SwarmVerdict.NotLive;
            }

            // A stall was allowed. It is inconclusive if nothing was decided although a decision was possible.
            return _monitor.Decisions > 0 || _expectation.MustStall
                ? SwarmVerdict.StalledAsExpected
                : SwarmVerdict.Unknown;
        }

        /// <summary>Records the probes that can be recognised only at the end of a run.</summary>
        private void RecordFinalProbes(SwarmVerdict verdict)
        {
            var quorum = _protocol.Quorum(_record.Replicas);
            var isLive = verdict == SwarmVerdict.SafeLive;
            var hasExactlyOneQuorum = _record.Replicas > 1 && BitOperations.PopCount(_expectation.Awaited) == quorum;
            var hadPartitionWithoutQuorum = _record.Partitions.Any(
                partition => partition.StopUs > partition.StartUs && LeavesNoQuorum(partition, quorum));
            _probes.Record(SwarmProbe.QuorumOfExactlyQ, isLive && hasExactlyOneQuorum);
            _probes.Record(SwarmProbe.PartitionWithoutQuorum, isLive && hadPartitionWithoutQuorum);
            _probes.Record(
                SwarmProbe.StallWithoutQuorum, verdict == SwarmVerdict.StalledAsExpected && _expectation.MustStall);

            _probes.Record(SwarmProbe.ViolationAboveBound, verdict == SwarmVerdict.BrokenAsExpected);
        }

        private bool LeavesNoQuorum(PartitionPeriod partition, int quorum)
        {
            var allReplicas = ulong.MaxValue >> (64 - _record.Replicas);
            var inside = BitOperations.PopCount(partition.Side & allReplicas);
            return inside < quorum && _record.Replicas - inside < quorum;
        }

        private CommitteeOptions CreateOptions() => new()
        {
            Protocol = _record.Protocol,
            Seed = _record.SeedsCommittee ? new RandomStreams(_record.Seed, replication: 0).Key("committee") : 0,
            BaseTimeout = Microseconds.ToDuration(_record.BaseTimeoutUs),
            ProcessingTime = Microseconds.ToDuration(_record.ProcessingUs),
            Heights = _record.Heights,
            FirstLeader = _record.FirstLeader,
            CheckpointInterval = _record.CheckpointInterval,
            ViewsMax = int.MaxValue,
            MessagesMax = MessageLimit,
        };

        /// <summary>Connects the replicas, with their faults, to the network and the monitor.</summary>
        private CommitteeWiring CreateWiring()
        {
            var members = Enumerable.Range(0, _record.Replicas)
                .Select(replica => new CommitteeMember(replica, new SwarmApplication(replica)));
            var wiring = new CommitteeWiring([.. members], _network, _keys)
            {
                Rules = [_network],
                Observer = _monitor,
                Protocol = _options.ProtocolOverride ?? _protocol,
            };

            var faults = CreateReplicaFaults(wiring);
            return wiring with
            {
                Members = [.. wiring.Members.Select((member, replica) => member with
                {
                    Fault = faults[replica],
                    IsCorrect = IsCorrect(replica),
                    IsAwaited = (_expectation.Awaited >> replica & 1) != 0,
                })],
            };
        }

        /// <summary>
        /// Creates a wrapper for each replica that injects its fault, if any. Unless the replica is Byzantine, the
        /// wrapper also reports its timeouts to the liveness clock.
        /// </summary>
        private IReplicaFault[] CreateReplicaFaults(CommitteeWiring wiring)
        {
            // A campaign has no ledger and no episodes of learning, so these arguments are placeholders.
            var committee = new CommitteeScene(
                Ledger: "", ChainLayers.All, Episode: 0, EpisodeStart: default, Now: default, LatestEnd: default)
            {
                // Gives an equivocating leader its second proposal.
                Variant = SwarmValue.CreateAlternative,
            };
            var byzantineCoalition = new Coalition();
            var streams = new RandomStreams(_record.Seed, replication: 0);

            var timeoutReporter = new TimeoutReporter(_clock);
            var wrappers = Enumerable.Repeat<IReplicaFault>(timeoutReporter, _record.Replicas).ToArray();
            foreach (var fault in _record.Faults)
            {
                var createMisbehaviour = fault.Kind.Behaviour!;
                var misbehaviour = createMisbehaviour(
                    new FaultScene(fault.ToSpec(), [fault.Replica], committee, byzantineCoalition, wiring, streams));
                wrappers[fault.Replica] =
                    fault.IsByzantine ? misbehaviour : new CombinedFault(timeoutReporter, misbehaviour);
            }

            return wrappers;
        }
    }

    /// <summary>
    /// A wrapper that changes no behaviour but reports a correct replica's timeouts to the liveness clock.
    /// </summary>
    private sealed class TimeoutReporter(LivenessClock clock) : IReplicaFault
    {
        public IConsensusProtocol Build(ReplicaParts parts) =>
            parts.BuildWith(clock.Watch(parts.Context, parts.Settings.Index));
    }
}
