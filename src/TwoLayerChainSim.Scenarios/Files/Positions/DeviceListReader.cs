using TwoLayerChainSim.Model.World.Geometry;
using TwoLayerChainSim.Scenarios.Files.Traces;

namespace TwoLayerChainSim.Scenarios.Files.Positions;

/// <summary>Reads a table of the positions, speeds and rates of devices.</summary>
internal static class DeviceListReader
{
    /// <summary>A slower processor is allowed, but more likely has a wrong unit or a thousands separator.</summary>
    private const double PlausibleHz = 1e7;

    /// <summary>Reads a plain or gzipped file.</summary>
    /// <exception cref="FormatException">The table is invalid. The message names the file and the line.</exception>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static DeviceList ReadFile(string path, ColumnNames? names = null) => TableSource.Read(path, names, Read);

    private static DeviceList Read(TableSource source)
    {
        var list = PositionTable.Read(source) ?? throw new TableException(
            $"{source.Path}:1", "expected a CSV table whose first row names the columns latitude and longitude");
        var (table, speeds) = (list.Table, new SpeedColumns(list));
        var idColumn = table.FindColumn("deviceid", "userid", "id", "device", "user");
        var traceIdColumn = idColumn ?? table.FindColumn(DeviceTraceColumns.IdNames);
        PositionRow[] rows = [.. RemoveRepeatedRows(list, idColumn)];
        ImmutableArray<ListedDevice> devices =
        [
            .. from row in rows
               let speed = speeds.Read(row.Row)
               select new ListedDevice(row.Line, row.Location, speed.CpuHz, speed.MetresPerSecond)
               {
                   Id = row.GetCell(traceIdColumn),
               },
        ];
        var rates = new ListedRates(list, rows, traceIdColumn);
        var report = list.CreateReport([(traceIdColumn, "device"), .. speeds.Uses, .. rates.Uses])
            .AddWarning(rates.Warning);
        if (PositionLog.FindSecondPosition(list) is var (line, problem))
        {
            // Without times, the repeated name may be the owner or the type of several devices.
            var advice = $"{problem}; keep one row for each device, or {PositionLog.Advice}";
            report = PositionLog.FindTimeHeading(table) is null
                ? report.AddWarning($"{table.Locate(line)}: {advice}")
                : throw table.CreateError(line, advice);
        }

        if (devices.FirstOrDefault(device => device.CpuHz < PlausibleHz) is { } slow)
        {
            var speed = FormattableString.Invariant($"{slow.CpuHz / 1e6:0.######} MHz");
            report = report.AddWarning(
                $"{table.Locate(slow.Line)}: this cpu has only {speed}; check the unit, and write the number without "
                + "thousands separators");
        }

        return new DeviceList(devices, report) { Rates = rates.Traces };
    }

    /// <summary>
    /// Returns the rows without repetitions of an id. A row without an id is always kept, even if it equals another,
    /// because two devices may share a position.
    /// </summary>
    /// <exception cref="FormatException">An id has two different rows.</exception>
    private static IEnumerable<PositionRow> RemoveRepeatedRows(PositionTable list, int? idColumn)
    {
        var rowById = new Dictionary<string, PositionRow>();
        foreach (var row in list.Rows)
        {
            if (row.GetCell(idColumn) is not { } id || rowById.TryAdd(id, row))
            {
                yield return row;
            }
            else if (!row.Row.HasSameCells(rowById[id].Row))
            {
                var shortenedId = UserText.Quote(id);
                throw list.Table.CreateError(
                    row.Line,
                    $"device {shortenedId} is already in line {rowById[id].Line}; keep one row for each "
                    + $"device, or {PositionLog.Advice}");
            }
        }
    }
}
