using CsvHelper;

namespace TwoLayerChainSim.Model.World;

/// <summary>A row of a latency file.</summary>
/// <param name="Line">Line in the file, from 1.</param>
internal sealed record LatencyRow(int Line, string[] Cells)
{
    /// <summary>The number of cells, not counting empty ones at the end.</summary>
    public int Length { get; } = Array.FindLastIndex(Cells, cell => cell.Length > 0) + 1;

    /// <summary>The cell in a column; empty beyond the end of the row.</summary>
    public string this[int column] => column < Cells.Length ? Cells[column] : "";

    public bool HasSameCells(LatencyRow other) =>
        Cells.AsSpan(0, Length).SequenceEqual(other.Cells.AsSpan(0, other.Length));
}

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

    private static readonly HashSet<string> MissingValues =
        new(["", "NA", "N/A", "NaN", "null", "None", "-"], StringComparer.OrdinalIgnoreCase);

    /// <exception cref="FormatException">The text has no cells, or too many.</exception>
    public LatencyCells(string text)
    {
        var (rows, separator) = ReadRows(text);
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
        if (separator == ' ')
        {
            rows = RemoveAlignment(rows);
        }

        // Spreadsheets also save the empty columns to the left of a table.
        var width = rows.Max(row => row.Length);
        int[] columns = [.. Enumerable.Range(0, width).Where(column => rows.Exists(row => row[column].Length > 0))];
        if (columns.Length < width)
        {
            rows = rows.ConvertAll(row => new LatencyRow(row.Line, Array.ConvertAll(columns, column => row[column])));
        }

        var laterRows = rows.Skip(1);
        Notes = [.. laterRows.Where(IsNote)];
        Rows = [rows[0], .. laterRows.Where(row => !IsNote(row))];
        Width = Rows.Max(row => row.Length);
    }

    /// <summary>The rows of the table, at least one; the first may hold the headings.</summary>
    public ImmutableArray<LatencyRow> Rows { get; }

    /// <summary>The rows above the table.</summary>
    public ImmutableArray<LatencyRow> Titles { get; }

    /// <summary>
    /// The rows inside the table that have neither a first cell nor a number, such as a row of units.
    /// </summary>
    public ImmutableArray<LatencyRow> Notes { get; }

    /// <summary>Number of cells in the longest row.</summary>
    public int Width { get; }

    /// <summary>The parser for this table's numbers, which knows its decimal separator.</summary>
    public CellNumbers Numbers { get; }

    /// <summary>Returns true for an empty cell and for the words that tools write instead of a value.</summary>
    public static bool IsMissing(string cell) => MissingValues.Contains(cell);

    public bool IsNumber(string cell) => !IsMissing(cell) && Numbers.Read(cell) is not null;

    public bool IsText(string cell) => !IsMissing(cell) && Numbers.Read(cell) is null;

    /// <summary>
    /// Returns true for 0, 1, 2, ... and 1, 2, 3, ..., as pandas and R label unnamed rows and columns.
    /// </summary>
    public static bool AreConsecutiveLabels(string[] cells) =>
        cells is ["0" or "1", ..]
        && cells.SequenceEqual(Enumerable.Range(cells[0] == "0" ? 0 : 1, cells.Length).Select(ToLabel));

    public static string ToLabel(int number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>Returns true for a row that has neither a first cell nor a number, such as a row of units.</summary>
    private bool IsNote(LatencyRow row)
    {
        // A row of only dashes is data: it ends a matrix that has no names and fills only its upper triangle.
        var hasOnlyDashes = row.Cells.All(cell => cell == "-");
        return (row[0] is "" or "-") && !row.Cells.Any(IsNumber) && !hasOnlyDashes;
    }

    /// <summary>Returns true for a row with a single filled cell, unless the row begins with the number 0.</summary>
    /// <remarks>A lone 0 is the first row of a matrix that has no names and fills only its lower triangle.</remarks>
    private bool IsTitle(LatencyRow row) =>
        row.Cells.Count(cell => cell.Length > 0) == 1 && Numbers.Read(row[0]) != 0;

    private static (List<LatencyRow> Rows, char Separator) ReadRows(string text)
    {
        using var table = new SpreadsheetText(new StringReader(text));
        using var csv = CsvReader.Create(table, new()
        {
            HasHeader = false,
            CommentPrefix = '#',
            // Null lets the parser detect the separator. R and numpy separate cells by spaces.
            Separator = HasSeparator(text) ? null : ' ',
            TrackLineNumbers = true,
            TrimWhitespace = true,
            TrimInsideQuotes = true,
        });
        var rows = new List<LatencyRow>();
        var cellCount = 0;
        while (csv.Read())
        {
            var line = (int)csv.LineNumber;
            var cells = csv.Current.ToArray();
            if (cells.Count(cell => cell.Length > 0) > MaximumColumns)
            {
                throw LatencyError.TooManyPlaces(line);
            }

            cellCount += cells.Length;
            if (cellCount > MaximumCells)
            {
                throw LatencyError.Expected(
                    line, $"at most {MaximumCells} cells; keep only the places and columns that you need");
            }

            rows.Add(new LatencyRow(line, Array.ConvertAll(cells, ColumnHeading.NormaliseSpaces)));
        }

        rows.RemoveAll(row => row.Length == 0);
        return (rows, csv.Separator);
    }

    /// <summary>
    /// Returns true if the text contains a comma, a semicolon, a tab or a vertical bar. Lines that begin with "# " are
    /// comments, so their punctuation does not count.
    /// </summary>
    private static bool HasSeparator(string text)
    {
        foreach (var line in text.AsSpan().EnumerateLines())
        {
            if (!line.StartsWith("# ") && line.ContainsAny(",;\t|"))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Drops the empty cells that arise when columns are aligned with several spaces. If the rows then differ in
    /// length, the empty cells stood for missing values, and the rows are returned unchanged.
    /// </summary>
    private static List<LatencyRow> RemoveAlignment(List<LatencyRow> rows)
    {
        var compact =
            rows.ConvertAll(row => new LatencyRow(row.Line, Array.FindAll(row.Cells, cell => cell.Length > 0)));

        // The first row may be shorter than the others, because the top left cell of a matrix is often empty.
        var isRectangle =
            compact.Skip(1).All(row => row.Length == compact[^1].Length && row.Length >= compact[0].Length);
        return isRectangle ? compact : rows;
    }
}
