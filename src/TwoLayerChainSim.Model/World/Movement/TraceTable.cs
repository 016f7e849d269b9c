using CsvHelper;

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// The reader for movement traces in CSV-like tables: a header, then one record per line with time, id, x and y.
/// Headings may have a prefix, like SUMO's <c>vehicle_x</c>. Other columns are ignored.
/// </summary>
internal static class TraceTable
{
    private const int MaximumTitleRows = 10;

    /// <summary>Returns true if a line looks like a table row: it has a separator, or is a list of names.</summary>
    public static bool IsRow(string line) =>
        line.AsSpan().IndexOfAny(",;|") >= 0
            || (char.IsLetter(line.Trim('"').FirstOrDefault()) && line.Any(char.IsWhiteSpace));

    /// <summary>Returns the waypoints of each node, in order of first appearance.</summary>
    /// <param name="first">The first line with content, from which the separator is inferred.</param>
    /// <exception cref="TraceException">The table is invalid.</exception>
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
        var headerLocation = FormatLocation(csv, fileName);
        var nodes = new OrderedDictionary<(int, string), TraceNode>();
        while (csv.Read())
        {
            if (nodes.Count == 0 && ReadCell(kinds[0].Id) is null && ReadCell(kinds[0].X)?.Any(char.IsDigit) == false)
            {
                // A row of units below the names.
                headings = [.. headings.Select(
                    (one, i) =>
                        one with { Unit = ReadCell(i)?.Trim('(', ')', '[', ']').ToLowerInvariant() ?? one.Unit })];
                continue;
            }

            // A row may hold a record for each kind of node, such as vehicles and persons.
            foreach (var (time, id, x, y) in kinds.Where(kind => (ReadCell(kind.Id) ?? ReadCell(kind.X)) is not null))
            {
                var location = FormatLocation(csv, fileName);
                var key = (id, ReadCell(id)
                    ?? throw new TraceException(
                        $"{location}: {headings[id].Name} is missing; every position needs one"));
                if (!nodes.TryGetValue(key, out var node))
                {
                    node = new TraceNode
                    {
                        Units = (Seconds(headings[time]), Metres(headings[x]), Metres(headings[y])),
                    };
                    nodes.Add(key, node);
                }

                node.Add(location, ReadNumberText(time), ReadNumberText(x), ReadNumberText(y));
            }
        }

        List<IReadOnlyList<Waypoint>> paths = [.. nodes.Values.Select(node => node.Waypoints)];
        return headings[kinds[0].Time] is { Unit: "", Name: var name } && TraceUnits.MayBeDays(paths)
            ? throw new TraceException($"{headerLocation}: {name} looks like days, as spreadsheets count them; "
                + $"call the column '{name} (d)' if so, or '{name} (s)' for seconds")
            : paths;

        string? ReadCell(int index) =>
            !csv.IsEmpty(index) && ColumnHeading.NormaliseSpaces(csv.GetString(index)) is { Length: > 0 } cell
                ? cell
                : null;

        // Unless commas separate the cells, a comma is a decimal separator. U+2212 is the typographic minus.
        string? ReadNumberText(int index) =>
            (csv.Separator == ',' ? ReadCell(index) : ReadCell(index)?.Replace(',', '.'))?.Replace('\u2212', '-');

        double Seconds(ColumnHeading heading) => heading.Unit is "" or "utc" ? 1
            : heading.Seconds ?? throw UnknownUnitError(heading, "ns, us, ms, s, min, h, d");

        double Metres(ColumnHeading heading) => heading.Unit.Length == 0 || heading.IsDegrees ? 1
            : heading.Metres ?? throw UnknownUnitError(heading, "mm, cm, m, km, ft, deg");

        TraceException UnknownUnitError(ColumnHeading heading, string allowed) =>
            new($"{headerLocation}: {heading.Name} has the unknown unit '{heading.Unit}'; allowed: {allowed}");
    }

    /// <summary>Reads up to and including the header row, skipping titles above it.</summary>
    private static (ColumnHeading[] Headings, TraceColumns[] Kinds) FindColumns(CsvReader csv, string fileName)
    {
        string[] first = [];
        for (var row = 0; row < MaximumTitleRows && csv.Read(); row++)
        {
            var cells = csv.Current.ToArray();
            first = first.Length == 0 ? cells : first;
            ColumnHeading[] headings = [.. cells.Select(ColumnHeading.Parse)];
            if (TraceColumns.Find(headings, FormatLocation(csv, fileName)) is { Length: > 0 } kinds)
            {
                return (headings, kinds);
            }
        }

        throw new TraceException(
            $"{fileName}:1: the columns are {string.Join(", ", first.Where(name => name.Length > 0))}; needed are "
                + $"time, id, x and y");
    }

    private static string FormatLocation(CsvReader csv, string fileName) =>
        FormattableString.Invariant($"{fileName}:{csv.LineNumber}");
}
