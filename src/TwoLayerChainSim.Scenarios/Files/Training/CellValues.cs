using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Scenarios.Files.Training;

/// <summary>The meaning of single cells of a table.</summary>
internal static partial class CellValues
{
    /// <summary>Returns true for any gap among numbers. Among words, some of these are categories.</summary>
    public static bool IsMissingNumber(string cell) => Gaps.IsMissing(cell) || NoNumber().IsMatch(cell);

    /// <summary>Returns true for a number with a unit or a bound, such as "12 kg" or "&lt;0.5".</summary>
    public static bool IsQuantity(string cell) => Quantity().IsMatch(cell);

    public static bool IsDateOrTime(string cell) => DateOrTime().IsMatch(cell);

    /// <summary>Parses cells without their common unit and any sign of a currency or a percentage.</summary>
    /// <param name="getFormat">Returns how the file of the cell with an index writes numbers.</param>
    /// <returns>NaN for a cell that is no number.</returns>
    public static double[] ParseNumbers(string[] cells, Func<int, CellNumbers> getFormat)
    {
        var first = cells.FirstOrDefault(cell => !Gaps.IsGap(cell), "");
        var unit = Unit().Match(first).Groups[1].Value;
        var values = new double[cells.Length];
        for (var i = 0; i < cells.Length; i++)
        {
            var number = unit.Length == 0 ? cells[i] : cells[i].Replace(unit, "");
            number = number.Trim(' ', '%', '$', '€', '£');
            values[i] = number.Length == 0 ? double.NaN : ParseNumber(number, getFormat(i));
        }

        return values;
    }

    private static double ParseNumber(string cell, CellNumbers format)
    {
        // Nearly all cells are plain numbers, which parse much faster.
        var isPlain = double.TryParse(cell, NumberStyles.Float, CultureInfo.InvariantCulture, out var value);
        if (!isPlain || CellNumbers.HasTwoReadings(cell))
        {
            value = format.Read(cell) ?? double.NaN;
        }

        return float.IsFinite((float)value) ? value : double.NaN;
    }

    [GeneratedRegex(
        @"\A([-–—.]+|missing|[-+]?inf(inity)?|#\D.*)\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex NoNumber();

    [GeneratedRegex(@"\A[-+0-9.,]+ ([^0-9]{1,6})\z")]
    private static partial Regex Unit();

    [GeneratedRegex(@"\A([<>≤≥~]=? ?[-+0-9.,]+|[-+0-9.,]+( \D+|\p{Ll}{2,}|[+*]))\z")]
    private static partial Regex Quantity();

    [GeneratedRegex(@"[0-9][-/. ]([0-9]{1,2}|\p{L}{3,9})[-/. ][0-9]|[0-9]:[0-9]{2}|[0-9], [0-9]{4}")]
    private static partial Regex DateOrTime();
}
