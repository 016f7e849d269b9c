using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Committees.Checking;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Swarm;

/// <summary>
/// The observer of one campaign scenario. It feeds the safety checkers, hashes all events, restarts the liveness
/// deadline, and records probes: rare situations whose coverage the campaign counts.
/// </summary>
/// <param name="correct">The bit set of the replicas that are not Byzantine.</param>
/// <param name="extraObserver">An additional observer, e.g. an event log; null for none.</param>
internal sealed class SwarmMonitor(
    SwarmRecord record, ulong correct, ConsensusCheckers checkers, LivenessClock clock, SwarmNetwork network,
    SwarmProbes probes, ICommitteeObserver? extraObserver) : ICommitteeObserver
{
    /// <summary>
    /// The first value that a Byzantine replica sent for each kind, height and view. A second, different value is an
    /// equivocation.
    /// </summary>
    private readonly Dictionary<(int From, MessageKind Kind, int Height, int View), Digest> _firstValues = [];

    /// <summary>The first prepared value reported at each height.</summary>
    private readonly Dictionary<int, Digest> _prepared = [];

    // For each replica, its last received message and the time at which its last timer expired.
    private readonly (SimTime At, MessageKind Kind)[] _lastArrivals = new (SimTime, MessageKind)[record.Replicas];
    private readonly SimTime[] _lastTimers = new SimTime[record.Replicas];

    /// <summary>The votes that correct replicas have received since the network's first duplicate.</summary>
    private readonly HashSet<(int Receiver, ulong Signature)> _votes = [];

    /// <summary>The view in which each height was last decided by a correct replica.</summary>
    private readonly int[] _decidedViews = new int[record.Heights];

    /// <summary>Each replica's crash fault; null if it has none.</summary>
    private readonly ReplicaFaultRecord?[] _outages = [.. Enumerable.Range(0, record.Replicas).Select(
        replica => record.Faults.FirstOrDefault(fault => fault.Replica == replica && !fault.IsByzantine))];

    /// <summary>Number of messages sent by each replica that crashes after a given number of them.</summary>
    private readonly int[] _outputs = new int[record.Replicas];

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
        ProbeCrash(receiver, message);
    }

    public void Delivered(SimTime now, int receiver, in ConsensusMessage message)
    {
        checkers.Delivered(now, receiver, message);
        extraObserver?.Delivered(now, receiver, message);
        AddToHash(now, EventKind.Delivered, receiver, message);
        _lastArrivals[receiver] = (now, message.Kind);
        if (network.Copies > 0 && IsCorrect(receiver) && message.Kind.Vote() is not null)
        {
            // Record marks a probe as hit if its second argument is true.
            probes.Record(SwarmProbe.DuplicateVote, !_votes.Add((receiver, message.Signature)));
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

        // The timer expires within a crash that begins at a fixed time and later ends.
        probes.Record(
            SwarmProbe.RestartWithPendingTimer,
            _outages[replica] is { StopUs: < PartitionEpisode.Never, AfterInputs: 0 } outage
            && outage.ToSpec().Window.Contains(now));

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

    /// <summary>
    /// Detects a crash within a broadcast: this is the sender's last output, an earlier receiver got the same message,
    /// and a later one will not.
    /// </summary>
    private void ProbeCrash(int receiver, in ConsensusMessage message)
    {
        var sender = message.From;
        var isLastOutput = _outages[sender] is { AfterOutputs: > 0 } crash && ++_outputs[sender] == crash.AfterOutputs;

        // A broadcast goes to the other replicas in index order.
        var lastReceiver = record.Replicas - (sender == record.Replicas - 1 ? 2 : 1);
        probes.Record(SwarmProbe.CrashBetweenOutputs, isLastOutput && message == _lastSent && receiver < lastReceiver);
        _lastSent = message;
    }

    private void ProbeSent(SimTime now, in ConsensusMessage message)
    {
        if (!IsCorrect(message.From))
        {
            var key = (message.From, message.Kind, message.Height, message.View);

            // Decisions, echoes and relays are exempt: different values in one view are normal for them.
            probes.Record(
                SwarmProbe.Equivocation,
                message.Kind is not (MessageKind.Decision or MessageKind.Echo or MessageKind.Relay)
                && !_firstValues.TryAdd(key, message.Value) && _firstValues[key] != message.Value);

            return;
        }

        if (message.Kind == MessageKind.ViewChange)
        {
            ProbeViewChange(now, message);
        }
        else if (message.Kind == MessageKind.Fetch && _lastArrivals[message.From] is { Kind: MessageKind.Checkpoint })
        {
            probes.Record(SwarmProbe.CatchUpByCheckpoint);
        }
        else
        {
            // The probe is hit if a replica proposes the value that an earlier view had prepared. A plain Proposal is
            // excluded because, unlike other proposal bodies, it cannot carry a justification from that view.
            probes.Record(
                SwarmProbe.PreparedValueCarried,
                message.Body is IProposalBody and not Proposal
                    && _prepared.TryGetValue(message.Height, out var prepared)
                && prepared == message.Value);
        }
    }

    private void ProbeViewChange(SimTime now, in ConsensusMessage message)
    {
        var (at, kind) = _lastArrivals[message.From];

        // The probe is hit if a proposal that has just arrived, rather than a timeout, caused the view change.
        probes.Record(
            SwarmProbe.ProposalRefused,
            at == now && _lastTimers[message.From] != now && kind is MessageKind.PrePrepare or MessageKind.NewView);

        // A view change carries the sender's prepared value, if any.
        if (message.Value == default)
        {
            return;
        }

        probes.Record(SwarmProbe.PreparedValueReported);
        probes.Record(
            SwarmProbe.DivergentPreparedValues,
            !_prepared.TryAdd(message.Height, message.Value) && _prepared[message.Height] != message.Value);
    }

    private void ProbeDecision(SimTime now, int replica, Decision decision)
    {
        var height = decision.Height;
        _decidedViews[height] = decision.View;
        var previousView = height > 0 ? _decidedViews[height - 1] : 0;
        probes.Record(SwarmProbe.TwoBadLeaders, decision.View >= previousView + 2);
        probes.Record(SwarmProbe.DecisionInLateView, decision.View >= 3);
        probes.Record(
            SwarmProbe.DecisionLearnedByCatchUp,
            _lastArrivals[replica] is { Kind: MessageKind.Decision } last && last.At == now);
    }
}
