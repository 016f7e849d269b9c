using System.Buffers.Binary;
using System.Globalization;
using System.Xml.Linq;
using SkiaSharp;
using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Answers.Figures.Drawing;
using TwoLayerChainSim.Answers.Figures.Formats;

namespace TwoLayerChainSim.Tests.Answers.Figures;

/// <summary>The PNG shows what the SVG shows.</summary>
public class PngCanvasTests
{
    private const double PixelsPerPoint = 300 / 72.0;

    private static readonly Figure Figure = LineDrawingTests.SmallFigure();
    private static readonly byte[] Png = Figure.ToPng()!;

    [Theory]
    [InlineData("Two-layer (Mbit/s), 0123456789 %")]
    [InlineData("−2.5·10⁻⁰¹²³⁴⁵⁶⁷⁸⁹ ± × µs ≤ ≥ † –")]
    [InlineData("αβγδεηθλμξρστχψ Łódź Москва")]
    public void The_embedded_font_has_the_signs_of_figures_and_fits_their_layout(string text)
    {
        using var typeface = PngFonts.Find(text);
        using var font = new SKFont(typeface, (float)FigureText.Size) { LinearMetrics = true };

        Assert.Equal("Inter", typeface?.FamilyName);
        Assert.InRange(font.MeasureText(text), 1, FigureText.Width(text));
    }

    [Fact]
    public void A_picture_is_as_wide_as_the_column_at_300_dots_per_inch()
    {
        Assert.Equal(Math.Round(88 / 25.4 * 300), BinaryPrimitives.ReadInt32BigEndian(Png.AsSpan(16)));
        Assert.Equal("pHYs"u8, Png.AsSpan(37, 4));
        Assert.Equal(300, BinaryPrimitives.ReadInt32BigEndian(Png.AsSpan(41)) * 0.0254, 0.01);
    }

    [Fact]
    public void Names_numbers_and_titles_stand_where_the_SVG_has_them()
    {
        using var picture = SKBitmap.Decode(Png);
        var texts = Elements("text");
        Assert.Contains(texts, text => text.Value == "Two-layer");
        Assert.All(texts, text => Assert.True(HasInk(picture, text), text.Value));
    }

    [Fact]
    public void Markers_have_the_colours_of_the_SVG()
    {
        using var picture = SKBitmap.Decode(Png);
        Assert.All(Elements("circle"), circle => Assert.Equal(
            SKColor.Parse((string)circle.Attribute("fill")!),
            picture.GetPixel(Pixel(circle, "cx"), Pixel(circle, "cy"))));
    }

    [Fact]
    public void No_PNG_is_written_without_a_font()
    {
        using var canvas = new PngCanvas(_ => null);

        Figure.Draw(canvas);

        Assert.Null(canvas.Finish());
    }

    private static XElement[] Elements(string name) =>
        [.. XDocument.Parse(Figure.ToSvg()).Root!.Descendants().Where(
            element => element.Name.LocalName == name && element.Attribute("fill") is not null)];

    /// <summary>Returns whether the image has a dark pixel where a letter of the text is expected.</summary>
    private static bool HasInk(SKBitmap picture, XElement text)
    {
        var reach = (int)(FigureText.Size / 2 * PixelsPerPoint);
        var (x, y) = (Pixel(text, "x"), Pixel(text, "y"));
        var start =
            x - ((string)text.Attribute("text-anchor")! switch { "start" => 0, "middle" => reach, _ => 2 * reach });
        return (from column in Enumerable.Range(Math.Max(0, start), 2 * reach)
                from row in Enumerable.Range(Math.Max(0, y - reach), reach)
                where column < picture.Width && row < picture.Height
                select picture.GetPixel(column, row)).Any(color => color is { Red: < 100, Green: < 100, Blue: < 100 });
    }

    private static int Pixel(XElement element, string attribute) =>
        (int)(double.Parse(element.Attribute(attribute)!.Value, CultureInfo.InvariantCulture) * PixelsPerPoint);
}
