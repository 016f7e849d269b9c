using System.Text;

namespace TwoLayerChainSim.Answers.Figures.Formats;

/// <summary>
/// The conversion of labels in any writing system to LaTeX source that compiles without further packages.
/// </summary>
/// <remarks>
/// pdflatex stops at a character that its fonts lack. Greek letters and mathematical signs therefore become commands.
/// Any other such character is written twice, in a conditional: unchanged for XeLaTeX and LuaLaTeX, and as an ASCII
/// substitute for pdflatex.
/// </remarks>
internal static class LatexText
{
    /// <summary>The characters from U+00A0 to U+017F that pdflatex cannot set in its default font encoding.</summary>
    private const string UnsupportedLatin = "«»ÐÞðþĄąĐđĘęĦħĮįĸĿŀŉŊŋŦŧŲųſ";

    /// <summary>The common characters above U+017F that pdflatex can set.</summary>
    private const string SupportedAboveLatin = "ȘșȚț‐‑‒–—―‘’“”†‡•…‰€™℃";

    /// <summary>The math-mode source of Greek letters and mathematical signs, by code point.</summary>
    /// <remarks>
    /// In this table and the next, each character to the left of "=" is replaced by the text to its right.
    /// </remarks>
    private static readonly Dictionary<int, string> MathSource = ParseTable("""
        α=\alpha β=\beta γ=\gamma δ=\delta ε=\varepsilon ϵ=\epsilon ζ=\zeta η=\eta θ=\theta ϑ=\vartheta ι=\iota
        κ=\kappa λ=\lambda μ=\mu ν=\nu ξ=\xi ο=o π=\pi ρ=\rho σ=\sigma ς=\varsigma τ=\tau υ=\upsilon φ=\varphi ϕ=\phi
        χ=\chi ψ=\psi ω=\omega ά=\acute\alpha έ=\acute\varepsilon ή=\acute\eta ί=\acute\iota ό=\acute{o}
        ύ=\acute\upsilon ώ=\acute\omega ϊ=\ddot\iota ϋ=\ddot\upsilon
        Γ=\Gamma Δ∆=\Delta Θ=\Theta Λ=\Lambda Ξ=\Xi Π=\Pi Σ=\Sigma Υ=\Upsilon Φ=\Phi Ψ=\Psi Ω=\Omega
        ΑΆ=\mathrm{A} Β=\mathrm{B} ΕΈ=\mathrm{E} Ζ=\mathrm{Z} ΗΉ=\mathrm{H} ΙΊ=\mathrm{I} Κ=\mathrm{K} Μ=\mathrm{M}
        Ν=\mathrm{N} ΟΌ=\mathrm{O} Ρ=\mathrm{P} Τ=\mathrm{T} Χ=\mathrm{X}
        ≤⩽=\leq ≥⩾=\geq ≠=\neq ≈=\approx ∼=\sim ≡=\equiv ≪=\ll ≫=\gg ∝=\propto ∞=\infty −=- ∓=\mp ⋅∙=\cdot ∗=\ast
        √=\surd ∑=\Sigma ∂=\partial ∇=\nabla ∈=\in ∉=\notin ∅=\emptyset ∩=\cap ∪=\cup ⊂=\subset ⊆=\subseteq ℓ=\ell
        →=\rightarrow ←=\leftarrow ↔=\leftrightarrow ⇒=\Rightarrow ↑=\uparrow ↓=\downarrow ‖=\Vert ′={}^\prime
        ⌊=\lfloor ⌋=\rfloor ⌈=\lceil ⌉=\rceil ⅓=1/3 ⅔=2/3 ⁰={}^0 ⁴={}^4 ⁵={}^5 ⁶={}^6 ⁷={}^7 ⁸={}^8 ⁹={}^9 ⁻={}^-
        ₀={}_0 ₁={}_1 ₂={}_2 ₃={}_3 ₄={}_4 ₅={}_5 ₆={}_6 ₇={}_7 ₈={}_8 ₉={}_9
        """);

    /// <summary>The ASCII substitutes of lower-case Cyrillic letters, accented Latin letters and quotes.</summary>
    private static readonly Dictionary<int, string> Transliterations = ParseTable("""
        а=a б=b в=v гґ=g д=d еэ=e ё=yo є=ye ж=zh з=z иі=i ї=yi йы=y ј=j к=k л=l љ=lj м=m н=n њ=nj о=o п=p р=r с=s т=t
        ћ=c ђ=dj уў=u ф=f х=kh ц=ts ч=ch џ=dz ш=sh щ=shch ъь=' ю=yu я=ya
        ąǎạảấầẩẫậắằẳẵặ=a ðđ=d ęəẹẻẽếềểễệ=e ħ=h įǐỉị=i ŀ=l ŋ=ng ơǒọỏốồổỗộớờởỡợ=o ŧ=t þ=th ųưǔụủứừửữự=u ỳỵỷỹ=y
        «»„=" ‹›‚='
        """);

    /// <summary>Returns the LaTeX source that prints a text.</summary>
    public static string Escape(string text) => string.Concat(text.EnumerateRunes().Select(Escape));

    private static string Escape(Rune character) => character.Value switch
    {
        '#' or '$' or '%' or '&' or '_' or '{' or '}' => $"\\{character}",
        '\\' => "\\textbackslash{}",
        '~' => "\\textasciitilde{}",
        '^' => "\\textasciicircum{}",
        '<' or '>' or '|' => $"${character}$",
        _ when MathSource.TryGetValue(character.Value, out var source) => $"${source}$",
        _ when IsSupportedByPdflatex(character) => $"{character}",

        // Only the Unicode engines, XeTeX and LuaTeX, define \Umathchar.
        _ => $"\\ifdefined\\Umathchar {character}\\else {GetSubstitute(character)}\\fi{{}}",
    };

    private static bool IsSupportedByPdflatex(Rune character) => character.Value <= 0x17F
        ? !UnsupportedLatin.EnumerateRunes().Contains(character)
        : SupportedAboveLatin.EnumerateRunes().Contains(character);

    /// <summary>Returns the transliteration of a character, or else its code point, such as <c>[5317]</c>.</summary>
    private static string GetSubstitute(Rune character)
    {
        if (!Transliterations.TryGetValue(Rune.ToLowerInvariant(character).Value, out var letters))
        {
            return $"{{[{character.Value:X4}]}}";
        }

        return Rune.IsUpper(character) ? char.ToUpperInvariant(letters[0]) + letters[1..] : letters;
    }

    /// <summary>
    /// Parses entries of the form <c>characters=replacement</c>, separated by white space, into a map from the code
    /// point of each character to its replacement.
    /// </summary>
    private static Dictionary<int, string> ParseTable(string table)
    {
        var replacements = new Dictionary<int, string>();
        foreach (var entry in table.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries))
        {
            var sides = entry.Split('=');
            foreach (var character in sides[0])
            {
                replacements.Add(character, sides[1]);
            }
        }

        return replacements;
    }
}
