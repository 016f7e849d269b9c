namespace TwoLayerChainSim.Model.World;

/// <summary>
/// Where devices are at any time: a pure function of seed, replication, device and time, so all compared schemes see the same.
/// </summary>
public class DevicePositions
{
    private readonly Topology _topology;
    private readonly PlacementOptions _placement;
    private readonly Simulator? _simulator;
    private readonly ImmutableArray<Track> _tracks;

    /// <summary>Devices that stay where the topology has them.</summary>
    public DevicePositions(Topology topology) => (_topology, _placement, _tracks) = (topology, new(), []);

    /// <summary>Devices that move, unless the options say otherwise.</summary>
    /// <param name="simulator">Says what is now.</param>
    /// <param name="areas">The area of each device.</param>
    /// <param name="trace">What the model trace follows, one node for each device.</param>
    /// <param name="streams">The streams of the replication; "movement" by device is used.</param>
    public DevicePositions(
        Simulator simulator,
        Topology topology,
        PlacementOptions placement,
        MovementOptions options,
        ImmutableArray<Area> areas,
        MovementTrace? trace,
        RandomStreams streams)
    {
        (_simulator, _topology, _placement) = (simulator, topology, placement);
        _tracks = options.Moves ? [.. topology.Devices.Select(device => new Track(Walk(device)))] : [];

        IEnumerable<Waypoint> Walk(Device device) => options.Model switch
        {
            MovementModel.Trace => trace!.Walk(device.Id, areas[device.Id], options.TraceOffset.TotalSeconds),
            MovementModel.GaussMarkov =>
                GaussMarkov.Walk(areas[device.Id], options, streams.Stream("movement", device.StableId)),
            _ => RandomWaypoint.Walk(areas[device.Id], options, streams.Stream("movement", device.StableId)),
        };
    }

    private protected DevicePositions(DevicePositions same) =>
        (_simulator, _topology, _placement, _tracks) = (same._simulator, same._topology, same._placement, same._tracks);

    /// <summary>True when no device ever moves.</summary>
    public bool AreFixed => _tracks.IsEmpty;

    /// <summary>Where a device is at a time.</summary>
    public Position At(int device, SimTime time) =>
        AreFixed ? _topology.Devices[device].Position : _tracks[device].At(time);

    /// <summary>Distance in metres from a device to a base station now.</summary>
    /// <remarks>A device that passes by counts as no nearer than one may stand: path-loss models do not hold below.</remarks>
    public double ToStation(int device, int cell) =>
        Above(_placement.MinDistanceMetres, Now(device).DistanceMetres(_topology.Cells[cell].BaseStation));

    /// <summary>Distance in metres between two devices now, at least that at which they may stand.</summary>
    public double Between(int device, int other) =>
        Above(_placement.DeviceSpacingMetres, Now(device).DistanceMetres(Now(other)));

    private Position Now(int device) => At(device, AreFixed ? default : _simulator!.Now);

    private double Above(double leastMetres, double metres) => AreFixed ? metres : Math.Max(leastMetres, metres);
}
