namespace TwoLayerChainSim.Engine;

/// <summary>
/// A first-in-first-out service station with <paramref name="servers"/> identical servers. Service times are known on
/// arrival, so the departure is computed at once and no queue of objects is kept.
/// </summary>
/// <param name="servers">Number of servers, at least 1.</param>
/// <param name="name">The label of the service in explanations of delays; by default it has none.</param>
public sealed class FifoServer(Simulator simulator, int servers = 1, Cause name = default)
{
    /// <summary>For each server, the end of its latest job as a step in the chain of causes.</summary>
    /// <remarks>
    /// The chain of causes links each event to the event that determined its time. The simulator records it only when
    /// it must explain a delay.
    /// </remarks>
    private readonly CausalStep?[] _lastJob = new CausalStep?[servers];
    private readonly SimTime[] _freeAt = new SimTime[servers];

    /// <summary>Sum of the service times accepted so far.</summary>
    public SimDuration BusyTime { get; private set; }

    /// <summary>The part of <see cref="BusyTime"/> that has already elapsed.</summary>
    public SimDuration TimeServed
    {
        get
        {
            var served = BusyTime;
            foreach (var freeAt in _freeAt)
            {
                served -= SimDuration.Max(freeAt - simulator.Now, SimDuration.Zero);
            }

            return served;
        }
    }

    /// <summary>Accepts a job now and returns the time at which its service will end.</summary>
    /// <param name="service">Its service time, not negative.</param>
    public SimTime Enter(SimDuration service)
    {
        // Pick the server that is free first.
        var server = 0;
        for (var i = 1; i < _freeAt.Length; i++)
        {
            if (_freeAt[i] < _freeAt[server])
            {
                server = i;
            }
        }

        var start = SimTime.Max(_freeAt[server], simulator.Now);
        if (simulator.Causes is { } causes)
        {
            // To test a suspected cause of a delay, a run may be repeated with this station's service times scaled.
            service = causes.Changed(name, service);

            // Record why the job ends when it does. If it must wait, its start is caused by the preceding job. Expect
            // adds the job's future end to the chain of causes and returns that step.
            var mustWait = start > simulator.Now;
            var causeOfStart = mustWait ? _lastJob[server]! : causes.Current;
            _lastJob[server] = causes.Expect(since: causeOfStart, end: start + service, name);
        }

        BusyTime += service;
        _freeAt[server] = start + service;
        return _freeAt[server];
    }
}
