using System.Runtime.CompilerServices;
using TwoLayerChainSim.Engine.Events;

namespace TwoLayerChainSim.Engine;

/// <summary>
/// The discrete-event simulator that models use: clock, callbacks, processes and event loop. One simulator is one run
/// on one thread and never reads the wall clock.
/// </summary>
/// <remarks>
/// A <em>process</em> is an async method that awaits only this engine's awaitables, such as <see cref="Delay"/> and
/// <see cref="Completion"/>. The event loop resumes it.
/// </remarks>
/// <param name="calendar">The event calendar; the built-in one by default.</param>
public sealed class Simulator(IEventCalendar? calendar = null, RunLimits? limits = null)
{
    private const int EventsPerCancellationCheck = 1024;

    private readonly IEventCalendar _calendar = calendar ?? new LadderCalendar();
    private readonly RunLimits _limits = limits ?? new RunLimits();

    /// <summary>The number of the next event to be scheduled. It orders events of equal time and priority.</summary>
    private long _sequence;
    private long _eventsThisInstant;

    /// <summary>The id of the thread in <see cref="Run"/>; -1 outside it.</summary>
    private int _loopThread = -1;
    private Exception? _failure;

    /// <summary>The current instant.</summary>
    public SimTime Now { get; private set; } = calendar?.Now ?? SimTime.Zero;

    /// <summary>
    /// The recorder of which event caused which, for explaining delays. It is null unless a <see cref="CauseRecorder"/>
    /// was passed as the calendar.
    /// </summary>
    public CauseRecorder? Causes { get; } = calendar as CauseRecorder;

    /// <summary>Number of events executed so far.</summary>
    public long ExecutedEvents { get; private set; }

    /// <summary>Runs <paramref name="callback"/> after <paramref name="delay"/>.</summary>
    /// <param name="priority">Lower runs first among events of one instant.</param>
    public void After(SimDuration delay, Action callback, int priority = 0) =>
        Enqueue(delay, priority, callback, token: 0);

    /// <summary>Calls <paramref name="handler"/> after <paramref name="delay"/>, with no allocation.</summary>
    /// <param name="token">A number that is passed to the handler, so that it can tell its events apart.</param>
    public void After(SimDuration delay, IEventHandler handler, long token, int priority = 0) =>
        Enqueue(delay, priority, handler, token);

    /// <summary>
    /// Calls <paramref name="handler"/> after a delay. If <see cref="Causes"/> is set, the delay is attributed to
    /// <paramref name="cause"/>.
    /// </summary>
    /// <remarks>
    /// To explain a delay, a run may be repeated with one resource made faster or slower (a what-if). If the activity
    /// uses that resource, its delay is multiplied by the what-if's factor.
    /// </remarks>
    /// <param name="cause">The activity that takes the time.</param>
    public void After(SimDuration delay, Cause cause, IEventHandler handler, long token)
    {
        if (Causes is { } causes)
        {
            delay = causes.Changed(cause, delay);
            causes.Expect(causes.Current, Now + delay, cause);
        }

        Enqueue(delay, priority: 0, handler, token);
    }

    /// <summary>Returns an awaitable that resumes a process after <paramref name="delay"/>.</summary>
    /// <param name="cause">The activity that takes the time.</param>
    public DelayAwaitable Delay(SimDuration delay, Cause cause = default) =>
        new(this, Causes?.Changed(cause, delay) ?? delay, cause);

    /// <summary>
    /// Returns an awaitable that resumes a process at <paramref name="at"/>, or now if that time has passed.
    /// </summary>
    public DelayAwaitable Until(SimTime at) => new(this, SimDuration.Max(at - Now, SimDuration.Zero), cause: default);

    /// <summary>
    /// Starts a process at the current instant. A process that throws ends the run. Awaiting the returned completion is
    /// optional.
    /// </summary>
    /// <param name="process">The body of the process.</param>
    public Completion Spawn(Func<Task> process)
    {
        var completion = new Completion(this);
        After(SimDuration.Zero, () => _ = RunProcess(process, completion));
        return completion;
    }

    /// <summary>Awaits the end of all <paramref name="completions"/>.</summary>
    public static async Task WhenAll(IReadOnlyList<Completion> completions)
    {
        foreach (var completion in completions)
        {
            await completion;
        }

        Completion.RecordRunnerUp(completions);
    }

    /// <summary>
    /// Executes events in order until none is left or the next one is after <paramref name="until"/>.
    /// </summary>
    /// <param name="until">The last instant to execute; null for no limit.</param>
    /// <param name="cancellation">Checked every 1024 events.</param>
    /// <exception cref="SimulationException">A process threw or a limit was reached.</exception>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    public void Run(SimTime? until = null, CancellationToken cancellation = default)
    {
        Require.That(_loopThread < 0, "Run was called inside Run");
        var horizon = until ?? SimTime.MaxValue;
        // Without a synchronisation context, awaited tasks continue inline on the event loop.
        var outerContext = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(null);
        _loopThread = Environment.CurrentManagedThreadId;
        var earlierEvents = ExecutedEvents;
        try
        {
            while (_calendar.TryPeek(out var next) && next <= horizon)
            {
                Step(next);
                if (ExecutedEvents % EventsPerCancellationCheck == 0)
                {
                    cancellation.ThrowIfCancellationRequested();
                }
            }
        }
        catch (ArithmeticException exception)
        {
            // For example, the clock overflowed.
            throw new SimulationException($"an event failed at {Now}: {exception.Message}", exception);
        }
        finally
        {
            _loopThread = -1;
            EngineMeter.Events.Add(ExecutedEvents - earlierEvents);
            SynchronizationContext.SetSynchronizationContext(outerContext);
        }
    }

    /// <summary>
    /// Runs independent parts of a model to completion, each on its own built-in calendar that starts now. Small
    /// calendars fit in the processor cache, and the parts can run in parallel.
    /// </summary>
    /// <remarks>The clock of this simulator does not advance.</remarks>
    /// <param name="parts">Number of parts.</param>
    /// <param name="begin">Schedules the first events of the part with a given index.</param>
    /// <param name="threads">Maximum number of concurrent parts, at least 1; it does not affect results.</param>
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

    internal void Resume(SimDuration delay, Action continuation) =>
        Enqueue(delay, priority: 0, continuation, token: 0);

    private void Enqueue(SimDuration delay, int priority, object target, long token)
    {
        if (delay < SimDuration.Zero)
        {
            throw CreateDelayError(delay);
        }

        _calendar.Schedule(new ScheduledEvent(Now + delay, priority, _sequence++, target, token));
    }

    private void Step(SimTime at)
    {
        _eventsThisInstant = at == Now ? _eventsThisInstant + 1 : 1;
        ExecutedEvents++;
        if (ExecutedEvents > _limits.Events || _eventsThisInstant > _limits.EventsPerInstant)
        {
            throw CreateLimitError(at);
        }

        var next = _calendar.Pop();
        Now = next.At;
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
            throw CreateProcessError(failure);
        }
    }

    // A method that formats a message clears the formatter's stack space in every call, even if it does not fail. The
    // methods that run for each event therefore leave their messages to these.
    private InvariantException CreateDelayError(SimDuration delay) => new($"negative delay {delay} at {Now}");

    private SimulationException CreateLimitError(SimTime at) => new(ExecutedEvents > _limits.Events
        ? $"limit of {_limits.Events} events reached at {at}"
        : $"limit of {_limits.EventsPerInstant} events in one instant reached at {at}");

    private SimulationException CreateProcessError(Exception failure) =>
        new($"a process failed at {Now}: {failure.Message}", failure);

    private async Task RunProcess(Func<Task> process, Completion completion)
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
    /// <summary>Maximum number of events in a run. Default 2 billion.</summary>
    public long Events { get; init; } = 2_000_000_000;

    /// <summary>
    /// Maximum number of events at one instant, to catch loops that never advance time. Default 10 million.
    /// </summary>
    public long EventsPerInstant { get; init; } = 10_000_000;
}

/// <summary>The error for a run that ended early because a limit was reached or a process threw.</summary>
internal sealed class SimulationException(string message, Exception? inner = null) : Exception(message, inner);

/// <summary>The awaitable returned by <see cref="Simulator.Delay"/>. Resuming it allocates nothing.</summary>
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
