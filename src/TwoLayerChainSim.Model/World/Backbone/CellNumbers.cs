using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Model.World;

/// <summary>A parser for the numbers of a table whose decimal separator may be a point or a comma.</summary>
/// <remarks>
/// The separator is inferred from all cells: 12,5 implies a decimal comma, 1,234.5 a decimal point. Without such a
/// cell, a semicolon between cells implies a decimal comma, as spreadsheets write it.
/// </remarks>
internal sealed partial class CellNumbers
{
    private readonly bool _hasDecimalComma;
    private readonly bool _isSeparatorKnown;

    /// <param name="cells">All cells, including non-numeric ones.</param>
    /// <param name="separator">The character between cells.</param>
    public CellNumbers(string[] cells, char separator)
    {
        var comma = Array.Exists(cells, cell => DecimalComma().IsMatch(cell));
        var point = Array.Exists(cells, cell => DecimalPoint().IsMatch(cell));
        _hasDecimalComma =
            comma || (!point && separator == ';' && Array.Exists(cells, cell => Grouped().IsMatch(cell)));
        _isSeparatorKnown = comma != point || separator == ';';
    }

    /// <summary>Returns true for a cell like 1,234 if the table does not reveal its decimal separator.</summary>
    public bool IsAmbiguous(string cell) => !_isSeparatorKnown && Grouped().IsMatch(cell);

    /// <summary>Parses a number with an optional suffix "ms"; returns null for any other text.</summary>
    public double? Read(string cell)
    {
        var decimalSign = _hasDecimalComma ? ',' : '.';
        var group = _hasDecimalComma ? '.' : ',';
        var plain = string.Concat(cell.Where(character => !char.IsWhiteSpace(character)));
        plain = plain.EndsWith("ms", StringComparison.OrdinalIgnoreCase) ? plain[..^2] : plain;
        var whole = plain.Split(decimalSign)[0];
        if (whole.Contains(group, StringComparison.Ordinal))
        {
            // Thousands separators must delimit groups of three digits.
            var parts = whole.TrimStart('-').Split(group);
            if (parts[0].Length > 3 || parts.Skip(1).Any(part => part.Length != 3))
            {
                return null;
            }

            plain = whole.Replace($"{group}", "", StringComparison.Ordinal) + plain[whole.Length..];
        }

        return double.TryParse(
            plain.Replace(decimalSign, '.'), NumberStyles.Float, CultureInfo.InvariantCulture,
            out var number) ? number : null;
    }

    /// <summary>Matches a number whose comma can only be a decimal separator.</summary>
    [GeneratedRegex(@"\A-?([0-9]*,([0-9]{1,2}|[0-9]{4,})|[0-9]{1,3}(\.[0-9]{3})+,[0-9]+|0,[0-9]+)\s*(ms)?\z",
        RegexOptions.CultureInvariant)]
    private static partial Regex DecimalComma();

    /// <summary>Matches a number whose point can only be a decimal separator.</summary>
    [GeneratedRegex(@"\A-?([0-9]*\.([0-9]{1,2}|[0-9]{4,})|[0-9]{1,3}(,[0-9]{3})+\.[0-9]+|0\.[0-9]+)\s*(ms)?\z",
        RegexOptions.CultureInvariant)]
    private static partial Regex DecimalPoint();

    /// <summary>Matches a number like 1,234, whose comma may be either kind of separator.</summary>
    [GeneratedRegex(@"\A-?[0-9]{1,3},[0-9]{3}\s*(ms)?\z", RegexOptions.CultureInvariant)]
    private static partial Regex Grouped();
}
