using SimSharp;

namespace TwoLayerChainSim.Engine.Events;

/// <summary>
/// An event calendar backed by the simulation library Sim# (Beham et al.). One simulated nanosecond is one Sim# tick,
/// so results equal those of the built-in calendar.
/// </summary>
/// <remarks>
/// The simulator steps through the Sim# queue itself. The Sim# run loop is not used, because it skips events exactly at
/// the end time and hides failures that no process awaits.
/// </remarks>
internal sealed class SimSharpCalendar : IEventCalendar
{
    /// <summary>
    /// The end of the Sim# clock, which is a <c>DateTime</c>. At one nanosecond per tick, it is reached after about 100
    /// simulated years.
    /// </summary>
    private static readonly long ClockLimit = DateTime.MaxValue.Ticks;

    private readonly OrderedSimulation _simulation = new();

    /// <summary>
    /// A built-in calendar for the events after the end of the Sim# clock, such as very long timeouts. It is null until
    /// there is such an event.
    /// </summary>
    private LadderCalendar? _distantEvents;
    private long _lastSequence = -1;

    /// <inheritdoc/>
    public string Name => "simsharp";

    /// <inheritdoc/>
    public SimTime Now { get; private set; }

    /// <inheritdoc/>
    public int Count { get; private set; }

    /// <inheritdoc/>
    public void Schedule(in ScheduledEvent scheduled)
    {
        Require.That(scheduled.At >= Now, $"event at {scheduled.At} scheduled at {Now}: time never moves back");
        Require.That(
            scheduled.Sequence > _lastSequence, "events must be scheduled in the order of their sequence numbers");
        _lastSequence = scheduled.Sequence;
        Count++;
        if (scheduled.At.Nanoseconds < ClockLimit)
        {
            _simulation.Add(scheduled);
        }
        else
        {
            _distantEvents ??= new LadderCalendar();
            _distantEvents.Schedule(scheduled);
        }
    }

    /// <inheritdoc/>
    public bool TryPeek(out SimTime at)
    {
        if (_simulation.HasEvents)
        {
            at = _simulation.NextTime;
            return true;
        }

        at = default;
        return _distantEvents is not null && _distantEvents.TryPeek(out at);
    }

    /// <inheritdoc/>
    public ScheduledEvent Pop()
    {
        Require.That(Count > 0, "the calendar is empty");
        Count--;
        var next = _simulation.HasEvents ? _simulation.TakeNext() : _distantEvents!.Pop();
        Now = next.At;
        return next;
    }

    /// <summary>A Sim# simulation that serves events of equal time and priority in the order of insertion.</summary>
    /// <remarks>The seed is arbitrary, because the calendar draws no random numbers.</remarks>
    private sealed class OrderedSimulation() : Simulation(DateTime.MinValue, randomSeed: 0)
    {
        /// <summary>
        /// The unused carriers. A carrier is a Sim# event that wraps one of the simulator's events. Reusing carriers
        /// saves most allocations.
        /// </summary>
        private readonly Stack<Carrier> _idleCarriers = new();

        /// <summary>
        /// The events without delay or priority, in their order. Each would climb through the whole Sim# heap and leave
        /// it at once, so they share the step that led to this instant.
        /// </summary>
        private readonly Queue<ScheduledEvent> _immediate = new();

        public bool HasEvents => ScheduleQ.Count + _immediate.Count > 0;

        public SimTime NextTime => new(_immediate.Count > 0 ? Now.Ticks : Peek().Ticks);

        public void Add(in ScheduledEvent scheduled)
        {
            if (scheduled.At.Nanoseconds == Now.Ticks && scheduled.Priority == 0)
            {
                _immediate.Enqueue(scheduled);
                return;
            }

            if (ScheduleQ.Count == ScheduleQ.MaxSize)
            {
                GrowQueue();
            }

            var carrier = _idleCarriers.TryPop(out var idle) ? idle : new Carrier(this);
            carrier.Payload = scheduled;
            DoSchedule(new DateTime(scheduled.At.Nanoseconds), carrier, scheduled.Priority);
        }

        /// <summary>Advances the Sim# clock to the next event, and returns that event.</summary>
        public ScheduledEvent TakeNext()
        {
            // A queued event of this instant without a priority was scheduled before the immediate ones.
            var first = ScheduleQ.Count > 0 ? ScheduleQ.First : null;
            if (first is null || (_immediate.Count > 0 && (first.PrimaryPriority > Now || first.SecondaryPriority > 0)))
            {
                return _immediate.Dequeue();
            }

            var carrier = (Carrier)first.Event;
            Step();
            var next = carrier.Payload;
            carrier.Payload = default; // An idle carrier must not keep the event's target alive.
            _idleCarriers.Push(carrier);
            return next;
        }

        /// <summary>Doubles the queue. Sim# would do so itself, but would lose the order of insertion.</summary>
        private void GrowQueue()
        {
            var grown = new EventQueue(2 * ScheduleQ.MaxSize);
            foreach (var node in ScheduleQ.OrderBy(node => node.InsertionIndex))
            {
                grown.Enqueue(node.PrimaryPriority, node.Event, node.SecondaryPriority);
            }

            ScheduleQ = grown;
        }
    }

    /// <summary>A reusable Sim# event that carries one of the simulator's events through the Sim# queue.</summary>
    private sealed class Carrier(Simulation simulation) : Event(simulation)
    {
        public ScheduledEvent Payload { get; set; }

        /// <summary>Does nothing: the simulator executes the payload, and the carrier must stay reusable.</summary>
        public override void Process()
        {
        }
    }
}
