using System.Text;
using System.Xml;
using System.Xml.Linq;
using TwoLayerChainSim.Answers.Figures.Drawing;

namespace TwoLayerChainSim.Answers.Figures.Formats;

/// <summary>A canvas that writes a figure as SVG.</summary>
/// <remarks>
/// Lengths are points (1/72 inch), rounded to 0.01 so that the output is reproducible. Only presentation attributes are
/// used, because Inkscape, rsvg-convert and LaTeX packages do not reliably support style sheets.
/// </remarks>
/// <param name="id">The prefix of the element ids. It keeps them unique when a page contains several figures.</param>
internal sealed class SvgCanvas(string id, string title, string description, int widthMillimetres) : IFigureCanvas
{
    private static readonly XNamespace Svg = "http://www.w3.org/2000/svg";
    private readonly XElement _root = new(Svg + "svg");

    /// <summary>The group of the curve being drawn; null outside a curve.</summary>
    private XElement? _group;

    /// <summary>Changes the words of each text that is drawn.</summary>
    public Func<string, string>? Reword { get; init; }

    public void Begin(double width, double height)
    {
        _root.Add(CreateAttributes(
            ("width", $"{widthMillimetres}mm"), ("height", $"{FormatNumber(height / width * widthMillimetres)}mm"),
            ("viewBox", $"0 0 {FormatNumber(width)} {FormatNumber(height)}"),
            ("role", "img"), ("aria-labelledby", $"{id}-title {id}-desc"),
            ("font-family", "Helvetica, Arial, sans-serif")));

        // Screen readers find the title and the description through the ids in aria-labelledby.
        Add("title", title, ("id", $"{id}-title"));
        Add("desc", Show(description), ("id", $"{id}-desc"));
        this.Rectangle(0, 0, width, height, SchemeStyle.White);
    }

    public void Area(IEnumerable<(double X, double Y)> outline, string fill, double opacity) =>
        Add("path", content: null, ("d", FormatPath(outline) + " Z"), ("fill", fill),
            ("fill-opacity", opacity < 1 ? opacity : null));

    public void Line(double x1, double y1, double x2, double y2, string color) =>
        Add("line", content: null,
            ("x1", x1), ("y1", y1), ("x2", x2), ("y2", y2), ("stroke", color), ("stroke-width", 0.75));

    public void Curve(IEnumerable<(double X, double Y)> points, string color, double strokeWidth, string dash) =>
        Add("path", content: null,
            ("d", FormatPath(points)), ("fill", "none"), ("stroke", color), ("stroke-width", strokeWidth),
            ("stroke-linejoin", "round"),
            ("stroke-dasharray", FormatDash(dash)));

    public void Shape(IEnumerable<(double X, double Y)> outline, string color, string fill, string dash) =>
        Add("path", content: null,
            ("d", FormatPath(outline) + " Z"), ("fill", fill), ("stroke", color), ("stroke-width", 1.0),
            ("stroke-dasharray", FormatDash(dash)));

    public void Circle(double x, double y, double radius, string color, string? fill) =>
        Add("circle", content: null,
            ("cx", x), ("cy", y), ("r", radius), ("fill", fill ?? "none"), ("stroke", color), ("stroke-width", 1.0));

    public void BeginGroup(string curve)
    {
        _group = curve.Length == 0 ? null : new XElement(Svg + "g", new XAttribute("data-curve", curve));
        _root.Add(_group);
    }

    /// <summary>Adds an invisible circle whose title a browser shows as a tooltip.</summary>
    public void AddTooltip(double x, double y, string text) => (_group ?? _root).Add(new XElement(
        Svg + "circle", CreateAttributes(("cx", x), ("cy", y), ("r", 5.0), ("opacity", 0.0)),
        new XElement(Svg + "title", Show(text))));

    public void Text(double x, double y, string text, TextAnchor anchor, string color, bool isVertical) =>
        Add("text", Show(text),
            ("x", x), ("y", y), ("font-size", FigureText.Size), ("fill", color),
            ("text-anchor", anchor switch { TextAnchor.Start => "start", TextAnchor.Middle => "middle", _ => "end" }),
            ("transform", isVertical ? $"rotate(-90 {FormatNumber(x)} {FormatNumber(y)})" : null));

    private string Show(string text) => Reword?.Invoke(text) ?? text;

    public override string ToString()
    {
        var text = new StringBuilder();
        var settings = new XmlWriterSettings
        {
            OmitXmlDeclaration = true,
            Indent = true,
            IndentChars = " ",
            NewLineChars = "\n",
        };
        using (var xml = XmlWriter.Create(text, settings))
        {
            _root.WriteTo(xml);
        }

        return text.Append('\n').ToString();
    }

    /// <summary>Formats a length. Adding 0.0 turns negative zero into zero.</summary>
    private static string FormatNumber(double value) =>
        (Math.Round(value, 2) + 0.0).ToString("0.##", CultureInfo.InvariantCulture);

    private static string FormatDash(string dash) => dash.Length > 0 ? dash : "none";

    private static string FormatPath(IEnumerable<(double X, double Y)> points) =>
        "M" + string.Join(" L", points.Select(point => $"{FormatNumber(point.X)} {FormatNumber(point.Y)}"));

    private void Add(string name, string? content, params (string Name, object? Value)[] attributes) =>
        (_group ?? _root).Add(new XElement(Svg + name, CreateAttributes(attributes), content));

    /// <summary>Creates XML attributes, omitting those whose value is null.</summary>
    private static IEnumerable<XAttribute> CreateAttributes(params (string Name, object? Value)[] attributes) =>
        from attribute in attributes
        where attribute.Value is not null
        select new XAttribute(
            attribute.Name, attribute.Value is double number ? FormatNumber(number) : attribute.Value);
}
