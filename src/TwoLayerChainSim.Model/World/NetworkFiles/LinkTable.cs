using System.Text.RegularExpressions;
using Row = (int Line, string[] Cells);

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// The reader of a CSV table with one link per row. It gives a <see cref="GraphMlDocument"/> whose attributes are the
/// columns, so that tables and graphs share their names, units and checks.
/// </summary>
internal sealed partial class LinkTable
{
    public const int MaximumLinks = 100_000;

    private const int MaximumColumns = 200;

    private readonly string _fileName;
    private readonly int _headingLine;
    private readonly string[] _headings;
    private readonly LinkColumns _columns;
    private readonly GraphMlErrors _errors;
    private readonly CellNumbers _numbers;
    private readonly List<Row> _rows = [];
    private readonly List<int> _skippedLines = [];

    private LinkTable(string fileName, Row headings, LinkColumns columns, char separator)
    {
        _fileName = fileName;
        _headingLine = headings.Line;
        _headings = Array.ConvertAll(headings.Cells, ColumnHeading.MakeNarrow);
        _columns = columns;
        _errors = new GraphMlErrors(fileName);
        _numbers = new CellNumbers(separator);
    }

    /// <summary>Reads a table; returns null if none of its first rows names the two ends of a link.</summary>
    /// <exception cref="GraphMlException">The table is invalid or too large.</exception>
    public static GraphMlDocument? Read(string text, string fileName)
    {
        foreach (var (separator, index, row) in SpreadsheetText.ListPossibleHeadings(text))
        {
            var columns = row.Cells.Length > MaximumColumns ? null : LinkColumns.Find(row.Cells);

            // Split at its blanks, a title such as "Sites from 2019 to 2024" would name two ends.
            var isTitle = separator == ' ' && (columns?.Source.Id, columns?.Target.Id) != (0, 1);
            var rows = SpreadsheetText.ReadRows(text, separator).Skip(index + 1);
            if (columns is not null && !isTitle && !IsListOfSites(row.Cells, columns, rows))
            {
                var table = new LinkTable(fileName, row, columns, separator);
                table.AddRows(rows.Where(other => !other.Cells.SequenceEqual(row.Cells)));
                return table.CreateDocument();
            }

            // Below the headings of a list of sites, cells such as "A" and "B" are data.
            if (PositionColumns.Find(row.Cells, $"{fileName}:{row.Line}") is not null)
            {
                return null;
            }
        }

        return null;
    }

    /// <summary>A list of sites may have columns such as "from" and "to" too, for the time of operation.</summary>
    private static bool IsListOfSites(string[] headings, LinkColumns columns, IEnumerable<Row> rows)
    {
        if (!columns.HasOnePosition)
        {
            return false;
        }

        Row[] sample = [.. rows.Take(1000)];
        var sources = sample.Select(row => GetCell(row, columns.Source.Id)).Where(cell => cell.Length > 0);
        var targets = sample.Select(row => GetCell(row, columns.Target.Id));
        return !headings.Any(IsQuantity) || !sources.Intersect(targets).Any();
    }

    private static bool IsQuantity(string heading) =>
        NamedQuantity.Delay.IsNamedBy(heading) || NamedQuantity.Rate.IsNamedBy(heading)
        || NamedQuantity.Length.IsNamedBy(heading)
        || NetworkAttribute.All.Any(
            known => known.Domain == "edge" && known.Names.Contains(heading, StringComparer.OrdinalIgnoreCase));

    private static string GetCell(Row row, int? column) => row.Cells.ElementAtOrDefault(column ?? -1) ?? "";

    /// <summary>Returns the id of an end. pandas and numpy may write the id 3 as 3.0 or 3.000e+00.</summary>
    private static string GetId(Row row, EndColumns end)
    {
        var narrow = GetNumber(row, end.Id);
        var cell = NodeNames.IsNumber(narrow) ? narrow : GetCell(row, end.Id);
        var number = FloatingId().IsMatch(cell) ? CellNumbers.ReadBelowThousand(cell) : null;
        return number is { } whole && whole % 1 == 0 ? whole.ToString("0", CultureInfo.InvariantCulture) : cell;
    }

    /// <summary>Returns a text that is equal for the usual ways to type one name.</summary>
    private static string Identify(string id) => NodeNames.Standardise(id).TrimEnd('.');

    /// <remarks>NA is the code of several places.</remarks>
    private static bool IsName(string id) => id == "NA" || !(LatencyCells.IsMissing(id) || SpreadsheetText.IsError(id));

    private static string GetNumber(Row row, int? column) => ColumnHeading.MakeNarrow(GetCell(row, column));

    private void AddRows(IEnumerable<Row> rows)
    {
        foreach (var (index, row) in rows.Index())
        {
            if (index == MaximumLinks)
            {
                throw _errors.ToException(
                    row.Line, $"more than {MaximumLinks:N0} rows of links; keep only the area that you study");
            }

            if (index == 0 && IsRowOfUnits(row))
            {
                AddUnits(row);
            }
            else
            {
                AddRow(row);
            }
        }

        _errors.ThrowIfAny();
        if (_rows.Count == 0)
        {
            throw _errors.ToException(_headingLine, $"no row below these headings joins two sites");
        }
    }

    private bool IsRowOfUnits(Row row) => !IsName(GetId(row, _columns.Source)) && !IsName(GetId(row, _columns.Target))
        && !row.Cells.Any(cell => cell.Any(char.IsAsciiDigit));

    private void AddUnits(Row row)
    {
        for (var column = 0; column < _headings.Length; column++)
        {
            var withUnit = $"{_headings[column]} ({GetCell(row, column).Trim('(', ')', '[', ']')})";
            _headings[column] = IsQuantity(withUnit) ? withUnit : _headings[column];
        }
    }

    private void AddRow(Row row)
    {
        var source = GetId(row, _columns.Source);
        var target = GetId(row, _columns.Target);
        string[] filled = [.. row.Cells.Where(cell => cell.Length > 0)];
        if (row.Cells.Skip(_headings.Length).Any(cell => cell.Length > 0))
        {
            const string Advice = "put quotation marks around a cell that contains the separator";
            _errors.Add(row.Line, $"found {row.Cells.Length} cells below {_headings.Length} headings; {Advice}");
        }
        else if (IsName(source) && IsName(target))
        {
            if (Identify(source) == Identify(target))
            {
                _skippedLines.Add(row.Line);
            }
            else
            {
                _rows.Add(row);
            }
        }
        else if (filled.Length == 1 || Total().IsMatch(filled[0]))
        {
            _skippedLines.Add(row.Line);
        }
        else
        {
            var heading = _headings[IsName(source) ? _columns.Target.Id : _columns.Source.Id];
            _errors.Add(row.Line, $"the column '{InputFile.Quote(heading)}' names no site; a link needs both ends");
        }
    }

    private GraphMlDocument CreateDocument()
    {
        int[] attributes =
        [
            .. Enumerable.Range(0, _headings.Length)
                .Where(column => !_columns.Contains(column) && _headings[column].Length > 0),
        ];
        var quantities = Array.FindAll(attributes, column => IsQuantity(_headings[column]));
        ObserveNumbers(quantities);

        var warnings = new List<string>();
        var nodeById = CreateNodes(warnings);
        string[] keyIds = [.. _headings.Select((_, column) => LatencyCells.ToLabel(column))];

        // A row is one direction, so that a link which is listed in both counts once.
        var edges = _rows.ConvertAll(row => new GraphMlEdge(
            nodeById[Identify(GetId(row, _columns.Source))].Id,
            nodeById[Identify(GetId(row, _columns.Target))].Id,
            attributes.Where(column => !LatencyCells.IsMissing(GetCell(row, column))).ToDictionary(
                column => keyIds[column],
                column => quantities.Contains(column) ? ReadQuantity(row, column) : GetCell(row, column)),
            row.Line)
        {
            IsDirected = true,
        });
        _errors.ThrowIfAny();
        if (_skippedLines.Count > 0)
        {
            var more = _skippedLines.Count > 1 ? $", and {_skippedLines.Count - 1} more like it" : "";
            warnings.Add($"{_fileName}:{_skippedLines[0]}: skipped this row, which does not join two sites{more}");
        }

        string[] nodeKeys = ["label", "lat", "lon"];
        return new GraphMlDocument
        {
            FileName = _fileName,
            Line = _headingLine,
            IsTable = true,
            Keys =
            [
                .. nodeKeys.Select(name => new GraphMlKey(name, "node", name, "string", Default: null)),
                .. attributes.Select(
                    column => new GraphMlKey(keyIds[column], "edge", _headings[column], "string", Default: null)),
            ],
            Nodes = [.. nodeById.Values.OrderBy(node => node.Id, StringComparer.Ordinal)],
            Edges = [.. edges],
            Warnings = [.. warnings],
        };
    }

    private void ObserveNumbers(int[] quantities)
    {
        int?[] coordinates = [_columns.Source.Latitude, _columns.Source.Longitude];
        foreach (var row in _rows)
        {
            foreach (var column in quantities)
            {
                _numbers.Observe(CellNumbers.SplitUnit(GetNumber(row, column)).Number, column);
            }

            foreach (var column in coordinates.OfType<int>())
            {
                _numbers.Observe(GetCell(row, column), column, isBelowThousand: true);
            }
        }
    }

    /// <summary>Returns a cell as a graph file would have it: with a decimal point, and with its unit.</summary>
    private string ReadQuantity(Row row, int column)
    {
        var cell = GetNumber(row, column);
        var (number, unit) = CellNumbers.SplitUnit(cell);
        if (_numbers.IsAmbiguous(number))
        {
            var found = $"{InputFile.Quote(_headings[column])} is '{InputFile.Quote(cell)}'";
            _errors.Add(row.Line, $"{found}: {CellNumbers.DescribeAmbiguity(number)}");
        }

        return _numbers.Read(number) is null ? cell : $"{_numbers.ToPlain(number)} {unit}".TrimEnd();
    }

    /// <summary>Returns the nodes, each under the text that <see cref="Identify"/> gives for its id.</summary>
    private Dictionary<string, GraphMlNode> CreateNodes(List<string> warnings)
    {
        var mentions =
            from row in _rows
            from end in new[] { _columns.Source, _columns.Target }
            select new Mention(GetId(row, end), row, end);
        var nodeById = new Dictionary<string, GraphMlNode>();
        foreach (var site in mentions.GroupBy(mention => Identify(mention.Id)))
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
                    $"{_fileName}:{other.Row.Line}: read '{InputFile.Quote(other.Id)}' as '{InputFile.Quote(id)}'; "
                    + "if these are two sites, rename one");
            }

            var data = new Dictionary<string, string>
            {
                ["label"] = FindCommonValue(site, "name", mention => GetCell(mention.Row, mention.End.Label)),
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
            var values = $"'{InputFile.Quote(read(second))}', but '{InputFile.Quote(read(first))}'";
            _errors.Add(
                second.Row.Line, $"the {noun} of {InputFile.Quote(first.Id)} is {values} in line {first.Row.Line}");
        }

        return given.Length > 0 ? read(given[0]) : "";
    }

    /// <summary>Returns a coordinate as a graph file would have it; empty if it is not given.</summary>
    private string ReadDegrees(Mention mention, bool isLatitude)
    {
        var north = GetNumber(mention.Row, mention.End.Latitude);
        var east = GetNumber(mention.Row, mention.End.Longitude);
        var cell = isLatitude ? north : east;
        if (LatencyCells.IsMissing(cell))
        {
            return "";
        }

        // Databases write 0,0 for an unknown position.
        var location = PositionTable.ParseLocation(north, east);
        var degrees = isLatitude ? location.LatitudeDegrees : location.LongitudeDegrees;
        if (double.IsNaN(degrees))
        {
            throw _errors.ToException(
                mention.Row.Line, $"found '{InputFile.Quote(cell)}'; expected decimal degrees, such as -48.2");
        }

        return location == default ? "" : degrees.ToString(CultureInfo.InvariantCulture);
    }

    [GeneratedRegex(@"\A(?:[0-9]{1,15}[.,]0|[0-9](?:[.,][0-9]+)?[eE]\+0[0-9])\z")]
    private static partial Regex FloatingId();

    [GeneratedRegex(@"\A(?:(?:grand |sub)?totals?|sum|summe|average|mean)\b", RegexOptions.IgnoreCase)]
    private static partial Regex Total();

    /// <summary>The occurrence of a site at one end of a row's link.</summary>
    private sealed record Mention(string Id, Row Row, EndColumns End);
}
