using TwoLayerChainSim.Scenarios.Keys;

namespace TwoLayerChainSim.Studies.Assumptions;

/// <summary>Formatting of computed values of settings in scenario syntax, such as <c>2.5 Gbit/s</c>.</summary>
internal static class SettingText
{
    /// <summary>
    /// Units that are not used for output: the scenario's time unit, and those that are no power of ten times the
    /// second or the bit.
    /// </summary>
    private static readonly string[] UnusedUnits =
        ["t", "min", "h", "B", "kB", "MB", "GB", "KiB", "MiB", "km/h", "mph"];

    /// <summary>Returns whether the value of a key is always a single number.</summary>
    public static bool IsNumeric(string key) =>
        ScenarioKeys.Get(key).Kind is KeyKind.Quantity or KeyKind.Number or KeyKind.Whole;

    /// <summary>Formats a value of a key. A quantity gets the largest unit in which it is at least 1.</summary>
    /// <param name="number">The value. A quantity must be given in its SI unit, such as seconds or bits.</param>
    /// <param name="digits">The number of significant digits.</param>
    public static string Format(string key, double number, int digits = 3)
    {
        var definition = ScenarioKeys.Get(key);
        if (definition.Dimension is not { } dimension)
        {
            var isWhole = definition.Kind != KeyKind.Number;
            return FormatDigits(isWhole ? Math.Round(number) : number, digits);
        }

        if (number == 0)
        {
            return $"0 {dimension.SiUnit}";
        }

        // A data size is a whole number of bits.
        number = dimension == Dimension.DataSize ? Math.Ceiling(number) : number;

        // The length of t is irrelevant, because t is excluded.
        var units = dimension.Units.Where(unit => !UnusedUnits.Contains(unit.Symbol))
            .Select(unit => (unit.Symbol, Size: unit.ToSi("1", timeUnitSeconds: 0)))
            .OrderBy(unit => unit.Size).ToArray();
        var (symbol, size) = units.LastOrDefault(unit => unit.Size <= Math.Abs(number), units[0]);
        return $"{FormatDigits(number / size, digits)} {symbol}";
    }

    /// <summary>Returns the number in SI units that a result of <see cref="Format"/> stands for.</summary>
    public static double Parse(string key, string text) => text.Split(' ') is [var number, var symbol]
        ? ScenarioKeys.Get(key).Dimension!.Units.First(unit => unit.Symbol == symbol).ToSi(number, timeUnitSeconds: 0)
        : double.Parse(text, CultureInfo.InvariantCulture);

    /// <summary>
    /// Rounds to significant digits. Writes no exponent, because keys for whole numbers do not accept one.
    /// </summary>
    private static string FormatDigits(double number, int digits)
    {
        var culture = CultureInfo.InvariantCulture;
        return double.Parse(number.ToString($"G{digits}", culture), culture).ToString("0.###############", culture);
    }
}
