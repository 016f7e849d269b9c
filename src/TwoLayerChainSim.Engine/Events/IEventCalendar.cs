using TwoLayerChainSim.Engine.Events;

namespace TwoLayerChainSim.Engine;

/// <summary>
/// The event queue of a <see cref="Simulator"/>: stores future events and returns them in total order. The built-in
/// implementation is <see cref="LadderCalendar"/>.
/// </summary>
public interface IEventCalendar
{
    /// <summary>
    /// The name of this implementation, which results record as the simulation engine. Default: the name of the class.
    /// </summary>
    string Name => GetType().Name;

    /// <summary>The instant of the last event popped.</summary>
    SimTime Now { get; }

    /// <summary>Number of pending events.</summary>
    int Count { get; }

    /// <summary>Adds an event; its time is not before <see cref="Now"/>.</summary>
    void Schedule(in ScheduledEvent scheduled);

    /// <summary>Gets the time of the next event without removing it.</summary>
    /// <returns>False when nothing is pending.</returns>
    bool TryPeek(out SimTime at);

    /// <summary>
    /// Removes and returns the next event, and advances <see cref="Now"/> to it. The calendar must not be empty.
    /// </summary>
    ScheduledEvent Pop();
}

/// <summary>An entry of the event calendar. Events are totally ordered by (time, priority, sequence).</summary>
/// <param name="Priority">Lower runs first among events of one instant.</param>
/// <param name="Sequence">Order of scheduling; breaks all remaining ties.</param>
/// <param name="Target">
/// An <see cref="Action"/> (callback or process continuation) or an <see cref="IEventHandler"/>.
/// </param>
/// <param name="Token">Passed to an <see cref="IEventHandler"/>.</param>
public readonly record struct ScheduledEvent(SimTime At, int Priority, long Sequence, object Target, long Token)
{
    /// <summary>Returns true if this event runs before <paramref name="other"/>.</summary>
    public bool Precedes(in ScheduledEvent other)
    {
        if (At != other.At)
        {
            return At < other.At;
        }

        return Priority != other.Priority ? Priority < other.Priority : Sequence < other.Sequence;
    }
}

/// <summary>
/// The callback of an event. One handler serves many events, told apart by a token, so no closure is allocated.
/// </summary>
public interface IEventHandler
{
    /// <summary>Called by the event loop at the event's instant.</summary>
    /// <param name="token">
    /// The number given when the event was scheduled. The handler defines its meaning, e.g. the index of a message.
    /// </param>
    void Handle(long token);
}
