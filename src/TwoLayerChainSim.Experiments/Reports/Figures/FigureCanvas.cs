using TwoLayerChainSim.Model;

namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>How text is placed at its point.</summary>
internal enum TextAnchor
{
    Start,
    Middle,
    End,
}

/// <summary>
/// What a figure is drawn on; a figure draws itself once for all formats. Lengths are points (1/72 inch) from the upper left
/// corner, colours are #RRGGBB, and a dash is a list of lengths, empty for a solid line.
/// </summary>
internal interface IFigureCanvas
{
    /// <summary>Opens a white page; called once, first.</summary>
    void Begin(double width, double height);

    /// <summary>An area without outline.</summary>
    void Area(IEnumerable<(double X, double Y)> outline, string fill, double opacity = 1);

    /// <summary>A thin line for axes, grids and leaders.</summary>
    void Line(double x1, double y1, double x2, double y2, string color);

    void Curve(IEnumerable<(double X, double Y)> points, string color, double strokeWidth, string dash);

    /// <summary>An area with an outline: a marker or a bar.</summary>
    void Shape(IEnumerable<(double X, double Y)> outline, string color, string fill, string dash = "");

    /// <summary>A circle with an outline; without a fill it is a ring.</summary>
    void Circle(double x, double y, double radius, string color, string? fill);

    /// <summary>What follows shows this curve, so that a reader can hide it; empty for the rest of the figure.</summary>
    void Part(string curve);

    /// <summary>What a reader sees who points here.</summary>
    void Note(double x, double y, string text);

    /// <summary>A line of text in the size of <see cref="FigureText"/>; y is its base line.</summary>
    void Text(double x, double y, string text, TextAnchor anchor, string color = SchemeStyle.Black, bool isVertical = false);
}

/// <summary>Shapes that several kinds of figure draw.</summary>
internal static class CanvasShapes
{
    private const double MarkerRadius = 2.2;

    public static void Rectangle(
        this IFigureCanvas canvas, double x, double y, double width, double height, string fill, double opacity = 1) =>
        canvas.Area([(x, y), (x + width, y), (x + width, y + height), (x, y + height)], fill, opacity);

    /// <summary>Text whose capitals stand around a height.</summary>
    public static void CentredText(
        this IFigureCanvas canvas, double x, double y, string text, TextAnchor anchor, string color = SchemeStyle.Black) =>
        canvas.Text(x, y + (0.35 * FigureText.Size), text, anchor, color);

    public static void Marker(this IFigureCanvas canvas, double x, double y, PlotStyle style)
    {
        const double r = MarkerRadius;
        (double, double)[] outline = style.Marker switch
        {
            Model.Marker.Circle => [],
            Model.Marker.Square => [(x - r, y - r), (x + r, y - r), (x + r, y + r), (x - r, y + r)],
            Model.Marker.Triangle => [(x, y - (1.25 * r)), (x + (1.2 * r), y + r), (x - (1.2 * r), y + r)],
            Model.Marker.TriangleDown => [(x, y + (1.25 * r)), (x + (1.2 * r), y - r), (x - (1.2 * r), y - r)],
            _ => [(x, y - (1.4 * r)), (x + (1.4 * r), y), (x, y + (1.4 * r)), (x - (1.4 * r), y)],
        };
        if (outline.Length == 0)
        {
            canvas.Circle(x, y, r, style.Color, style.Fill);
        }
        else
        {
            canvas.Shape(outline, style.Color, style.Fill);
        }
    }
}
