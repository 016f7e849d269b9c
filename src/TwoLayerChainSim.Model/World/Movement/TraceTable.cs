using CsvHelper;

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// The reader for movement traces in CSV-like tables: a header, then one position per line with time, id, x and y.
/// Other columns are reported as ignored.
/// </summary>
/// <remarks>
/// Headings may have a prefix, like <c>vehicle_x</c> and <c>person_x</c> of the traffic simulator SUMO. Each prefix is
/// a <em>kind</em> of node with its own id, x and y columns.
/// </remarks>
internal static class TraceTable
{
    private const int MaximumTitleRows = 10;

    /// <summary>The number of positions that are read ahead to learn how the table writes numbers.</summary>
    private const int LookAhead = 1000;

    /// <summary>
    /// Returns true if a line looks like a table row: it has a separator, or it begins with a letter and contains
    /// whitespace, as a header like "time id x y" does, or one of its tab-separated cells is a date.
    /// </summary>
    /// <remarks>
    /// A tab alone is not enough. It may also separate the numbers in a trace of the mobility generator BonnMotion,
    /// which is no table.
    /// </remarks>
    public static bool IsRow(string line) =>
        line.AsSpan().IndexOfAny(",;|") >= 0
            || (char.IsLetter(line.Trim('"').FirstOrDefault()) && line.Any(char.IsWhiteSpace))
            || line.Split('\t').Any(cell => TraceNode.ParseDate(cell.Trim('"', ' ')) is not null);

    /// <summary>Returns the waypoints of each node. The nodes are in the order of their first appearance.</summary>
    /// <param name="first">The first line with content, from which the separator is inferred.</param>
    /// <exception cref="TraceException">The table is invalid.</exception>
    public static (List<IReadOnlyList<Waypoint>> Nodes, ReadReport Report) Read(
        TextReader text, string fileName, string first)
    {
        using var table = new SpreadsheetText(text);
        using var csv = CsvReader.Create(table, new CsvReaderOptions
        {
            CommentPrefix = '#',
            HasHeader = false, // FindColumns locates the header, which may follow title rows or be missing.
            Separator = first.AsSpan().IndexOfAny(",;\t|") < 0 ? ' ' : null, // Null lets the parser detect it.
            TrackLineNumbers = true,
            TrimWhitespace = true,
        });
        var (headings, kinds, isFirstRowData) = FindColumns(csv, fileName);
        var headerLocation = FormatLocation(csv, fileName);
        var nodes = new OrderedDictionary<(int IdColumn, string Id), TraceNode>();
        var numbers = new CellNumbers(csv.Separator);
        var skipped = new SkippedRows();
        var pending = new List<Fix>();
        for (var hasRow = isFirstRowData || csv.Read(); hasRow; hasRow = csv.Read())
        {
            // A row of units below the header has no id, and text without digits in the x column.
            var isUnitRow =
                nodes.Count == 0 && ReadCell(kinds[0].Id) is null && ReadCell(kinds[0].X)?.Any(char.IsDigit) == false;
            if (isUnitRow)
            {
                headings = [.. headings.Select((heading, i) => heading with { Unit = ReadUnit(i) ?? heading.Unit })];
                continue;
            }

            // A row may hold a position for each kind of node.
            var kindsInRow = kinds.Where(kind => ReadCell(kind.Id) is not null || ReadCell(kind.X) is not null);
            foreach (var (timeColumn, idColumn, xColumn, yColumn) in kindsInRow)
            {
                // A GPS receiver without a signal may leave both coordinates empty.
                var location = FormatLocation(csv, fileName);
                var isGps = TraceColumns.IsLongitude(headings[xColumn]) || headings[xColumn].IsDegrees;
                if (isGps && IsMissing(xColumn) && IsMissing(yColumn))
                {
                    AddPending(); // The warning names the first skipped row, which may be pending.
                    skipped.Add(location);
                    continue;
                }

                var id = ReadCell(idColumn) ?? throw new TraceException(
                    $"{location}: {headings[idColumn].Name} is missing; every position needs one");
                if (!nodes.TryGetValue((idColumn, id), out var node))
                {
                    node = new TraceNode
                    {
                        Units = (
                            SecondsPerUnit(headings[timeColumn]),
                            MetresPerUnit(headings[xColumn]),
                            MetresPerUnit(headings[yColumn])),
                        LostFixes = isGps ? skipped : null,
                    };
                    nodes.Add((idColumn, id), node);
                }

                pending.Add(new Fix(
                    node, location, Observe(timeColumn, isDegrees: false), Observe(xColumn, isGps),
                    Observe(yColumn, isGps)));
            }

            if (pending.Count >= LookAhead)
            {
                AddPending();
            }
        }

        AddPending();
        List<IReadOnlyList<Waypoint>> paths =
            [.. nodes.Values.Select(node => node.GetWaypoints()).Where(waypoints => waypoints.Count > 0)];
        var timeHeading = headings[kinds[0].Time];
        if (timeHeading.Unit.Length == 0 && TraceUnits.MayBeDays(paths))
        {
            // Spreadsheets store times as days. Read as seconds, these give implausibly short steps or high speeds.
            var name = timeHeading.Name;
            throw new TraceException($"{headerLocation}: {name} looks like days, as spreadsheets count them; "
                + $"call the column '{name} (d)' if so, or '{name} (s)' for seconds");
        }

        HashSet<int> used = [.. kinds.SelectMany(kind => new[] { kind.Time, kind.Id, kind.X, kind.Y })];
        var ignored = IgnoredField.ListColumns([.. headings.Select(heading => heading.Name)], used.Contains, rows: []);
        var report = new ReadReport(headerLocation) { Ignored = [.. ignored] };
        return (paths, report.AddWarning(skipped.Warning).AddWarning(TraceNode.FindRangeWarning(nodes.Values)));

        bool IsMissing(int index) => LatencyCells.IsMissing(ReadCell(index) ?? "");

        string? ReadUnit(int index) => ReadCell(index)?.Trim('(', ')', '[', ']').ToLowerInvariant();

        string? ReadCell(int index) =>
            !csv.IsEmpty(index) && ColumnHeading.NormaliseSpaces(csv.GetString(index)) is { Length: > 0 } cell
                ? cell
                : null;

        string? Observe(int index, bool isDegrees)
        {
            var cell = ReadCell(index);
            numbers.Observe(cell ?? "", index, isBelowThousand: isDegrees);
            return cell;
        }

        void AddPending()
        {
            pending.ForEach(fix => fix.AddToNode(numbers));
            pending.Clear();
        }

        double SecondsPerUnit(ColumnHeading heading) => heading.Unit is "" or "utc" ? 1
            : heading.Seconds ?? throw UnknownUnitError(heading, "ns, us, ms, s, min, h, d");

        // Degrees are kept as they are, and converted once the whole trace has been read.
        double MetresPerUnit(ColumnHeading heading) => heading.Unit.Length == 0 || heading.IsDegrees ? 1
            : heading.Metres ?? throw UnknownUnitError(heading, "mm, cm, m, km, ft, deg");

        TraceException UnknownUnitError(ColumnHeading heading, string allowed) =>
            new($"{headerLocation}: {heading.Name} has the unknown unit '{heading.Unit}'; allowed: {allowed}");
    }

    /// <summary>Reads up to and including the header row, skipping titles above it.</summary>
    /// <returns>The columns, and whether the table has no header, so that the current row already holds data.</returns>
    private static (ColumnHeading[] Headings, TraceColumns[] Kinds, bool IsFirstRowData) FindColumns(
        CsvReader csv, string fileName)
    {
        // The row that is most likely meant as the header, for the error message.
        (string Location, string[] Cells, string[] Missing)? best = null;
        for (var row = 0; row < MaximumTitleRows && csv.Read(); row++)
        {
            var cells = csv.Current.ToArray();

            // A GPS log without a header is recognised by its first row, whose values imply the headings.
            var inferred = row == 0 ? UnheadedLog.InferHeadings(cells, FormatLocation(csv, fileName)) : null;
            ColumnHeading[] headings = [.. (inferred ?? cells).Select(ColumnHeading.Parse)];
            if (TraceColumns.Find(headings, FormatLocation(csv, fileName)) is { Length: > 0 } kinds)
            {
                return (headings, kinds, IsFirstRowData: inferred is not null);
            }

            var missing = TraceColumns.ListMissing(headings);
            if (best is null || missing.Length < best.Value.Missing.Length)
            {
                best = (FormatLocation(csv, fileName), cells, missing);
            }
        }

        throw DescribeMissingColumns(best ?? ($"{fileName}:1", [], []));
    }

    private static TraceException DescribeMissingColumns((string Location, string[] Cells, string[] Missing) row)
    {
        const int MaximumNames = 20;
        var names = row.Cells.Where(name => name.Length > 0).Take(MaximumNames).Select(InputFile.Quote);
        var isData = row.Cells.Any(cell => CellNumbers.ReadBelowThousand(cell) is not null);
        var advice = row.Missing switch
        {
            _ when isData => "add a first row that names them",
            [var only] => $"only {only} is missing, so rename its column to {only}, or add it",
            [] => "rename the columns so that x and y have the same prefix",
            _ => $"rename the columns that hold {string.Join(", ", row.Missing)}",
        };
        return new TraceException(
            $"{row.Location}: the columns are {string.Join(", ", names)}; needed are time, id, x and y (or lon and "
            + $"lat); {advice}");
    }

    private static string FormatLocation(CsvReader csv, string fileName) =>
        FormattableString.Invariant($"{fileName}:{csv.LineNumber}");

    /// <summary>A position of a node whose numbers have not been parsed yet.</summary>
    private sealed record Fix(TraceNode Node, string Location, string? Time, string? X, string? Y)
    {
        public void AddToNode(CellNumbers numbers)
        {
            var isGps = Node.LostFixes is not null;
            Node.Add(Location, ToPlain("time", Time, isDegrees: false), ToPlain("x", X, isGps), ToPlain("y", Y, isGps));

            string? ToPlain(string name, string? cell, bool isDegrees) => cell switch
            {
                null => null,
                _ when isDegrees => cell.Replace(',', '.'),
                _ when numbers.IsAmbiguous(cell) => throw new TraceException(
                    $"{Location}: {name} is '{cell}', and {CellNumbers.DescribeAmbiguity(cell)}"),
                _ => numbers.ToPlain(cell),
            };
        }
    }
}
