using TwoLayerChainSim.Model;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Answers.Figures.Data;

/// <summary>The line style of a curve. It distinguishes curves of the same quantity, which share a colour.</summary>
internal enum CurveLine
{
    /// <summary>Solid with filled markers, for results of a paper's formulas as published.</summary>
    Solid,

    /// <summary>Dashed with open markers, for the exact solution of a game-theoretic incentive model.</summary>
    Dashed,

    /// <summary>Dotted with open markers, for a baseline such as random strategies.</summary>
    Dotted,
}

/// <summary>
/// Factory methods for figures that are built from given points instead of from a study's summary rows, such as the
/// reproduced figures of papers.
/// </summary>
internal static class CurveChart
{
    /// <summary>The dash pattern of each <see cref="CurveLine"/>.</summary>
    private static readonly string[] Dashes = ["", "6 2.5", "1.5 2.5"];

    /// <summary>
    /// Creates a line chart as wide as two columns of a printed paper, which leaves room for the curve labels.
    /// </summary>
    /// <param name="curves">The curves, the most important first; those without a point are left out.</param>
    public static Figure Create(
        string id, string title, string description, FigureAxis x, FigureAxis y,
        params IEnumerable<Curve> curves) => new()
        {
            Id = id,
            Title = title,
            Description = description,
            WidthMillimetres = Figure.TwoColumns,
            X = x,
            Y = y,

            EstimateWords = "with the half width of the 95 % confidence interval where it is random",
            Curves = [.. curves.Where(curve => curve.Points.Count > 0)],
        };

    /// <summary>
    /// Converts a line chart to a bar chart. Use it when x = 1, 2 and so on are separate items, such as clients.
    /// </summary>
    public static Figure WithBars(Figure figure) => figure with
    {
        Form = FigureForm.Bars,
        Curves = [.. figure.Curves.Select(curve => curve with { Style = curve.Style with { Marker = Marker.Square } })],
    };

    /// <summary>Creates a curve of exact values.</summary>
    /// <param name="name">
    /// The identifier, which files have in lower case with hyphens. It is also displayed, unless
    /// <see cref="Curve.WithLabel"/> gives other words.
    /// </param>
    /// <param name="color">
    /// The index of the colour and the marker, 0 to 4. Curves that show the same quantity should share an index.
    /// </param>
    public static Curve Curve(string name, int color, CurveLine line, IEnumerable<(double X, double Y)> points)
    {
        static Estimate WithoutInterval(double value) =>
            new(Count: 1, Mean: value, StandardDeviation: null, Low: null, High: null);
        return Curve(name, color, line, points.Select(point => (point.X, WithoutInterval(point.Y)))) with
        {
            IsExact = true,
        };
    }

    /// <summary>Creates a curve of means with confidence intervals.</summary>
    public static Curve Curve(string name, int color, CurveLine line, IEnumerable<(double X, Estimate Y)> points) =>
        new(ToSlug(name), [.. points.Select(point => new CurvePoint(point.X, point.Y, Censored: 0))])
        {
            FullName = name,
            Style = new PlotStyle(
                name, SchemeStyle.Colors[color], Dashes[(int)line], (Marker)color, IsOpen: line != CurveLine.Solid),
        };

    /// <summary>Creates one of many curves. The colours repeat, each time with the next line style.</summary>
    public static Curve NumberedCurve(string name, int number, IEnumerable<(double X, Estimate Y)> points)
    {
        var (round, color) = Math.DivRem(number, SchemeStyle.Colors.Count);
        return Curve(name, color, (CurveLine)(round % Dashes.Length), points);
    }

    /// <summary>Returns the words of a name in lower case, joined by hyphens.</summary>
    public static string ToSlug(string name)
    {
        var kept = name.ToLowerInvariant().Select(character => char.IsAsciiLetterOrDigit(character) ? character : ' ');
        return string.Join('-', string.Concat(kept).Split(' ', StringSplitOptions.RemoveEmptyEntries));
    }
}
