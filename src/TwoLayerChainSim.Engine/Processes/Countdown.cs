namespace TwoLayerChainSim.Engine.Processes;

/// <summary>
/// A signal that completes once a given number of events has occurred. It is cheaper than a process for each event.
/// </summary>
/// <param name="things">The initial number of expected events, at least 0.</param>
internal sealed class Countdown(Simulator simulator, int things = 0) : IEventHandler
{
    private readonly Completion _done = new(simulator);

    /// <summary>The label and time of each event, kept only when causes of delays are recorded.</summary>
    private readonly List<(Cause Cause, SimTime At)> _ends = [];
    private int _remaining = things;

    /// <summary>Adds one expected event.</summary>
    public void Expect() => _remaining++;

    /// <summary>Counts one event as having occurred.</summary>
    /// <param name="token">Ignored. It exists so that the calendar can call this method as an event handler.</param>
    public void Handle(long token = 0)
    {
        if (simulator.Causes is { } causes)
        {
            var latestActivity = causes.Current.LastName;
            _ends.Add((latestActivity, causes.Now));
        }

        if (--_remaining == 0)
        {
            _done.Complete();
        }
    }

    /// <summary>Waits for the last event. Call it after the last call of <see cref="Expect"/>.</summary>
    public async Task End()
    {
        var wasNothingExpected = _remaining == 0 && !_done.IsCompleted;
        if (wasNothingExpected)
        {
            return;
        }

        await _done;
        if (_ends.Count > 1)
        {
            simulator.Causes!.Second(_ends);
        }
    }
}
