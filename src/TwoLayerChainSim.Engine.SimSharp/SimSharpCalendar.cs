using SimSharp;

namespace TwoLayerChainSim.Engine.SimSharp;

/// <summary>
/// An event calendar backed by the queue of the simulation library Sim# (Beham et al.). Each event is a Sim# timeout,
/// and one simulated nanosecond is one Sim# tick, so results equal those of the built-in calendar.
/// </summary>
/// <remarks>
/// Sim# serves events of equal time and priority in insertion order, as required, but loses that order when its queue
/// grows. <see cref="OrderedSimulation"/> fixes this. The Sim# run loop is not used, because it skips events exactly at
/// the end time and hides failures that no process awaits.
/// </remarks>
public sealed class SimSharpCalendar : IEventCalendar
{
    private readonly OrderedSimulation _simulation = new();
    private long _lastSequence = -1;
    private ScheduledEvent _popped;

    /// <inheritdoc/>
    public SimTime Now => new(_simulation.Now.Ticks);

    /// <inheritdoc/>
    public int Count { get; private set; }

    /// <inheritdoc/>
    public void Schedule(in ScheduledEvent scheduled)
    {
        Require.That(scheduled.At >= Now, $"event at {scheduled.At} scheduled at {Now}: time never moves back");
        Require.That(
            scheduled.Sequence > _lastSequence, "events must be scheduled in the order of their sequence numbers");
        Require.That(scheduled.At.Nanoseconds < DateTime.MaxValue.Ticks, $"{scheduled.At} is beyond the clock of Sim#");
        _lastSequence = scheduled.Sequence;
        // A lambda cannot capture an "in" parameter.
        var copy = scheduled;
        var delay = TimeSpan.FromTicks((scheduled.At - Now).Nanoseconds);
        _simulation.Timeout(delay, scheduled.Priority).AddCallback(_ => _popped = copy);
        Count++;
    }

    /// <inheritdoc/>
    public bool TryPeek(out SimTime at)
    {
        at = Count > 0 ? new SimTime(_simulation.Peek().Ticks) : default;
        return Count > 0;
    }

    /// <inheritdoc/>
    public ScheduledEvent Pop()
    {
        Require.That(Count > 0, "the calendar is empty");
        Count--;
        // Step runs the timeout's callback, which sets _popped.
        _simulation.Step();
        return _popped;
    }

    /// <summary>A simulation whose queue keeps the order of insertion when it grows.</summary>
    private sealed class OrderedSimulation() : Simulation(DateTime.MinValue, randomSeed: 0)
    {
        protected override EventQueueNode DoSchedule(DateTime date, Event @event, int priority = 0)
        {
            // Grow the full queue here, re-inserting the events in their original order, before Sim# would grow it.
            if (ScheduleQ.Count == ScheduleQ.MaxSize)
            {
                var grown = new EventQueue(2 * ScheduleQ.MaxSize);
                foreach (var node in ScheduleQ.OrderBy(node => node.InsertionIndex))
                {
                    grown.Enqueue(node.PrimaryPriority, node.Event, node.SecondaryPriority);
                }

                ScheduleQ = grown;
            }

            return ScheduleQ.Enqueue(date, @event, priority);
        }
    }
}
