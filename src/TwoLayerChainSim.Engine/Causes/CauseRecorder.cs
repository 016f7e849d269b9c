using System.Runtime.InteropServices;

namespace TwoLayerChainSim.Engine;

/// <summary>A resource that is slower or faster in a run than its settings say.</summary>
/// <param name="Resource">Which one; without numbers all of its kind.</param>
/// <param name="Factor">How many times as long it takes; 0 for no time at all.</param>
/// <param name="From">Since when.</param>
public sealed record ResourceChange(Cause Resource, double Factor, SimTime From = default)
{
    /// <summary>Whether it changes something that happens now.</summary>
    internal bool Concerns(Cause resource, SimTime now) => now >= From && resource.What == Resource.What
        && (Resource.Who == Cause.Any || (Resource.Who == resource.Who && Resource.Whom == resource.Whom));
}

/// <summary>
/// A calendar that remembers which event scheduled which, and changes nothing. What no pending event descends from is garbage,
/// so only the ways to the present are kept.
/// </summary>
/// <param name="inner">Orders the events.</param>
/// <param name="changes">What is slower or faster in this run.</param>
public sealed class CauseRecorder(IEventCalendar inner, params ImmutableArray<ResourceChange> changes) : IEventCalendar
{
    private readonly Dictionary<Cause, (long Nanoseconds, int Times)> _sums = [];
    private CausalStep? _expected;

    /// <summary>Told of every step that gets a name, before steps of one name in a row become one.</summary>
    public event Action<CausalStep, Cause>? Named;

    /// <summary>Whether it remembers anything; if not, it only makes resources slower or faster, and takes half the time.</summary>
    public bool Remembers { get; init; } = true;

    /// <summary>The event that runs.</summary>
    public CausalStep Current { get; private set; } = new(null, SimTime.Zero);

    /// <summary>Mean seconds of everything that has a name.</summary>
    public IReadOnlyDictionary<Cause, double> MeanSeconds =>
        _sums.ToDictionary(sum => sum.Key, sum => sum.Value.Nanoseconds * 1e-9 / sum.Value.Times);

    /// <inheritdoc/>
    public SimTime Now => inner.Now;

    /// <inheritdoc/>
    public int Count => inner.Count;

    /// <inheritdoc/>
    public void Schedule(in ScheduledEvent scheduled)
    {
        if (!Remembers)
        {
            inner.Schedule(scheduled);
            return;
        }

        inner.Schedule(scheduled with { Target = new CausalStep(_expected ?? Current, scheduled.At) { Target = scheduled.Target } });
        _expected = null;
    }

    /// <inheritdoc/>
    public bool TryPeek(out SimTime at) => inner.TryPeek(out at);

    /// <inheritdoc/>
    public ScheduledEvent Pop()
    {
        var next = inner.Pop();
        if (!Remembers)
        {
            return next;
        }

        Current = (CausalStep)next.Target;
        var target = Current.Target!;
        Current.Target = null;
        return next with { Target = target };
    }

    /// <summary>Forgets what came before this instant: an episode begins.</summary>
    public void Begin() => Current = new(null, Now);

    /// <summary>Says what took the time until this event.</summary>
    public void Ended(Cause cause) => Name(Current, cause);

    /// <summary>Says what ends now and when it began, where the calendar cannot know.</summary>
    /// <param name="since">The event at which it began.</param>
    /// <param name="shared">The part of its time that is due to others.</param>
    public CausalStep Ended(CausalStep since, Cause cause, SimDuration shared = default) =>
        Current = Name(new(since, Now), cause, shared);

    /// <summary>Says what will end later and leads to the event that is scheduled next; of several, the last to end.</summary>
    /// <param name="since">The event at which it begins.</param>
    /// <param name="end">When it ends.</param>
    public CausalStep Expect(CausalStep since, SimTime end, Cause cause)
    {
        var step = Name(new(since, end), cause);
        _expected = _expected?.At > end ? _expected : step;
        return step;
    }

    /// <summary>Continues with another event than the one that was named last.</summary>
    public void Return(CausalStep step) => Current = step;

    /// <summary>Says more about what ends now.</summary>
    public void Note(Cause note) => Current.Note = note;

    /// <summary>Says more about all on the way here since an event.</summary>
    public void Note(Cause note, CausalStep since)
    {
        for (var step = Current; step is not null && step.At > since.At; step = step.Before)
        {
            step.Note = note;
        }
    }

    /// <summary>Says who came second where the last of several was waited for.</summary>
    public void Second(Cause cause, SimTime at) => Current.Next = (cause, Now - at);

    /// <summary>The same from the last names and the ends of all, at least two.</summary>
    public void Second(IEnumerable<(Cause Cause, SimTime At)> ends)
    {
        var (cause, at) = ends.OrderByDescending(end => end.At).ElementAt(1);
        Second(cause, at);
    }

    /// <summary>How many times as long as its settings say a resource takes now.</summary>
    public double Slowness(Cause cause)
    {
        var factor = 1.0;
        foreach (var change in changes)
        {
            factor *= change.Concerns(cause.Resource, Now) ? change.Factor : 1;
        }

        return factor;
    }

    /// <summary>How long something takes in this run.</summary>
    /// <param name="duration">How long it takes by its settings.</param>
    public SimDuration Changed(Cause cause, SimDuration duration) =>
        Slowness(cause) is var factor && factor == 1 ? duration : duration.Scale(factor);

    private CausalStep Name(CausalStep step, Cause cause, SimDuration shared = default)
    {
        if (!Remembers)
        {
            return Current;
        }

        if (cause.What is not null && step.Before is { } before)
        {
            ref var sum = ref CollectionsMarshal.GetValueRefOrAddDefault(_sums, cause, out _);
            sum = (sum.Nanoseconds + (step.At - before.At).Nanoseconds, sum.Times + 1);
            Named?.Invoke(step, cause);
        }

        step.Name(cause, shared);
        return step;
    }
}
