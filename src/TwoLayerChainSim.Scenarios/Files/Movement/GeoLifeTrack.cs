using TwoLayerChainSim.Model.World.Movement;

namespace TwoLayerChainSim.Scenarios.Files.Movement;

/// <summary>
/// The reader for the trajectories of the GPS data set GeoLife (<c>.plt</c>). Six lines of header precede rows of
/// latitude, longitude, 0, altitude, day number, date and time.
/// </summary>
/// <remarks>
/// A file has one trajectory, so several files may be concatenated. Each trajectory becomes a node. They were recorded
/// on different days, and are therefore shifted to begin together.
/// </remarks>
internal static class GeoLifeTrack
{
    private const string Title = "Geolife trajectory";
    private const int HeaderLines = 6;

    public static bool IsTitle(string line) =>
        line.TrimStart('\uFEFF', '"').StartsWith(Title, StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns the waypoints of each trajectory.</summary>
    /// <exception cref="TraceException">A row is invalid.</exception>
    public static RecordedPaths Read(TextReader text, string fileName)
    {
        var nodes = new List<TraceNode>();
        var skipped = new RowTally(RowTally.NoPosition);
        var firstRowLine = int.MaxValue;
        for (var line = 1; text.ReadLine()?.Trim() is { } content; line++)
        {
            if (IsTitle(content))
            {
                nodes.Add(new TraceNode { LostFixes = skipped });
                firstRowLine = line + HeaderLines;
            }
            else if (line >= firstRowLine && content.Length > 0)
            {
                var location = FormattableString.Invariant($"{fileName}:{line}");
                if (content.Split(',') is not [var latitude, var longitude, _, _, _, var date, var time])
                {
                    throw new TraceException(
                        $"{location}: found '{UserText.Quote(content)}'; a row of GeoLife has latitude, longitude, 0, "
                        + "altitude, day number, date and time");
                }

                nodes[^1].Add(location, $"{date} {time}", x: longitude, y: latitude);
            }
        }

        var paths = nodes.Select(node => node.GetWaypoints()).Where(path => path.Count > 0);
        var report = new ReadReport(fileName).AddWarning(skipped.Warning).AddWarning(TraceNode.FindRangeWarning(nodes));
        return new([.. paths.Select(BeginAtZero)], report);
    }

    private static List<Waypoint> BeginAtZero(List<Waypoint> path) =>
        path.ConvertAll(waypoint => waypoint with { Seconds = waypoint.Seconds - path[0].Seconds });
}
