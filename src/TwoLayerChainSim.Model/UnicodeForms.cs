using System.Text;
using System.Text.RegularExpressions;
using ADRaffy.ENSNormalize;

namespace TwoLayerChainSim.Model;

/// <summary>The equivalent encodings of texts, such as "é" as one character or as a letter and an accent.</summary>
/// <remarks>
/// The program runs without culture data, where <see cref="string.Normalize()"/> changes nothing. The library that
/// replaces it loads its tables on first use, so only texts that need it reach it.
/// </remarks>
internal static partial class UnicodeForms
{
    /// <summary>Longer texts are no names, and sorting their accents could take quadratic time.</summary>
    private const int MaximumLength = 1000;

    /// <summary>Joins letters and their accents, as in normalisation form C.</summary>
    public static string Compose(string text) =>
        MayDiffer(text) && CombiningCharacter().IsMatch(text) ? ENSNormalize.NF.NFC(text) : text;

    /// <summary>Separates letters from their accents, as in normalisation form D.</summary>
    public static string Decompose(string text) => MayDiffer(text) ? ENSNormalize.NF.NFD(text) : text;

    /// <summary>Returns true if two texts differ at most in case and encoding.</summary>
    public static bool MatchInAnyCase(string first, string second) =>
        Compose(first).Equals(Compose(second), StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns a text in the encoding of an equivalent name; unchanged if there is none.</summary>
    public static string SpellAsIn(IEnumerable<string> names, string text) =>
        names.FirstOrDefault(name => Compose(name) == Compose(text), text);

    /// <summary>Replaces the wide letters, digits and brackets of East Asian keyboards by those of ASCII.</summary>
    public static string MakeNarrow(string text) => text.AsSpan().ContainsAnyInRange('！', '～')
        ? string.Concat(text.Select(wide => wide is >= '！' and <= '～' ? (char)(wide - '！' + '!') : wide))
        : text;

    /// <summary>Returns false if a text has only one encoding, or is too long for a name.</summary>
    public static bool MayDiffer(string text) => text.Length <= MaximumLength && !Ascii.IsValid(text);

    /// <summary>Matches marks, parts of Korean syllables, and the blocks with duplicates, such as the ohm.</summary>
    [GeneratedRegex(
        @"[\p{M}\p{IsHangulJamo}\p{IsGreekExtended}\p{IsLetterlikeSymbols}\p{IsCJKCompatibilityIdeographs}]")]
    private static partial Regex CombiningCharacter();
}
