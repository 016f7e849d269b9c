using TwoLayerChainSim.Model.World.Backbone;
using TwoLayerChainSim.Model.World.Movement;

namespace TwoLayerChainSim.Scenarios.Files.Movement;

/// <summary>
/// The reader for movement traces in CSV-like tables: a header, then one position per line with time, id, x and y.
/// Other columns are reported as ignored.
/// </summary>
/// <remarks>
/// Headings may have a prefix, like <c>vehicle_x</c> and <c>person_x</c> of the traffic simulator SUMO. Each prefix is
/// a <em>kind</em> of node with its own id, x and y columns.
/// </remarks>
internal sealed class TraceTable
{
    private readonly UserTable _table;
    private readonly TraceColumns[] _kinds;
    private readonly ColumnHeading[] _headings;
    private readonly OrderedDictionary<(int IdColumn, string Id), TraceNode> _nodes = [];
    private readonly RowTally _skipped = new(RowTally.NoPosition);

    private TraceTable(UserTable table, TraceColumns[] kinds)
    {
        (_table, _kinds) = (table, kinds);
        table.ReadUnits(kinds[0].Id);
        _headings = [.. table.Headings.Select(ColumnHeading.Parse)];
    }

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

    /// <exception cref="TraceException">The table is invalid.</exception>
    public static RecordedPaths Read(TableSource source)
    {
        try
        {
            return FindColumns(source).ReadPaths();
        }
        catch (TableException exception)
        {
            throw new TraceException(exception.Message);
        }
    }

    private static TraceTable FindColumns(TableSource source)
    {
        // The row that is most likely meant as the header, for the error message.
        (string Location, string[] Cells, string[] Missing) best = ($"{source.Path}:1", [], []);
        foreach (var reading in UserTable.ListReadings(source))
        {
            // A GPS log without a header is recognised by its first row, whose values imply the headings.
            var implied =
                reading.HasTitles ? null : UnheadedLog.InferHeadings(reading.FirstRow.Cells, reading.Location);
            var table = implied is null ? reading : reading.WithHeadings(implied);
            ColumnHeading[] headings = [.. table.Headings.Select(ColumnHeading.Parse)];
            if (TraceColumns.Find(headings, table.Location) is [_, ..] kinds)
            {
                return new TraceTable(table, kinds);
            }

            var missing = TraceColumns.ListMissing(headings);
            var isDivided = best.Cells.Length == 1 && headings.Length > 1 && missing.Length <= best.Missing.Length;
            if (best.Cells is [] || missing.Length < best.Missing.Length || isDivided)
            {
                best = (table.Location, table.FirstRow.Cells, missing);
            }
        }

        throw DescribeMissingColumns(best);
    }

    private static TraceException DescribeMissingColumns((string Location, string[] Cells, string[] Missing) row)
    {
        const int MaximumNames = 20;
        var names = row.Cells.Where(name => name.Length > 0).Take(MaximumNames).Select(UserText.Quote);
        var isData = row.Cells.Any(CellNumbers.IsNumber);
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

    private RecordedPaths ReadPaths()
    {
        foreach (var row in _table.ObserveAhead(_table.ReadRows(allowsExtraCells: true), Observe))
        {
            // A row may hold a position for each kind of node.
            bool IsGiven(TraceColumns kind) => row[kind.Id].Length + row[kind.X].Length + row[kind.Y].Length > 0;
            foreach (var kind in _kinds.Where(IsGiven))
            {
                AddPosition(row, kind);
            }
        }

        var located = _nodes.Select(node => (node.Key.IdColumn, node.Key.Id, Waypoints: node.Value.GetWaypoints()))
            .Where(node => node.Waypoints.Count > 0).ToArray();
        List<IReadOnlyList<Waypoint>> paths = [.. located.Select(node => node.Waypoints)];
        if (_headings[_kinds[0].Time] is { Unit: "", Name: var name } && TraceUnits.MayBeDays(paths))
        {
            // Spreadsheets store times as days. Read as seconds, these give implausibly short steps or high speeds.
            throw new TraceException($"{_table.Location}: {name} looks like days, as spreadsheets count them; "
                + $"call the column '{name} (d)' if so, or '{name} (s)' for seconds");
        }

        var report = _table.CreateReport(_kinds.SelectMany(kind =>
            new (int?, string)[] { (kind.Time, "time"), (kind.Id, "who moves"), (kind.X, "x"), (kind.Y, "y") }));
        report = report.AddWarning(WarnOfSimilarIds()).AddWarning(_skipped.Warning)
            .AddWarning(TraceNode.FindRangeWarning(_nodes.Values));
        var ids = RecordedPaths.NameNodes([.. located.Select(node => (_headings[node.IdColumn].Name, node.Id))]);
        return new(paths, report, ids);
    }

    /// <remarks>Rows may come in any order, so their times cannot tell whether two spellings are one node.</remarks>
    private string? WarnOfSimilarIds()
    {
        var similar = _nodes.Keys.GroupBy(key => (key.IdColumn, NodeNames.Identify(key.Id)), key => key.Id)
            .FirstOrDefault(ids => ids.Count() > 1);
        return similar is null
            ? null
            : $"{_table.Location}: read {UserText.QuoteFirst(similar, limit: 3)} as different nodes; if they are one, "
                + "use one spelling";
    }

    private bool IsGps(TraceColumns kind) => TraceColumns.IsLongitude(_headings[kind.X]) || _headings[kind.X].IsDegrees;

    private void Observe(TableRow row)
    {
        foreach (var kind in _kinds)
        {
            _table.Numbers.Observe(row[kind.Time], kind.Time);
            _table.Numbers.Observe(row[kind.X], kind.X, isBelowThousand: IsGps(kind));
            _table.Numbers.Observe(row[kind.Y], kind.Y, isBelowThousand: IsGps(kind));
        }
    }

    private void AddPosition(TableRow row, TraceColumns kind)
    {
        var (location, id) = (_table.Locate(row.Line), row[kind.Id]);
        var node = _nodes.GetValueOrDefault((kind.Id, id));
        var isGps = node is null ? IsGps(kind) : node.LostFixes is not null;

        // A GPS receiver without a signal may leave both coordinates empty.
        if (isGps && Gaps.IsMissing(row[kind.X]) && Gaps.IsMissing(row[kind.Y]))
        {
            _skipped.Add(location);
            return;
        }

        if (id.Length == 0)
        {
            throw new TraceException($"{location}: {_headings[kind.Id].Name} is missing; every position needs one");
        }

        node ??= _nodes[(kind.Id, id)] = new TraceNode
        {
            Units = (GetSecondsPerUnit(kind.Time), GetMetresPerUnit(kind.X), GetMetresPerUnit(kind.Y)),
            LostFixes = isGps ? _skipped : null,
        };
        node.Add(
            location, ToPlain("time", kind.Time, isDegrees: false), ToPlain("x", kind.X, isGps),
            ToPlain("y", kind.Y, isGps));

        string? ToPlain(string name, int column, bool isDegrees) => row[column] switch
        {
            "" => null,
            var cell when isDegrees => cell.Replace(',', '.'),
            var cell when _table.Numbers.IsAmbiguous(cell) => throw new TraceException(
                $"{location}: {name} is '{cell}', and {CellNumbers.DescribeAmbiguity(cell)}"),
            var cell => _table.Numbers.ToPlain(cell),
        };
    }

    private double GetSecondsPerUnit(int column) => _headings[column] is { Unit: "" or "utc" }
        ? 1
        : _headings[column].Seconds ?? throw CreateUnitError(column, "ns, us, ms, s, min, h, d");

    /// <remarks>Degrees are kept as they are, and converted once the whole trace has been read.</remarks>
    private double GetMetresPerUnit(int column) => _headings[column] is { Unit: "" } or { IsDegrees: true }
        ? 1
        : _headings[column].Metres ?? throw CreateUnitError(column, "mm, cm, m, km, ft, deg");

    private TraceException CreateUnitError(int column, string allowed) => new(
        $"{_table.Location}: {_headings[column].Name} has the unknown unit '{_headings[column].Unit}'; "
        + $"allowed: {allowed}");
}
