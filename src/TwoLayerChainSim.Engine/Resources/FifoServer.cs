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
            service = causes.Changed(name, service);

            var mustWait = start > simulator.Now;
            var causeOfStart = mustWait ? _lastJob[server]! : causes.Current;
            _lastJob[server] = causes.Expect(since: causeOfStart, end: start + service, name);
        }

        BusyTime += service;
        _freeAt[server] = start + service;
        return _freeAt[server];
    }
}
