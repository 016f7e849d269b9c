using ScottPlot;
using SkiaSharp;
using TwoLayerChainSim.Answers.Figures.Drawing;

namespace TwoLayerChainSim.Answers.Figures.Formats;

/// <summary>A canvas that renders a figure as a PNG image with 300 dots per inch.</summary>
/// <remarks>
/// ScottPlot serves only as a drawing surface. Its plot area covers the whole image and its axes are in points
/// (1/72 inch), so the image has the same layout as the SVG file.
/// </remarks>
/// <param name="fontWith">
/// Finds a font that has all characters of a text, or returns null. Default: <see cref="PngFonts.Find"/>.
/// </param>
internal sealed class PngCanvas(Func<string, SKTypeface?>? fontWith = null) : IFigureCanvas, IDisposable
{
    private const float PixelsPerPoint = 300 / 72f;

    /// <summary>
    /// The length of the PNG signature and header chunk in bytes. The resolution chunk is inserted after them.
    /// </summary>
    private const int HeaderLength = 33;

    /// <summary>The PNG chunk pHYs, which declares a resolution of 300 dots per inch.</summary>
    private static readonly byte[] Resolution =
    [
        0, 0, 0, 9, // The length of the data.
        112, 72, 89, 115, // "pHYs"
        0, 0, 46, 35, // 11811 pixels per unit in x.
        0, 0, 46, 35, // 11811 pixels per unit in y.
        1, // The unit is the metre.
        120, 165, 63, 118, // The CRC.
    ];

    /// <summary>
    /// Whether SkiaSharp's native library is available, found by drawing a tiny image. The build includes it only for
    /// Linux (x64 and ARM64), Windows (x64) and macOS.
    /// </summary>
    public static bool IsAvailable => Paint(canvas =>
    {
        canvas.Begin(1, 1);
        canvas.Text(0, 0, "0", TextAnchor.Start, "#000000", isVertical: false);
    }) is not null;

    private readonly Plot _plot = new();
    private readonly List<Label> _labels = [];
    private (int Width, int Height) _size;

    /// <summary>Runs drawing code and returns the PNG file; null if the native library or a font is missing.</summary>
    public static byte[]? Paint(Action<IFigureCanvas> draw)
    {
        try
        {
            using var canvas = new PngCanvas();
            draw(canvas);
            return canvas.Finish();
        }
        catch (Exception e) when (e is DllNotFoundException or TypeInitializationException)
        {
            return null;
        }
    }

    public void Begin(double width, double height)
    {
        _size = ((int)Math.Round(width * PixelsPerPoint), (int)Math.Round(height * PixelsPerPoint));
        _plot.Layout.Frameless();
        _plot.HideAxesAndGrid();

        // The y axis points down, as in SVG.
        _plot.Axes.SetLimits(left: 0, right: width, bottom: height, top: 0);
        _plot.FigureBackground.Color = _plot.DataBackground.Color = Colors.White;
    }

    public void Area(IEnumerable<(double X, double Y)> outline, string fill, double opacity)
    {
        var area = _plot.Add.Polygon(ToCoordinates(outline));
        area.FillColor = Color.FromHex(fill).WithAlpha(opacity);
        area.LineWidth = 0;
    }

    public void Line(double x1, double y1, double x2, double y2, string color) =>
        Curve([(x1, y1), (x2, y2)], color, strokeWidth: 0.75, dash: string.Empty);

    public void Curve(IEnumerable<(double X, double Y)> points, string color, double strokeWidth, string dash)
    {
        var line = _plot.Add.ScatterLine(ToCoordinates(points), Color.FromHex(color));
        line.LineWidth = (float)strokeWidth * PixelsPerPoint;
        line.LinePattern = ParseDash(dash);
    }

    public void Shape(IEnumerable<(double X, double Y)> outline, string color, string fill, string dash)
    {
        var shape = _plot.Add.Polygon(ToCoordinates(outline));
        shape.FillColor = Color.FromHex(fill);
        shape.LineColor = Color.FromHex(color);
        shape.LineWidth = PixelsPerPoint;
        shape.LinePattern = ParseDash(dash);
    }

    public void Circle(double x, double y, double radius, string color, string? fill)
    {
        var circle = _plot.Add.Circle(x, y, radius);
        circle.FillColor = fill is null ? Colors.Transparent : Color.FromHex(fill);
        circle.LineColor = Color.FromHex(color);
        circle.LineWidth = PixelsPerPoint;
    }

    public void Text(double x, double y, string text, TextAnchor anchor, string color, bool isVertical)
    {
        var label = new Label(new Coordinates(x, y), text, anchor, SKColor.Parse(color), isVertical);
        _labels.Add(label);
        _plot.Add.Plottable(label);
    }

    /// <summary>Renders and encodes the image; null if no font can show the labels.</summary>
    public byte[]? Finish()
    {
        // The font is chosen only now, because it must have the characters of all labels.
        using var typeface = (fontWith ?? PngFonts.Find)(string.Concat(_labels.Select(label => label.Text)));
        if (typeface is null)
        {
            return null;
        }

        using var font = new SKFont(typeface, (float)FigureText.Size * PixelsPerPoint);
        _labels.ForEach(label => label.Font = font);
        using var surface = SKSurface.Create(new SKImageInfo(_size.Width, _size.Height));
        _plot.Render(surface.Canvas, _size.Width, _size.Height);
        using var pixels = surface.PeekPixels();
        using var data = pixels.Encode(new SKPngEncoderOptions(SKPngEncoderFilterFlags.Up, zLibLevel: 6))!;
        var file = data.ToArray();
        return [.. file[..HeaderLength], .. Resolution, .. file[HeaderLength..]];
    }

    public void Dispose() => _plot.Dispose();

    private static Coordinates[] ToCoordinates(IEnumerable<(double X, double Y)> points) =>
        [.. points.Select(point => new Coordinates(point.X, point.Y))];

    /// <summary>
    /// Parses alternating lengths of dashes and gaps in points, such as "4 2". An empty text means a solid line.
    /// </summary>
    private static LinePattern ParseDash(string dash)
    {
        if (dash.Length == 0)
        {
            return LinePattern.Solid;
        }

        var lengths =
            dash.Split(' ').Select(length => float.Parse(length, CultureInfo.InvariantCulture) * PixelsPerPoint);
        return new LinePattern([.. lengths], phase: 0, name: dash);
    }

    /// <summary>Does nothing: a PNG image has no groups.</summary>
    public void BeginGroup(string curve)
    {
    }

    /// <summary>Does nothing: a PNG image has no tooltips.</summary>
    public void AddTooltip(double x, double y, string text)
    {
    }

    /// <summary>
    /// A text whose y coordinate is its baseline, as in SVG. ScottPlot's own labels cannot be used, because they are
    /// positioned by the bottom of letters such as "g", which differs from font to font.
    /// </summary>
    private sealed class Label(Coordinates at, string text, TextAnchor anchor, SKColor color, bool isVertical)
        : IPlottable
    {
        public string Text => text;

        public SKFont? Font { get; set; }

        public bool IsVisible { get; set; } = true;

        public IAxes Axes { get; set; } = new Axes();

        public IEnumerable<LegendItem> LegendItems => [];

        public AxisLimits GetAxisLimits() => AxisLimits.NoLimits;

        public void Render(RenderPack rp)
        {
            var pixel = Axes.GetPixel(at);
            var align = anchor switch
            {
                TextAnchor.Start => SKTextAlign.Left,
                TextAnchor.Middle => SKTextAlign.Center,
                _ => SKTextAlign.Right,
            };
            using var paint = new SKPaint { Color = color, IsAntialias = true };
            rp.Canvas.Save();
            rp.Canvas.Translate(pixel.X, pixel.Y);
            rp.Canvas.RotateDegrees(isVertical ? -90 : 0);
            rp.Canvas.DrawText(text, 0, 0, align, Font, paint);
            rp.Canvas.Restore();
        }
    }
}
