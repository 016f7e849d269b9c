using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Formatting;

namespace TwoLayerChainSim.Commands.Sweep.Answer;

/// <summary>The chart of a <see cref="LoadGrid"/>: committed transactions and latency by shards, or by load.</summary>
internal sealed class LoadGridFigure(LoadGrid grid, SweepLabels labels)
{
    private readonly IGrouping<string, LoadPoint>[] _curves =
    [
        .. from point in grid.Points
           where point.Offered > 0 && point.HasWorked
           let others = grid.OtherAxes.Select(axis => labels.Describe(point.Key, axis))
           let own = grid.VariesShards
               ? $"{NumberText.FormatShortest(point.Offered)}/s offered"
               : Phrases.Count([point.Shards], "shard")
           group point by string.Join(", ", others.Append(own)),
    ];

    /// <summary>Draws the figure; nothing if no point worked.</summary>
    public IEnumerable<Figure> Draw()
    {
        if (_curves.Length == 0)
        {
            yield break;
        }

        var rate = DrawPanel("(a) Committed transactions", "Committed", LoadMetrics.TransactionsCommitted, _ => true);
        double[] offered = [.. _curves.SelectMany(curve => curve, (_, point) => point.Offered).Distinct()];
        var diagonal = CurveChart.Curve("offered", color: 4, CurveLine.Dotted, offered.Select(load => (load, load)));
        rate = grid.VariesShards
            ? rate with { Targets = [.. offered], Y = rate.Y with { TargetName = "offered:" } }
            : rate with { Curves = [.. rate.Curves, diagonal] };
        var latency = DrawPanel(
            "(b) Latency, unless overloaded", "Latency", LoadMetrics.ConfirmationLatency, point => point.CarriesLoad);
        yield return rate with
        {
            Title = $"Transactions by {(grid.VariesShards ? "number of shards" : "offered load")}",
            Description = "The transactions that all shards commit per second, and the mean time from arrival until "
                + "the last shard has stored one. A point below its offered load is overloaded.",
            Subplots = latency.Curves.Count > 0 ? [Narrow(rate), Narrow(latency)] : [],
        };
    }

    private static Figure Narrow(Figure panel) => panel with { WidthMillimetres = Figure.OneColumn };

    private Figure DrawPanel(string title, string quantity, Metric metric, Func<LoadPoint, bool> isDrawn)
    {
        var x = grid.VariesShards
            ? new FigureAxis("shards", "Number of shards", Unit: "1")
            : new FigureAxis("transactions", "Offered transactions", "1/s");
        var curves =
            from curve in _curves.Index()
            let points = curve.Item.Where(isDrawn)
                .Select(point => (GetX(point), Estimate.OfMean([.. point.Collect(metric)!.Values.Values])))
            select CurveChart.NumberedCurve(curve.Item.Key, curve.Index, points);
        return CurveChart.Create(
            "transactions", title, description: string.Empty,
            x with { Includes = [.. _curves.SelectMany(curve => curve).Select(GetX).Distinct()] },
            FigureAxis.Of(metric, quantity) with { Lowest = 0, Includes = [0] }, curves);
    }

    private double GetX(LoadPoint point) => grid.VariesShards ? point.Shards : point.Offered;
}
