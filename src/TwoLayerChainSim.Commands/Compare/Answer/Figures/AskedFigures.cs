using TwoLayerChainSim.Answers.Figures.Drawing;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Studies.Results;

namespace TwoLayerChainSim.Commands.Compare.Answer.Figures;

/// <summary>The figures of one metric that the user asked of a comparison or a run.</summary>
internal sealed class AskedFigures(Metric metric, Legend legend)
{
    private const string Whiskers = "Whiskers are 95 % confidence intervals of the mean over replications.";

    /// <summary>Draws the deployments of the answer; nothing if no run measured the metric.</summary>
    public Figure[] Draw(ComparisonResult results)
    {
        var figures = results.Verdict is null ? [] : Draw(results.Grids.Main);

        // A city is only timed, so that the scores come from the smaller deployment that was trained.
        return figures.Length == 0 && results.Trained is { } trained ? DrawBars(trained) : figures;
    }

    /// <summary>Draws a run by episode, one figure per task of the rows. A whole run's metric is a bar.</summary>
    public Figure[] Draw(PointResult run, IReadOnlyList<SummaryRow> summary)
    {
        var labels = ComparisonFigures.Accuracy with
        {
            Metric = metric,
            Y = FigureAxis.Of(metric, Swept.Title(metric)),
            Id = GetId("episode"),
            Title = $"{Swept.Title(metric)} by episode",
            Description = $"{metric.Meaning} {ComparisonFigures.Bands}",
        };
        Figure[] curves = [.. labels.Draw(summary).Where(figure => figure.Positions.Length > 1)];
        if (curves.Length == 0 || ListResults(run).Length == 0)
        {
            return DrawBars(run);
        }

        return [.. curves.Select(figure => Present(legend.Apply(figure) with { Rows = null, Words = null }))];
    }

    /// <summary>Draws a figure for each condition with several values, or else a bar for each design.</summary>
    private Figure[] Draw(ResultGrid grid)
    {
        PointResult[] points = [.. grid.Points.Where(point => ListResults(point).Length > 0)];
        if (points.Length == 0)
        {
            return [];
        }

        // The lists of devices and of attackers meet in only one deployment, so each has one long series.
        Figure[] figures =
        [
            .. from condition in grid.Conditions
               let series = points.GroupBy(point => grid.Identify(point, condition)).MaxBy(same => same.Count())!
               where series.Count() > 1
               select DrawSeries(grid, condition, [.. series]),
        ];
        return figures.Length > 0 ? figures : DrawBars(points[^1]);
    }

    private Figure DrawSeries(ResultGrid grid, GridAxis condition, PointResult[] points)
    {
        var scale = condition == ComparisonGrids.Attackers ? 100 : 1;
        double Locate(PlannedRun run) => (double)(scale * Rounding.ToDecimal(condition.Locate!(run)));

        // A variant with a size of its own has the same position in every point.
        Curve[] curves =
        [
            .. from point in points
               from result in ListResults(point)
               group CreatePoint(Locate(point.GetRun(result.Id)), result) by result.Id into design
               orderby legend.Rank(design.Key)
               select new Curve(design.Key, [.. design.DistinctBy(point => point.X).OrderBy(point => point.X)])
               {
                   Style = legend.Style(design.Key),
               },
        ];
        var fixedValues = grid.Conditions.Where(other => other != condition)
            .Select(other => $", with {other.Describe(other.GetValue(points[0]))}");
        var figure = Create(condition.Name, CreateAxis(condition), curves);
        var isWide = !metric.IsShare && Ticks.AreWide(curves.SelectMany(curve => curve.Points).Select(mean => mean.Y));
        return Present(figure with
        {
            Title = figure.Title + string.Concat(fixedValues),
            Description = $"{metric.Meaning} {ComparisonFigures.Bands}",
            Y = figure.Y with { IsLogarithmic = isWide },
        });
    }

    public Figure[] DrawBars(PointResult point)
    {
        DesignResult[] results = [.. ListResults(point).OrderBy(result => legend.Rank(result.Id))];
        if (results.Length == 0)
        {
            return [];
        }

        string[] designs = [.. results.Select(result => result.Id)];
        var bars = new Curve("mean", [.. results.Select((result, index) => CreatePoint(index + 1, result))]);
        var figure = Create("design", legend.CreateAxis("design", designs), bars.WithLabel(point.DescribeSize())) with
        {
            BarColors = [.. designs.Select(design => legend.Style(design).Color)],
        };
        return [Present(CurveChart.WithBars(figure))];
    }

    private static FigureAxis CreateAxis(GridAxis condition)
    {
        if (condition == ComparisonGrids.Attackers)
        {
            return AttackerFigure.Axis;
        }

        if (condition == ComparisonGrids.DevicesPerSite)
        {
            return ComparisonFigures.Delay.X;
        }

        return new(condition.Name, Phrases.Capitalise(condition.Name), Unit: "1");
    }

    private DesignResult[] ListResults(PointResult point) =>
        [.. point.Measure(metric).Where(result => point.Has(result.Id) && point.CanHave(result.Id, metric))];

    private CurvePoint CreatePoint(double x, DesignResult result) =>
        new(x, Estimate.OfMean([.. result.Values.Values]).ClipToRange(metric), Censored: 0)
        {
            Status = MetricRanking.IsVoidedByFailure(metric) ? result.Status : DesignStatus.Worked,
        };

    /// <remarks>The prefix keeps the name apart from the usual figures, such as <c>delay-by-devices</c>.</remarks>
    private string GetId(string axis) => $"metric-{Swept.GetFigureId(metric, axis)}";

    private Figure Create(string axis, FigureAxis x, params Curve[] curves) => CurveChart.Create(
        GetId(axis), $"{Swept.Title(metric)} by {axis}", $"{metric.Meaning} {Whiskers}", x,
        FigureAxis.Of(metric, Swept.TitleSummary(metric)), curves);

    /// <summary>Returns the figure in a readable unit. The answer has its numbers, so it gets no table.</summary>
    private Figure Present(Figure figure)
    {
        var unit = ReadableUnit.Choose(metric.Unit, figure.Curves.Max(curve => curve.Points.Max(point => point.Y)));
        Curve Convert(Curve curve) => curve with
        {
            Points = [.. curve.Points.Select(point => point with { Estimate = unit.Convert(point.Estimate) })],
        };
        return figure with
        {
            WidthMillimetres = Figure.OneColumn,
            Y = figure.Y with { Unit = unit.Symbol, Includes = figure.Y.IsLogarithmic ? [] : [0] },
            Curves = [.. figure.Curves.Select(Convert)],
            HasSummaryTable = false,
        };
    }
}
