using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>A point of a curve.</summary>
/// <param name="Estimate">Mean, which exists, and its interval, which may not.</param>
/// <param name="Censored">Planned replications without a value; above 0 the mean is over the survivors only.</param>
public readonly record struct CurvePoint(double X, Estimate Estimate, int Censored)
{
    /// <summary>Position on the y axis: the mean.</summary>
    public double Y => Estimate.Mean!.Value;
}

/// <summary>A curve of one scheme.</summary>
/// <param name="Scheme">Name of the scheme, or of what else it shows, in files.</param>
public sealed record Curve(string Scheme, IReadOnlyList<CurvePoint> Points)
{
    /// <summary>How it looks. Default: the style of its scheme.</summary>
    public PlotStyle Style { get; init; } = SchemeStyle.Of(Scheme);

    /// <summary>The incentive under which the scheme ran, where several are compared; else empty.</summary>
    public string Incentive { get; init; } = string.Empty;

    /// <summary>Its position on <see cref="Figure.CurveAxis"/>, where that has numbers.</summary>
    public double Place { get; init; }

    /// <summary>Whether a line joins its points. Default true.</summary>
    internal bool HasLine { get; init; } = true;

    /// <summary>Whether its points have markers. Default true.</summary>
    internal bool HasMarkers { get; init; } = true;

    /// <summary>The point at a position; null when there is none.</summary>
    public CurvePoint? At(double x) => Points.Where(point => point.X == x).Select(point => (CurvePoint?)point).FirstOrDefault();
}

/// <summary>An axis.</summary>
/// <param name="Column">Name of the quantity in CSV files, e.g. <c>delay</c>.</param>
/// <param name="Title">Title for people, without unit.</param>
/// <param name="Unit">Unit; <c>1</c> for a number without dimension.</param>
/// <param name="IsLogarithmic">True for a logarithmic axis; all values must be positive.</param>
public sealed record FigureAxis(string Column, string Title, string Unit, bool IsLogarithmic = false)
{
    /// <summary>Smallest value that the quantity can have; an interval is cut there. Default: none.</summary>
    public double Lowest { get; init; } = double.NegativeInfinity;

    /// <summary>Largest value that the quantity can have; an interval is cut there. Default: none.</summary>
    public double Highest { get; init; } = double.PositiveInfinity;

    /// <summary>Whether more of the quantity is better; null (default) where it is not weighed against others.</summary>
    public bool? IsBetterMore { get; init; }

    /// <summary>Names of the positions 1, 2 and so on, where they are no numbers. Default: none.</summary>
    public ImmutableArray<string> Names { get; init; } = [];

    /// <summary>The axis of a metric: a share is in [0, 1], and no time is below 0.</summary>
    public static FigureAxis Of(Metric metric, string title) => new(metric.Name, title, metric.Unit)
    {
        Lowest = metric.IsShare || metric.Unit == "s" ? 0 : double.NegativeInfinity,
        Highest = metric.IsShare ? 1 : double.PositiveInfinity,
    };

    /// <summary>Title with the unit.</summary>
    public string TitleWithUnit => Unit == "1" ? Title : $"{Title} ({Unit})";

    /// <summary>A position as the cell of a table.</summary>
    public ResultCell Cell(double position) => Names.IsEmpty ? position : Names[(int)position - 1];

    /// <summary>A position as the text of a tick.</summary>
    public string TextOf(double position) => Cell(position).Text is not { } name ? FigureText.OfTick(position)
        : CsvNumbers.TryParse(name) is { } number and >= 1e6 && Unit != "1" ? Swept.Quantity(number, Unit) : name;
}
