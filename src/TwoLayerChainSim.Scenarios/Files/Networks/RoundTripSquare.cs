using TwoLayerChainSim.Scenarios.Files.GraphMl;
using TwoLayerChainSim.Scenarios.Files.Latencies;

namespace TwoLayerChainSim.Scenarios.Files.Networks;

/// <summary>The reader of a square of round trips as a network with a link between each two measured places.</summary>
internal static class RoundTripSquare
{
    private const string Key = "rtt_ms";

    /// <summary>Reads a square that names its places in the first row and column; returns null for any other.</summary>
    /// <exception cref="FormatException">The square is invalid or too large.</exception>
    public static GraphMlDocument? Read(TableSource source)
    {
        if (UserTable.ListReadings(source).FirstOrDefault(IsSquare) is not { } square)
        {
            return null;
        }

        var (table, line) = (Parse(source), square.FirstRow.Line);
        var places = table.Places;
        GraphMlEdge[] edges =
        [
            .. from origin in Enumerable.Range(0, places.Length)
               from end in Enumerable.Range(0, places.Length)
               let roundTrip = table.GetRoundTripMs(origin, end)
               where origin != end && roundTrip is not null
               let text = FormattableString.Invariant($"{roundTrip:0.######}")
               let data = new Dictionary<string, string> { [Key] = text }
               select new GraphMlEdge(places[origin], places[end], data, line) { IsDirected = true },
        ];
        return new GraphMlDocument
        {
            FileName = source.Path,
            Line = line,
            IsTable = true,
            Keys = [new GraphMlKey(Key, "edge", Key, "string", Default: null)],
            Nodes = [.. places.Select(place => new GraphMlNode(place, new Dictionary<string, string>(), line))],
            Edges = [.. edges],
            Warnings =
            [
                $"{square.Location}: read this square as round trips, in ms unless it names a unit; for rates, list "
                    + "the links with the columns from, to and 'rate (Mbit/s)'",
                .. table.Report.Warnings.Select(warning => $"{source.Path}:{warning}"),
            ],
        };
    }

    /// <summary>Returns true if the headings after the corner are the names with which the first rows begin.</summary>
    private static bool IsSquare(UserTable table)
    {
        var places = table.FirstRow.Cells.Skip(1).Where(cell => cell.Length > 0).ToHashSet();
        bool IsRowOfPlace(TableRow row) =>
            places.Contains(row[0]) && row.Cells.Skip(1).All(cell => Gaps.IsMissing(cell) || cell.Any(char.IsDigit));
        return table.HasHeadings && places.Count > 1 && places.Any(place => place.Any(char.IsLetter))
            && table.Sample.Count >= Math.Min(places.Count, UserTable.SampleSize) && table.Sample.All(IsRowOfPlace)
            && table.Sample.DistinctBy(row => row[0]).Count() == table.Sample.Count;
    }

    private static LatencyTable Parse(TableSource source)
    {
        using var text = source.Open();
        try
        {
            var table = LatencyTable.Read(text.ReadToEnd());
            return (long)table.Places.Length * (table.Places.Length - 1) <= LinkTable.MaximumLinks
                ? table
                : throw LatencyError.Expected(1, "at most 316 places; give a larger square as backbone.round-trips");
        }
        catch (FormatException exception)
        {
            // The message begins with a line number.
            throw new FormatException($"{source.Path}:{exception.Message}", exception);
        }
    }
}
