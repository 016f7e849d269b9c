using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Scenarios;

/// <summary>
/// The grammar of numbers in scenarios: decimal digits, an optional fraction and an optional exponent.
/// </summary>
/// <remarks>
/// The forms <c>010</c>, <c>0x10</c>, <c>1_000</c> and <c>.5</c> are rejected, because YAML parsers disagree about
/// them. Values that are not finite as a double, such as <c>.nan</c> and <c>1e400</c>, are rejected too.
/// </remarks>
internal static partial class NumberText
{
    /// <summary>
    /// Returns the reason why <paramref name="text"/> is not a finite decimal number; null if it is one.
    /// </summary>
    /// <param name="text">Text without its unit.</param>
    public static string? FindProblem(string text)
    {
        if (DecimalNumber().IsMatch(text))
        {
            var value = double.Parse(text, NumberStyles.Float, CultureInfo.InvariantCulture);
            if (!double.IsFinite(value))
            {
                return "too large for a number";
            }

            // A number with a non-zero digit that parses to 0 is too small for a double.
            var hasUnderflowed = value == 0 && Mantissa(text).IndexOfAnyInRange('1', '9') >= 0;
            return hasUnderflowed ? "too small for a number" : null;
        }

        var lower = text.TrimStart('+', '-').ToLowerInvariant();
        return lower switch
        {
            ".nan" or "nan" or ".inf" or "inf" or "infinity" => "not a finite number",
            _ when lower.StartsWith("0x", StringComparison.Ordinal)
                || lower.StartsWith("0o", StringComparison.Ordinal) =>
                "only decimal numbers are read",
            _ when lower.Contains('_', StringComparison.Ordinal) => "digits must not be separated by '_'",

            // Some YAML parsers interpret 010 as the octal number 8.
            _ when LeadingZero().IsMatch(lower) => "leading zeros are refused (octal in some readers)",
            _ when lower.Contains(',', StringComparison.Ordinal) => "the decimal separator is '.'",
            _ when lower.StartsWith('.') || lower.EndsWith('.') => "digits are needed on both sides of '.'",
            _ => "not a number",
        };
    }

    /// <summary>Multiplies a number by 10^<paramref name="power"/> exactly, by changing its written exponent.</summary>
    /// <param name="number">A valid decimal number.</param>
    public static string ShiftExponent(string number, int power)
    {
        var exponentMark = number.AsSpan().IndexOfAny('e', 'E');
        var exponent = exponentMark < 0
            ? 0
            : int.Parse(number.AsSpan(exponentMark + 1), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture);
        return string.Create(CultureInfo.InvariantCulture, $"{Mantissa(number)}e{exponent + power}");
    }

    /// <summary>Converts a percentage to the share that its decimal digits denote, such as 0.57 for 57.</summary>
    public static double ConvertPercent(double percent) =>
        double.Parse(ShiftExponent(FormatShortest(percent), power: -2), CultureInfo.InvariantCulture);

    /// <summary>Returns the shortest text that parses back to <paramref name="value"/>.</summary>
    public static string FormatShortest(double value) => value.ToString("R", CultureInfo.InvariantCulture);

    private static ReadOnlySpan<char> Mantissa(string text)
    {
        var exponentMark = text.AsSpan().IndexOfAny('e', 'E');
        return exponentMark < 0 ? text : text.AsSpan(0, exponentMark);
    }

    [GeneratedRegex(@"\A[+-]?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][+-]?[0-9]{1,4})?\z", RegexOptions.CultureInvariant)]
    private static partial Regex DecimalNumber();

    [GeneratedRegex(@"\A0[0-9]", RegexOptions.CultureInvariant)]
    private static partial Regex LeadingZero();
}
