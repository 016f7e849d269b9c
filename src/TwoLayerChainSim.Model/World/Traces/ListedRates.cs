namespace TwoLayerChainSim.Model.World;

/// <summary>The reader of the constant rates in a list of devices.</summary>
/// <remarks>
/// Lists with incomplete rates have always been accepted. So a fault only gives a warning, and the scenario's radio
/// then applies to all devices.
/// </remarks>
internal sealed class ListedRates
{
    private readonly Dictionary<int, DeviceTrace> _traceByLine = [];

    public ListedRates(PositionTable table, IReadOnlyList<PositionRow> rows, int? idColumn)
    {
        string? location = null;
        try
        {
            string[] headings = [.. table.Headings.Select(ColumnHeading.MakeNarrow)];
            if (RateColumns.Find(headings, rows[0].Cells) is not { } columns)
            {
                return;
            }

            Columns = [columns.Uplink.Index, columns.Downlink.Index];
            var numbers = table.CreateNumberParser(Columns);
            foreach (var row in rows)
            {
                location = table.Locate(row.Line);
                var id = row.GetCell(idColumn) ?? FormattableString.Invariant($"in line {row.Line}");
                _traceByLine.Add(row.Line, new DeviceTrace(id, row.Line, DeviceTrace.ConstantPeriod)
                {
                    Uplink = ReadCurve(columns.Uplink, row, numbers),
                    Downlink = ReadCurve(columns.Downlink, row, numbers),
                });
            }

            Traces = new(Path.GetFileName(table.FileName), [.. rows.Select(row => _traceByLine[row.Line])])
            {
                ByLine = _traceByLine,
            };
        }
        catch (FormatException exception)
        {
            Warning = $"{location ?? table.Locate(table.HeadingLine)}: ignored all rates, because {exception.Message}";
        }
    }

    /// <summary>The columns that hold rates.</summary>
    public int[] Columns { get; } = [];

    /// <summary>One trace for each device; null if the list has no rates, or faulty ones.</summary>
    public DeviceTraces? Traces { get; }

    public string? Warning { get; }

    private static StepCurve ReadCurve(MeasuredColumn column, PositionRow row, CellNumbers numbers)
    {
        var rate = column.IsMissingIn(row.Cells) ? 0 : column.Read(row.Cells, numbers);
        return rate > 0
            ? new StepCurve([0, DeviceTrace.ConstantPeriod], [rate])
            : throw new FormatException($"{InputFile.Quote(column.Heading)} is empty or 0; give each device a rate");
    }
}
