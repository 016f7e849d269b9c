using TwoLayerChainSim.Answers.Figures.Drawing;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Figures.Data;

/// <summary>A point of a curve.</summary>
/// <param name="Estimate">The mean, which is never null here, and its confidence interval, if there is one.</param>
/// <param name="Censored">The number of planned replications that gave no value; the mean excludes them.</param>
internal readonly record struct CurvePoint(double X, Estimate Estimate, int Censored)
{
    /// <summary>Position on the y axis: the mean.</summary>
    public double Y => Estimate.Mean!.Value;

    /// <summary>The status of the design, unless the value itself shows a failure, as an accuracy does.</summary>
    internal DesignStatus Status { get; init; }
}

/// <summary>One data series of a figure, usually the results of one scheme.</summary>
/// <param name="Scheme">The name of the scheme or other series, as used in files.</param>
internal sealed record Curve(string Scheme, IReadOnlyList<CurvePoint> Points)
{
    /// <summary>The label, colour, dash pattern and marker. Default: the style of the scheme.</summary>
    public PlotStyle Style { get; init; } = SchemeStyle.Get(Scheme);

    /// <summary>
    /// The name from which CSV columns derive if the ASCII letters of <see cref="Scheme"/> do not tell two curves
    /// apart. Null if the label is a name that the user gave, which then serves.
    /// </summary>
    internal string? FullName { get; init; }

    /// <summary>True if the values are computed instead of estimated from runs.</summary>
    internal bool IsExact { get; init; }

    /// <summary>The incentive under which the scheme ran; empty unless several incentives are compared.</summary>
    public string Incentive { get; init; } = string.Empty;

    /// <summary>
    /// The value that this curve stands for on <see cref="Figure.CurveAxis"/>. In a heat map, each curve is a row, and
    /// this is the row's value on the vertical axis.
    /// </summary>
    public double Place { get; init; }

    /// <summary>True for an option that cannot be chosen, and is therefore on no Pareto front.</summary>
    internal bool IsExcluded { get; init; }

    /// <summary>Whether a line joins the points. Default: true.</summary>
    internal bool HasLine { get; init; } = true;

    /// <summary>True if only markers are drawn. A line in the legend would then suggest a hidden curve.</summary>
    internal bool HasOnlyMarkers => !HasLine || (HasMarkers && Points.Count == 1);

    /// <summary>Whether the points have markers. Default: true.</summary>
    internal bool HasMarkers { get; init; } = true;

    /// <summary>Returns the point at an x value; null if there is none.</summary>
    public CurvePoint? At(double x) =>
        Points.Where(point => point.X == x).Select(point => (CurvePoint?)point).FirstOrDefault();

    /// <summary>Returns the curve with other words in legends and tables. Its name in files stays.</summary>
    internal Curve WithLabel(string label) => this with { Style = Style with { Label = label } };
}

/// <summary>An axis of a figure: the quantity, its unit and its scale.</summary>
/// <param name="Column">The name of the quantity in CSV files, e.g. <c>delay</c>.</param>
/// <param name="Title">The displayed title, without the unit.</param>
/// <param name="Unit">The unit; <c>1</c> for a dimensionless number.</param>
/// <param name="IsLogarithmic">True for a logarithmic axis; all values must be positive.</param>
internal sealed record FigureAxis(string Column, string Title, string Unit, bool IsLogarithmic = false)
{
    /// <summary>The minimum of the quantity; confidence intervals are clipped to it. Default: none.</summary>
    public double Lowest { get; init; } = double.NegativeInfinity;

    /// <summary>The maximum of the quantity; confidence intervals are clipped to it. Default: none.</summary>
    public double Highest { get; init; } = double.PositiveInfinity;

    /// <summary>
    /// True if larger values are better, false if smaller ones are, and null (default) if neither is. Heat maps and
    /// Pareto comparisons use it.
    /// </summary>
    public bool? IsBetterMore { get; init; }

    /// <summary>The category names of the positions 1, 2 and so on; empty (default) for a numeric axis.</summary>
    /// <remarks>They identify the rows of the figure's CSV file.</remarks>
    public ImmutableArray<string> Names { get; init; } = [];

    /// <summary>The displayed words for each of the <see cref="Names"/>. Default: the names themselves.</summary>
    internal ImmutableArray<string> Labels { get; init; } = [];

    /// <summary>Creates the axis of a metric. A fraction is limited to [0, 1], and a time cannot be negative.</summary>
    public static FigureAxis Of(Metric metric, string title) => new(metric.Name, title, metric.Unit)
    {
        Lowest = metric.IsShare || metric.Unit == "s" ? 0 : double.NegativeInfinity,
        Highest = metric.IsShare ? 1 : double.PositiveInfinity,
    };

    /// <summary>Creates the axis of the score that judges learning; null stands for plain accuracy.</summary>
    internal static FigureAxis OfScore(LearningScore? score) => score == LearningScore.Balanced
        ? Of(Metrics.BalancedAccuracy, LearningScore.Balanced.Heading)
        : Of(Metrics.Accuracy, "Test accuracy (fraction)");

    /// <summary>The title followed by the unit in parentheses, if there is one.</summary>
    public string TitleWithUnit => Unit == "1" ? Title : $"{Title} ({Unit})";

    /// <summary>Returns a position as a table cell: the category name, or the number on a numeric axis.</summary>
    public ResultCell Cell(double position) => Names.IsEmpty ? position : Names[(int)position - 1];

    /// <summary>
    /// Makes a vertical axis symmetric-logarithmic, so that it can show zero and negative values: the scale is nearly
    /// linear up to this magnitude, a power of ten, and logarithmic beyond it. Default: null, an ordinary axis.
    /// </summary>
    internal double? LinearLimit { get; init; }

    /// <summary>The word in the label of a horizontal line.</summary>
    internal string TargetName { get; init; } = "target";

    /// <summary>A target whose label has another name than <see cref="TargetName"/>; null for none.</summary>
    internal (double Value, string Name)? OtherTarget { get; init; }

    /// <summary>The values that a vertical axis reaches, so that small differences look small.</summary>
    internal ImmutableArray<double> Includes { get; init; } = [];

    /// <summary>Whether the tick labels carry the unit with a prefix, as in <c>20 Mbit/s</c>.</summary>
    internal bool HasUnitPrefixes => Unit is "bit/s" or "Hz" or "bit" || Column == Flag.ModelSize.Name;

    /// <summary>
    /// Returns the tick label of a position. The label of a rate, frequency or size includes its unit, as in
    /// <c>20 Mbit/s</c>.
    /// </summary>
    public string TextOf(double position) => Labels.IsEmpty ? Identify(position) : Labels[(int)position - 1];

    /// <summary>Returns the text of a position in a CSV file.</summary>
    internal string Identify(double position)
    {
        var name = Cell(position).Text; // The category name; null on a numeric axis.

        // A category name can itself be a number, such as a swept rate.
        var number = name is null ? position : CsvNumbers.TryParse(name);
        if (HasUnitPrefixes && number is not null)
        {
            return Swept.FormatQuantity(number.Value, Unit);
        }

        return name ?? FigureText.FormatTick(position);
    }
}
