namespace TwoLayerChainSim.Model.Consensus.Committees;

/// <summary>
/// One message in flight to one or more receivers. The <c>MessageHost</c>, which passes the messages of a committee,
/// reuses the instances.
/// </summary>
/// <remarks>
/// The arrivals are sorted and only the next one is on the event calendar, so a broadcast to n replicas adds one
/// calendar entry instead of n. An event token comes from the calendar, or from a transport that schedules its own
/// events and reports each delivery or loss.
/// </remarks>
internal sealed class Flight(MessageHost host, Simulator simulator) : IEventHandler
{
    /// <summary>Flag in an event token (see <see cref="Handle"/>): the transport has lost the message.</summary>
    public const long LostFlag = 1L << 40;

    /// <summary>Flag in an event token: this is the late arrival of a held or duplicated message.</summary>
    private const long LateArrivalFlag = 1L << 41;

    /// <summary>The event token for the next entry of <see cref="_arrivals"/>.</summary>
    private const long NextArrival = -1;

    /// <summary>Number of low bits that hold the receiver index in an event token or a packed arrival.</summary>
    private const int ReceiverBits = 14;

    private const int ReceiverMask = (1 << ReceiverBits) - 1;
    private const long MaxDelayNanoseconds = long.MaxValue >> ReceiverBits;

    /// <summary>
    /// Arrivals packed for sorting: the delay in nanoseconds in the high bits, the receiver in the low. The array is
    /// allocated on first use, because a transport that schedules its own events does not need it.
    /// </summary>
    private long[] _arrivals = [];

    /// <summary>The network faults' verdict for each receiver.</summary>
    private MessageVerdict[]? _verdicts;

    private ConsensusMessage _message;
    private SimTime _sentAt;

    /// <summary>The step of the causal trace at which the message was sent; null if no trace is recorded.</summary>
    private CausalStep? _sendingStep;

    private bool _hasVerdicts;

    /// <summary>
    /// True from <see cref="Begin"/> until <see cref="ScheduleArrivals"/>, while the host hands the message to the
    /// transport.
    /// </summary>
    private bool _isBeingSent;

    private int _pendingDeliveries;
    private int _arrivalCount;
    private int _nextArrivalIndex;

    /// <summary>The highest receiver index that an event token can hold.</summary>
    public static int ReplicasMax => ReceiverMask;

    public ref readonly ConsensusMessage Message => ref _message;

    /// <summary>Number of possible receivers: the replicas and the client.</summary>
    private int ReceiverCount => host.Replicas + 1;

    /// <summary>Starts a transmission of the message at the current time.</summary>
    public void Begin(in ConsensusMessage message, int receivers)
    {
        Require.That(_pendingDeliveries == 0, "a flight was reused before it had arrived");
        _message = message;
        _pendingDeliveries = receivers;
        _arrivalCount = 0;
        _nextArrivalIndex = 0;
        _sentAt = simulator.Now;
        _isBeingSent = true;
        _sendingStep = simulator.Causes?.Current;
    }

    /// <summary>Stores the verdict of a network fault for one receiver. It takes effect at the arrival.</summary>
    public void SetVerdict(int receiver, MessageVerdict verdict)
    {
        _hasVerdicts = true;
        _verdicts ??= new MessageVerdict[ReceiverCount];
        _verdicts[receiver] = verdict;

        // A duplicated message arrives twice, so the flight must wait for one more delivery.
        _pendingDeliveries += verdict.Fate == MessageFate.Duplicate ? 1 : 0;
    }

    /// <summary>Adds the arrival at one receiver.</summary>
    public void DeliverAfter(int receiver, SimDuration delay)
    {
        Require.That(delay >= SimDuration.Zero && delay.Nanoseconds < MaxDelayNanoseconds, $"a message takes {delay}");

        // To measure how much this link affects the result, the causal trace may scale its delays.
        delay = simulator.Causes?.Changed(CreateTravelCause(receiver), delay) ?? delay;
        Require.That(_arrivalCount < _pendingDeliveries, "a transport delivered a message more often than it was sent");
        if (_arrivals.Length == 0)
        {
            _arrivals = new long[ReceiverCount];
        }

        _arrivals[_arrivalCount++] = (delay.Nanoseconds << ReceiverBits) | (uint)receiver;
    }

    /// <summary>
    /// Schedules the first arrival. The host calls this after it has handed the message to the transport.
    /// </summary>
    public void ScheduleArrivals()
    {
        _isBeingSent = false;
        _arrivals.AsSpan(0, _arrivalCount).Sort();
        ScheduleNext();
        RecycleIfDone();
    }

    /// <summary>Handles the arrival or loss of the message at one receiver.</summary>
    /// <param name="token">Either <see cref="NextArrival"/>, or a receiver index with optional flags.</param>
    public void Handle(long token)
    {
        if (token == NextArrival)
        {
            var receiver = (int)(_arrivals[_nextArrivalIndex++] & ReceiverMask);
            ScheduleNext();

            simulator.Causes?.Ended(_sendingStep!, CreateTravelCause(receiver));
            Arrive(token: receiver);
            return;
        }

        if ((token & LateArrivalFlag) != 0)
        {
            simulator.Causes?.Ended(new Cause("a fault held a message of {n0} back", host.GetNode(_message.From)));
        }

        Arrive(token);
    }

    /// <summary>Returns the message and counts one delivery or loss as complete.</summary>
    public ConsensusMessage Take()
    {
        Require.That(_pendingDeliveries > 0, "a message arrived more often than it was sent");
        var message = _message;
        _pendingDeliveries--;
        RecycleIfDone();
        return message;
    }

    private Cause CreateTravelCause(int receiver) =>
        ReplicaCauses.Travel(host.GetNode(_message.From), host.GetNode(receiver));

    private void Arrive(long token)
    {
        var receiver = (int)(token & ReceiverMask);
        var isLost = (token & LostFlag) != 0 || host.IsInterrupted(_message, receiver, _sentAt);
        var isLateArrival = (token & LateArrivalFlag) != 0;

        // A verdict applies only once, at the regular arrival.
        var verdict = _hasVerdicts && !isLateArrival ? _verdicts![receiver] : MessageVerdict.Pass;
        if (isLost || verdict.Fate == MessageFate.Drop)
        {
            Lose(receiver, copies: verdict.Fate == MessageFate.Duplicate ? 2 : 1);
            return;
        }

        Require.That(!_isBeingSent, "a transport delivered a message before it had taken over all of them");

        // A held message arrives only later; a duplicated one arrives now and again later.
        if (verdict.Fate != MessageFate.Pass)
        {
            simulator.After(verdict.Delay, this, token | LateArrivalFlag);
        }

        if (verdict.Fate != MessageFate.Hold)
        {
            host.Arrive(receiver, this);
        }
    }

    private void ScheduleNext()
    {
        if (_nextArrivalIndex < _arrivalCount)
        {
            var arrivalTime = _sentAt + new SimDuration(_arrivals[_nextArrivalIndex] >> ReceiverBits);
            simulator.After(arrivalTime - simulator.Now, this, NextArrival);
        }
    }

    private void Lose(int receiver, int copies)
    {
        for (var copy = 0; copy < copies; copy++)
        {
            host.Lose(receiver, Take());
        }
    }

    private void RecycleIfDone()
    {
        if (_pendingDeliveries > 0 || _isBeingSent)
        {
            return;
        }

        if (_hasVerdicts)
        {
            Array.Clear(_verdicts!);
            _hasVerdicts = false;
        }

        host.Reuse(this);
    }
}
