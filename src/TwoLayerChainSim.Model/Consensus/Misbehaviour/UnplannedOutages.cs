namespace TwoLayerChainSim.Model.Consensus.Misbehaviour;

/// <summary>
/// The outages of MEC nodes that simulated processes cause by calling <c>SimulatedWorld.TakeDown</c>. They add to the
/// scenario's faults.
/// </summary>
/// <remarks>
/// An outage covers each episode that starts after the outage begins and no later than it ends. Beginning or ending an
/// outage therefore never changes whether a node is down in an episode that has started, even at the same instant.
/// </remarks>
internal sealed class UnplannedOutages
{
    private readonly Dictionary<int, List<Outage>> _outagesByMec = [];

    public bool IsEmpty => _outagesByMec.Count == 0;

    /// <summary>Begins an outage at the simulator's current time. Disposing of the result ends it.</summary>
    public IDisposable Begin(int mec, Simulator simulator)
    {
        var outage = new Outage(simulator);
        _outagesByMec.TryAdd(mec, []);
        _outagesByMec[mec].Add(outage);
        return outage;
    }

    /// <summary>Returns true if a MEC node is down in the episode that starts at the given time.</summary>
    public bool IsDown(int mec, SimTime episodeStart) =>
        _outagesByMec.TryGetValue(mec, out var outages) && Cover(outages, episodeStart);

    private static bool Cover(List<Outage> outages, SimTime start) => outages.Exists(outage => outage.Covers(start));

    private sealed class Outage(Simulator simulator) : IDisposable
    {
        private readonly SimTime _beginning = simulator.Now;

        /// <summary>The end of the outage; null while it lasts.</summary>
        private SimTime? _end;

        public bool Covers(SimTime episodeStart) =>
            _beginning < episodeStart && episodeStart <= (_end ?? SimTime.MaxValue);

        public void Dispose() => _end ??= simulator.Now;
    }
}
