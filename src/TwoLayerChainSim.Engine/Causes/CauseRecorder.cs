using System.Runtime.InteropServices;

namespace TwoLayerChainSim.Engine;

/// <summary>
/// A what-if change that makes a resource slower or faster than its settings say, to show how the delay depends on that
/// resource.
/// </summary>
/// <param name="Resource">
/// The resource's label, such as "the processor of device {0}" with a device's number. Without a number, it stands for
/// all resources with that text.
/// </param>
/// <param name="Factor">Factor on the resource's durations; 0 makes it instantaneous.</param>
/// <param name="From">The time from which the change applies.</param>
public sealed record ResourceChange(Cause Resource, double Factor, SimTime From = default)
{
    /// <summary>Returns true if the change applies to a resource at a given time.</summary>
    internal bool AppliesTo(Cause resource, SimTime now)
    {
        var isSameKind = resource.What == Resource.What;
        var appliesToAllOfKind = Resource.Who == Cause.Any;
        var hasSameNumbers = Resource.Who == resource.Who && Resource.Whom == resource.Whom;
        return now >= From && isSameKind && (appliesToAllOfKind || hasSameNumbers);
    }
}

/// <summary>
/// An event calendar decorator that records which event scheduled which, so that delays can be explained. It also
/// supplies the factors of what-if changes.
/// </summary>
/// <remarks>
/// Each event becomes a <see cref="CausalStep"/> that points to its cause. The simulated processes label the steps with
/// a <see cref="Cause"/>. Steps that lead to no pending event are garbage collected. Recording does not change results.
/// </remarks>
/// <param name="inner">The calendar that orders the events.</param>
/// <param name="changes">The what-if changes of this run.</param>
public sealed class CauseRecorder(IEventCalendar inner, params ImmutableArray<ResourceChange> changes) : IEventCalendar
{
    private readonly Dictionary<Cause, (long Nanoseconds, int Count)> _durationTotals = [];

    /// <summary>The cause of the next scheduled event, if <see cref="Expect"/> set one.</summary>
    private CausalStep? _causeOfNextEvent;

    /// <summary>Raised for every labelled step, before consecutive steps with the same label are merged.</summary>
    public event Action<CausalStep, Cause>? Named;

    /// <summary>
    /// True to record causes. False only applies the what-if changes, and a run is about twice as fast.
    /// </summary>
    public bool Remembers { get; init; } = true;

    /// <summary>The step of the running event.</summary>
    public CausalStep Current { get; private set; } = new(before: null, SimTime.Zero);

    /// <summary>The mean duration in seconds of each labelled activity.</summary>
    public IReadOnlyDictionary<Cause, double> MeanSeconds =>
        _durationTotals.ToDictionary(sum => sum.Key, sum => sum.Value.Nanoseconds * 1e-9 / sum.Value.Count);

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

        // The inner calendar holds the step in place of the callback; Pop swaps them back.
        var step = new CausalStep(_causeOfNextEvent ?? Current, scheduled.At) { Target = scheduled.Target };
        inner.Schedule(scheduled with { Target = step });
        _causeOfNextEvent = null;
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

    /// <summary>Starts a new chain of causes at the current time, for example when an episode begins.</summary>
    public void Begin() => Current = new(before: null, Now);

    /// <summary>Labels the time that led up to the running event.</summary>
    public void Ended(Cause cause) => Label(Current, cause);

    /// <summary>
    /// Records an activity that began at an earlier step and ends now, and makes it the current step. The step
    /// <paramref name="since"/> becomes its cause, instead of the event that scheduled the running one.
    /// </summary>
    /// <param name="since">The step at which the activity began.</param>
    /// <param name="shared">The part of its duration caused by sharing the resource.</param>
    public CausalStep Ended(CausalStep since, Cause cause, SimDuration shared = default) =>
        Current = Label(new CausalStep(since, Now), cause, shared);

    /// <summary>
    /// Records an activity that will end later as the cause of the next scheduled event. If called several times, the
    /// activity that ends last is the cause.
    /// </summary>
    /// <param name="since">The step at which the activity begins.</param>
    /// <param name="end">The time at which it ends.</param>
    public CausalStep Expect(CausalStep since, SimTime end, Cause cause)
    {
        var step = Label(new CausalStep(since, end), cause);
        if (_causeOfNextEvent is null || end >= _causeOfNextEvent.At)
        {
            _causeOfNextEvent = step;
        }

        return step;
    }

    /// <summary>Replaces the beginning of the current chain of causes, if another process has started it.</summary>
    /// <param name="origin">The step from which the chain should descend.</param>
    /// <param name="since">A later step of that origin. Its chain replaces the current one up to its time.</param>
    public void Attach(CausalStep origin, CausalStep since)
    {
        var later = new Stack<CausalStep>();
        for (var step = Current; step is not null && step.At >= origin.At; step = step.Before)
        {
            if (step == origin)
            {
                return;
            }

            if (step.At > since.At)
            {
                later.Push(step);
            }
        }

        Current = later.Aggregate(since, (before, step) => step.CopyAfter(before));
    }

    /// <summary>Restores an earlier step as the current one, and so as the cause of the next event.</summary>
    public void Return(CausalStep step) => (Current, _causeOfNextEvent) = (step, null);

    /// <summary>Attaches a remark to the current step.</summary>
    public void Note(Cause note) => Current.Note = note;

    /// <summary>
    /// Attaches a remark to all steps of the current chain that are later than <paramref name="since"/>.
    /// </summary>
    public void Note(Cause note, CausalStep since)
    {
        for (var step = Current; step is not null && step.At > since.At; step = step.Before)
        {
            step.Note = note;
        }
    }

    /// <summary>Records the runner-up of the current step: the awaited activity that ended second to last.</summary>
    public void Second(Cause cause, SimTime at) => Current.RunnerUp = (cause, Now - at);

    /// <summary>
    /// Records the runner-up among the awaited activities, given the labels and end times of at least two.
    /// </summary>
    public void Second(IEnumerable<(Cause Cause, SimTime At)> ends)
    {
        var (cause, at) = ends.OrderByDescending(end => end.At).ElementAt(1);
        Second(cause, at);
    }

    /// <summary>Returns the current what-if factor on an activity's duration; 1 if no change applies.</summary>
    public double Slowness(Cause cause)
    {
        var factor = 1.0;
        foreach (var change in changes)
        {
            factor *= change.AppliesTo(cause.Resource, Now) ? change.Factor : 1;
        }

        return factor;
    }

    /// <summary>Returns an activity's duration after the what-if changes.</summary>
    /// <param name="duration">The duration according to the settings.</param>
    public SimDuration Changed(Cause cause, SimDuration duration)
    {
        var factor = Slowness(cause);
        return factor == 1 ? duration : duration.Scale(factor);
    }

    /// <summary>Labels a step, and adds its duration to the totals of that label.</summary>
    private CausalStep Label(CausalStep step, Cause cause, SimDuration shared = default)
    {
        if (!Remembers)
        {
            return Current;
        }

        if (cause.What is not null && step.Before is { } before)
        {
            ref var sum = ref CollectionsMarshal.GetValueRefOrAddDefault(_durationTotals, cause, out _);
            sum = (sum.Nanoseconds + (step.At - before.At).Nanoseconds, sum.Count + 1);
            Named?.Invoke(step, cause);
        }

        step.SetLabel(cause, shared);
        return step;
    }
}
