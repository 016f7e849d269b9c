using System.Runtime.CompilerServices;

namespace TwoLayerChainSim.Engine;

/// <summary>
/// A one-time signal that simulation processes (async methods) can await, such as the end of another process. The event
/// loop resumes the waiters at the time of completion, in the order in which they began to wait.
/// </summary>
public sealed class Completion(Simulator simulator) : INotifyCompletion
{
    private Action? _waiting;

    /// <summary>The activity that completed the signal and its end time, for explanations of delays.</summary>
    private (Cause Cause, SimTime At) _end;

    /// <summary>True once <see cref="Complete"/> was called.</summary>
    public bool IsCompleted { get; private set; }

    /// <summary>Sets the signal and schedules all waiters. It may be called only once.</summary>
    /// <exception cref="InvariantException">Already completed.</exception>
    public void Complete()
    {
        Require.That(!IsCompleted, "completed twice");
        IsCompleted = true;

        var latestActivity = simulator.Causes?.Current.LastName ?? default;
        _end = (latestActivity, simulator.Now);
        foreach (var continuation in Delegate.EnumerateInvocationList(_waiting))
        {
            simulator.Resume(SimDuration.Zero, continuation);
        }

        _waiting = null;
    }

    /// <summary>
    /// Tells the cause recorder, if there is one, which of the awaited signals completed second to last. This shows how
    /// much time a faster last activity could have saved.
    /// </summary>
    internal static void RecordRunnerUp(IReadOnlyList<Completion> completions)
    {
        if (completions.Count > 1)
        {
            completions[0].Causes?.Second(completions.Select(completion => completion._end));
        }
    }

    private CauseRecorder? Causes => simulator.Causes;

    /// <summary>Called by the compiler.</summary>
    public Completion GetAwaiter() => this;

    /// <summary>Called by the compiler.</summary>
    public void GetResult() => simulator.AssertOnLoop();

    /// <summary>Called by the compiler.</summary>
    public void OnCompleted(Action continuation) => _waiting += continuation;
}
