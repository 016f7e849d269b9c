using TwoLayerChainSim.Model.World.Movement;

namespace TwoLayerChainSim.Scenarios.Files.Movement;

/// <summary>
/// The reader for the native trace format of the mobility generator BonnMotion. Each line is the path of one moving
/// node, such as a person: <c>time x y time x y ...</c>. In a file with a <c>#3D</c> comment, each waypoint also has a
/// height, which is ignored.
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

        ThrowIfPositionLog(lines);
        var numbersPerWaypoint = hasHeights ? 4 : 3;
        return [.. lines.Select(line => ParseNode(line.FileAndLine, line.Numbers, numbersPerWaypoint).GetWaypoints())];
    }

    private static TraceNode ParseNode(string fileAndLine, string[] numbers, int numbersPerWaypoint)
    {
        var node = new TraceNode();
        foreach (var waypoint in numbers.Chunk(numbersPerWaypoint))
        {
            // An incomplete last waypoint passes null, for which Add reports the missing coordinate.
            node.Add(
                fileAndLine, time: waypoint[0], x: waypoint.ElementAtOrDefault(1), y: waypoint.ElementAtOrDefault(2));
        }

        return node;
    }

    /// <summary>
    /// Throws if the file is a position log without a header. Such a log has one position per line, so it would be
    /// misread as many nodes that never move. Its lines have 3 to 5 numbers (time, x, y, perhaps id and height), and
    /// their times differ.
    /// </summary>
    private static void ThrowIfPositionLog(List<(string FileAndLine, string[] Numbers)> lines)
    {
        var hasOnePositionPerLine = lines.TrueForAll(line => line.Numbers.Length is 3 or 4 or 5);
        var timesDiffer = lines.DistinctBy(line => line.Numbers[0]).Skip(1).Any();
        if (hasOnePositionPerLine && timesDiffer)
        {
            throw new TraceException(
                $"{lines[1].FileAndLine}: each line has one record, and their times differ; in a file of BonnMotion a "
                    + "line is all that a node does (time x y time x y ...). "
                    + "Write the names of the columns above a log: time,id,x,y");
        }
    }
}
