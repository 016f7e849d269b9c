using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>What the delay of each scheme consists of.</summary>
internal static class StageFigures
{
    /// <summary>A stage that takes less of every delay is not shown.</summary>
    private const double LeastShare = 0.001;

    /// <summary>The stages in the order of an episode; each has its colour in every figure.</summary>
    private static readonly Metric<EpisodeReport>[] AllStages = [.. MetricCatalog.OfEpisodes.Where(metric => metric.Stage.Length > 0)];

    /// <summary>Beside each figure of delay one for the end of its axis: a bar a scheme, with the shares of the stages.</summary>
    /// <param name="delays">Figures of delay against a swept key.</param>
    public static IEnumerable<Figure> Beside(IReadOnlyList<Figure> delays, IReadOnlyList<SummaryRow> summary) =>
        from delay in delays
        let at = delay.Positions[^1]
        let schemes = delay.Curves.Where(scheme => scheme.At(at) is { Y: > 0 }).ToArray()
        let stages = Stages(delay.Rows!, at, schemes, summary)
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

    private static Curve[] Stages(FigureRows delay, double at, Curve[] schemes, IReadOnlyList<SummaryRow> summary)
    {
        var stages =
            from place in Enumerable.Range(0, AllStages.Length)
            let metric = AllStages[place]
            from panel in FigureRows.Panels(summary, metric, delay.XKey)
            where panel.Rows == delay with { Metric = metric }
            let parts = schemes.Select(scheme =>
                (panel.Curves.FirstOrDefault(curve => curve.Scheme == scheme.Scheme)?.At(at)?.Y ?? 0) / scheme.At(at)!.Value.Y).ToArray()
            where parts.Any(part => part >= LeastShare)
            select (metric, place, parts);
        return
        [
            .. stages.Select(stage => new Curve(
                stage.metric.Name,
                [.. stage.parts.Select((part, scheme) => new CurvePoint(scheme + 1, new(1, part, null, null, null), 0))])
            {
                Style = new(
                    stage.metric.Stage, SchemeStyle.Colors[stage.place % SchemeStyle.Colors.Count], "", Marker.Square,
                    IsOpen: stage.place >= SchemeStyle.Colors.Count),
            }),
        ];
    }
}
