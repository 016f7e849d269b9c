namespace TwoLayerChainSim.Model.World;

/// <summary>Lays out the nodes of a network on a plane, so that radio distances and link delays come from one map.</summary>
public static class SiteLayout
{
    /// <summary>Whether every place of the network has a position on the Earth.</summary>
    public static bool HasPositions(BackboneGraph graph) => graph.Places.All(node => graph.Nodes[node].Location is not null);

    /// <summary>Where each node lies, seen from the most central one (azimuthal equidistant projection); null where unknown.</summary>
    /// <param name="graph">A network that <see cref="HasPositions"/>.</param>
    public static ImmutableArray<Position?> Project(BackboneGraph graph)
    {
        GeoLocation[] known = [.. graph.Nodes.Select(node => node.Location).OfType<GeoLocation>()];
        GeoLocation[] sample = [.. known.Where((_, i) => i % (1 + (known.Length / 100)) == 0)];
        var centre = sample.MinBy(one => sample.Sum(one.DistanceMetres));
        return [.. graph.Nodes.Select(node => node.Location is { } at ? SeenFrom(centre, at) : (Position?)null)];
    }

    /// <summary>A cell at each given node. Cells at the same position tile the ground around it.</summary>
    internal static ImmutableArray<Cell> Cells(BackboneGraph graph, ImmutableArray<int> nodes, double cellRadiusMetres)
    {
        var positions = Project(graph);
        return
        [
            .. nodes.Select((node, cell) =>
            {
                var at = positions[node]!.Value;
                var offset = HexagonalGrid.Centre(nodes.Take(cell).Count(earlier => positions[earlier] == at), cellRadiusMetres);
                return new Cell(cell, new(at.XMetres + offset.XMetres, at.YMetres + offset.YMetres), node);
            }),
        ];
    }

    /// <summary>The places in an order that keeps regions together: each region is halved across its longer side.</summary>
    internal static int[] ByRegion(BackboneGraph graph)
    {
        var positions = Project(graph);
        return Ordered([.. graph.Places]);

        int[] Ordered(int[] nodes)
        {
            if (nodes.Length < 2)
            {
                return nodes;
            }

            Func<int, double>[] axes = [node => positions[node]!.Value.XMetres, node => positions[node]!.Value.YMetres];
            int[] sorted = [.. nodes.OrderBy(axes.MaxBy(axis => nodes.Max(axis) - nodes.Min(axis))!)];
            return [.. Ordered(sorted[..(sorted.Length / 2)]), .. Ordered(sorted[(sorted.Length / 2)..])];
        }
    }

    private static Position SeenFrom(GeoLocation centre, GeoLocation at)
    {
        var (from, to) = (double.DegreesToRadians(centre.LatitudeDegrees), double.DegreesToRadians(at.LatitudeDegrees));
        var across = double.DegreesToRadians(at.LongitudeDegrees - centre.LongitudeDegrees);
        var north = (Math.Cos(from) * Math.Sin(to)) - (Math.Sin(from) * Math.Cos(to) * Math.Cos(across));
        return default(Position).Towards(centre.DistanceMetres(at), Math.Atan2(north, Math.Sin(across) * Math.Cos(to)));
    }
}
