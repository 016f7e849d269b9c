namespace TwoLayerChainSim.Model.World;

/// <summary>A row of a <see cref="PositionTable"/>.</summary>
/// <param name="Line">The line in the file, from 1.</param>
/// <param name="Cells">The texts of the row's table cells.</param>
internal sealed record PositionRow(int Line, GeoLocation Location, string[] Cells)
{
    /// <summary>Returns the text of a cell; null if the cell is empty or the column is null.</summary>
    public string? GetCell(int? column) =>
        column is { } index && index < Cells.Length && Cells[index].Length > 0 ? Cells[index] : null;
}

/// <summary>A CSV table with a latitude and a longitude in each row: a list of sites or of devices.</summary>
internal sealed class PositionTable
{
    private const int MaximumRows = 2_000_000;

    /// <summary>The columns of the cell tower database OpenCelliD, whose country files have no headings.</summary>
    private static readonly string[] OpenCellIdHeadings =
        "radio,mcc,net,area,cell,unit,lon,lat,range,samples,changeable,created,updated,averageSignal".Split(',');

    private readonly PositionColumns _columns;
    private readonly List<PositionRow> _rows = [];
    private readonly SkippedRows _skipped = new();
    private readonly char _separator;

    private PositionTable(string fileName, string[] headings, PositionColumns columns, int headingLine, char separator)
    {
        FileName = fileName;
        Headings = headings;
        _columns = columns;
        HeadingLine = headingLine;
        _separator = separator;
    }

    public string FileName { get; }

    public IReadOnlyList<string> Headings { get; }

    public int HeadingLine { get; }

    /// <summary>The rows that have a position, at least one, in the order of the file.</summary>
    public IReadOnlyList<PositionRow> Rows => _rows;

    /// <summary>Reads a table; returns null if none of its first rows names a latitude and a longitude.</summary>
    /// <exception cref="FormatException">A row is invalid. The message names the file and the line.</exception>
    public static PositionTable? Read(string text, string fileName)
    {
        foreach (var (separator, index, row) in SpreadsheetText.ListPossibleHeadings(text))
        {
            var isOpenCellIdRow = row.Cells.Length == OpenCellIdHeadings.Length
                && row.Cells[0] is "GSM" or "UMTS" or "CDMA" or "LTE" or "NR" or "NBIOT";
            var headings = isOpenCellIdRow ? OpenCellIdHeadings : row.Cells;
            if (PositionColumns.Find(headings, $"{fileName}:{row.Line}") is { } columns)
            {
                var table = new PositionTable(fileName, headings, columns, row.Line, separator);
                var rowsBeforeData = isOpenCellIdRow ? index : index + 1;
                table.AddRows(SpreadsheetText.ReadRows(text, separator).Skip(rowsBeforeData));
                return table;
            }
        }

        return null;
    }

    /// <summary>Parses two cells of degrees. An invalid cell gives NaN.</summary>
    public static GeoLocation ParseLocation(string latitude, string longitude) => new(
        ParseDegrees(latitude, positiveSide: 'N', negativeSide: 'S'),
        ParseDegrees(longitude, positiveSide: 'E', negativeSide: 'W'));

    /// <summary>Returns the column of the first name that occurs as a heading; null if none does.</summary>
    /// <param name="names">Lower-case names without spaces or underscores: "siteid" matches "SITE_ID".</param>
    public int? FindColumn(params string[] names)
    {
        string[] joinedHeadings = [.. Headings.Select(heading => string.Concat(PositionColumns.SplitWords(heading)))];
        var name = Array.Find(names, joinedHeadings.Contains);
        return name is null ? null : Array.IndexOf(joinedHeadings, name);
    }

    /// <summary>Creates an error whose message begins with the file and the line.</summary>
    public FormatException CreateError(int line, string problem) => new($"{Locate(line)}: {problem}");

    /// <summary>Returns the file and a line, with which a message begins.</summary>
    public string Locate(int line) => FormattableString.Invariant($"{FileName}:{line}");

    /// <summary>Creates a parser that has learnt the decimal sign from the positions and from some columns.</summary>
    public CellNumbers CreateNumberParser(int[] columns)
    {
        var numbers = new CellNumbers(_separator);
        foreach (var row in columns.Length > 0 ? _rows : [])
        {
            var (latitude, longitude) = _columns.GetTexts(row.Cells);
            numbers.Observe(latitude, _columns.Latitude, isBelowThousand: true);
            numbers.Observe(longitude, _columns.Longitude, isBelowThousand: true);
            foreach (var column in columns)
            {
                numbers.Observe(CellNumbers.SplitUnit(row.GetCell(column) ?? "").Number, column);
            }
        }

        return numbers;
    }

    /// <summary>Reports the skipped rows, and the columns other than the position that were not used.</summary>
    public ReadReport CreateReport(params IEnumerable<int?> usedColumns)
    {
        HashSet<int?> used = [_columns.Latitude, _columns.Longitude, .. usedColumns];
        var ignored =
            IgnoredField.ListColumns(Headings, column => used.Contains(column), _rows.Select(row => row.Cells));
        return new ReadReport(Locate(HeadingLine)) { Ignored = [.. ignored] }.AddWarning(_skipped.Warning);
    }

    private void AddRows(IEnumerable<(int Line, string[] Cells)> rows)
    {
        // Skip repeated headings, which occur where several files were concatenated.
        foreach (var (line, cells) in rows.Where(row => !row.Cells.SequenceEqual(Headings)))
        {
            if (_rows.Count == MaximumRows)
            {
                throw CreateError(line, $"more than {MaximumRows} rows; keep only the area that you study");
            }

            if (ReadLocation(line, cells) is { } location)
            {
                _rows.Add(new PositionRow(line, location, cells));
            }
            else
            {
                _skipped.Add(Locate(line));
            }
        }

        if (_rows.Count == 0)
        {
            throw CreateError(HeadingLine, "no row below these headings has a position");
        }
    }

    /// <summary>Returns a row's position; null if it is empty or 0,0, which databases write for "unknown".</summary>
    private GeoLocation? ReadLocation(int line, string[] cells)
    {
        if (SpreadsheetText.DescribeExtraCells(cells, Headings.Count) is { } problem)
        {
            throw CreateError(line, problem);
        }

        var (latitude, longitude) = _columns.GetTexts(cells);

        if (LatencyCells.IsMissing(latitude) && LatencyCells.IsMissing(longitude))
        {
            return null;
        }

        var location = ParseLocation(latitude, longitude);
        if (location.IsValid)
        {
            var isZeroZero = location == default;
            return isZeroZero ? null : location;
        }

        var exchanged = new GeoLocation(location.LongitudeDegrees, location.LatitudeDegrees);

        var shortenedLatitude = InputFile.Quote(latitude);
        var shortenedLongitude = InputFile.Quote(longitude);
        throw CreateError(
            line,
            $"found latitude '{shortenedLatitude}' and longitude '{shortenedLongitude}'; "
            + "expected decimal degrees from -90 to 90 and from -180 to 180, such as 48.2 and 16.37"
            + (exchanged.IsValid ? "; the two columns may be exchanged" : ""));
    }

    /// <summary>Parses "-37.8", "-37.8°" or "37.8° S"; returns NaN for any other text.</summary>
    private static double ParseDegrees(string text, char positiveSide, char negativeSide)
    {
        var number = text.TrimEnd(positiveSide, negativeSide).TrimEnd('°', ' ');
        var degrees = CellNumbers.ReadBelowThousand(number) ?? double.NaN;
        return text.EndsWith(negativeSide) ? -Math.Abs(degrees) : degrees;
    }
}
