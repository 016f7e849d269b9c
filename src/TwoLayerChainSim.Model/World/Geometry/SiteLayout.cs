namespace TwoLayerChainSim.Model.World.Geometry;

/// <summary>
/// The projection of the backbone nodes' geographic positions onto a plane, so that radio distances and link delays
/// come from one map.
/// </summary>
internal static class SiteLayout
{
    /// <summary>Returns true if every node that can host a MEC node has a geographic position.</summary>
    public static bool HasPositions(BackboneGraph graph) =>
        graph.Places.All(node => graph.Nodes[node].Location is not null);

    /// <summary>
    /// Returns each node's position in an azimuthal equidistant projection around a central node; null where unknown.
    /// </summary>
    /// <param name="graph">A graph for which <see cref="HasPositions"/> is true.</param>
    public static ImmutableArray<Position?> Project(BackboneGraph graph)
    {
        var project = CreateProjection(graph);
        return [.. graph.Nodes.Select(node => node.Location is { } at ? project(at) : (Position?)null)];
    }

    /// <summary>Returns the function that places any location on the map of <see cref="Project"/>.</summary>
    internal static Func<GeoLocation, Position> CreateProjection(BackboneGraph graph)
    {
        GeoLocation[] known = [.. graph.Nodes.Select(node => node.Location).OfType<GeoLocation>()];

        // The centre is the medoid of an evenly spaced sample of at most 100 nodes: the one with the smallest sum of
        // distances to the others.
        var stride = 1 + (known.Length / 100);
        GeoLocation[] sample = [.. known.Where((_, i) => i % stride == 0)];
        var centre = sample.MinBy(candidate => sample.Sum(other => candidate.DistanceMetres(other)));
        return location => ProjectLocation(centre, location);
    }

    /// <summary>
    /// Creates a radio cell at each given backbone node. Cells that would have the same position are spread over a
    /// hexagonal grid around it.
    /// </summary>
    internal static ImmutableArray<Cell> CreateCells(
        BackboneGraph graph, ImmutableArray<int> nodes, double cellRadiusMetres)
    {
        var positions = Project(graph);
        return
        [
            .. nodes.Select((node, cell) =>
            {
                var at = positions[node]!.Value;

                // The first cell at a position gets the centre of the grid, and each later one the next hexagon.
                var earlierCellsHere = nodes.Take(cell).Count(earlier => positions[earlier] == at);
                var offset = HexagonalGrid.Centre(earlierCellsHere, cellRadiusMetres);
                return new Cell(cell, new Position(at.XMetres + offset.XMetres, at.YMetres + offset.YMetres), node);
            }),
        ];
    }

    /// <summary>
    /// Orders the places so that geographically close ones are close in the list. Evenly spaced items of the list are
    /// therefore spread over the map.
    /// </summary>
    /// <remarks>
    /// It splits the places into two halves along the longer side of their bounding box, and then splits each half in
    /// the same way.
    /// </remarks>
    internal static int[] OrderByRegion(BackboneGraph graph)
    {
        var positions = Project(graph);
        return Bisect([.. graph.Places]);

        int[] Bisect(int[] nodes)
        {
            if (nodes.Length < 2)
            {
                return nodes;
            }

            Func<int, double>[] axes = [node => positions[node]!.Value.XMetres, node => positions[node]!.Value.YMetres];
            var longerAxis = axes.MaxBy(axis => nodes.Max(axis) - nodes.Min(axis))!;
            int[] sorted = [.. nodes.OrderBy(longerAxis)];
            return [.. Bisect(sorted[..(sorted.Length / 2)]), .. Bisect(sorted[(sorted.Length / 2)..])];
        }
    }

    /// <summary>
    /// Projects a location so that its great-circle distance and bearing from the centre are preserved.
    /// </summary>
    private static Position ProjectLocation(GeoLocation centre, GeoLocation at)
    {
        var fromLatitude = double.DegreesToRadians(centre.LatitudeDegrees);
        var toLatitude = double.DegreesToRadians(at.LatitudeDegrees);
        var longitudeDifference = double.DegreesToRadians(at.LongitudeDegrees - centre.LongitudeDegrees);

        // The components of the direction in which the great circle leaves the centre.
        var north = (Math.Cos(fromLatitude) * Math.Sin(toLatitude))
            - (Math.Sin(fromLatitude) * Math.Cos(toLatitude) * Math.Cos(longitudeDifference));
        var east = Math.Sin(longitudeDifference) * Math.Cos(toLatitude);
        var origin = default(Position);
        return origin.Towards(centre.DistanceMetres(at), angleRadians: Math.Atan2(north, east));
    }
}
