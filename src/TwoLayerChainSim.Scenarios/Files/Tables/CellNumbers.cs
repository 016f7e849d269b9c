using System.Buffers;
using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>The parser for the numbers in a user's table or network file.</summary>
/// <remarks>
/// Decimals may follow a point or a comma, and thousands may be separated by a point, a comma, a space or an
/// apostrophe. Only a number such as 1,800 or 1.800 has <em>two readings</em>. The other cells of the table decide
/// between them: 12,5 shows a decimal comma, and 1,234.5 a decimal point.
/// </remarks>
/// <param name="separator">The character between cells.</param>
/// <param name="suffix">A unit that may follow a number and is ignored.</param>
internal sealed partial class CellNumbers(char separator, string suffix = "")
{
    private const char TypographicMinus = '\u2212';

    private static readonly SearchValues<char> PlainCharacters = SearchValues.Create("0123456789.");

    private readonly HashSet<char> _decimalSigns = [];
    private readonly HashSet<char> _doubtfulSigns = [];
    private readonly HashSet<int> _doubtfulColumns = [];
    private readonly HashSet<int> _wholeColumns = [];

    /// <summary>True if a column has 1.800 beside 950, as it would with thousands separators.</summary>
    private bool _suggestsThousands;

    /// <summary>True if the observed cells show one decimal sign.</summary>
    public bool ShowsDecimalSign => _decimalSigns.Count == 1;

    /// <summary>Returns true for a number whose only point or comma may separate decimals or thousands.</summary>
    public static bool HasTwoReadings(string number) =>
        number is [.., '.' or ',', _, _, _] && TwoReadings().IsMatch(number);

    /// <summary>Parses a number that cannot reach a thousand, such as a latitude; null for any other text.</summary>
    public static double? ReadBelowThousand(string number) => Parse(number.Replace(',', '.'));

    /// <summary>Returns true for a number with either decimal sign, and without separators of thousands.</summary>
    public static bool IsNumber(string cell) => ReadBelowThousand(cell) is not null;

    /// <summary>Parses a number of a format that prescribes the decimal point; null for any other text.</summary>
    public static double? ReadWithPoint(string? number) => number is null || number.Contains(',')
        ? null
        : Parse(number) ?? Parse(RemoveGroups(number));

    /// <summary>Splits a text such as "1.8 GHz" after its last digit.</summary>
    public static (string Number, string Unit) SplitUnit(string cell)
    {
        var length = cell.AsSpan().LastIndexOfAnyInRange('0', '9') + 1;
        return (cell[..length], cell[length..].Trim());
    }

    /// <summary>Describes a cell for which <see cref="IsAmbiguous"/> is true, and the way out.</summary>
    public static string DescribeAmbiguity(string number)
    {
        var (whole, fraction) = (number[..^4], number[^3..]);
        return $"its {(number[^4] == ',' ? "comma" : "point")} may separate thousands or decimals; "
            + $"write {whole}{fraction} or {whole}.{fraction}0";
    }

    /// <summary>Learns from a cell how the table writes numbers. Observe the cells before reading any.</summary>
    /// <param name="isBelowThousand">True if the cell's quantity cannot reach a thousand.</param>
    public void Observe(string cell, int column, bool isBelowThousand = false)
    {
        var number = RemoveSuffix(cell);
        if (!isBelowThousand && HasTwoReadings(number))
        {
            _doubtfulSigns.Add(number[^4]);
            _doubtfulColumns.Add(column);
            _suggestsThousands |= _wholeColumns.Contains(column);
        }
        else if (Fraction().IsMatch(number))
        {
            _decimalSigns.Add(number[number.AsSpan().LastIndexOfAny('.', ',')]);
        }
        else if (TensOrHundreds().IsMatch(number))
        {
            _wholeColumns.Add(column);
            _suggestsThousands |= _doubtfulColumns.Contains(column);
        }
    }

    /// <summary>Returns true for a number with two readings between which the table does not decide.</summary>
    public bool IsAmbiguous(string cell)
    {
        var number = RemoveSuffix(cell);
        return HasTwoReadings(number) && IsDecimalSign(number[^4]) is null;
    }

    /// <summary>Parses a number; returns null for any other text. An ambiguous number gets its decimals.</summary>
    public double? Read(string cell)
    {
        // Most cells are plain, and a table may have millions. Only a number with two readings needs the table.
        var isPlain = !cell.AsSpan().ContainsAnyExcept(PlainCharacters) && !HasTwoReadings(cell);
        return (isPlain ? Parse(cell) : null) ?? Parse(ToPlain(cell));
    }

    /// <summary>Rewrites a number with a decimal point and without thousands separators.</summary>
    public string ToPlain(string cell)
    {
        var number = RemoveSuffix(cell).Replace(TypographicMinus, '-');
        var hasGroups = !HasTwoReadings(number) || IsDecimalSign(number[^4]) == false;
        var plain = hasGroups ? RemoveGroups(number) : number;
        var hasOnlyDecimalComma = plain.AsSpan().Count(',') == 1 && !plain.Contains('.');
        return hasOnlyDecimalComma ? plain.Replace(',', '.') : plain;
    }

    private static string RemoveGroups(string number)
    {
        if (!Grouped().IsMatch(number))
        {
            return number;
        }

        var groupSign = number.First(character => character is not ('-' or '+' or (>= '0' and <= '9')));
        return number.Replace(groupSign.ToString(), "", StringComparison.Ordinal);
    }

    private static double? Parse(string text) => double.TryParse(
        text.Replace(TypographicMinus, '-'), NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;

    /// <summary>Returns whether a sign separates decimals or thousands; null if the table leaves it open.</summary>
    private bool? IsDecimalSign(char sign)
    {
        if (_decimalSigns.Count > 0)
        {
            return ShowsDecimalSign ? _decimalSigns.Contains(sign) : null;
        }

        // Spreadsheets pair commas between the cells with a decimal point, and semicolons with a decimal comma.
        var isDoubtful = _suggestsThousands || _doubtfulSigns.Count > 1;
        return (separator, sign) switch
        {
            (',', '.') => true,
            (';', ',') or (_, '.') when !isDoubtful => true,
            _ => null,
        };
    }

    private string RemoveSuffix(string cell) =>
        cell.EndsWith(suffix, StringComparison.OrdinalIgnoreCase) ? cell[..^suffix.Length].TrimEnd() : cell;

    [GeneratedRegex(@"\A[-+\u2212]?[1-9][0-9]{0,2}[.,][0-9]{3}\z")]
    private static partial Regex TwoReadings();

    /// <summary>Matches a number with groups of three digits, such as 1'800 or 1.234.567,5.</summary>
    [GeneratedRegex(@"\A[-+]?[1-9][0-9]{0,2}([.,'\u2019\s])[0-9]{3}(?:\1[0-9]{3})*(?:(?!\1)[.,][0-9]+)?\z")]
    private static partial Regex Grouped();

    /// <summary>Matches a number whose last sign separates decimals, unless it has two readings.</summary>
    [GeneratedRegex(
        @"\A[-+\u2212]?(?:[0-9]*|[0-9]{1,3}([.,'\u2019\s])[0-9]{3}(?:\1[0-9]{3})*(?!\1))"
        + @"[.,][0-9]+(?:[eE][-+]?[0-9]+)?\z")]
    private static partial Regex Fraction();

    [GeneratedRegex(@"\A-?[1-9][0-9]{1,2}\z")]
    private static partial Regex TensOrHundreds();
}
