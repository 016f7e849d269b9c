namespace TwoLayerChainSim.Model.World;

/// <summary>A file with movements that cannot be used. The message names the file, the line and what is allowed.</summary>
public sealed class TraceException(string message) : Exception(message);

/// <summary>Recorded ways of nodes: vehicles, persons, simulated hosts.</summary>
public sealed class MovementTrace
{
    private readonly ImmutableArray<ImmutableArray<Waypoint>> _nodes;
    private readonly Position _centre;
    private readonly double _start;

    /// <summary>
    /// A trace, whose clock begins with its first record. Devices follow the nodes that it follows longest; of equal ones, the first.
    /// </summary>
    /// <param name="nodes">The waypoints of each node in order of time, at least one.</param>
    internal MovementTrace(IReadOnlyList<IReadOnlyList<Waypoint>> nodes)
    {
        IsInDegrees = TraceUnits.AreDegrees(nodes);
        nodes = IsInDegrees ? TraceUnits.ToMetres(nodes) : nodes;
        _start = nodes.Min(node => node[0].Seconds);
        _nodes = [.. nodes.OrderByDescending(node => node[^1].Seconds - node[0].Seconds).Select(node => node.ToImmutableArray())];
        Position[] places = [.. _nodes.SelectMany(node => node).Select(waypoint => waypoint.Position)];
        var (west, south) = (places.Min(place => place.XMetres), places.Min(place => place.YMetres));
        (WidthMetres, HeightMetres) = (places.Max(place => place.XMetres) - west, places.Max(place => place.YMetres) - south);
        _centre = new(west + (WidthMetres / 2), south + (HeightMetres / 2));
    }

    /// <summary>Number of nodes.</summary>
    public int Nodes => _nodes.Length;

    /// <summary>True where the file gives latitudes and longitudes.</summary>
    public bool IsInDegrees { get; }

    /// <summary>From the westernmost to the easternmost waypoint.</summary>
    public double WidthMetres { get; }

    /// <summary>From the southernmost to the northernmost waypoint.</summary>
    public double HeightMetres { get; }

    /// <summary>Reads a file, plain or packed by gzip: SUMO FCD output when it is XML, a table, or else BonnMotion.</summary>
    /// <exception cref="TraceException">It is something else.</exception>
    public static MovementTrace ReadFile(string path)
    {
        var first = InputFile.Read(path, content => FirstLine(new StreamReader(content)));
        var nodes = InputFile.Read(path, content =>
        {
            using var text = new StreamReader(content);
            return first.StartsWith('<') ? SumoFcd.Read(text, path)
                : TraceTable.IsRow(first) ? TraceTable.Read(text, path, first)
                : first.Length == 0 || first[0] is '-' or '.' || char.IsAsciiDigit(first[0]) ? BonnMotion.Read(text, path)
                : throw new TraceException($"{path}: the file begins with '{first[..Math.Min(first.Length, 40)]}'; allowed are the FCD "
                    + "output of SUMO, the native format of BonnMotion (.movements), and a table with the columns time, id, x and y");
        });
        return nodes.Count > 0 ? new(nodes) : throw new TraceException($"{path}: the trace contains no nodes");
    }

    /// <summary>When the first of some devices leaves its place.</summary>
    /// <param name="devices">Number of devices, at most that of the nodes.</param>
    /// <param name="offsetSeconds">Time after the first record at which the clock begins.</param>
    /// <returns>Seconds on that clock; null when none ever does from then on.</returns>
    public double? FirstMovementSeconds(int devices, double offsetSeconds) => _nodes.Take(devices)
        .SelectMany(node => node.Zip(node.Skip(1)))
        .Where(leg => leg.First.Position != leg.Second.Position && leg.Second.Seconds - _start > offsetSeconds)
        .Select(leg => (double?)Math.Max(0, leg.First.Seconds - _start - offsetSeconds))
        .Min();

    /// <summary>The way of a device: that of the node with its number, the middle of the trace in the middle of the area.</summary>
    /// <param name="node">From 0.</param>
    /// <param name="offsetSeconds">Time after the first record of the trace at which the run begins.</param>
    internal IEnumerable<Waypoint> Walk(int node, Area area, double offsetSeconds = 0) => _nodes[node].Select(waypoint => waypoint with
    {
        Seconds = waypoint.Seconds - _start - offsetSeconds,
        Position = new(
            waypoint.Position.XMetres - _centre.XMetres + area.Centre.XMetres,
            waypoint.Position.YMetres - _centre.YMetres + area.Centre.YMetres),
    });

    /// <summary>The first line with something else than a comment; a file with comments only is one of BonnMotion.</summary>
    private static string FirstLine(StreamReader text)
    {
        while (text.ReadLine() is { } line)
        {
            if (line.Trim() is { Length: > 0 } content && !content.StartsWith('#'))
            {
                return content;
            }
        }

        return "";
    }
}
