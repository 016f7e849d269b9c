using System.Runtime.CompilerServices;

namespace TwoLayerChainSim.Engine;

/// <summary>
/// The façade that models see: the clock, callbacks, processes and the event loop. One simulator is one run on one thread;
/// nothing in it reads the wall clock or another thread.
/// </summary>
/// <param name="calendar">The event calendar; the built-in one by default.</param>
public sealed class Simulator(IEventCalendar? calendar = null, RunLimits? limits = null)
{
    private readonly IEventCalendar _calendar = calendar ?? new LadderCalendar();
    private readonly RunLimits _limits = limits ?? new();
    private long _sequence;
    private long _eventsThisInstant;
    private int _loopThread = -1;
    private Exception? _failure;

    /// <summary>The current instant.</summary>
    public SimTime Now => _calendar.Now;

    /// <summary>Remembers what caused what; null when nobody asks.</summary>
    public CauseRecorder? Causes { get; } = calendar as CauseRecorder;

    /// <summary>Number of events executed so far.</summary>
    public long ExecutedEvents { get; private set; }

    /// <summary>Runs <paramref name="callback"/> after <paramref name="delay"/>.</summary>
    /// <param name="priority">Lower runs first among events of one instant.</param>
    public void After(SimDuration delay, Action callback, int priority = 0) => Enqueue(delay, priority, callback, 0);

    /// <summary>Calls <paramref name="handler"/> after <paramref name="delay"/>, with no allocation.</summary>
    public void After(SimDuration delay, IEventHandler handler, long token, int priority = 0) =>
        Enqueue(delay, priority, handler, token);

    /// <summary>The same for what has a name when causes are remembered.</summary>
    /// <param name="cause">What takes the time.</param>
    public void After(SimDuration delay, Cause cause, IEventHandler handler, long token)
    {
        if (Causes is { } causes)
        {
            delay = causes.Changed(cause, delay);
            causes.Expect(causes.Current, Now + delay, cause);
        }

        Enqueue(delay, 0, handler, token);
    }

    /// <summary>Awaits the passing of <paramref name="delay"/> in a process.</summary>
    /// <param name="cause">What takes the time.</param>
    public DelayAwaitable Delay(SimDuration delay, Cause cause = default) =>
        new(this, Causes?.Changed(cause, delay) ?? delay, cause);

    /// <summary>Awaits the instant <paramref name="at"/> in a process; an instant in the past is now.</summary>
    public DelayAwaitable Until(SimTime at) => new(this, SimDuration.Max(at - Now, SimDuration.Zero), default);

    /// <summary>
    /// Starts a process at the current instant. A process that throws ends the run. Awaiting the returned completion is optional.
    /// </summary>
    /// <param name="process">The life of the entity, awaiting only what this engine offers.</param>
    public Completion Spawn(Func<Task> process)
    {
        var completion = new Completion(this);
        After(SimDuration.Zero, () => _ = Guard(process, completion));
        return completion;
    }

    /// <summary>Awaits the end of all <paramref name="completions"/>.</summary>
    public static async Task WhenAll(IReadOnlyList<Completion> completions)
    {
        foreach (var completion in completions)
        {
            await completion;
        }

        Completion.NoteSecond(completions);
    }

    /// <summary>Executes events in order until none is left or the next one is after <paramref name="until"/>.</summary>
    /// <param name="until">The last instant executed; everything by default.</param>
    /// <param name="cancellation">Looked at every 1024 events.</param>
    /// <exception cref="SimulationException">A process threw or a limit was reached.</exception>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    public void Run(SimTime? until = null, CancellationToken cancellation = default)
    {
        Require.That(_loopThread < 0, "Run was called inside Run");
        var horizon = until ?? SimTime.MaxValue;
        var outerContext = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(null);
        _loopThread = Environment.CurrentManagedThreadId;
        try
        {
            while (_calendar.TryPeek(out var next) && next <= horizon)
            {
                Step(next);
                if ((ExecutedEvents & 1023) == 0)
                {
                    cancellation.ThrowIfCancellationRequested();
                }
            }
        }
        catch (ArithmeticException exception)
        {
            // The clock has an end, too.
            throw new SimulationException($"an event failed at {Now}: {exception.Message}", exception);
        }
        finally
        {
            _loopThread = -1;
            SynchronizationContext.SetSynchronizationContext(outerContext);
        }
    }

    /// <summary>
    /// Runs parts of a model that meet nothing else until they end, each on a built-in calendar of its own that begins now. A
    /// small calendar stays in the cache of a core, and parts run on several cores.
    /// </summary>
    /// <param name="parts">How many there are.</param>
    /// <param name="begin">Puts the first events of a part, by its number, on its calendar.</param>
    /// <param name="threads">Parts that run at the same time, at least 1; does not change results.</param>
    public void RunApart(int parts, Action<int, Simulator> begin, int threads)
    {
        var events = 0L;
        ParallelLoop.For(
            parts,
            part =>
            {
                var simulator = new Simulator(new LadderCalendar(Now), _limits);
                begin(part, simulator);
                simulator.Run();
                Interlocked.Add(ref events, simulator.ExecutedEvents);
            },
            threads);
        ExecutedEvents += events;
    }

    internal void AssertOnLoop() => Require.That(
        Environment.CurrentManagedThreadId == _loopThread, "a process was resumed outside the event loop");

    internal void Resume(SimDuration delay, Action continuation) => Enqueue(delay, 0, continuation, 0);

    private void Enqueue(SimDuration delay, int priority, object target, long token)
    {
        Require.That(delay >= SimDuration.Zero, $"negative delay {delay} at {Now}");
        _calendar.Schedule(new(Now + delay, priority, _sequence++, target, token));
    }

    private void Step(SimTime at)
    {
        _eventsThisInstant = at == Now ? _eventsThisInstant + 1 : 1;
        ExecutedEvents++;
        if (ExecutedEvents > _limits.Events)
        {
            throw new SimulationException($"limit of {_limits.Events} events reached at {at}");
        }

        if (_eventsThisInstant > _limits.EventsPerInstant)
        {
            throw new SimulationException($"limit of {_limits.EventsPerInstant} events in one instant reached at {at}");
        }

        var next = _calendar.Pop();
        if (next.Target is Action action)
        {
            action();
        }
        else
        {
            ((IEventHandler)next.Target).Handle(next.Token);
        }

        if (_failure is { } failure)
        {
            throw new SimulationException($"a process failed at {Now}: {failure.Message}", failure);
        }
    }

    private async Task Guard(Func<Task> process, Completion completion)
    {
        try
        {
            await process();
            AssertOnLoop();
            completion.Complete();
        }
        catch (Exception exception)
        {
            // Rethrown by the event loop right after this event, so nothing is swallowed.
            _failure ??= exception;
        }
    }
}

/// <summary>Limits of a run; reaching one ends it as a failure with the reason.</summary>
public sealed record RunLimits
{
    /// <summary>Most events of a run. Default 2 billion.</summary>
    public long Events { get; init; } = 2_000_000_000;

    /// <summary>Most events in one instant, against loops without progress of time. Default 10 million.</summary>
    public long EventsPerInstant { get; init; } = 10_000_000;
}

/// <summary>A run that ended before its time: a limit was reached or a process threw.</summary>
public sealed class SimulationException(string message, Exception? inner = null) : Exception(message, inner);

/// <summary>What <see cref="Simulator.Delay"/> returns: await it in a process. No allocation per resumption.</summary>
public readonly struct DelayAwaitable(Simulator simulator, SimDuration delay, Cause cause) : INotifyCompletion
{
    /// <summary>Always false: even a zero delay goes through the calendar.</summary>
    public bool IsCompleted => false;

    /// <summary>Called by the compiler.</summary>
    public DelayAwaitable GetAwaiter() => this;

    /// <summary>Called by the compiler after the delay.</summary>
    public void GetResult()
    {
        simulator.AssertOnLoop();
        simulator.Causes?.Ended(cause);
    }

    /// <summary>Called by the compiler: puts the continuation on the calendar.</summary>
    public void OnCompleted(Action continuation) => simulator.Resume(delay, continuation);
}
