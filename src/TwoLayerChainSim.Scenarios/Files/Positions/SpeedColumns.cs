using System.Text.RegularExpressions;
using TwoLayerChainSim.Scenarios.Files.Traces;

namespace TwoLayerChainSim.Scenarios.Files.Positions;

/// <summary>The two optional speeds in a list of devices: that of the processor and that of movement.</summary>
/// <remarks>
/// A speed column has a heading such as <c>cpu</c> or <c>speed</c>. The unit, in the heading or after each number,
/// tells which of the two speeds it holds: <c>cpu (GHz)</c>, <c>speed_kmh</c>, <c>1.8 GHz</c>.
/// </remarks>
internal sealed partial class SpeedColumns
{
    private readonly PositionTable _list;

    /// <summary>Each speed column in both of its readings.</summary>
    private readonly List<(MeasuredColumn Cpu, MeasuredColumn Movement)> _columns;

    public SpeedColumns(PositionTable list)
    {
        _list = list;
        _columns = [.. Find(SpeedHeading())];

        // Beside a column that names the processor, a frequency is more likely that of the radio.
        if (!_columns.Exists(column => HoldsProcessorSpeeds(column.Cpu)))
        {
            _columns.AddRange(Find(FrequencyHeading()).Where(column => HoldsProcessorSpeeds(column.Cpu)).Take(1));
        }

        list.ObserveNumbers(_columns.ConvertAll(column => column.Cpu));
    }

    public IEnumerable<(int? Column, string Use)> Uses =>
        _columns.Select(column => HoldsProcessorSpeeds(column.Cpu) ? column.Cpu.Use : column.Movement.Use);

    /// <summary>Returns the first speed of each kind in a row; null for a kind that it lacks.</summary>
    /// <exception cref="TableException">A speed has no known unit, is ambiguous or is out of range.</exception>
    public (double? CpuHz, double? MetresPerSecond) Read(TableRow row)
    {
        double? cpuHz = null, metresPerSecond = null;
        foreach (var (cpu, movement) in _columns.Where(column => !column.Cpu.IsMissingIn(row)))
        {
            if (cpu.HasUnitIn(row))
            {
                cpuHz ??= cpu.Read(row);
            }
            else
            {
                metresPerSecond ??= movement.HasUnitIn(row) ? movement.Read(row) : throw movement.CreateUnitError(row);
            }
        }

        return (cpuHz, metresPerSecond);
    }

    private IEnumerable<(MeasuredColumn Cpu, MeasuredColumn Movement)> Find(Regex names) =>
        from heading in _list.Table.Headings.Index()
        let match = names.Match(Units.KeepLetters(heading.Item))
        let unit = match.Groups["unit"].Value
        where match.Success && (unit.Length == 0 || (Units.ParseFrequency(unit) ?? Units.ParseSpeed(unit)) > 0)
        select (
            new MeasuredColumn(_list.Table, heading.Index, DeviceColumns.Cpu, Units.ParseFrequency(unit)),
            new MeasuredColumn(_list.Table, heading.Index, DeviceColumns.Speed, Units.ParseSpeed(unit)));

    /// <summary>Returns true if a column's first value is a frequency, and too high for one of sampling.</summary>
    private bool HoldsProcessorSpeeds(MeasuredColumn column)
    {
        var row = _list.Rows.Select(one => one.Row).FirstOrDefault(one => !column.IsMissingIn(one), new(0, []));
        var number = CellNumbers.ReadBelowThousand(CellNumbers.SplitUnit(row[column.Index]).Number);
        var factor = column.FindFactor(row[column.Index]);
        return factor is not null && !(factor == 1 && number < DeviceColumns.Cpu.Minimum);
    }

    /// <summary>Matches the letters of headings such as "cpu (GHz)", "speed (km/h)" and "speed in km/h".</summary>
    [GeneratedRegex(@"\A(cpu(speed|frequency|freq)?|processor(speed)?|speed|velocity)(in)?(?<unit>.{0,3})\z")]
    private static partial Regex SpeedHeading();

    /// <summary>Matches the letters of headings such as "frequency (GHz)", "clock" and "core speed in MHz".</summary>
    [GeneratedRegex(
        @"\A(cpu|processor|core|clock|frequency|freq|speed|rate|max|base|device|f){0,4}(in)?(?<unit>[kmg]?hz)?\z")]
    private static partial Regex FrequencyHeading();
}
