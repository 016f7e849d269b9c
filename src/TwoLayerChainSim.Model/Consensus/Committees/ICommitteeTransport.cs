namespace TwoLayerChainSim.Model.Consensus.Committees;

/// <summary>
/// Carries the messages of a committee: the seam where a scheme plugs in D2D links, cellular relays, a backbone or a plain
/// delay distribution. Called once for each send or broadcast, so that a shared medium can be charged once.
/// </summary>
public interface ICommitteeTransport
{
    /// <summary>
    /// Takes over a transmission. Every receiver must get it or lose it exactly once: by a delay that is known now, or by an
    /// arrival that the transport completes after this call. Links work in parallel unless the transport says otherwise.
    /// </summary>
    /// <param name="transmission">Who sends what to whom; not valid after the call, but its arrivals are.</param>
    void Transmit(in Transmission transmission);
}

/// <summary>A message on its way from one sender to one or more receivers.</summary>
public readonly ref struct Transmission
{
    private readonly Flight _flight;

    internal Transmission(Flight flight, int from, ReadOnlySpan<int> receivers, MessageKind kind, long sizeBits)
    {
        (_flight, From, Kind, SizeBits) = (flight, from, kind, sizeBits);
        Receivers = receivers;
    }

    /// <summary>Replica index of the sender; the number of replicas stands for the client.</summary>
    public int From { get; }

    /// <summary>Replica indices of the receivers, ascending.</summary>
    public ReadOnlySpan<int> Receivers { get; }

    /// <summary>Kind of the message.</summary>
    public MessageKind Kind { get; }

    /// <summary>Size of the message in bits.</summary>
    public long SizeBits { get; }

    /// <summary>Delivers to one receiver after <paramref name="delay"/>.</summary>
    public void DeliverAfter(int position, SimDuration delay) =>
        _flight.DeliverAfter(Receivers[position], delay);

    /// <summary>The arrival at one receiver, for a transport that knows only later when it happens.</summary>
    public Arrival ArrivalAt(int position) => new(_flight, Receivers[position]);
}

/// <summary>The arrival of a message at one receiver, to be completed exactly once, after the call that announced it.</summary>
public readonly struct Arrival
{
    private readonly Flight _flight;
    private readonly int _receiver;

    internal Arrival(Flight flight, int receiver) => (_flight, _receiver) = (flight, receiver);

    /// <summary>Who is told of the arrival; for a transport that schedules it itself.</summary>
    public IEventHandler Sink => _flight;

    /// <summary>What <see cref="Sink"/> is told when the message arrives.</summary>
    public long Token => _receiver;

    /// <summary>The message arrives now.</summary>
    public void Deliver() => _flight.Handle(Token);

    /// <summary>The message never arrives.</summary>
    public void Lose() => _flight.Handle(Token | Flight.LostFlag);
}

/// <summary>A network fault: looks at a message when it is sent and says what happens to it on the way.</summary>
public interface IMessageRule
{
    /// <summary>The verdict on one message to one receiver.</summary>
    MessageVerdict Judge(int from, int receiver, in ConsensusMessage message, SimTime now);
}

/// <summary>What happens to a message on the way.</summary>
public enum MessageFate
{
    /// <summary>Nothing.</summary>
    Pass,

    /// <summary>It takes longer by <see cref="MessageVerdict.Delay"/>.</summary>
    Hold,

    /// <summary>It arrives, and a copy after another <see cref="MessageVerdict.Delay"/>.</summary>
    Duplicate,

    /// <summary>It is lost.</summary>
    Drop,
}

/// <summary>The verdict of a rule.</summary>
/// <param name="Delay">By how much it is held, or how long after the original a copy arrives.</param>
public readonly record struct MessageVerdict(MessageFate Fate, SimDuration Delay = default)
{
    /// <summary>Nothing happens to the message.</summary>
    public static MessageVerdict Pass => default;

    /// <summary>The message is lost.</summary>
    public static MessageVerdict Drop => new(MessageFate.Drop);
}

/// <summary>Watches a committee: traces, metrics and checkers. Observing never changes the run.</summary>
public interface ICommitteeObserver
{
    /// <summary>A message leaves its sender.</summary>
    void Sent(SimTime now, int receiver, in ConsensusMessage message)
    {
    }

    /// <summary>A message has arrived and was processed.</summary>
    void Delivered(SimTime now, int receiver, in ConsensusMessage message)
    {
    }

    /// <summary>A message is lost.</summary>
    void Dropped(SimTime now, int receiver, in ConsensusMessage message)
    {
    }

    /// <summary>A timer of a replica has run out.</summary>
    void TimerExpired(SimTime now, int replica)
    {
    }

    /// <summary>A replica has decided.</summary>
    void Committed(SimTime now, int replica, Decision decision)
    {
    }
}
