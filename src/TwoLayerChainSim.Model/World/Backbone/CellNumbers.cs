using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// A parser for the numbers in a CSV table of latencies, which may end with the unit "ms". The decimal separator may be
/// a point or a comma.
/// </summary>
/// <remarks>
/// The decimal separator is inferred from all table cells: 12,5 implies a decimal comma, 1,234.5 a decimal point. If no
/// cell decides it, semicolons between the cells imply a decimal comma, because spreadsheets use the two together.
/// </remarks>
internal sealed partial class CellNumbers
{
    private readonly bool _hasDecimalComma;
    private readonly bool _isDecimalSeparatorKnown;

    /// <param name="cells">All cells, including non-numeric ones.</param>
    /// <param name="separator">The character between cells.</param>
    public CellNumbers(string[] cells, char separator)
    {
        var showsComma = Array.Exists(cells, cell => DecimalComma().IsMatch(cell));
        var showsPoint = Array.Exists(cells, cell => DecimalPoint().IsMatch(cell));

        // If no cell reveals the decimal separator, a cell like 1,234 between semicolons has a decimal comma.
        _hasDecimalComma = showsComma
            || (!showsPoint && separator == ';' && Array.Exists(cells, cell => AmbiguousComma().IsMatch(cell)));
        var showsExactlyOne = showsComma != showsPoint;
        _isDecimalSeparatorKnown = showsExactlyOne || separator == ';';
    }

    /// <summary>Returns true for a cell like 1,234 if the table does not reveal its decimal separator.</summary>
    public bool IsAmbiguous(string cell) => !_isDecimalSeparatorKnown && AmbiguousComma().IsMatch(cell);

    /// <summary>Parses a number with an optional suffix "ms"; returns null for any other text.</summary>
    public double? Read(string cell)
    {
        var decimalSign = _hasDecimalComma ? ',' : '.';
        var thousandsSign = _hasDecimalComma ? '.' : ',';
        var plain = string.Concat(cell.Where(character => !char.IsWhiteSpace(character)));
        plain = plain.EndsWith("ms", StringComparison.OrdinalIgnoreCase) ? plain[..^2] : plain;
        var integerPart = plain.Split(decimalSign)[0];
        if (integerPart.Contains(thousandsSign, StringComparison.Ordinal))
        {
            // Thousands separators must delimit groups of three digits.
            var parts = integerPart.TrimStart('-').Split(thousandsSign);
            if (parts[0].Length > 3 || parts.Skip(1).Any(part => part.Length != 3))
            {
                return null;
            }

            plain = integerPart.Replace($"{thousandsSign}", "", StringComparison.Ordinal) + plain[integerPart.Length..];
        }

        return double.TryParse(
            plain.Replace(decimalSign, '.'), NumberStyles.Float, CultureInfo.InvariantCulture,
            out var number) ? number : null;
    }

    /// <summary>
    /// Matches a number whose comma can only be a decimal separator: it is not followed by exactly three digits (12,5),
    /// or follows thousands points (1.234,567) or a lone zero (0,125).
    /// </summary>
    [GeneratedRegex(@"\A-?([0-9]*,([0-9]{1,2}|[0-9]{4,})|[0-9]{1,3}(\.[0-9]{3})+,[0-9]+|0,[0-9]+)\s*(ms)?\z",
        RegexOptions.CultureInvariant)]
    private static partial Regex DecimalComma();

    /// <summary>Matches like <see cref="DecimalComma"/>, with the roles of point and comma exchanged.</summary>
    [GeneratedRegex(@"\A-?([0-9]*\.([0-9]{1,2}|[0-9]{4,})|[0-9]{1,3}(,[0-9]{3})+\.[0-9]+|0\.[0-9]+)\s*(ms)?\z",
        RegexOptions.CultureInvariant)]
    private static partial Regex DecimalPoint();

    /// <summary>Matches a number like 1,234, whose comma may be a decimal or a thousands separator.</summary>
    [GeneratedRegex(@"\A-?[0-9]{1,3},[0-9]{3}\s*(ms)?\z", RegexOptions.CultureInvariant)]
    private static partial Regex AmbiguousComma();
}
