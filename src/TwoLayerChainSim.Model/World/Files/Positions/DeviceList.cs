using TwoLayerChainSim.Model.Tables;

namespace TwoLayerChainSim.Model.World;

/// <summary>A device of a <see cref="DeviceList"/>.</summary>
/// <param name="Line">The device's line in the file.</param>
/// <param name="CpuHz">The speed of its processor; null if the scenario's distribution applies.</param>
/// <param name="MetresPerSecond">The speed at which it moves; null if the scenario's speed applies.</param>
internal sealed record ListedDevice(int Line, GeoLocation Location, double? CpuHz, double? MetresPerSecond)
{
    /// <summary>The id by which the device finds its trace; null if it has none.</summary>
    public string? Id { get; init; }
}

/// <summary>The devices of a scenario, read from a table of their positions, speeds and rates.</summary>
/// <param name="Devices">At least one device, in the order of the file.</param>
internal sealed record DeviceList(ImmutableArray<ListedDevice> Devices, ReadReport Report)
{
    /// <summary>A slower processor is allowed, but more likely has a wrong unit or a thousands separator.</summary>
    private const double PlausibleHz = 1e7;

    /// <summary>The devices' constant rates; null if the list has none.</summary>
    public DeviceTraces? Rates { get; init; }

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

    /// <summary>Assigns each device to its nearest cell. Of equally near cells, the first is taken.</summary>
    /// <param name="graph">
    /// The backbone. Its nodes determine the projection from latitude and longitude to the plane in which the cells
    /// lie.
    /// </param>
    /// <param name="cells">The cells that may get devices, at least one.</param>
    /// <returns>The devices in the order of their cells, and within a cell in the order of the file.</returns>
    public ImmutableArray<Device> AssignToNearestCells(BackboneGraph graph, IReadOnlyList<Cell> cells)
    {
        var toMapPosition = SiteLayout.CreateProjection(graph);
        var byCell =
            from listed in Devices
            let position = toMapPosition(listed.Location)
            group (Listed: listed, Position: position)
                by cells.MinBy(cell => cell.BaseStation.DistanceMetres(position))!.Id;
        var devices = ImmutableArray.CreateBuilder<Device>(Devices.Length);
        foreach (var members in byCell.OrderBy(members => members.Key))
        {
            foreach (var (indexInCell, (listed, position)) in members.Index())
            {
                devices.Add(
                    new Device(Id: devices.Count, Cell: members.Key, indexInCell, position) { Listed = listed });
            }
        }

        return devices.MoveToImmutable();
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
                var shortenedId = InputFile.Quote(id);
                throw list.Table.CreateError(
                    row.Line,
                    $"device {shortenedId} is already in line {rowById[id].Line}; keep one row for each "
                    + $"device, or {PositionLog.Advice}");
            }
        }
    }
}
