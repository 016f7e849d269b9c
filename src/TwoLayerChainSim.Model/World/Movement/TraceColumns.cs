namespace TwoLayerChainSim.Model.World;

/// <summary>Where a table has the time, id and position of one kind of node: SUMO writes vehicles and persons side by side.</summary>
internal sealed record TraceColumns(int Time, int Id, int X, int Y)
{
    private static readonly string[] Movers = ["node", "vehicle", "veh", "device", "person", "user", "car", "taxi", "track"];

    /// <summary>Things with ids that do not move.</summary>
    private static readonly string[] Fixtures = ["lane", "edge", "road", "link", "cell", "frame", "row", "record"];

    /// <summary>The kinds of nodes in a row of headings; none if it is another row.</summary>
    /// <param name="place">File and line.</param>
    /// <exception cref="TraceException">Several columns could name the node.</exception>
    public static TraceColumns[] Find(ColumnHeading[] headings, string place)
    {
        string[] names = [.. headings.Select(heading => heading.Name.ToLowerInvariant().Replace(' ', '_'))];
        var time = Column("", "time", "timestep_time", "timestamp", "t");
        TraceColumns[] places =
        [
            .. from prefix in names.Select(name => name[..(name.LastIndexOf('_') + 1)]).Distinct()
               let x = Column(prefix, "x", "lon", "lng", "longitude")
               let y = Column(prefix, "y", "lat", "latitude")
               where time >= 0 && x >= 0 && y >= 0 && !Fixtures.Contains(prefix.TrimEnd('_'))
               select new TraceColumns(time, prefix.Length == 0 ? -1 : Column(prefix, "id"), x, y),
        ];
        TraceColumns[] kinds = [.. places.Where(kind => kind.Id >= 0)];
        return kinds.Length == 0 && places.Length > 0 && IdOf(names, place) is >= 0 and var id
            ? [places.MinBy(kind => names[kind.X].Contains('_', StringComparison.Ordinal))! with { Id = id }]
            : kinds;

        int Column(string prefix, params string[] known) =>
            known.Select(name => Array.IndexOf(names, prefix + name)).FirstOrDefault(index => index >= 0, -1);
    }

    /// <summary>Beside <c>vehicle_id</c>, a plain <c>id</c> numbers the rows.</summary>
    private static int IdOf(string[] names, string place)
    {
        string[] best =
        [
            .. names.GroupBy(Rank).Where(rank => rank.Key > 0).MaxBy(rank => rank.Key) ?? Enumerable.Empty<string>(),
        ];
        return best.Length > 1
            ? throw new TraceException($"{place}: each of the columns {string.Join(", ", best)} could say who moves; keep one of them")
            : Array.IndexOf(names, best.FirstOrDefault());

        static int Rank(string name) => (name.EndsWith("id", StringComparison.Ordinal) ? name[..^2].TrimEnd('_') : null) switch
        {
            null => Movers.Contains(name) ? 2 : 0,
            "" => 3,
            var owner => Movers.Contains(owner) ? 4 : Fixtures.Contains(owner) ? 0 : 1,
        };
    }
}
