using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>
/// Stacked bar charts that split each scheme's episode delay into stages, such as training and upload.
/// </summary>
internal static class StageFigures
{
    /// <summary>Minimum share of some scheme's delay for a stage to be shown.</summary>
    private const double MinimumShare = 0.001;

    /// <summary>
    /// The stage metrics in the order of an episode. A stage's index determines its colour in every figure.
    /// </summary>
    private static readonly Metric<EpisodeReport>[] AllStages =
        [.. MetricCatalog.EpisodeMetrics.Where(metric => metric.Stage.Length > 0)];

    /// <summary>The colours of the stages, which differ from those of the schemes (Paul Tol's muted palette).</summary>
    public static ImmutableArray<string> Colors { get; } =
        ["#BBBBBB", "#88CCEE", "#44AA99", "#DDCC77", "#882255", "#332288", "#999933", "#CC6677", "#AA4499", "#117733"];

    /// <summary>Builds a chart for the last x value of each delay figure, with one bar per scheme.</summary>
    /// <param name="delays">Figures of delay against a swept key.</param>
    public static IEnumerable<Figure> Build(IReadOnlyList<Figure> delays, IReadOnlyList<SummaryRow> summary) =>
        from delay in delays
        let x = delay.Positions[^1]
        let schemes = delay.Curves.Where(scheme => scheme.At(x) is { Y: > 0 }).ToArray()
        let stages = BuildStages(delay.Rows!, x, schemes, summary)
        where stages.Length > 0
        select BuildChart(delay, schemes, stages);

    private static Figure BuildChart(Figure delay, Curve[] schemes, Curve[] stages)
    {
        var chart = new Figure
        {
            Id = $"{delay.Id}-stages",
            Title = $"Stages of the delay {delay.LastPlace}",
            Description = "Mean time of each stage of an episode, one bar per scheme. "
                + "Each stage is counted from the end of the previous one.",
            WidthMillimetres = Figure.TwoColumns,
            Form = FigureForm.Stacks,
            X = new FigureAxis("scheme", "Scheme", "1") { Names = [.. schemes.Select(scheme => scheme.Style.Label)] },
            Y = new FigureAxis("time", "Time", "s") { Lowest = 0 },
            EstimateWords = "mean over the replications",
            Curves = stages,
        };

        // The CSV file also has each stage's share of the delay.
        double[] totals = [.. schemes.Select(scheme => scheme.At(delay.Positions[^1])!.Value.Y)];
        var shares = stages.Select(stage =>
            stage with { Points = ToPoints(stage.Points.Zip(totals, (point, total) => point.Y / total)) });
        return chart with
        {
            Companion = chart with { Y = new FigureAxis("share", "Share of the delay", "1"), Curves = [.. shares] },
        };
    }

    /// <summary>Builds one curve per stage, whose points are the stage's seconds in each scheme.</summary>
    private static Curve[] BuildStages(FigureRows delay, double x, Curve[] schemes, IReadOnlyList<SummaryRow> summary)
    {
        var stages = new List<Curve>();
        foreach (var (index, metric) in AllStages.Index())
        {
            var durations = FigureRows.GroupIntoPanels(summary, metric, delay.XKey)
                .Where(panel => panel.Rows == delay with { Metric = metric })
                .SelectMany(panel => panel.Curves)
                .ToDictionary(curve => curve.Scheme, curve => curve.At(x)?.Y ?? 0);
            double GetSeconds(Curve scheme) => durations.GetValueOrDefault(scheme.Scheme);
            if (schemes.Any(scheme => GetSeconds(scheme) / scheme.At(x)!.Value.Y >= MinimumShare))
            {
                var style =
                    new PlotStyle(metric.Stage, Colors[index % Colors.Length], "", Marker.Square, IsOpen: false);
                stages.Add(new Curve(metric.Name, ToPoints(schemes.Select(GetSeconds))) { Style = style });
            }
        }

        return [.. stages];
    }

    /// <summary>Creates points without intervals at x = 1, 2 and so on.</summary>
    private static CurvePoint[] ToPoints(IEnumerable<double> values) =>
        [.. values.Select((value, i) => new CurvePoint(i + 1, new Estimate(1, value, null, null, null), Censored: 0))];
}
