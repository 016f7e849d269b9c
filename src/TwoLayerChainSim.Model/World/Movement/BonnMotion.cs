namespace TwoLayerChainSim.Model.World;

/// <summary>
/// The reader for the native trace format of the mobility generator BonnMotion: one line of waypoints per node, <c>t x
/// y t x y ...</c>. After a <c>#3D</c> comment, each waypoint also has a height, which is ignored.
/// </summary>
internal static class BonnMotion
{
    /// <summary>Returns the waypoints of each node. Empty lines and # comments are skipped.</summary>
    /// <exception cref="TraceException">A line is invalid.</exception>
    public static List<IReadOnlyList<Waypoint>> Read(TextReader text, string fileName)
    {
        var lines = new List<(string FileAndLine, string[] Numbers)>();
        var hasHeights = false;
        for (var line = 1; text.ReadLine() is { } content; line++)
        {
            var numbers = content.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
            if (numbers.Length > 0 && numbers[0].StartsWith('#'))
            {
                hasHeights |= content.Replace(" ", "", StringComparison.Ordinal)
                    .StartsWith("#3D", StringComparison.OrdinalIgnoreCase);
            }
            else if (numbers.Length > 0)
            {
                lines.Add((FormattableString.Invariant($"{fileName}:{line}"), numbers));
            }
        }

        RejectLog(lines);
        var numbersPerWaypoint = hasHeights ? 4 : 3;
        return [.. lines.Select(line => ParseNode(line.FileAndLine, line.Numbers, numbersPerWaypoint).Waypoints)];
    }

    private static TraceNode ParseNode(string fileAndLine, string[] numbers, int numbersPerWaypoint)
    {
        var node = new TraceNode();
        foreach (var waypoint in numbers.Chunk(numbersPerWaypoint))
        {
            node.Add(fileAndLine, waypoint[0], waypoint.ElementAtOrDefault(1), waypoint.ElementAtOrDefault(2));
        }

        return node;
    }

    /// <summary>Rejects a log with one record per line, which would be misread as many stationary nodes.</summary>
    private static void RejectLog(List<(string FileAndLine, string[] Numbers)> lines)
    {
        if (lines.Count > 1
            && lines.TrueForAll(line => line.Numbers.Length is 3 or 4 or 5)
            && lines.DistinctBy(line => line.Numbers[0]).Skip(1).Any())
        {
            throw new TraceException(
                $"{lines[1].FileAndLine}: each line has one record, and their times differ; in a file of "
                    + $"BonnMotion a line "
                    + "is all that a node does (time x y time x y ...). Write the names of the columns above a log: "
                    + "time,id,x,y");
        }
    }
}
