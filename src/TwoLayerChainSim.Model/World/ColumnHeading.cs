using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Model.World;

/// <summary>
/// The heading of a column in a CSV table, split into name and unit: <c>time (ms)</c>, <c>x [km]</c>, <c>rtt_us</c>,
/// <c>RTT in s</c>.
/// </summary>
/// <param name="Unit">In lower case; empty for none.</param>
internal sealed partial record ColumnHeading(string Name, string Unit)
{
    /// <summary>The unit in seconds; null if it is not a unit of time.</summary>
    public double? Seconds => Unit switch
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

    /// <summary>The unit in metres; null if it is not a unit of length.</summary>
    public double? Metres => Unit switch
    {
        "mm" => 1e-3,
        "cm" => 1e-2,
        "ft" or "feet" => 0.3048,
        "m" or "metres" or "meters" => 1,
        "km" => 1e3,
        _ => null,
    };

    public bool IsDegrees => Unit is "°" or "deg" or "degrees";

    /// <summary>
    /// Parses one field of a table's header row. Bracketed text at its end is always taken as the unit. Without
    /// brackets, the last word is taken as the unit only if it is a known one.
    /// </summary>
    public static ColumnHeading Parse(string cell)
    {
        cell = NormaliseSpaces(cell);
        var match = Parts().Match(cell);
        var heading =
            new ColumnHeading(match.Groups["name"].Value, match.Groups["unit"].Value.Trim().ToLowerInvariant());
        var hasBrackets = match.Success && (cell.EndsWith(')') || cell.EndsWith(']'));
        var isKnownUnit = (heading.Seconds ?? heading.Metres) is not null || heading.IsDegrees;
        return hasBrackets || isKnownUnit ? heading : new ColumnHeading(cell, "");
    }

    /// <summary>
    /// Replaces each run of whitespace, including non-breaking spaces, by one space. It also trims zero-width spaces
    /// and byte order marks, which occur in text pasted from a web page.
    /// </summary>
    public static string NormaliseSpaces(string cell) => cell.AsSpan().ContainsAnyExceptInRange('!', '~')
        ? Spaces().Replace(cell.Trim('\u200B', '\uFEFF'), " ").Trim()
        : cell;

    /// <summary>Replaces the wide letters, digits and brackets of East Asian keyboards by those of ASCII.</summary>
    public static string MakeNarrow(string cell) => cell.AsSpan().ContainsAnyInRange('！', '～')
        ? string.Concat(cell.Select(wide => wide is >= '！' and <= '～' ? (char)(wide - '！' + '!') : wide))
        : cell;

    /// <summary>
    /// Matches "name (unit)", "name [in unit]", "name in unit", "name_unit", "name/unit" or a bare unit.
    /// </summary>
    [GeneratedRegex(
        @"\A(?<name>.{0,200}?)( ?[(\[](in )?(?<unit>[^()\[\]]+)[)\]]|(\A| in |[ _/]{1,3})(?<unit>[\p{L}°]+))\z")]
    private static partial Regex Parts();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();
}
