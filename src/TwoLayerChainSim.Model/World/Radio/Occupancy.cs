namespace TwoLayerChainSim.Model.World.Radio;

/// <summary>A meter for the total busy time of a radio channel.</summary>
internal sealed class Occupancy(Simulator simulator) : IOccupancyListener
{
    private SimDuration _completedBusyTime;
    private SimTime? _busySince;

    /// <summary>The total busy time up to now.</summary>
    public SimDuration BusyTime =>
        _busySince is { } since ? _completedBusyTime + (simulator.Now - since) : _completedBusyTime;

    /// <inheritdoc/>
    public void OccupancyChanged(bool busy)
    {
        _completedBusyTime = BusyTime;
        _busySince = busy ? simulator.Now : null;
    }
}
