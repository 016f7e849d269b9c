using TwoLayerChainSim.Answers.Figures.Drawing;
using TwoLayerChainSim.Answers.Figures.Formats;
using TwoLayerChainSim.Model;

namespace TwoLayerChainSim.Answers.Page;

/// <summary>The line above a map: its markers with their labels, and a scale bar.</summary>
internal static class MapLegend
{
    /// <param name="x">The left end, in points.</param>
    /// <param name="barPoints">The length of the scale bar; 0 for a map without a scale.</param>
    public static void Draw(
        SvgCanvas canvas, double x, IEnumerable<PlotStyle> styles, double barPoints, FormattableString barLabel)
    {
        canvas.BeginGroup(string.Empty); // An empty name ends the last group.
        foreach (var style in styles)
        {
            // A label starts 6 points after its marker's centre, and the next marker follows 18 points after the label.
            canvas.Marker(x, FigureText.Size, style);
            canvas.CentredText(x + 6, FigureText.Size, style.Label, TextAnchor.Start);
            x += 24 + FigureText.Width(style.Label);
        }

        if (barPoints == 0)
        {
            return;
        }

        canvas.Line(x, FigureText.Size, x + barPoints, FigureText.Size, SchemeStyle.Black);
        canvas.CentredText(x + barPoints + 4, FigureText.Size, FormattableString.Invariant(barLabel), TextAnchor.Start);
    }
}
