using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Studies.Tables;

/// <summary>The protection of CSV cells against being run as formulas by a spreadsheet.</summary>
/// <remarks>
/// The CSV library's protection does not serve here: it misses a formula after spaces, which spreadsheets may trim,
/// and it changes negative numbers that are held as text, such as the values of a swept key.
/// </remarks>
internal static partial class CsvFormulas
{
    /// <summary>Puts an apostrophe in front of a text that begins like a formula.</summary>
    public static string Escape(string text) => NeedsEscape(text) ? $"'{text}" : text;

    /// <summary>Returns the text that <see cref="Escape"/> was given.</summary>
    public static string Unescape(string cell) => cell.StartsWith('\'') && NeedsEscape(cell[1..]) ? cell[1..] : cell;

    private static bool NeedsEscape(string text) => FormulaStart().IsMatch(text) && !PlainValue().IsMatch(text);

    /// <summary>
    /// Matches = + - or @ after any invisible characters. It also skips apostrophes, so that a text that looks escaped
    /// is escaped again and reads back unchanged.
    /// </summary>
    [GeneratedRegex(@"\A'*[\s\p{Cc}\p{Cf}]*[=+@-]", RegexOptions.CultureInvariant)]
    private static partial Regex FormulaStart();

    /// <summary>Matches a signed number with an optional unit, a dash, or an option such as <c>--set</c>.</summary>
    /// <remarks>A remark may follow an option, unless it has a character that calls a function or program.</remarks>
    [GeneratedRegex(
        @"\A(?:[+-][0-9.]+(?:[eE][+-]?[0-9]+)?(?: ?[A-Za-z%/]+)?|-Infinity|-|--[a-z-]+(?:[;:] [^(|!]*)?)\z",
        RegexOptions.CultureInvariant)]
    private static partial Regex PlainValue();
}
