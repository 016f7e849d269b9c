using TwoLayerChainSim.Model.World.Movement;

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// The positions of all devices over time. They depend only on seed, replication, device and time, so all compared
/// schemes see the same movement.
/// </summary>
public sealed class DevicePositions
{
    private readonly Topology _topology;
    private readonly PlacementOptions _placement;
    private readonly Simulator? _simulator;

    /// <summary>
    /// True if even stationary devices may be closer than the minimum distances. This holds for listed devices, for
    /// sybils, which are at their owner's position, and in cells that their neighbours leave no room.
    /// </summary>
    private readonly bool _mayBeTooClose;

    /// <summary>The path of each device; empty if devices do not move.</summary>
    private readonly ImmutableArray<Track> _tracks;

    /// <summary>Creates stationary devices at their positions in the topology.</summary>
    public DevicePositions(Topology topology)
    {
        _topology = topology;
        _placement = new PlacementOptions();
        _tracks = [];
    }

    /// <summary>Creates devices that move according to the options.</summary>
    /// <param name="simulator">The source of the current time.</param>
    /// <param name="areas">For each device, the rectangle in which it moves.</param>
    /// <param name="trace">
    /// The recorded paths for <see cref="MovementModel.Trace"/>, at least one per device; otherwise null.
    /// </param>
    /// <param name="streams">The random streams of the replication; each device has its own for movement.</param>
    public DevicePositions(
        Simulator simulator,
        Topology topology,
        PlacementOptions placement,
        MovementOptions options,
        ImmutableArray<Area> areas,
        MovementTrace? trace,
        RandomStreams streams)
    {
        _simulator = simulator;
        _topology = topology;
        _placement = placement;

        // A sybil follows the path of its owner.
        _tracks = options.Moves
            ? [.. topology.Devices.Select(device => new Track(Walk(topology.GetPhysicalDevice(device.Id))))]
            : [];
        var areFromUsersList = topology.Devices.Length > 0 && topology.Devices[0].Listed is not null;
        _mayBeTooClose = areFromUsersList || topology.HasSybils || placement.KeepsToOwnCell;

        IEnumerable<Waypoint> Walk(Device device) => options.Model == MovementModel.Trace
            ? trace!.Walk(device.Id, areas[device.Id], options.TraceOffset.TotalSeconds)
            : WalkRandomly(device, areas[device.Id], options, streams);
    }

    /// <summary>True when no device ever moves.</summary>
    public bool AreFixed => _tracks.IsEmpty;

    /// <summary>Returns the position of a device at a time.</summary>
    public Position At(int device, SimTime time) =>
        AreFixed ? _topology.Devices[device].Position : _tracks[device].GetPosition(time);

    /// <summary>Returns the current distance in metres from a device to a base station.</summary>
    /// <remarks>
    /// If devices move, come from the user's list or include sybils, the result is at least the minimum placement
    /// distance. Path-loss models are invalid below that distance.
    /// </remarks>
    public double ToStation(int device, int cell) => MeasureToStation(GetCurrentPosition(device), cell);

    /// <summary>Returns the distance that <see cref="ToStation"/> gives for a device at a position.</summary>
    internal double MeasureToStation(Position position, int cell) =>
        ClampDistance(_placement.MinDistanceMetres, position.DistanceMetres(_topology.Cells[cell].BaseStation));

    /// <summary>
    /// Returns the current distance in metres between two devices. If devices move, come from the user's list or
    /// include sybils, the result is at least the minimum spacing.
    /// </summary>
    public double Between(int device, int other) =>
        ClampDistance(
            _placement.DeviceSpacingMetres, GetCurrentPosition(device).DistanceMetres(GetCurrentPosition(other)));

    /// <summary>
    /// Generates a device's path in one of the random movement models. A listed device starts at its position, and has
    /// its own speed if the list gives one.
    /// </summary>
    private static IEnumerable<Waypoint> WalkRandomly(
        Device device, Area area, MovementOptions options, RandomStreams streams)
    {
        Position? origin = null;
        if (device.Listed is { } listed)
        {
            origin = device.Position;
            area = area.ExtendTo(device.Position);
            options = options with { SpeedMetresPerSecond = listed.MetresPerSecond ?? options.SpeedMetresPerSecond };
        }

        if (options.SpeedMetresPerSecond == 0)
        {
            return [new Waypoint(Seconds: 0, device.Position)];
        }

        var stream = streams.Stream("movement", device.StableId);
        return options.Model == MovementModel.GaussMarkov
            ? GaussMarkov.Walk(area, options, stream, origin)
            : RandomWaypoint.Walk(area, options, stream, origin);
    }

    /// <summary>
    /// Returns a device's position now. For stationary devices the time is ignored, and there may be no simulator.
    /// </summary>
    private Position GetCurrentPosition(int device) => At(device, AreFixed ? default : _simulator!.Now);

    private double ClampDistance(double minimumMetres, double metres) =>
        AreFixed && !_mayBeTooClose ? metres : Math.Max(minimumMetres, metres);
}
