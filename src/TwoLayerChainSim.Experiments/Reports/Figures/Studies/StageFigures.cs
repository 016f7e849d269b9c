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

    /// <summary>Builds a chart for the last x value of each delay figure, with one bar per scheme.</summary>
    /// <param name="delays">Figures of delay against a swept key.</param>
    public static IEnumerable<Figure> Build(IReadOnlyList<Figure> delays, IReadOnlyList<SummaryRow> summary) =>
        from delay in delays
        let x = delay.Positions[^1]
        let schemes = delay.Curves.Where(scheme => scheme.At(x) is { Y: > 0 }).ToArray()
        let stages = BuildStages(delay.Rows!, x, schemes, summary)
        where stages.Length > 0
        select new Figure
        {
            Id = $"{delay.Id}-stages",
            Title = $"Stages of the delay {delay.LastPlace}",
            Description = "Share of each stage in the mean delay of an episode, one bar per scheme. "
                + "Each stage is counted from the end of the previous one.",
            WidthMillimetres = Figure.TwoColumns,
            Form = FigureForm.Stacks,
            X = new("scheme", "Scheme", "1") { Names = [.. schemes.Select(scheme => scheme.Style.Label)] },
            Y = new("share", "Share of the delay", "1") { Lowest = 0, Highest = 1 },
            EstimateWords = "mean over the replications",
            Curves = stages,
        };

    /// <summary>Builds one curve per stage, whose points are the stage's share in each scheme's delay.</summary>
    private static Curve[] BuildStages(FigureRows delay, double x, Curve[] schemes, IReadOnlyList<SummaryRow> summary)
    {
        var stages = new List<Curve>();
        foreach (var (index, metric) in AllStages.Index())
        {
            var durations = FigureRows.GroupIntoPanels(summary, metric, delay.XKey)
                .Where(panel => panel.Rows == delay with { Metric = metric })
                .SelectMany(panel => panel.Curves)
                .ToDictionary(curve => curve.Scheme, curve => curve.At(x)?.Y ?? 0);
            double[] shares =
                [.. schemes.Select(scheme => durations.GetValueOrDefault(scheme.Scheme) / scheme.At(x)!.Value.Y)];
            if (shares.Any(share => share >= MinimumShare))
            {
                var points =
                    shares.Select((share, i) => new CurvePoint(i + 1, new Estimate(1, share, null, null, null), 0));
                stages.Add(new Curve(metric.Name, [.. points]) { Style = GetStyle(metric.Stage, index) });
            }
        }

        return [.. stages];
    }

    private static PlotStyle GetStyle(string label, int index)
    {
        var colors = SchemeStyle.Colors;
        return new PlotStyle(label, colors[index % colors.Count], "", Marker.Square, IsOpen: index >= colors.Count);
    }
}
