namespace TwoLayerChainSim.Scenarios.Files.Latencies;

/// <summary>
/// The table cells of a latency file, cleaned up before its layout is known. Titles and rows of units are set aside;
/// empty rows and empty columns are dropped.
/// </summary>
/// <remarks>
/// The layout is either a list with one pair of places per row, or a square matrix with a row and a column per place. A
/// matrix may lack the names of the places, and may have only its upper or lower triangle filled.
/// </remarks>
internal sealed class LatencyCells
{
    private const int MaximumCells = 10_000_000;

    /// <summary>One column per place of a matrix, and 20 more for row names and remarks.</summary>
    private const int MaximumColumns = LatencyTable.MaximumPlaces + 20;

    /// <exception cref="FormatException">The text has no cells, or too many.</exception>
    public LatencyCells(string text)
    {
        var spaced = FindSpacedList(text);
        var separator = spaced?.Separator ?? RowReader.DetectSeparator(text);
        var opening = RowReader.Split(() => new StringReader(text), separator).Take(UserTable.SampleSize);
        var usualWidth = opening.Select(row => RowReader.CountCells(row.Cells, separator)).LastOrDefault();
        var doubts = new DoubtfulLines(separator, spaced?.Headings.Length ?? usualWidth, ToLabel);
        var rows = ReadRows(text, separator, doubts.AddComment);
        rows.ForEach(doubts.CheckQuotedCells);
        if (RowNames.AreNumbered(rows))
        {
            rows = [rows[0], .. rows.Skip(1).Select(RowNames.RemoveName)];
        }

        rows = spaced is null ? rows : JoinWords(rows, spaced, doubts);
        Numbers = new CellNumbers(separator, suffix: "ms");
        foreach (var (column, cell) in rows.SelectMany(row => row.Cells.Index()))
        {
            Numbers.Observe(cell, column);
        }

        if (rows.Count == 0)
        {
            throw LatencyError.Expected(line: 1, "names of places in the first row");
        }

        // A title is a row above the table with a single filled cell. The last two rows are never taken for titles, so
        // that a heading and one row of data remain.
        Titles = [.. rows.TakeWhile((row, index) => IsTitle(row) && index + 2 < rows.Count)];
        rows.RemoveRange(0, Titles.Length);
        if (separator == RowReader.Space && spaced is null)
        {
            rows = RemoveAlignment(rows);
        }

        // Spreadsheets also save the empty columns to the left of a table.
        var width = rows.Max(row => row.Length);
        int[] columns = [.. Enumerable.Range(0, width).Where(column => rows.Exists(row => row[column].Length > 0))];
        if (columns.Length < width)
        {
            rows = rows.ConvertAll(row => new TableRow(row.Line, Array.ConvertAll(columns, column => row[column])));
        }

        var laterRows = rows.Skip(1);
        Notes = [.. laterRows.Where(IsNote)];
        Rows = [rows[0], .. laterRows.Where(row => !IsNote(row))];
        Width = Rows.Max(row => row.Length);
        Warnings = [.. doubts.Warnings];
    }

    /// <summary>The rows of the table, at least one; the first may hold the headings.</summary>
    public ImmutableArray<TableRow> Rows { get; }

    /// <summary>The rows above the table.</summary>
    public ImmutableArray<TableRow> Titles { get; }

    /// <summary>
    /// The rows inside the table that have neither a first cell nor a number, such as a row of units.
    /// </summary>
    public ImmutableArray<TableRow> Notes { get; }

    /// <summary>The warnings about skipped lines. Each begins with its line number.</summary>
    public ImmutableArray<string> Warnings { get; }

    /// <summary>Number of cells in the longest row.</summary>
    public int Width { get; }

    /// <summary>The parser for this table's numbers, which knows its decimal separator.</summary>
    public CellNumbers Numbers { get; }

    public bool IsNumber(string cell) => !Gaps.IsMissing(cell) && Numbers.Read(cell) is not null;

    public bool IsText(string cell) => !Gaps.IsMissing(cell) && Numbers.Read(cell) is null;

    /// <summary>
    /// Returns true for 0, 1, 2, ... and 1, 2, 3, ..., as pandas and R label unnamed rows and columns.
    /// </summary>
    public static bool AreConsecutiveLabels(string[] cells) =>
        cells is ["0" or "1", ..]
        && cells.SequenceEqual(Enumerable.Range(cells[0] == "0" ? 0 : 1, cells.Length).Select(ToLabel));

    public static string ToLabel(int number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>Returns true for a row that has neither a first cell nor a number, such as a row of units.</summary>
    private bool IsNote(TableRow row)
    {
        // A row of only dashes is data: it ends a matrix that has no names and fills only its upper triangle.
        var hasOnlyDashes = row.Cells.All(cell => cell == "-");
        return (row[0] is "" or "-") && !row.Cells.Any(IsNumber) && !hasOnlyDashes;
    }

    /// <summary>Returns true for a row with a single filled cell, unless the row begins with the number 0.</summary>
    /// <remarks>A lone 0 is the first row of a matrix that has no names and fills only its lower triangle.</remarks>
    private bool IsTitle(TableRow row) =>
        row.Cells.Count(cell => cell.Length > 0) == 1 && Numbers.Read(row[0]) != 0;

    /// <summary>Finds a list of pairs whose cells are separated by spaces; null for any other table.</summary>
    private static UserTable? FindSpacedList(string text)
    {
        var table = UserTable.ListReadings(new TableSource(path: "", () => new StringReader(text))).FirstOrDefault(
            one => one.FindColumn("from", "source", "src") == 0
                && one.FindColumn("to", "target", "destination", "dst") == 1);
        return table is { Separator: RowReader.Space, Sample.Count: > 0 }
            && table.Sample.All(row => row.Length <= table.Headings.Length)
                ? table
                : null;
    }

    /// <summary>Restores the titles and headings that the spaces have divided, and aligns the other rows.</summary>
    private static List<TableRow> JoinWords(List<TableRow> rows, UserTable table, DoubtfulLines doubts)
    {
        var columns = new SpacedColumns(rows.First(row => row.Line == table.FirstRow.Line), doubts.AddShortRow);
        return rows.ConvertAll(row =>
        {
            var words = row.RemoveEmptyCells();
            if (row.Line < table.FirstRow.Line)
            {
                doubts.AddTitle(row);
                return row with { Cells = [string.Join(' ', words.Cells)] };
            }

            return words.HasSameCells(table.FirstRow)
                ? row with { Cells = table.Headings }
                : RequireSound(columns.Align(row));
        });
    }

    private static TableRow RequireSound(TableRow row) =>
        row.Problem is null ? row : throw new FormatException($"{row.Problem.Line}: {row.Problem.Text}");

    private static List<TableRow> ReadRows(string text, char separator, Action<int, string> onComment)
    {
        var forms = new CellEncodings();
        var rows = new List<TableRow>();
        var cellCount = 0;
        foreach (var row in RowReader.Split(() => new StringReader(text), separator, onComment: onComment))
        {
            if (row.Cells.Count(cell => cell.Length > 0) > MaximumColumns)
            {
                throw LatencyError.TooManyPlaces(row.Line);
            }

            cellCount += row.Cells.Length;
            if (cellCount > MaximumCells)
            {
                throw LatencyError.Expected(
                    row.Line, $"at most {MaximumCells} cells; keep only the places and columns that you need");
            }

            rows.Add(forms.Unify(RequireSound(row)));
        }

        return rows;
    }

    /// <summary>
    /// Drops the empty cells that arise when columns are aligned with several spaces. If the rows then differ in
    /// length, the empty cells stood for missing values, and the rows are returned unchanged. A square with names
    /// and gaps is read by position.
    /// </summary>
    private static List<TableRow> RemoveAlignment(List<TableRow> rows)
    {
        var compact = rows.ConvertAll(row => row.RemoveEmptyCells());
        var names = compact.Skip(1).Select(row => row[0]).ToHashSet();
        var isSquare = names.Count > 1 && names.Count == rows.Count - 1 && names.IsSubsetOf(compact[0].Cells);
        if (isSquare && !names.Any(CellNumbers.IsNumber) && compact.Skip(1).Any(row => row.Length <= names.Count))
        {
            var columns = new SpacedColumns(rows[0]);
            if (names.Contains(compact[0][0]))
            {
                columns.AddCorner(rows[1]);
            }

            var aligned = rows.Skip(1).Select(columns.Align).Select(RequireSound);
            return [rows[0] with { Cells = columns.Headings }, .. aligned];
        }

        // The first row may be shorter than the others, because the top left cell of a matrix is often empty.
        var isRectangle =
            compact.Skip(1).All(row => row.Length == compact[^1].Length && row.Length >= compact[0].Length);
        return isRectangle ? compact : rows;
    }
}
