namespace TwoLayerChainSim.Model.World;

/// <summary>
/// The projection of backbone nodes onto a plane, so that radio distances and link delays come from one map.
/// </summary>
public static class SiteLayout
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
        GeoLocation[] known = [.. graph.Nodes.Select(node => node.Location).OfType<GeoLocation>()];

        // The centre is the medoid of a sample of at most 100 nodes.
        GeoLocation[] sample = [.. known.Where((_, i) => i % (1 + (known.Length / 100)) == 0)];
        var centre = sample.MinBy(one => sample.Sum(one.DistanceMetres));
        return [.. graph.Nodes.Select(node => node.Location is { } at ? ProjectLocation(centre, at) : (Position?)null)];
    }

    /// <summary>
    /// Creates a cell at each given node. Cells that share a position form a hexagonal grid around it.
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
                var earlierCellsHere = nodes.Take(cell).Count(earlier => positions[earlier] == at);
                var offset = HexagonalGrid.Centre(earlierCellsHere, cellRadiusMetres);
                return new Cell(cell, new Position(at.XMetres + offset.XMetres, at.YMetres + offset.YMetres), node);
            }),
        ];
    }

    /// <summary>
    /// Orders the nodes so that regions stay together, by recursively halving each region across its longer side.
    /// </summary>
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
        var north = (Math.Cos(fromLatitude) * Math.Sin(toLatitude))
            - (Math.Sin(fromLatitude) * Math.Cos(toLatitude) * Math.Cos(longitudeDifference));
        var east = Math.Sin(longitudeDifference) * Math.Cos(toLatitude);
        return default(Position).Towards(centre.DistanceMetres(at), Math.Atan2(north, east));
    }
}
