using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Scenarios.Files.Tables;

/// <summary>
/// The heading of a column in a CSV table, split into name and unit: <c>time (ms)</c>, <c>x [km]</c>, <c>rtt_us</c>,
/// <c>RTT in s</c>.
/// </summary>
/// <param name="Unit">In lower case; empty for none.</param>
internal sealed partial record ColumnHeading(string Name, string Unit)
{
    /// <summary>The unit in seconds; null if it is not a unit of time.</summary>
    public double? Seconds => Units.ParseTime(Unit);

    /// <summary>The unit in metres; null if it is not a unit of length.</summary>
    public double? Metres => Units.ParseLength(Unit);

    public bool IsDegrees => Units.IsDegrees(Unit);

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

    /// <summary>Returns a heading's unit of any quantity, in its own case; empty for none.</summary>
    public static string FindUnit(string heading)
    {
        var parsed = Parse(heading).Unit;
        if (parsed.Length > 0 && heading[^1] is ')' or ']')
        {
            return Parts().Match(heading).Groups["unit"].Value.Trim();
        }

        // The longest ending counts, because "rate_Mbit_s" is not in seconds.
        var name = UserText.Quote(heading);
        return Word().Matches(name).Skip(1).Select(word => name[word.Index..]).FirstOrDefault(Units.IsKnown, parsed);
    }

    /// <summary>Splits a heading into lower-case words: "SITE_ID" and "siteId" both give "site" and "id".</summary>
    public static string[] SplitWords(string heading) =>
        [.. Word().Matches(heading).Select(word => word.Value.ToLowerInvariant())];

    /// <summary>Returns a text that is equal for the spellings of a heading, such as "siteid".</summary>
    public static string JoinWords(string heading) => string.Concat(SplitWords(UserText.Quote(heading)));

    /// <summary>
    /// Replaces each run of whitespace, including non-breaking spaces, by one space. It also trims zero-width spaces
    /// and byte order marks, which occur in text pasted from a web page.
    /// </summary>
    public static string NormaliseSpaces(string cell) => cell.AsSpan().ContainsAnyExceptInRange('!', '~')
        ? Spaces().Replace(cell.Trim('\u200B', '\uFEFF'), " ").Trim()
        : cell;

    /// <summary>
    /// Matches "name (unit)", "name [in unit]", "name in unit", "name_unit", "name/unit" or a bare unit.
    /// </summary>
    [GeneratedRegex(
        @"\A(?<name>.{0,200}?)( ?[(\[](in )?(?<unit>[^()\[\]]+)[)\]]|(\A| in |[ _/]{1,3})(?<unit>[\p{L}°]+))\z")]
    private static partial Regex Parts();

    /// <summary>Matches a run of letters. A capital after a lower-case letter begins a new run.</summary>
    [GeneratedRegex(@"\p{Lu}+\p{Ll}*|[\p{Ll}\p{Lo}]+")]
    private static partial Regex Word();

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();
}
