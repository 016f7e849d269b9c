using TwoLayerChainSim.Model.World.Traces;
using TwoLayerChainSim.Scenarios.Files.Positions;

namespace TwoLayerChainSim.Scenarios.Files.Traces;

/// <summary>The reader of the constant rates in a list of devices.</summary>
/// <remarks>
/// Lists with incomplete rates have always been accepted. So a fault only gives a warning, and the scenario's radio
/// then applies to all devices.
/// </remarks>
internal sealed class ListedRates
{
    private readonly Dictionary<int, DeviceTrace> _traceByLine = [];

    public ListedRates(PositionTable list, IReadOnlyList<PositionRow> rows, int? idColumn)
    {
        try
        {
            if (RateColumns.Find(list.Table) is not { } columns)
            {
                return;
            }

            Uses = [.. columns.All.Select(column => column.Use)];
            list.ObserveNumbers(columns.All);
            foreach (var row in rows)
            {
                var id = row.GetCell(idColumn) ?? FormattableString.Invariant($"in line {row.Line}");
                _traceByLine.Add(row.Line, new DeviceTrace(id, row.Line, DeviceTrace.ConstantPeriod)
                {
                    Uplink = ReadCurve(list.Table, columns.Uplink, row.Row),
                    Downlink = ReadCurve(list.Table, columns.Downlink, row.Row),
                });
            }

            Traces = new(Path.GetFileName(list.Table.Path), [.. rows.Select(row => _traceByLine[row.Line])])
            {
                ByLine = _traceByLine,
            };
        }
        catch (TableException exception)
        {
            Uses = [.. Uses.Select(use => use with { Use = "ignored; see the warning" })];
            Warning = $"{exception.Location}: ignored all rates, because {exception.Problem}";
        }
    }

    /// <summary>The columns that hold rates.</summary>
    public (int? Column, string Use)[] Uses { get; } = [];

    /// <summary>One trace for each device; null if the list has no rates, or faulty ones.</summary>
    public DeviceTraces? Traces { get; }

    public string? Warning { get; }

    private static StepCurve ReadCurve(UserTable table, MeasuredColumn column, TableRow row)
    {
        var rate = column.IsMissingIn(row) ? 0 : column.Read(row);
        return rate > 0
            ? new StepCurve([0, DeviceTrace.ConstantPeriod], [rate])
            : throw table.CreateError(
                row.Line, $"{UserText.Quote(column.Heading)} is empty or 0; give each device a rate");
    }
}
