using System.Runtime.InteropServices;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;

namespace TwoLayerChainSim.Scenarios.Files.Training;

/// <summary>A file, or the part of a joined file below one row of headings.</summary>
/// <param name="Line">The line of the headings.</param>
/// <param name="Cells">The cell of each column in a row; -1 for none. Columns of later parts are missing.</param>
internal sealed record TablePart(string Path, int Line, TableLayout Layout, string[] Headings, int[] Cells)
{
    public int FindCell(int column) => column < Cells.Length ? Cells[column] : -1;
}

/// <summary>The cells of a table, without its titles, comments and empty rows.</summary>
internal sealed class TableText
{
    // A string for each cell would take several times the memory.
    private readonly List<char> _characters = [];
    private readonly List<int> _cellStarts = [0];
    private readonly List<int> _firstCells = [0];
    private readonly List<(TablePart Part, int Line)> _rows = [];
    private readonly List<TablePart> _parts = [];
    private readonly TableHeadings _headings = new();
    private readonly RowTally _quotedRows = QuotationMarks.CreateTally();
    private readonly TableOptions _options;

    /// <exception cref="DataFormatException">A file is no table, or the table is too large.</exception>
    public TableText(TableFiles files, TableOptions options)
    {
        (Files, _options) = (files, options);
        var texts = files.ReadTexts();
        var linesBelowTitles = texts.Sum(text => text.AsSpan().Count('\n') - TableLayout.OpeningRows);
        Refuse(files.Path, TableLimits.CheckRows(linesBelowTitles));

        TablePart[] starts = [.. files.Paths.Zip(texts, BeginFile)];
        var rows = starts.Zip(texts, (start, text) => start.Layout.CountRows(text)).Sum();
        Refuse(files.Path, TableLimits.CheckCells(rows, Headings, options));

        var forms = new CellEncodings();
        foreach (var (start, text) in starts.Zip(texts))
        {
            ReadFile(start, text, forms);
        }

        // Joined parts may have added columns.
        Refuse(files.Path, TableLimits.CheckCells(RowCount, Headings, options));
    }

    public TableFiles Files { get; }

    public IReadOnlyList<string> Headings => _headings.Names;

    public bool HasHeadings => _parts[0].Layout.HasHeadings;

    public IReadOnlyList<TablePart> Parts => _parts;

    public int RowCount => _rows.Count;

    public IEnumerable<string> Warnings =>
        _quotedRows.Warning is { } warning ? Files.Warnings.Append($"{warning}.") : Files.Warnings;

    /// <inheritdoc cref="UserText.QuoteFirst"/>
    public static string Quote(IEnumerable<string> names, int limit = 5) => UserText.QuoteFirst(names, limit);

    public TablePart GetPart(int row) => _rows[row].Part;

    public int GetLine(int row) => _rows[row].Line;

    /// <summary>Returns "line 5", with the name of the file if there are several.</summary>
    public string Locate(int row) => Locate(GetPart(row), GetLine(row));

    /// <inheritdoc cref="Locate(int)"/>
    public string Locate(TablePart part, int line) =>
        Files.Paths.Length > 1 ? $"line {line} of {Quote([TableFiles.GetName(part.Path)])}" : $"line {line}";

    public string GetCell(int row, int column)
    {
        var position = GetPart(row).FindCell(column);
        var cell = _firstCells[row] + position;
        return position < 0 || cell >= _firstCells[row + 1]
            ? ""
            : new string(CollectionsMarshal.AsSpan(_characters)[_cellStarts[cell].._cellStarts[cell + 1]]);
    }

    /// <summary>Returns the column that an option names.</summary>
    public int FindColumn(string name, string option)
    {
        var columns = _headings.Find(name);
        if (columns.Length == 1)
        {
            return columns[0];
        }

        if (columns.Length > 1)
        {
            throw CreateError(
                $"{option}: several columns are called {Quote([name])}; give the position of one, such as "
                + $"{columns[0] + 1}, or rename the others");
        }

        var choice = HasHeadings
            ? $"the headings are {Quote(Headings, limit: 30)}"
            : $"the table has no headings, so give the column's position, from 1 to {Headings.Count}";
        throw CreateError($"{option}: found no column {Quote([name])}; {choice}");
    }

    /// <summary>Returns the columns that a list names. Commas may divide a heading, or join several.</summary>
    public int[] FindColumns(ImmutableArray<string> names, string option)
    {
        string[] pieces = [.. names.SelectMany(name => _headings.Find(name).Length > 0 ? [name] : SplitAtCommas(name))];
        var withCommas = Headings.Select((heading, column) => (Column: column, Pieces: SplitAtCommas(heading)))
            .Where(heading => heading.Pieces.Length > 1 && !heading.Pieces.All(Headings.Contains))
            .OrderByDescending(heading => heading.Pieces.Length)
            .ToList();
        List<int> columns = [];
        var next = 0;
        while (next < pieces.Length)
        {
            var rest = pieces.Skip(next).Select(ColumnHeading.NormaliseSpaces);
            var divided = withCommas.Find(heading =>
                rest.Take(heading.Pieces.Length).SequenceEqual(heading.Pieces, StringComparer.OrdinalIgnoreCase));
            columns.Add(divided.Pieces is null ? FindColumn(pieces[next], option) : divided.Column);
            next += divided.Pieces?.Length ?? 1;
        }

        return [.. columns];
    }

    /// <param name="row">The row whose line the message names; null for the first headings.</param>
    public DataFormatException CreateError(string problem, int? row = null) => row is { } index
        ? new($"{GetPart(index).Path}:{GetLine(index)}: {problem}")
        : new($"{_parts[0].Path}:{_parts[0].Line}: {problem}");

    private static string[] SplitAtCommas(string text) =>
        text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    private static void Refuse(string place, string? problem)
    {
        if (problem is not null)
        {
            throw new DataFormatException($"{place}: {problem}");
        }
    }

    private TablePart BeginFile(string path, string text)
    {
        var layout = TableLayout.Find(text, _options);
        var place = $"{path}:{layout.Line}";
        Refuse(place, TableLimits.CheckColumns(layout.Headings.Length));

        // Without headings, only their positions can match the columns.
        var first = _parts.FirstOrDefault()?.Layout ?? layout;
        if (!(layout.HasHeadings && first.HasHeadings) && !layout.Headings.SequenceEqual(first.Headings))
        {
            static string Describe(TableLayout one) =>
                $"{one.Headings.Length} columns {(one.HasHeadings ? "with" : "without")} headings";

            Refuse(place, $"found {Describe(layout)}, but {Quote([TableFiles.GetName(_parts[0].Path)])} has "
                + $"{Describe(first)}; give every file a row of headings");
        }

        return BeginPart(path, layout.Line, layout, layout.Headings);
    }

    private TablePart BeginPart(string path, int line, TableLayout layout, string[] headings)
    {
        _parts.Add(new TablePart(path, line, layout, headings, _headings.Add(headings)));
        Refuse($"{path}:{line}", TableLimits.CheckColumns(Headings.Count));
        return _parts[^1];
    }

    private void ReadFile(TablePart part, string text, CellEncodings forms)
    {
        var layout = part.Layout;
        foreach (var row in layout.ReadRows(text))
        {
            if (row.Problem is { } problem)
            {
                Refuse($"{part.Path}:{problem.Line}", problem.Text);
            }

            if (row.MayHideRows)
            {
                _quotedRows.Add($"{Path.GetFileName(part.Path)}:{row.Line}");
            }

            var (line, padded) = forms.Unify(row);
            var width = part.Headings.Length;
            var cells = layout.HasSpaces ? TableLayout.RemovePadding(padded, width) : padded;

            // A row that begins with "#17" has data.
            var isComment = cells[0].StartsWith('#') && (layout.HasSpaces ? cells[0] is "#" : cells.Length < width);
            var isHeading = cells.SequenceEqual(part.Headings)
                || (part.Headings[0].Length == 0 && cells.SequenceEqual(part.Headings.AsSpan(1)));
            if (isComment || (layout.HasHeadings && isHeading))
            {
                continue;
            }

            if (layout.HasHeadings && _headings.AreRepeatedIn(cells, part.Headings, _options.Label))
            {
                part = BeginPart(part.Path, line, layout, cells);
            }
            else
            {
                Add(part, line, cells);
            }
        }
    }

    private void Add(TablePart part, int line, string[] cells)
    {
        _rows.Add((part, line));
        var width = part.Headings.Length;
        if (new TableRow(line, cells).DescribeExtraCells(width) is { } problem)
        {
            throw CreateError(problem, row: RowCount - 1);
        }

        if (part.Layout.HasSpaces && cells.Length < width)
        {
            throw CreateError(SpacedColumns.DescribeShortRow(cells.Length, width), row: RowCount - 1);
        }

        foreach (var cell in cells.AsSpan(0, Math.Min(width, cells.Length)))
        {
            _characters.AddRange(cell.AsSpan());
            _cellStarts.Add(_characters.Count);
        }

        _firstCells.Add(_cellStarts.Count - 1);
    }
}
