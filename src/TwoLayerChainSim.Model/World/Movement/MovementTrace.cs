using TwoLayerChainSim.Model.World.Backbone;
using TwoLayerChainSim.Model.World.Movement;

namespace TwoLayerChainSim.Model.World;

/// <summary>Recorded paths of moving nodes, such as vehicles or persons, which simulated devices follow.</summary>
public sealed class MovementTrace
{
    private readonly ImmutableArray<ImmutableArray<Waypoint>> _nodes;

    /// <summary>The centre of the bounding box of all waypoints.</summary>
    private readonly Position _centre;
    private readonly double _startSeconds;

    /// <summary>
    /// Creates a trace whose clock starts at its earliest waypoint. Nodes are sorted by recorded duration, longest
    /// first, and device i follows node i of that order.
    /// </summary>
    /// <param name="nodes">The waypoints of each node in order of time, at least one.</param>
    /// <param name="map">The projection of the sites' map, for a trace in degrees; null for a map of its own.</param>
    /// <param name="ids">The id of each node; null for a format without ids.</param>
    internal MovementTrace(
        IReadOnlyList<IReadOnlyList<Waypoint>> nodes, Func<GeoLocation, Position>? map = null, string[]? ids = null)
    {
        IsInDegrees = TraceUnits.AreDegrees(nodes);
        IsOnMap = IsInDegrees && map is not null;
        nodes = IsInDegrees ? TraceUnits.ToMetres(nodes, map) : nodes;
        _startSeconds = nodes.Min(node => node[0].Seconds);
        var sorted = nodes.Index().OrderByDescending(node => node.Item[^1].Seconds - node.Item[0].Seconds).ToArray();
        _nodes = [.. sorted.Select(node => node.Item.ToImmutableArray())];
        Ids = ids is null ? null : new NodeNames(sorted.Select(node => ids[node.Index]));
        Position[] positions = [.. _nodes.SelectMany(node => node).Select(waypoint => waypoint.Position)];
        var west = positions.Min(position => position.XMetres);
        var south = positions.Min(position => position.YMetres);
        WidthMetres = positions.Max(position => position.XMetres) - west;
        HeightMetres = positions.Max(position => position.YMetres) - south;
        _centre = new Position(west + (WidthMetres / 2), south + (HeightMetres / 2));
    }

    private MovementTrace(MovementTrace whole, IEnumerable<int> nodes)
    {
        _nodes = [.. nodes.Select(node => whole._nodes[node])];
        (_centre, _startSeconds) = (whole._centre, whole._startSeconds);
        (IsInDegrees, IsOnMap) = (whole.IsInDegrees, whole.IsOnMap);
        (WidthMetres, HeightMetres) = (whole.WidthMetres, whole.HeightMetres);
    }

    /// <summary>The ids of the nodes in their order; null without ids.</summary>
    internal NodeNames? Ids { get; }

    /// <summary>What the reader skipped or ignored.</summary>
    internal ReadReport Report { get; init; } = new("trace");

    /// <summary>True if the positions are on the map of the sites, so that they are not shifted.</summary>
    internal bool IsOnMap { get; }

    /// <summary>Number of nodes.</summary>
    public int Nodes => _nodes.Length;

    /// <summary>True if the file gives latitudes and longitudes instead of metres.</summary>
    public bool IsInDegrees { get; }

    /// <summary>The west-east extent of the waypoints.</summary>
    public double WidthMetres { get; }

    /// <summary>The south-north extent of the waypoints.</summary>
    public double HeightMetres { get; }

    /// <summary>Returns the earliest time in the run at which any device moves.</summary>
    /// <param name="devices">Number of devices, at most <see cref="Nodes"/>.</param>
    /// <param name="offsetSeconds">The run begins this long after the trace's earliest waypoint.</param>
    /// <returns>Seconds since the run began; null if no device moves during the run.</returns>
    public double? FirstMovementSeconds(int devices, double offsetSeconds)
    {
        var legs = _nodes.Take(devices).SelectMany(node => node.Zip(node.Skip(1), (from, to) => (From: from, To: to)));
        var movesDuringRun = legs
            .Where(leg => leg.From.Position != leg.To.Position && leg.To.Seconds - _startSeconds > offsetSeconds);
        return movesDuringRun.Min(leg => (double?)Math.Max(0, leg.From.Seconds - _startSeconds - offsetSeconds));
    }

    /// <summary>
    /// Returns a node's waypoints with times counted from the start of the run, and with positions shifted so that the
    /// whole trace is centred in the area, unless it is on the map of the sites.
    /// </summary>
    /// <param name="node">Index of the node, from 0.</param>
    /// <param name="area">The rectangle in which the simulated devices move.</param>
    /// <param name="offsetSeconds">The run begins this long after the trace's earliest waypoint.</param>
    internal IEnumerable<Waypoint> Walk(int node, Area area, double offsetSeconds = 0) =>
        _nodes[node].Select(waypoint => waypoint with
        {
            Seconds = waypoint.Seconds - _startSeconds - offsetSeconds,
            Position = IsOnMap ? waypoint.Position : new(
                waypoint.Position.XMetres - _centre.XMetres + area.Centre.XMetres,
                waypoint.Position.YMetres - _centre.YMetres + area.Centre.YMetres),
        });

    /// <summary>Returns the paths with these ids in their order, on the map and the clock of the whole trace.</summary>
    internal MovementTrace Select(IEnumerable<string> ids) => new(this, ids.Select(id => Ids!.Find(id)!.Value));

    /// <summary>Lists the recorded positions of the nodes that so many devices follow.</summary>
    internal IEnumerable<Position> ListPositions(int devices) =>
        _nodes.Take(devices).SelectMany(node => node, (_, waypoint) => waypoint.Position);

    /// <summary>Returns the mean share of a run that lies between a device's first and last record.</summary>
    internal double MeasureRecordedShare(int devices, double offsetSeconds, double runSeconds)
    {
        double Locate(Waypoint at) => Math.Clamp((at.Seconds - _startSeconds - offsetSeconds) / runSeconds, 0, 1);
        return _nodes.Take(devices).Average(node => Locate(node[^1]) - Locate(node[0]));
    }
}
