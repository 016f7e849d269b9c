using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>The units of users' files. A parser returns the factor to SI, or null for another unit.</summary>
internal static partial class Units
{
    private static readonly Func<string, double?>[] Parsers =
        [ParseTime, ParseLength, ParseFrequency, ParseSpeed, ParseRate, unit => IsDegrees(unit) ? 1 : null];

    public static double? ParseTime(string unit) => unit.ToLowerInvariant() switch
    {
        "ns" or "nanoseconds" => 1e-9,
        // The two µ are different characters: the micro sign and the Greek letter.
        "us" or "µs" or "μs" or "usec" or "microseconds" => 1e-6,
        "ms" or "msec" or "milliseconds" => 1e-3,
        "s" or "sec" or "seconds" => 1,
        "min" or "minutes" => 60,
        "h" or "hours" => 3600,
        "d" or "days" => 86400,
        _ => null,
    };

    public static double? ParseLength(string unit) => unit.ToLowerInvariant() switch
    {
        "mm" => 1e-3,
        "cm" => 1e-2,
        "ft" or "feet" => 0.3048,
        "m" or "metres" or "meters" => 1,
        "km" => 1e3,
        _ => null,
    };

    public static double? ParseFrequency(string unit)
    {
        var letters = KeepLetters(unit);
        var known = FrequencyUnits.All.FirstOrDefault(
            frequency => frequency.Symbol.Equals(letters, StringComparison.OrdinalIgnoreCase));
        return known.Symbol is null ? null : Math.Pow(10, known.PowerOfTen);
    }

    /// <remarks>Only the letters count, so that "m/s", "m_s" and "km/h" can stand in any heading.</remarks>
    public static double? ParseSpeed(string unit) => KeepLetters(unit) switch
    {
        "ms" or "mps" => 1,
        "kmh" or "kph" => 1 / 3.6,
        "mph" => 0.44704,
        _ => null,
    };

    /// <summary>Parses a unit of bits or bytes per second, such as "Mbps" or "kB/s", to bit/s.</summary>
    public static double? ParseRate(string unit) => ParseRate(unit, needsEnding: true);

    /// <inheritdoc cref="ParseRate(string)"/>
    /// <param name="needsEnding">False if a bare prefix such as "G" is a unit too.</param>
    public static double? ParseRate(string unit, bool needsEnding)
    {
        if (ByteRate().Match(unit) is { Success: true } bytes)
        {
            return 8 * ParseRate($"{bytes.Groups["prefix"]}bit/s");
        }

        var match = BitRate().Match(unit.Trim());
        var prefix = match.Groups["prefix"].Value.ToUpperInvariant();
        var hasEnding = match.Groups["ending"].Success;
        return match.Success && (hasEnding || (prefix.Length > 0 && !needsEnding))
            ? prefix switch { "K" => 1e3, "M" => 1e6, "G" => 1e9, "T" => 1e12, _ => 1 }
            : null;
    }

    public static bool IsDegrees(string unit) => unit.ToLowerInvariant() is "°" or "deg" or "degrees";

    public static bool IsKnown(string unit) => Parsers.Any(parse => parse(unit) is not null);

    /// <summary>Divides two units; returns null unless both are known units of one quantity.</summary>
    public static double? FindRatio(string first, string second) =>
        Parsers.Select(parse => parse(first) / parse(second)).FirstOrDefault(ratio => ratio is not null);

    /// <summary>Returns the letters of a text in lower case.</summary>
    public static string KeepLetters(string text) => string.Concat(text.Where(char.IsLetter)).ToLowerInvariant();

    [GeneratedRegex(@"\A(?<prefix>[kKMGT]?)(?:B[/_]s|Bps|(?i:bytes?[/_]s(?:ec)?))\z")]
    private static partial Regex ByteRate();

    [GeneratedRegex(@"\A(?<prefix>[kKmMgGtT]?) ?(?<ending>(?i:bits?[/_]s(?:ec)?)|b[/_]s|(?:bit|b)ps|(?i:bits?))?\z")]
    private static partial Regex BitRate();
}
