namespace TwoLayerChainSim.Model.Schemes.World;

/// <summary>
/// The processors on which MEC nodes train, validate and aggregate. Each node has one, which serves the jobs of all its
/// tasks first in, first out. Consensus messages have their own queue.
/// </summary>
internal sealed class MecProcessors(Simulator simulator, int nodes)
{
    private readonly SimTime[] _freeAt = new SimTime[nodes];
    private readonly SimDuration[] _busyTimes = new SimDuration[nodes];

    /// <summary>For each MEC node, the total duration of the jobs that it has accepted.</summary>
    public IReadOnlyList<SimDuration> BusyTimes => _busyTimes;

    /// <summary>Queues a job at a MEC node and returns the time at which it will end.</summary>
    public SimTime Queue(int node, SimDuration duration)
    {
        _busyTimes[node] += duration;
        return _freeAt[node] = SimTime.Max(_freeAt[node], simulator.Now) + duration;
    }
}
