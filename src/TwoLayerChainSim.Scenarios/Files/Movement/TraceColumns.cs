namespace TwoLayerChainSim.Scenarios.Files.Movement;

/// <summary>
/// The column indices of time, id and position for one kind of node in a CSV table of positions over time. A table may
/// have several kinds: the traffic simulator SUMO writes <c>vehicle_x</c> and <c>person_x</c> side by side.
/// </summary>
internal sealed record TraceColumns(int Time, int Id, int X, int Y)
{
    public static readonly ImmutableArray<string> MovingObjects =
        ["node", "vehicle", "veh", "device", "person", "user", "car", "taxi", "track"];

    /// <summary>Names of objects that have ids but do not move.</summary>
    private static readonly string[] FixedObjects = ["lane", "edge", "road", "link", "cell", "frame", "row", "record"];

    /// <summary>The names of the column of times, best first.</summary>
    private static readonly string[] TimeNames =
    [
        "time", "timestep_time", "timestamp", "datetime", "date_time", "t", "time_stamp", "tracked_at", "recorded_at",
        "gps_time", "unix_time", "time_utc", "ts",
    ];

    private static readonly string[] LongitudeNames = ["lon", "lng", "longitude", "long"];
    private static readonly string[] XNames = ["x", .. LongitudeNames];
    private static readonly string[] YNames = ["y", "lat", "latitude"];

    /// <summary>Returns the columns of each kind of node; empty if the row is not a header.</summary>
    /// <param name="fileAndLine">The row's location, with which error messages begin.</param>
    /// <exception cref="TraceException">Several columns could be the node id.</exception>
    public static TraceColumns[] Find(ColumnHeading[] headings, string fileAndLine)
    {
        string[] names = [.. headings.Select(Normalise)];
        var time = FindColumn(prefix: "", TimeNames);

        // Each prefix, such as "vehicle_" or none, with an x and a y column is a candidate. Index -1 means missing.
        TraceColumns[] candidates =
        [
            .. from prefix in names.Select(name => name[..(name.LastIndexOf('_') + 1)]).Distinct()
               let x = FindColumn(prefix, XNames)
               let y = FindColumn(prefix, YNames)
               where time >= 0 && x >= 0 && y >= 0 && !FixedObjects.Contains(prefix.TrimEnd('_'))
               let ownId = prefix.Length == 0 ? -1 : FindColumn(prefix, "id") // A plain "id" is considered below.
               select new TraceColumns(time, ownId, x, y),
        ];
        TraceColumns[] kinds = [.. candidates.Where(kind => kind.Id >= 0)];
        if (kinds.Length > 0 || candidates.Length == 0)
        {
            return kinds;
        }

        // No candidate has its own id column. Use the best id of the table, preferably with unprefixed coordinates.
        var id = FindIdColumn(names, fileAndLine);
        var preferred = Array.Find(candidates, kind => !names[kind.X].Contains('_', StringComparison.Ordinal))
            ?? candidates[0];
        return id >= 0 ? [preferred with { Id = id }] : [];

        // Returns the index of the first of the known names that occurs with the prefix; -1 if none does.
        int FindColumn(string prefix, params string[] known) =>
            known.Select(name => Array.IndexOf(names, prefix + name)).FirstOrDefault(index => index >= 0, -1);
    }

    /// <summary>Returns true if the heading of an x column names a longitude, such as <c>taxi_lon</c>.</summary>
    public static bool IsLongitude(ColumnHeading heading) => LongitudeNames.Contains(GetLastWord(heading));

    public static bool IsTime(ColumnHeading heading) => TimeNames.Contains(Normalise(heading));

    /// <summary>Lists those of time, id, x and y that no heading names.</summary>
    public static string[] ListMissing(ColumnHeading[] headings)
    {
        (string Name, bool IsPresent)[] needed =
        [
            ("time", headings.Any(IsTime)),
            ("id", headings.Any(heading => Rank(Normalise(heading)) > 0)),
            ("x (or lon)", headings.Any(heading => XNames.Contains(GetLastWord(heading)))),
            ("y (or lat)", headings.Any(heading => YNames.Contains(GetLastWord(heading)))),
        ];
        return [.. needed.Where(column => !column.IsPresent).Select(column => column.Name)];
    }

    private static string Normalise(ColumnHeading heading) => heading.Name.ToLowerInvariant().Replace(' ', '_');

    private static string GetLastWord(ColumnHeading heading) => Normalise(heading).Split('_')[^1];

    /// <summary>Returns the index of the column most likely to identify the node; -1 if there is none.</summary>
    private static int FindIdColumn(string[] names, string fileAndLine)
    {
        var bestRankGroup = names.GroupBy(Rank).Where(group => group.Key > 0).MaxBy(group => group.Key);
        string[] best = bestRankGroup?.ToArray() ?? [];

        // Two equally good columns are an error: either could identify the moving object.
        return best.Length > 1
            ? throw new TraceException(
                $"{fileAndLine}: each of the columns {string.Join(", ", best)} could say who moves; keep one of them")
            : Array.IndexOf(names, best.FirstOrDefault());
    }

    /// <summary>
    /// Rates a column as the id of the node: vehicle_id (4), id (3), vehicle (2), any other name that ends in id (1). A
    /// rank of 0, as for lane_id, rules a column out.
    /// </summary>
    /// <remarks>A plain id is worse than vehicle_id, because in a table with both it only numbers the rows.</remarks>
    private static int Rank(string name)
    {
        if (!name.EndsWith("id", StringComparison.Ordinal))
        {
            return MovingObjects.Contains(name) ? 2 : 0;
        }

        return name[..^2].TrimEnd('_') switch
        {
            "" => 3,
            var owner when MovingObjects.Contains(owner) => 4,
            var owner when FixedObjects.Contains(owner) => 0,
            _ => 1,
        };
    }
}
