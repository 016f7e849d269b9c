using SkiaSharp;

namespace TwoLayerChainSim.Answers.Figures.Formats;

/// <summary>The choice of the font of a PNG figure.</summary>
/// <remarks>
/// The font Inter is embedded in this library, so figures look the same on every machine, even one without fonts. It
/// covers Latin, Greek, Cyrillic and common mathematical signs. Other scripts need an installed font.
/// </remarks>
internal static class PngFonts
{
    private const string EmbeddedFont = "Inter-Regular.ttf";

    /// <summary>
    /// Returns a font that has all characters of a text, or null if there is none. The caller disposes of it.
    /// </summary>
    public static SKTypeface? Find(string text)
    {
        var embedded = LoadEmbedded();
        if (embedded.ContainsGlyphs(text))
        {
            return embedded;
        }

        embedded.Dispose();
        return SKFontManager.Default.FontFamilies
            .Select(family => SKFontManager.Default.MatchFamily(family))
            .FirstOrDefault(typeface => typeface?.ContainsGlyphs(text) == true);
    }

    private static SKTypeface LoadEmbedded()
    {
        using var stream = typeof(PngFonts).Assembly.GetManifestResourceStream(EmbeddedFont)!;
        using var data = SKData.Create(stream);
        return SKTypeface.FromData(data);
    }
}
