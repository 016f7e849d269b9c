using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Files.Traces;

namespace TwoLayerChainSim.Scenarios.Files.Positions;

/// <summary>A row of a <see cref="PositionTable"/>.</summary>
internal sealed record PositionRow(TableRow Row, GeoLocation Location)
{
    public int Line => Row.Line;

    /// <summary>Returns the text of a cell; null if the cell is empty or the column is null.</summary>
    public string? GetCell(int? column) => Row[column] is [_, ..] cell ? cell : null;
}

/// <summary>A CSV table with a latitude and a longitude in each row: a list of sites or of devices.</summary>
internal sealed class PositionTable
{
    private static readonly RowLimit Limit = new(2_000_000, "rows; keep only the area that you study");

    /// <summary>The columns of the cell tower database OpenCelliD, whose country files have no headings.</summary>
    private static readonly string[] OpenCellIdHeadings =
        "radio,mcc,net,area,cell,unit,lon,lat,range,samples,changeable,created,updated,averageSignal".Split(',');

    private readonly PositionColumns _columns;
    private readonly List<PositionRow> _rows = [];
    private readonly RowTally _skipped = new(RowTally.NoPosition);

    private PositionTable(UserTable table, PositionColumns columns)
    {
        (Table, _columns) = (table, columns);
        table.ReadUnits();
        table.ReadUnitCells(DeviceColumns.FindQuantity);
        foreach (var row in table.ReadRows(Limit))
        {
            if (ReadLocation(row) is { } location)
            {
                _rows.Add(new PositionRow(row, location));
            }
            else
            {
                _skipped.Add(table.Locate(row.Line));
            }
        }

        if (_rows.Count == 0)
        {
            throw table.CreateError(table.FirstRow.Line, "no row below these headings has a position");
        }
    }

    public UserTable Table { get; }

    /// <summary>The rows that have a position, at least one, in the order of the file.</summary>
    public IReadOnlyList<PositionRow> Rows => _rows;

    /// <summary>Reads a table; returns null if none of its first rows names a latitude and a longitude.</summary>
    /// <exception cref="FormatException">A row is invalid. The message names the file and the line.</exception>
    public static PositionTable? Read(TableSource source)
    {
        foreach (var reading in UserTable.ListReadings(source))
        {
            var isOpenCellIdRow = reading.FirstRow.Cells.Length == OpenCellIdHeadings.Length
                && reading.FirstRow[0] is "GSM" or "UMTS" or "CDMA" or "LTE" or "NR" or "NBIOT";
            var table = isOpenCellIdRow ? reading.WithHeadings(OpenCellIdHeadings) : reading;
            if (PositionColumns.Find(table.Headings, table.Location) is { } columns)
            {
                return new PositionTable(table, columns);
            }
        }

        return null;
    }

    /// <summary>Parses two cells of degrees. An invalid cell gives NaN.</summary>
    public static GeoLocation ParseLocation(string latitude, string longitude) => new(
        ParseDegrees(latitude, positiveSide: 'N', negativeSide: 'S'),
        ParseDegrees(longitude, positiveSide: 'E', negativeSide: 'W'));

    /// <summary>Lets the table learn its decimal sign from the positions and from some columns.</summary>
    public void ObserveNumbers(IReadOnlyCollection<MeasuredColumn> columns)
    {
        foreach (var (row, _) in columns.Count > 0 ? _rows : [])
        {
            var (latitude, longitude) = _columns.GetTexts(row.Cells);
            Table.Numbers.Observe(latitude, _columns.Latitude, isBelowThousand: true);
            Table.Numbers.Observe(longitude, _columns.Longitude, isBelowThousand: true);
            foreach (var column in columns)
            {
                column.Observe(row);
            }
        }
    }

    /// <summary>Reports the skipped rows, and the use of the position and of other columns.</summary>
    public ReadReport CreateReport(params IEnumerable<(int? Column, string Use)> uses) =>
        Table.CreateReport([(_columns.Latitude, "latitude"), (_columns.Longitude, "longitude"), .. uses])
            .AddWarning(_skipped.Warning);

    /// <summary>Returns a row's position; null if it is empty or 0,0, which databases write for "unknown".</summary>
    private GeoLocation? ReadLocation(TableRow row)
    {
        var (latitude, longitude) = _columns.GetTexts(row.Cells);
        if (Gaps.IsMissing(latitude) && Gaps.IsMissing(longitude))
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

        var shortenedLatitude = UserText.Quote(latitude);
        var shortenedLongitude = UserText.Quote(longitude);
        throw Table.CreateError(
            row.Line,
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
