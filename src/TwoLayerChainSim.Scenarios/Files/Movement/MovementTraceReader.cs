using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Scenarios.Files.Movement;

/// <summary>
/// The error for an invalid movement trace. The message names the file, the line and the allowed input.
/// </summary>
internal sealed class TraceException(string message) : Exception(message);

/// <summary>Tells the format of a movement trace, and reads it.</summary>
internal static class MovementTraceReader
{
    /// <summary>
    /// Reads a plain or gzipped trace: the XML floating car data (FCD) of the traffic simulator SUMO, a CSV table,
    /// trajectories of the data set GeoLife, or the native format of the mobility generator BonnMotion. The first line
    /// with content tells the format.
    /// </summary>
    /// <exception cref="TraceException">The file has another format or is invalid.</exception>
    public static MovementTrace ReadFile(
        string path, Func<GeoLocation, Position>? map = null, ColumnNames? names = null)
    {
        var first = InputFile.Read(path, content => ReadFirstContentLine(new StreamReader(content)));
        var (nodes, report, ids) = InputFile.Read(path, content =>
        {
            using var text = new StreamReader(content);
            if (first.StartsWith('<'))
            {
                return SumoFcd.Read(text, path);
            }

            if (GeoLifeTrack.IsTitle(first))
            {
                return GeoLifeTrack.Read(text, path);
            }

            if (TraceTable.IsRow(first))
            {
                return TableSource.Read(path, names, TraceTable.Read, maximumBytes: long.MaxValue);
            }

            // BonnMotion files begin with a number. An empty file also takes this branch and is rejected later, because
            // it has no nodes.
            if (first.Length == 0 || first[0] is '-' or '.' || char.IsAsciiDigit(first[0]))
            {
                return new RecordedPaths(BonnMotion.Read(text, path), new ReadReport(path));
            }

            throw new TraceException(
                $"{path}: the file begins with '{first[..Math.Min(first.Length, 40)]}'; allowed are the FCD "
                + "output of SUMO, the native format of BonnMotion (.movements), GeoLife (.plt), and a table with the "
                + "columns time, id, x and y");
        });
        return nodes.Count > 0
            ? new(nodes, map, ids) { Report = report }
            : throw new TraceException($"{path}: the trace contains no nodes");
    }

    /// <summary>Returns the first line that is neither blank nor a comment; empty if there is none.</summary>
    private static string ReadFirstContentLine(StreamReader text)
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
