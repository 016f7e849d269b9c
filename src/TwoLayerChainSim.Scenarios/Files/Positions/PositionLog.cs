using TwoLayerChainSim.Scenarios.Files.Movement;

namespace TwoLayerChainSim.Scenarios.Files.Positions;

/// <summary>The recognition of a log of positions over time that was given as a list of sites or devices.</summary>
internal static class PositionLog
{
    public const string Advice = "give a log of positions as movement.trace-file";

    private static readonly string[] Movers =
    [
        .. TraceColumns.MovingObjects, "bus", "cab", "truck", "bike", "drone", "uav", "driver", "phone", "ue", "client",
        "participant", "trip", "trajectory", "traj", "plate", "imei", "mac",
    ];

    private static readonly string[] Endings = ["", "id", "no", "number", "name"];

    /// <summary>Finds the first row that gives a moving object, such as a taxi, a second position.</summary>
    /// <param name="except">The name of a kind of object that does not count.</param>
    /// <returns>The row's line and a description; null if there is no such row.</returns>
    public static (int Line, string Problem)? FindSecondPosition(PositionTable list, string except = "")
    {
        var table = list.Table;
        var columns = Movers.Where(mover => mover != except)
            .Select(mover => table.FindColumn([.. Endings.Select(ending => mover + ending)]))
            .OfType<int>();
        foreach (var column in columns)
        {
            var rowById = new Dictionary<string, PositionRow>();
            foreach (var row in list.Rows)
            {
                var id = row.GetCell(column) ?? "";
                if (!Gaps.IsMissing(id) && !rowById.TryAdd(id, row) && rowById[id].Location != row.Location)
                {
                    var mover = $"{UserText.Quote(table.Headings[column])} {UserText.Quote(id)}";
                    return (row.Line, $"{mover} has another position in line {rowById[id].Line}");
                }
            }
        }

        return null;
    }

    /// <summary>Returns the heading of a column that a trace would take as its time; null if there is none.</summary>
    public static string? FindTimeHeading(UserTable table) =>
        table.Headings.FirstOrDefault(heading => TraceColumns.IsTime(ColumnHeading.Parse(heading)));
}
