namespace TwoLayerChainSim.Model.World;

/// <summary>
/// The reader of the two optional speeds in a list of devices: that of the processor and that of movement.
/// </summary>
/// <remarks>
/// A speed column has a heading such as <c>cpu</c> or <c>speed</c>. The unit, in the heading or after each number,
/// tells which of the two speeds it holds: <c>cpu (GHz)</c>, <c>speed_kmh</c>, <c>1.8 GHz</c>.
/// </remarks>
internal sealed class SpeedColumns(PositionTable table)
{
    private static readonly string[] Names =
        ["cpu", "cpuspeed", "cpufrequency", "cpufreq", "processor", "processorspeed", "speed", "velocity"];

    // Before a unit is looked up, it is reduced to its letters in lower case. For example, "m/s" becomes "ms".
    private static readonly Dictionary<string, double> HertzPerUnit =
        new() { ["hz"] = 1, ["khz"] = 1e3, ["mhz"] = 1e6, ["ghz"] = 1e9 };

    private static readonly Dictionary<string, double> MetresPerSecondPerUnit =
        new() { ["ms"] = 1, ["mps"] = 1, ["kmh"] = 1 / 3.6, ["kph"] = 1 / 3.6, ["mph"] = 0.44704 };

    /// <summary>The index of each speed column, with the unit in its heading; the unit may be empty.</summary>
    private readonly (int Index, string Unit)[] _columns =
    [
        .. from heading in table.Headings.Index()
           from name in Names
           from unit in HertzPerUnit.Keys.Concat(MetresPerSecondPerUnit.Keys).Append("")
           let letters = KeepLetters(heading.Item)
           where letters == name + unit || letters == name + "in" + unit // "speed (km/h)" or "speed in km/h"
           select (heading.Index, unit),
    ];

    /// <summary>Returns the speed of a device's processor; null if its row has none.</summary>
    /// <exception cref="FormatException">A speed has no known unit or is out of range.</exception>
    public double? ReadCpuHz(PositionRow row) =>
        Read(row, HertzPerUnit, minimum: 1e3, maximum: 1e12, range: "1 kHz to 1000 GHz");

    /// <summary>Returns the speed at which a device moves; null if its row has none.</summary>
    /// <exception cref="FormatException">A speed has no known unit or is out of range.</exception>
    public double? ReadMetresPerSecond(PositionRow row) =>
        Read(row, MetresPerSecondPerUnit, minimum: 0, maximum: 150, range: "0 to 150 m/s");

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

            // A unit after the number takes precedence over the heading's.
            var numberLength = cell.AsSpan().LastIndexOfAnyInRange('0', '9') + 1;
            var unit = numberLength < cell.Length ? KeepLetters(cell[numberLength..]) : headingUnit;

            var shortenedHeading = InputFile.Quote(table.Headings[index]);
            var shortenedCell = InputFile.Quote(cell);
            var found = $"{shortenedHeading} is '{shortenedCell}'";
            if (!HertzPerUnit.ContainsKey(unit) && !MetresPerSecondPerUnit.ContainsKey(unit))
            {
                throw table.CreateError(
                    row.Line,
                    $"{found}, without a known unit; call the column 'cpu (GHz)' or 'cpu (MHz)' for the processor, "
                    + "'speed (m/s)' or 'speed (km/h)' for movement, or anything else to ignore it");
            }

            if (factorByUnit.TryGetValue(unit, out var factor))
            {
                var speed = PositionTable.ParseNumber(cell[..numberLength]) * factor;
                return speed >= minimum && speed <= maximum
                    ? speed
                    : throw table.CreateError(row.Line, $"{found}; allowed: {range}");
            }
        }

        return null;
    }

    private static string KeepLetters(string text) => string.Concat(text.Where(char.IsLetter)).ToLowerInvariant();
}
