using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Committees.Checking;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Commands.Swarm;

/// <summary>
/// The observer of one campaign scenario. It feeds the safety checkers, hashes all events, restarts the liveness
/// deadline, and records probes.
/// </summary>
/// <param name="correct">The bit set of the replicas that are not Byzantine.</param>
/// <param name="clock">The liveness deadline, by which the protocol must make its next decision.</param>
/// <param name="extraObserver">An additional observer, e.g. an event log; null for none.</param>
internal sealed class SwarmMonitor(
    SwarmRecord record, ulong correct, ConsensusCheckers checkers, LivenessClock clock, SwarmNetwork network,
    SwarmProbes probes, ICommitteeObserver? extraObserver) : ICommitteeObserver
{
    /// <summary>
    /// The first value that a Byzantine replica sent for each kind, height and view, to detect equivocation.
    /// </summary>
    private readonly Dictionary<(int From, MessageKind Kind, int Height, int View), Digest> _firstValues = [];

    /// <summary>For each height, the first prepared value that a correct replica reported in a view change.</summary>
    private readonly Dictionary<int, Digest> _prepared = [];

    // For each replica, its last received message and the time at which its last timer expired.
    private readonly (SimTime At, MessageKind Kind)[] _lastArrivals = new (SimTime, MessageKind)[record.Replicas];
    private readonly SimTime[] _lastTimers = new SimTime[record.Replicas];

    /// <summary>The votes that correct replicas have received. Tracking starts once a message is duplicated.</summary>
    private readonly HashSet<(int Receiver, ulong Signature)> _votes = [];

    /// <summary>The view in which each height was last decided by a correct replica.</summary>
    private readonly int[] _decidedViews = new int[record.Heights];

    /// <summary>Each replica's crash fault; null if it has none.</summary>
    private readonly ReplicaFaultRecord?[] _crashes = [.. Enumerable.Range(0, record.Replicas).Select(
        replica => record.Faults.FirstOrDefault(fault => fault.Replica == replica && !fault.IsByzantine))];

    /// <summary>Number of messages sent by each replica; counted only if its crash depends on that number.</summary>
    private readonly int[] _sentCounts = new int[record.Replicas];

    private ConsensusMessage _lastSent;

    /// <summary>The event types in the trace hash. Their numbers are part of the hash.</summary>
    private enum EventKind
    {
        Sent = 1,
        Delivered,
        Dropped,
        TimerExpired,
        Committed,
    }

    /// <summary>Hash over all events so far.</summary>
    public ulong TraceHash { get; private set; } = StableHash.Mix(record.Seed);

    /// <summary>Decisions of correct replicas so far.</summary>
    public int Decisions { get; private set; }

    /// <summary>Number of messages in flight, including duplicates made by the network.</summary>
    public long MessagesInFlight =>
        checkers.SentCount + network.Copies - checkers.DeliveredCount - checkers.DroppedCount;

    public void Sent(SimTime now, int receiver, in ConsensusMessage message)
    {
        checkers.Sent(now, receiver, message);
        extraObserver?.Sent(now, receiver, message);
        AddToHash(now, EventKind.Sent, receiver, message);
        ProbeSent(now, message);
        ProbeCrashWithinBroadcast(receiver, message);
    }

    public void Delivered(SimTime now, int receiver, in ConsensusMessage message)
    {
        checkers.Delivered(now, receiver, message);
        extraObserver?.Delivered(now, receiver, message);
        AddToHash(now, EventKind.Delivered, receiver, message);
        _lastArrivals[receiver] = (now, message.Kind);
        var isVote = message.Kind.Vote() is not null;
        if (network.Copies > 0 && IsCorrect(receiver) && isVote)
        {
            var isNewVote = _votes.Add((receiver, message.Signature));
            probes.Record(SwarmProbe.DuplicateVote, isHit: !isNewVote);
        }
    }

    public void Dropped(SimTime now, int receiver, in ConsensusMessage message)
    {
        checkers.Dropped(now, receiver, message);
        extraObserver?.Dropped(now, receiver, message);
        AddToHash(now, EventKind.Dropped, receiver, message);
    }

    public void TimerExpired(SimTime now, int replica)
    {
        checkers.TimerExpired(now, replica);
        extraObserver?.TimerExpired(now, replica);
        _lastTimers[replica] = now;

        probes.Record(SwarmProbe.RestartWithPendingTimer, isHit: IsTemporarilyDown(replica, now));
        AddToHash(now, EventKind.TimerExpired, replica, message: default);
    }

    public void Committed(SimTime now, int replica, Decision decision)
    {
        checkers.Committed(now, replica, decision);
        extraObserver?.Committed(now, replica, decision);
        var message =
            new ConsensusMessage(MessageKind.Decision, decision.Height, decision.View, decision.Proposal.Value);
        AddToHash(now, EventKind.Committed, replica, message);
        if (IsCorrect(replica))
        {
            Decisions++;
            clock.Restart(now, MessagesInFlight);
            ProbeDecision(now, replica, decision);
        }
    }

    private bool IsCorrect(int replica) => (correct >> replica & 1) != 0;

    /// <summary>Returns true if a replica is within a crash that has a fixed start time and a fixed end time.</summary>
    private bool IsTemporarilyDown(int replica, SimTime now)
    {
        var crash = _crashes[replica];
        return crash is not null
            && !crash.IsPermanentCrash
            && crash.AfterInputs == 0
            && crash.ToSpec().Window.Contains(now);
    }

    private void AddToHash(SimTime now, EventKind kind, int receiver, in ConsensusMessage message)
    {
        // Pack the event into 64 bits. The odd multiplier spreads height and view over all of them.
        const ulong goldenRatioMultiplier = 0x9E3779B97F4A7C15UL;
        var header =
            ((ulong)kind << 56) ^ ((ulong)message.From << 48) ^ ((ulong)receiver << 40) ^ ((ulong)message.Kind << 32);
        var heightAndView = unchecked(((ulong)(uint)message.Height << 32) | (uint)message.View);
        var content = unchecked(header + (heightAndView * goldenRatioMultiplier) + message.Value.Prefix);
        TraceHash = unchecked(StableHash.Mix(TraceHash ^ (ulong)now.Nanoseconds) + StableHash.Mix(content));
    }

    /// <summary>Detects a replica that crashes after it has sent a message to some receivers but not to all.</summary>
    private void ProbeCrashWithinBroadcast(int receiver, in ConsensusMessage message)
    {
        var sender = message.From;
        var messagesUntilCrash = _crashes[sender]?.AfterOutputs ?? 0;
        if (messagesUntilCrash > 0)
        {
            _sentCounts[sender]++;
            var crashesNow = _sentCounts[sender] == messagesUntilCrash;
            var hasEarlierReceiver = message == _lastSent;

            // A broadcast goes to all replicas except the sender, in index order.
            var lastReplica = record.Replicas - 1;
            var lastReceiver = sender == lastReplica ? lastReplica - 1 : lastReplica;
            var hasLaterReceiver = receiver < lastReceiver;
            probes.Record(SwarmProbe.CrashBetweenOutputs, isHit: crashesNow && hasEarlierReceiver && hasLaterReceiver);
        }

        _lastSent = message;
    }

    private void ProbeSent(SimTime now, in ConsensusMessage message)
    {
        if (!IsCorrect(message.From))
        {
            ProbeEquivocation(message);
        }
        else if (message.Kind == MessageKind.ViewChange)
        {
            ProbeViewChange(now, message);
        }
        else if (message.Kind == MessageKind.Fetch && _lastArrivals[message.From].Kind == MessageKind.Checkpoint)
        {
            // Another replica's checkpoint has shown the sender that it lags behind, so it fetches the decisions.
            probes.Record(SwarmProbe.CatchUpByCheckpoint);
        }
        else
        {
            // A bare Proposal has no evidence from earlier views; the other kinds of proposal body can carry it.
            var canJustifyValue = message.Body is IProposalBody && message.Body is not Proposal;
            var hasPreparedValue = _prepared.TryGetValue(message.Height, out var prepared) && prepared == message.Value;
            probes.Record(SwarmProbe.PreparedValueCarried, isHit: canJustifyValue && hasPreparedValue);
        }
    }

    private void ProbeEquivocation(in ConsensusMessage message)
    {
        // These kinds acknowledge or pass on other replicas' values, so different values in one view are normal.
        if (message.Kind is MessageKind.Decision or MessageKind.Echo or MessageKind.Relay)
        {
            return;
        }

        var key = (message.From, message.Kind, message.Height, message.View);
        _firstValues.TryAdd(key, message.Value);
        probes.Record(SwarmProbe.Equivocation, isHit: _firstValues[key] != message.Value);
    }

    private void ProbeViewChange(SimTime now, in ConsensusMessage message)
    {
        var lastArrival = _lastArrivals[message.From];
        var hasJustReceivedProposal =
            lastArrival.At == now && lastArrival.Kind is MessageKind.PrePrepare or MessageKind.NewView;
        var hasJustTimedOut = _lastTimers[message.From] == now;

        // A view change directly after a proposal, without a timeout, means that the replica refused the proposal.
        probes.Record(SwarmProbe.ProposalRefused, isHit: hasJustReceivedProposal && !hasJustTimedOut);

        // A view change carries the sender's prepared value, if any.
        if (message.Value == default)
        {
            return;
        }

        probes.Record(SwarmProbe.PreparedValueReported);
        _prepared.TryAdd(message.Height, message.Value);
        probes.Record(SwarmProbe.DivergentPreparedValues, isHit: _prepared[message.Height] != message.Value);
    }

    private void ProbeDecision(SimTime now, int replica, Decision decision)
    {
        var height = decision.Height;
        _decidedViews[height] = decision.View;
        var viewOfPreviousHeight = height > 0 ? _decidedViews[height - 1] : 0;

        // Each failed leader raises the view by one. Views from 3 on count as late.
        probes.Record(SwarmProbe.TwoBadLeaders, isHit: decision.View >= viewOfPreviousHeight + 2);
        probes.Record(SwarmProbe.DecisionInLateView, isHit: decision.View >= 3);
        var lastArrival = _lastArrivals[replica];
        var hasJustReceivedDecision = lastArrival.Kind == MessageKind.Decision && lastArrival.At == now;
        probes.Record(SwarmProbe.DecisionLearnedByCatchUp, isHit: hasJustReceivedDecision);
    }
}
