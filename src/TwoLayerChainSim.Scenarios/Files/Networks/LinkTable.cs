using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.World.Backbone;
using TwoLayerChainSim.Scenarios.Files.GraphMl;
using TwoLayerChainSim.Scenarios.Files.Latencies;
using TwoLayerChainSim.Scenarios.Files.Positions;

namespace TwoLayerChainSim.Scenarios.Files.Networks;

/// <summary>
/// The reader of a CSV table with one link per row. It gives a <see cref="GraphMlDocument"/> whose attributes are the
/// columns, so that tables and graphs share their names, units and checks.
/// </summary>
internal sealed partial class LinkTable
{
    public const int MaximumLinks = 100_000;

    private const int MaximumColumns = 200;

    private readonly UserTable _table;
    private readonly string[] _headings;
    private readonly LinkColumns _columns;
    private readonly GraphMlErrors _errors;
    private readonly List<TableRow> _rows = [];
    private readonly PingColumn? _ping;
    private readonly RowTally _skipped = new("skipped this row, which does not join two sites");
    private readonly RowTally _unmeasured = new("skipped this row, whose round trip is empty or 0");

    private LinkTable(UserTable table, LinkColumns columns)
    {
        (_table, _columns, _errors) = (table, columns, new GraphMlErrors(table.Path));

        // An attribute such as tlc_loss would not be recognised with a remark below it.
        var written = table.Headings;
        table.ReadUnits(columns.Source.Id, columns.Target.Id);
        _headings = [.. table.Headings.Zip(written, (withUnit, plain) => IsQuantity(withUnit) ? withUnit : plain)];
        table.ReadUnitCells(heading => IsGraphAttribute(heading) ? null : NamedQuantity.FindOfLink(heading));
        _ping = PingColumn.Find(table);
        if (_ping is not null)
        {
            _headings[_ping.Index] = _ping.Heading;
        }
    }

    /// <summary>Reads a table; returns null if none of its first rows names the two ends of a link.</summary>
    /// <exception cref="GraphMlException">A link is invalid.</exception>
    /// <exception cref="TableException">The table is malformed or too large.</exception>
    public static GraphMlDocument? Read(TableSource source)
    {
        foreach (var table in UserTable.ListReadings(source))
        {
            var columns = table.Headings.Length > MaximumColumns ? null : LinkColumns.Find(table.Headings);

            // Split at its blanks, a title such as "Sites from 2019 to 2024" would name two ends.
            var isTitle = table is { Separator: RowReader.Space, HasHeadings: true }
                && (columns?.Source.Id, columns?.Target.Id) != (0, 1) && !table.Headings.Any(IsQuantity);

            // The first row of a list of links without headings may join the sites A and B.
            var isLink = columns is not null && table is { HasHeadings: true, Headings: [_, _, _, ..] }
                && table.Headings.Skip(2).All(CellNumbers.IsNumber);
            if (columns is not null && !isTitle && !isLink && !IsListOfSites(table, columns))
            {
                var links = new LinkTable(table, columns);
                links.AddRows();
                return links.CreateDocument();
            }

            // Below the headings of a list of sites, cells such as "A" and "B" are data.
            if (isLink || PositionColumns.Find(table.Headings, table.Location) is not null)
            {
                return null;
            }
        }

        return null;
    }

    /// <summary>A list of sites may have columns such as "from" and "to" too, for the time of operation.</summary>
    private static bool IsListOfSites(UserTable table, LinkColumns columns)
    {
        if (!columns.HasOnePosition)
        {
            return false;
        }

        var sample = table.ReadRows(allowsExtraCells: true).Take(1000).ToArray();
        var sources = sample.Select(row => row[columns.Source.Id]).Where(cell => cell.Length > 0);
        return !table.Headings.Any(IsQuantity)
            || !sources.Intersect(sample.Select(row => row[columns.Target.Id])).Any();
    }

    private static bool IsQuantity(string heading) =>
        NamedQuantity.FindOfLink(heading) is not null || IsGraphAttribute(heading);

    private static bool IsGraphAttribute(string heading) =>
        NetworkAttribute.All.Any(known => known.Domain == "edge" && known.IsNamedBy(heading));

    /// <summary>Returns the id of an end. pandas and numpy may write the id 3 as 3.0 or 3.000e+00.</summary>
    private static string GetId(TableRow row, EndColumns end)
    {
        var narrow = GetNumber(row, end.Id);
        var cell = NodeNames.IsNumber(narrow) ? narrow : row[end.Id];
        var number = FloatingId().IsMatch(cell) ? CellNumbers.ReadBelowThousand(cell) : null;
        return number is { } whole && whole % 1 == 0 ? whole.ToString("0", CultureInfo.InvariantCulture) : cell;
    }

    private static string GetNumber(TableRow row, int? column) => UnicodeForms.MakeNarrow(row[column]);

    private void AddRows()
    {
        var limit = new RowLimit(MaximumLinks, "rows of links; keep only the area that you study");
        foreach (var row in _table.ReadRows(limit, allowsExtraCells: true))
        {
            AddRow(row);
        }

        _errors.ThrowIfAny();
        if (_rows.Count == 0)
        {
            throw _errors.ToException(_table.FirstRow.Line, $"no row below these headings joins two sites");
        }
    }

    private void AddRow(TableRow row)
    {
        var source = GetId(row, _columns.Source);
        var target = GetId(row, _columns.Target);
        string[] filled = [.. row.Cells.Where(cell => cell.Length > 0)];
        if (row.DescribeExtraCells(_headings.Length) is { } problem)
        {
            _errors.Add(row.Line, $"{problem}");
        }
        else if (Gaps.IsName(source) && Gaps.IsName(target))
        {
            if (NodeNames.Identify(source) == NodeNames.Identify(target))
            {
                _skipped.Add(_table.Locate(row.Line));
            }
            else if (_ping?.IsMeasuredIn(row) == false)
            {
                _unmeasured.Add(_table.Locate(row.Line));
            }
            else
            {
                _rows.Add(row);
            }
        }
        else if (filled.Length == 1 || Total().IsMatch(filled[0]))
        {
            _skipped.Add(_table.Locate(row.Line));
        }
        else
        {
            var heading = _headings[Gaps.IsName(source) ? _columns.Target.Id : _columns.Source.Id];
            _errors.Add(row.Line, $"the column '{UserText.Quote(heading)}' names no site; a link needs both ends");
        }
    }

    private GraphMlDocument CreateDocument()
    {
        int[] attributes =
        [
            .. Enumerable.Range(0, _headings.Length).Except(_table.UnitColumns)
                .Where(column => !_columns.Contains(column) && _headings[column].Length > 0),
        ];
        var quantities = Array.FindAll(attributes, column => IsQuantity(_headings[column]));
        ObserveNumbers(quantities);
        if (_columns.JoinsRegions)
        {
            RegionMeasurements.RequireUnits(_table, _headings);
        }

        var warnings = new List<string>();
        var nodeById = CreateNodes(warnings);
        string[] keyIds = [.. _headings.Select((_, column) => LatencyCells.ToLabel(column))];

        // A row is one direction, so that a link which is listed in both counts once.
        var edges = _rows.ConvertAll(row => new GraphMlEdge(
            nodeById[NodeNames.Identify(GetId(row, _columns.Source))].Id,
            nodeById[NodeNames.Identify(GetId(row, _columns.Target))].Id,
            attributes.Where(column => !Gaps.IsMissing(row[column])).ToDictionary(
                column => keyIds[column],
                column => quantities.Contains(column) ? ReadQuantity(row, column) : row[column]),
            row.Line)
        {
            IsDirected = true,
        });
        _errors.ThrowIfAny();

        var hasCables = !_columns.JoinsRegions && _ping is null;
        var log = hasCables ? LinkLogColumns.Find(_table, _rows, _columns, [.. attributes.Except(quantities)]) : null;
        var headingByKey = quantities.ToDictionary(column => keyIds[column], column => _headings[column]);
        var links = new RepeatedLinks(_table, edges.Zip(_rows), log, headingByKey);
        var logUses = log is not null && links.HasMeans ? log.Uses : [];

        string?[] remarks = [_ping?.Describe(_table), _skipped.Warning, _unmeasured.Warning];
        string[] nodeKeys = ["label", "lat", "lon"];
        return new GraphMlDocument
        {
            FileName = _table.Path,
            Line = _table.FirstRow.Line,
            IsTable = true,
            TableReport = _table.CreateReport(_columns.Uses.Concat(logUses)) with { Notes = [.. links.ListNotes()] },
            Keys =
            [
                .. nodeKeys.Select(name => new GraphMlKey(name, "node", name, "string", Default: null)),
                .. attributes.Where(column => logUses.All(use => use.Column != column)).Select(
                    column => new GraphMlKey(keyIds[column], "edge", _headings[column], "string", Default: null)),
            ],
            Nodes = [.. nodeById.Values.OrderBy(node => node.Id, StringComparer.Ordinal)],
            Edges = [.. links.ListEdges()],
            Warnings = [.. warnings, .. remarks.OfType<string>(), .. _table.Warnings],
        };
    }

    private void ObserveNumbers(int[] quantities)
    {
        int?[] coordinates = [_columns.Source.Latitude, _columns.Source.Longitude];
        foreach (var row in _rows)
        {
            foreach (var column in quantities)
            {
                _table.Numbers.Observe(CellNumbers.SplitUnit(GetNumber(row, column)).Number, column);
            }

            foreach (var column in coordinates.OfType<int>())
            {
                _table.Numbers.Observe(row[column], column, isBelowThousand: true);
            }
        }
    }

    /// <summary>Returns a cell as a graph file would have it: with a decimal point, and with its unit.</summary>
    private string ReadQuantity(TableRow row, int column)
    {
        var cell = GetNumber(row, column);
        var (number, unit) = CellNumbers.SplitUnit(cell);
        if (_table.Numbers.IsAmbiguous(number))
        {
            var found = $"{UserText.Quote(_headings[column])} is '{UserText.Quote(cell)}'";
            _errors.Add(row.Line, $"{found}: {CellNumbers.DescribeAmbiguity(number)}");
        }

        return _table.Numbers.Read(number) is null ? cell : $"{_table.Numbers.ToPlain(number)} {unit}".TrimEnd();
    }

    /// <summary>Returns the nodes by <see cref="NodeNames.Identify"/> of their ids.</summary>
    private Dictionary<string, GraphMlNode> CreateNodes(List<string> warnings)
    {
        var mentions =
            from row in _rows
            from end in new[] { _columns.Source, _columns.Target }
            select new Mention(GetId(row, end), row, end);
        var nodeById = new Dictionary<string, GraphMlNode>();
        foreach (var site in mentions.GroupBy(mention => NodeNames.Identify(mention.Id)))
        {
            // The order of the rows must not choose the spelling.
            var id = site.CountBy(mention => mention.Id)
                .OrderByDescending(spelling => spelling.Value)
                .ThenBy(spelling => spelling.Key.Length)
                .ThenBy(spelling => spelling.Key, StringComparer.Ordinal)
                .First().Key;
            if (warnings.Count == 0 && site.FirstOrDefault(mention => mention.Id != id) is { } other)
            {
                warnings.Add(
                    $"{_table.Locate(other.Row.Line)}: read '{UserText.Quote(other.Id)}' as '{UserText.Quote(id)}'; "
                    + "if these are two sites, rename one");
            }

            var data = new Dictionary<string, string>
            {
                ["label"] = FindCommonValue(site, "name", mention => mention.Row[mention.End.Label]),
                ["lat"] = FindCommonValue(site, "latitude", mention => ReadDegrees(mention, isLatitude: true)),
                ["lon"] = FindCommonValue(site, "longitude", mention => ReadDegrees(mention, isLatitude: false)),
            };
            nodeById.Add(site.Key, new GraphMlNode(id, data, site.First().Row.Line));
        }

        return nodeById;
    }

    /// <summary>Returns the value that the rows give a site; empty if none does. Two values are an error.</summary>
    private string FindCommonValue(IEnumerable<Mention> site, string noun, Func<Mention, string> read)
    {
        var given = site.Where(mention => read(mention).Length > 0).DistinctBy(read).Take(2).ToArray();
        if (given is [var first, var second])
        {
            var values = $"'{UserText.Quote(read(second))}', but '{UserText.Quote(read(first))}'";
            _errors.Add(
                second.Row.Line, $"the {noun} of {UserText.Quote(first.Id)} is {values} in line {first.Row.Line}");
        }

        return given.Length > 0 ? read(given[0]) : "";
    }

    /// <summary>Returns a coordinate as a graph file would have it; empty if it is not given.</summary>
    private string ReadDegrees(Mention mention, bool isLatitude)
    {
        var north = GetNumber(mention.Row, mention.End.Latitude);
        var east = GetNumber(mention.Row, mention.End.Longitude);
        var cell = isLatitude ? north : east;
        if (Gaps.IsMissing(cell))
        {
            return "";
        }

        // Databases write 0,0 for an unknown position.
        var location = PositionTable.ParseLocation(north, east);
        var degrees = isLatitude ? location.LatitudeDegrees : location.LongitudeDegrees;
        if (double.IsNaN(degrees))
        {
            throw _errors.ToException(
                mention.Row.Line, $"found '{UserText.Quote(cell)}'; expected decimal degrees, such as -48.2");
        }

        return location == default ? "" : degrees.ToString(CultureInfo.InvariantCulture);
    }

    [GeneratedRegex(@"\A(?:[0-9]{1,15}[.,]0|[0-9](?:[.,][0-9]+)?[eE]\+0[0-9])\z")]
    private static partial Regex FloatingId();

    [GeneratedRegex(@"\A(?:(?:grand |sub)?totals?|sum|summe|average|mean)\b", RegexOptions.IgnoreCase)]
    private static partial Regex Total();

    /// <summary>The occurrence of a site at one end of a row's link.</summary>
    private sealed record Mention(string Id, TableRow Row, EndColumns End);
}
