using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// The reader of the two optional speeds in a list of devices: that of the processor and that of movement.
/// </summary>
/// <remarks>
/// A speed column has a heading such as <c>cpu</c> or <c>speed</c>. The unit, in the heading or after each number,
/// tells which of the two speeds it holds: <c>cpu (GHz)</c>, <c>speed_kmh</c>, <c>1.8 GHz</c>.
/// </remarks>
internal sealed partial class SpeedColumns
{
    private const double MinimumHz = 1e3;
    private const double MaximumHz = 1e12;

    private static readonly string[] Names =
        ["cpu", "cpuspeed", "cpufrequency", "cpufreq", "processor", "processorspeed", "speed", "velocity"];

    // Before a unit is looked up, it is reduced to its letters in lower case. For example, "m/s" becomes "ms".
    public static readonly Dictionary<string, double> HertzPerUnit =
        new() { ["hz"] = 1, ["khz"] = 1e3, ["mhz"] = 1e6, ["ghz"] = 1e9 };

    private static readonly Dictionary<string, double> MetresPerSecondPerUnit =
        new() { ["ms"] = 1, ["mps"] = 1, ["kmh"] = 1 / 3.6, ["kph"] = 1 / 3.6, ["mph"] = 0.44704 };

    private readonly PositionTable _table;
    private readonly CellNumbers _numbers;

    /// <summary>The index of each speed column, with the unit in its heading; the unit may be empty.</summary>
    private readonly List<(int Index, string Unit)> _columns;

    public SpeedColumns(PositionTable table)
    {
        _table = table;
        _columns =
        [
            .. from heading in table.Headings.Index()
               let letters = KeepLetters(heading.Item)
               from name in Names
               from unit in HertzPerUnit.Keys.Concat(MetresPerSecondPerUnit.Keys).Append("")
               where letters == name + unit || letters == name + "in" + unit // "speed (km/h)" or "speed in km/h"
               select (heading.Index, unit),
        ];

        // Beside a column that names the processor, a frequency is more likely that of the radio.
        if (!_columns.Exists(HoldsProcessorSpeeds))
        {
            var frequencies =
                from heading in table.Headings.Index()
                let match = FrequencyHeading().Match(KeepLetters(heading.Item))
                where match.Success
                select (heading.Index, match.Groups["unit"].Value);
            _columns.AddRange(frequencies.Where(HoldsProcessorSpeeds).Take(1));
        }

        _numbers = table.CreateNumberParser([.. Indices]);
    }

    /// <summary>The columns that are read.</summary>
    public IEnumerable<int> Indices => _columns.Select(column => column.Index);

    /// <summary>Returns the speed of a device's processor; null if its row has none.</summary>
    /// <exception cref="FormatException">A speed has no known unit, is ambiguous or is out of range.</exception>
    public double? ReadCpuHz(PositionRow row) =>
        Read(row, HertzPerUnit, MinimumHz, MaximumHz, range: "1 kHz to 1000 GHz");

    /// <summary>Returns the speed at which a device moves; null if its row has none.</summary>
    /// <exception cref="FormatException">A speed has no known unit, is ambiguous or is out of range.</exception>
    public double? ReadMetresPerSecond(PositionRow row) =>
        Read(row, MetresPerSecondPerUnit, minimum: 0, maximum: 150, range: "0 to 150 m/s");

    /// <summary>Returns a cell's number and unit. A unit after the number overrides the heading's.</summary>
    private static (string Number, string Unit) Split(string cell, string headingUnit)
    {
        var (number, unit) = CellNumbers.SplitUnit(cell);
        return (number, unit.Length > 0 ? KeepLetters(unit) : headingUnit);
    }

    private static string KeepLetters(string text) => string.Concat(text.Where(char.IsLetter)).ToLowerInvariant();

    /// <summary>Returns true if a column's first value is a frequency, and too high for one of sampling.</summary>
    private bool HoldsProcessorSpeeds((int Index, string Unit) column)
    {
        var first = _table.Rows.Select(row => row.GetCell(column.Index) ?? "")
            .FirstOrDefault(cell => !LatencyCells.IsMissing(cell), "");
        var (number, unit) = Split(first, column.Unit);
        var isLow = unit == "hz" && CellNumbers.ReadBelowThousand(number) < MinimumHz;
        return HertzPerUnit.ContainsKey(unit) && !isLow;
    }

    /// <summary>Returns the first speed of a row that has one of the given units, converted by its factor.</summary>
    private double? Read(
        PositionRow row, Dictionary<string, double> factorByUnit, double minimum, double maximum, string range)
    {
        foreach (var (index, headingUnit) in _columns)
        {
            if (row.GetCell(index) is not { } cell || LatencyCells.IsMissing(cell))
            {
                continue;
            }

            var (number, unit) = Split(cell, headingUnit);
            if (!HertzPerUnit.ContainsKey(unit) && !MetresPerSecondPerUnit.ContainsKey(unit))
            {
                throw CreateError(
                    ", without a known unit; call the column 'cpu (GHz)' or 'cpu (MHz)' for the processor, "
                    + "'speed (m/s)' or 'speed (km/h)' for movement, or anything else to ignore it");
            }

            if (!factorByUnit.TryGetValue(unit, out var factor))
            {
                continue;
            }

            var isBelowThousand = 1000 * factor >= maximum && CellNumbers.HasTwoReadings(number);
            if (!isBelowThousand && _numbers.IsAmbiguous(number))
            {
                throw CreateError($", and {CellNumbers.DescribeAmbiguity(number)}");
            }

            var speed = factor * (isBelowThousand ? CellNumbers.ReadBelowThousand(number) : _numbers.Read(number));
            return speed >= minimum && speed <= maximum ? speed : throw CreateError($"; allowed: {range}");

            FormatException CreateError(string problem) => _table.CreateError(
                row.Line, $"{InputFile.Quote(_table.Headings[index])} is '{InputFile.Quote(cell)}'{problem}");
        }

        return null;
    }

    /// <summary>Matches the letters of headings such as "frequency (GHz)", "clock" and "core speed in MHz".</summary>
    [GeneratedRegex(
        @"\A(cpu|processor|core|clock|frequency|freq|speed|rate|max|base|device|f){0,4}(in)?(?<unit>[kmg]?hz)?\z")]
    private static partial Regex FrequencyHeading();
}
