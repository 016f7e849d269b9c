using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Scenarios.Keys;

/// <summary>
/// The source of suggestions for misspelt units, such as <c>ms</c> for <c>msec</c>. It never suggests a similar
/// spelling that means another amount, such as <c>MB</c> (megabytes) for <c>Mb</c> (megabits).
/// </summary>
internal static partial class UnitHint
{
    private static readonly Dictionary<string, string> Words = new(StringComparer.OrdinalIgnoreCase)
    {
        ["sec"] = "s",
        ["secs"] = "s",
        ["second"] = "s",
        ["seconds"] = "s",
        ["msec"] = "ms",
        ["millisecond"] = "ms",
        ["milliseconds"] = "ms",
        ["usec"] = "us",
        ["microseconds"] = "us",
        ["nsec"] = "ns",
        ["nanoseconds"] = "ns",
        ["minute"] = "min",
        ["minutes"] = "min",
        ["mins"] = "min",
        ["hr"] = "h",
        ["hour"] = "h",
        ["hours"] = "h",
        ["metre"] = "m",
        ["metres"] = "m",
        ["meter"] = "m",
        ["meters"] = "m",
        ["kilometres"] = "km",
        ["kilometers"] = "km",
        ["byte"] = "B",
        ["bytes"] = "B",
        ["bits"] = "bit",
        ["mps"] = "m/s",
    };

    /// <summary>Returns the symbol of the intended unit; null if the spelling is unknown or ambiguous.</summary>
    public static string? Suggest(string written, Dimension dimension)
    {
        var meant = Words.GetValueOrDefault(written) ?? NormaliseBitUnit(written);
        return dimension.Units.Select(unit => unit.Symbol).FirstOrDefault(symbol => IsSame(meant, symbol));
    }

    /// <summary>Rewrites a spelling such as <c>Mb</c> as <c>Mbit</c>.</summary>
    private static string NormaliseBitUnit(string written)
    {
        var match = Bits().Match(written);
        return match.Success ? match.Groups["prefix"].Value + "bit" : written;
    }

    /// <summary>
    /// Compares two symbols, ignoring case except where it matters: m (milli) and M (mega), b (bit) and B (byte).
    /// </summary>
    private static bool IsSame(string written, string symbol)
    {
        if (!written.Equals(symbol, StringComparison.OrdinalIgnoreCase))
        {
            return false;
        }

        var confusesMilliAndMega = symbol[0] is 'm' or 'M' && written[0] != symbol[0];
        var confusesBitAndByte = symbol.EndsWith('B') != written.EndsWith('B');
        return !confusesMilliAndMega && !confusesBitAndByte;
    }

    /// <summary>Matches a unit of bits.</summary>
    [GeneratedRegex(@"\A(?<prefix>[kKMGT]?)(b|bits?)\z", RegexOptions.CultureInvariant)]
    private static partial Regex Bits();
}
