using System.Text;
using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Scenarios;

/// <summary>
/// The validation of the names that appear in the table cells of result files, such as those of scenarios and schemes.
/// It keeps separators, quotes, line ends and spreadsheet formulas (<c>=cmd</c>) out of these CSV cells, so they never
/// need quoting.
/// </summary>
internal static partial class NameRule
{
    public const int MaxLength = 64;

    /// <summary>
    /// Returns whether the text is 1 to 64 letters, digits, <c>_</c>, <c>.</c> or <c>-</c> and starts with a letter or
    /// digit.
    /// </summary>
    public static bool IsName(string text) => NamePattern().IsMatch(text);

    /// <summary>
    /// Returns whether the text is allowed as the value of a swept key. It must be a name, hyphenated words in any
    /// alphabet, or a finite number such as <c>-3</c> or <c>1E-05</c>.
    /// </summary>
    public static bool IsValue(string text) =>
        IsName(text)
            || (NumberPattern().IsMatch(text) && double.IsFinite(double.Parse(text, CultureInfo.InvariantCulture)))
            || IsHyphenatedWords(text);

    /// <summary>
    /// Returns the words of a text in any alphabet, joined by hyphens. Spaces, punctuation and symbols separate the
    /// words and are dropped.
    /// </summary>
    public static string JoinWords(string text)
    {
        var spaced = text.EnumerateRunes().Select(character => IsInWord(character) ? character.ToString() : " ");
        return string.Join('-', string.Concat(spaced).Split(' ', StringSplitOptions.RemoveEmptyEntries));
    }

    /// <summary>Throws unless the text is a name.</summary>
    /// <param name="role">The word for the text in the error message, such as "scheme".</param>
    internal static void RequireName(string text, string role) =>
        Require.That(IsName(text), $"{role} '{text}' is not 1 to 64 letters, digits, '_', '.' or '-'");

    private static bool IsHyphenatedWords(string text)
    {
        Rune[] characters = [.. text.EnumerateRunes()];
        return characters.Length is > 0 and <= MaxLength
            && IsInWord(characters[0])
            && characters.All(character => IsInWord(character) || character.Value == '-');
    }

    /// <summary>Returns true for a letter, a digit, or a combining mark such as a Devanagari vowel sign.</summary>
    private static bool IsInWord(Rune character) =>
        Rune.IsLetterOrDigit(character)
        || Rune.GetUnicodeCategory(character) is UnicodeCategory.NonSpacingMark or UnicodeCategory.SpacingCombiningMark;

    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9_.-]{0,63}\z")]
    private static partial Regex NamePattern();

    [GeneratedRegex(@"^-?[0-9]{1,20}(\.[0-9]{1,20})?([eE][+-]?[0-9]{1,3})?\z")]
    private static partial Regex NumberPattern();
}
