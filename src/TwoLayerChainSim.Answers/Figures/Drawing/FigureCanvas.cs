using TwoLayerChainSim.Model;

namespace TwoLayerChainSim.Answers.Figures.Drawing;

/// <summary>The horizontal alignment of a text relative to its position.</summary>
internal enum TextAnchor
{
    Start,
    Middle,
    End,
}

/// <summary>A drawing surface, implemented once per picture format.</summary>
/// <remarks>
/// Lengths are points (1/72 inch) from the upper left corner. Colours are #RRGGBB. A dash pattern is a list of lengths
/// separated by spaces, empty for a solid line.
/// </remarks>
internal interface IFigureCanvas
{
    /// <summary>Starts a white page. Must be called once, before any drawing.</summary>
    void Begin(double width, double height);

    /// <summary>Fills a polygon without an outline.</summary>
    void Area(IEnumerable<(double X, double Y)> outline, string fill, double opacity = 1);

    /// <summary>Draws a thin line, for axes, grids and the lines that point from a label to its object.</summary>
    void Line(double x1, double y1, double x2, double y2, string color);

    /// <summary>Draws a polyline.</summary>
    void Curve(IEnumerable<(double X, double Y)> points, string color, double strokeWidth, string dash);

    /// <summary>Draws a filled polygon with an outline, for markers and bars.</summary>
    void Shape(IEnumerable<(double X, double Y)> outline, string color, string fill, string dash = "");

    /// <summary>Draws a circle with an outline; a null fill gives a ring.</summary>
    void Circle(double x, double y, double radius, string color, string? fill);

    /// <summary>
    /// Starts a group: all elements drawn from now on belong to the named curve, so that the report page can hide them
    /// together. An empty name ends the group.
    /// </summary>
    void BeginGroup(string curve);

    /// <summary>Adds a tooltip at a position.</summary>
    void AddTooltip(double x, double y, string text);

    /// <summary>Draws a line of text in the font size of <see cref="FigureText"/>; y is its baseline.</summary>
    void Text(
        double x, double y, string text, TextAnchor anchor, string color = SchemeStyle.Black, bool isVertical = false);
}

/// <summary>Shapes built from the primitives of <see cref="IFigureCanvas"/>.</summary>
internal static class CanvasShapes
{
    private const double MarkerRadius = 2.2;

    public static void Rectangle(
        this IFigureCanvas canvas, double x, double y, double width, double height, string fill, double opacity = 1) =>
        canvas.Area([(x, y), (x + width, y), (x + width, y + height), (x, y + height)], fill, opacity);

    /// <summary>Draws text whose capital letters, about 0.7 font sizes high, are vertically centred on y.</summary>
    public static void CentredText(
        this IFigureCanvas canvas, double x, double y, string text, TextAnchor anchor,
        string color = SchemeStyle.Black) =>
        canvas.Text(x, y + (0.35 * FigureText.Size), text, anchor, color);

    /// <summary>
    /// Draws the marker of a style, centred on a position. Triangles and diamonds reach beyond the radius, so that all
    /// shapes look about equally large.
    /// </summary>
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
