using CsvHelper;

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// A record a line below a line of names, as SUMO writes it to a .csv file and loggers do: time, id, x and y, or <c>vehicle_x</c> and
/// so on. Other columns are passed over.
/// </summary>
internal static class TraceTable
{
    private const int MostTitles = 10;

    /// <summary>Whether a line is one of a table: of names, or with other separators than blanks.</summary>
    public static bool IsRow(string line) =>
        line.AsSpan().IndexOfAny(",;|") >= 0 || (char.IsLetter(line.Trim('"').FirstOrDefault()) && line.Any(char.IsWhiteSpace));

    /// <summary>The waypoints of each node, in the order in which they appear.</summary>
    /// <param name="first">Its first line.</param>
    /// <exception cref="TraceException">The file is something else.</exception>
    public static List<IReadOnlyList<Waypoint>> Read(TextReader text, string fileName, string first)
    {
        using var table = new SpreadsheetText(text);
        using var csv = CsvReader.Create(table, new CsvReaderOptions
        {
            CommentPrefix = '#',
            HasHeader = false,
            Separator = first.AsSpan().IndexOfAny(",;\t|") < 0 ? ' ' : null,
            TrackLineNumbers = true,
            TrimWhitespace = true,
        });
        var (headings, kinds) = FindColumns(csv, fileName);
        var head = Place(csv, fileName);
        var nodes = new OrderedDictionary<(int, string), TraceNode>();
        while (csv.Read())
        {
            if (nodes.Count == 0 && Cell(kinds[0].Id) is null && Cell(kinds[0].X)?.Any(char.IsDigit) == false)
            {
                // A row of units below the names.
                headings = [.. headings.Select(
                    (one, i) => one with { Unit = Cell(i)?.Trim('(', ')', '[', ']').ToLowerInvariant() ?? one.Unit })];
                continue;
            }

            foreach (var (time, id, x, y) in kinds.Where(kind => (Cell(kind.Id) ?? Cell(kind.X)) is not null))
            {
                var place = Place(csv, fileName);
                var key = (id, Cell(id) ?? throw new TraceException($"{place}: {headings[id].Name} is missing; every position needs one"));
                if (!nodes.TryGetValue(key, out var node))
                {
                    nodes.Add(key, node = new() { Units = (Seconds(headings[time]), Metres(headings[x]), Metres(headings[y])) });
                }

                node.Add(place, Numeral(time), Numeral(x), Numeral(y));
            }
        }

        List<IReadOnlyList<Waypoint>> ways = [.. nodes.Values.Select(node => node.Waypoints)];
        return headings[kinds[0].Time] is { Unit: "", Name: var name } && TraceUnits.MayBeDays(ways)
            ? throw new TraceException($"{head}: {name} looks like days, as spreadsheets count them; "
                + $"call the column '{name} (d)' if so, or '{name} (s)' for seconds")
            : ways;

        string? Cell(int index) =>
            !csv.IsEmpty(index) && ColumnHeading.WithPlainSpaces(csv.GetString(index)) is { Length: > 0 } cell ? cell : null;

        // Where cells are not separated by commas, a comma is a decimal sign.
        string? Numeral(int index) => (csv.Separator == ',' ? Cell(index) : Cell(index)?.Replace(',', '.'))?.Replace('\u2212', '-');

        double Seconds(ColumnHeading heading) => heading.Unit is "" or "utc" ? 1
            : heading.Seconds ?? throw Unknown(heading, "ns, us, ms, s, min, h, d");

        double Metres(ColumnHeading heading) => heading.Unit.Length == 0 || heading.IsDegrees ? 1
            : heading.Metres ?? throw Unknown(heading, "mm, cm, m, km, ft, deg");

        TraceException Unknown(ColumnHeading heading, string allowed) =>
            new($"{head}: {heading.Name} has the unknown unit '{heading.Unit}'; allowed: {allowed}");
    }

    /// <summary>Reads up to the row of names; titles may stand above it.</summary>
    private static (ColumnHeading[] Headings, TraceColumns[] Kinds) FindColumns(CsvReader csv, string fileName)
    {
        string[] first = [];
        for (var row = 0; row < MostTitles && csv.Read(); row++)
        {
            var cells = csv.Current.ToArray();
            first = first.Length == 0 ? cells : first;
            ColumnHeading[] headings = [.. cells.Select(ColumnHeading.Of)];
            if (TraceColumns.Find(headings, Place(csv, fileName)) is { Length: > 0 } kinds)
            {
                return (headings, kinds);
            }
        }

        throw new TraceException(
            $"{fileName}:1: the columns are {string.Join(", ", first.Where(name => name.Length > 0))}; needed are time, id, x and y");
    }

    private static string Place(CsvReader csv, string fileName) => FormattableString.Invariant($"{fileName}:{csv.LineNumber}");
}
