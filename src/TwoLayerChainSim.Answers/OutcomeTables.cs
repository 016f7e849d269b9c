using TwoLayerChainSim.Answers.Figures.Drawing;
using TwoLayerChainSim.Answers.Figures.Formats;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers;

/// <summary>The tables that a command prints, in two versions.</summary>
/// <param name="Exact">Tables for programs (CSV and JSON), with unrounded values.</param>
/// <param name="Rounded">Tables for people, with labels and rounded values.</param>
internal sealed record OutcomeTables(ImmutableArray<ResultTable> Exact, ImmutableArray<ResultTable> Rounded)
{
    public static OutcomeTables None { get; } = new([], []);

    /// <summary>Returns one exact table of all curve points, and one rounded table per figure.</summary>
    public static OutcomeTables FromFigures(IReadOnlyList<Figure> figures)
    {
        figures = [.. figures.Where(figure => figure.HasSummaryTable)];

        // Line charts and grouped bars share one table of points. Each other figure has a table with its own columns.
        Figure[] curveFigures = [.. figures.Where(figure => figure.Form is FigureForm.Lines or FigureForm.Bars)];
        Figure[] otherFigures = [.. figures.Where(figure => figure.Form is not (FigureForm.Lines or FigureForm.Bars))];

        // Without any figure, the table of points is still returned, with no rows.
        ResultTable[] pointTables = curveFigures.Length > 0 || figures.Count == 0 ? [Points(curveFigures)] : [];
        return new(
            Exact: [.. pointTables, .. otherFigures.Select(figure => figure.ToTable())],
            Rounded: [.. figures.Select(BuildRounded)]);
    }

    /// <summary>Adds the tables of figures: first among the exact tables, last among the rounded.</summary>
    public OutcomeTables With(OutcomeTables figureTables) =>
        new([.. figureTables.Exact, .. Exact], [.. Rounded, .. figureTables.Rounded]);

    /// <summary>Returns a copy with one more table in each version. An empty table is skipped.</summary>
    public OutcomeTables Append(ResultTable exact, ResultTable rounded) =>
        new(exact.Rows.IsEmpty ? Exact : [.. Exact, exact], rounded.Rows.IsEmpty ? Rounded : [.. Rounded, rounded]);

    /// <summary>Builds tables with one row per episode. Only several tasks get a task column on screen.</summary>
    /// <param name="hasIncentive">Whether to add the metrics of an incentive mechanism.</param>
    public static OutcomeTables BuildEpisodeTables(string schemeName, RunMeans means, bool hasIncentive)
    {
        ImmutableArray<Metric<EpisodeReport>> metrics =
            hasIncentive ? [.. Metrics.Shown, .. Metrics.ShownOfIncentives] : Metrics.Shown;
        var hasSeveralTasks = means.Tasks.Count > 1;
        var tables = new OutcomeTables(
            Exact: [BuildEpisodeTable("episodes", "Episodes", means, metrics, hasTaskColumn: true)],
            Rounded: [BuildEpisodeTable("episodes", "Episodes", means, metrics, hasTaskColumn: hasSeveralTasks)]);
        var scheme = SchemeCatalog.Find(schemeName);
        if (scheme.Metrics is not { } schemeMetrics)
        {
            return tables;
        }

        var schemeTable = BuildEpisodeTable(
            scheme.Name, schemeMetrics.Title, means, schemeMetrics.Shown, hasTaskColumn: hasSeveralTasks);
        return tables.Append(schemeTable, schemeTable);
    }

    /// <summary>Builds a table with the mean of each metric over all runs. Unmeasured metrics get no row.</summary>
    public static ResultTable BuildRunTable(
        string id, string title, IEnumerable<Metric> metrics, RunMeans means) => ResultTable.Of(
        id,
        title,
        [
            new("metric", row => row.Metric.Name),
            new("mean", row => row.Mean),
            new("unit", row => row.Metric.Unit),
            new("meaning", row => row.Metric.Meaning),
        ],
        from metric in metrics
        let mean = means.GetOverallMean(metric)
        where mean is not null
        select (Metric: metric, Mean: mean));

    /// <summary>
    /// Builds the table of load metrics for the screen. Its title names the busiest kind of resource as the bottleneck.
    /// </summary>
    public static ResultTable WithBottleneck(ResultTable load, RunMeans means)
    {
        var busiest = Enum.GetValues<StationKind>().MaxBy(kind => means.GetOverallMean(LoadMetrics.Busy[(int)kind]));

        // This metric identifies the bottleneck by a number, which the title makes redundant.
        const string bottleneckCode = "binding_station";
        return BuildRunTable(
            load.Name, $"{load.Title}. Bottleneck: {busiest.ToString().ToLowerInvariant()}",
            LoadMetrics.All.Where(metric => metric.Name != bottleneckCode), means);
    }

    /// <summary>Builds a table with one row for each point of the figures.</summary>
    public static ResultTable Points(IReadOnlyList<Figure> figures) => ResultTable.Of(
        "points",
        "Points of the figures",
        [
            new("figure", row => row.Figure.Id),
            new("scheme", row => row.Curve.Scheme),
            new("x_name", row => row.Figure.X.Column),
            new("x", row => row.Figure.X.Cell(row.Point.X)),
            new("metric", row => row.Figure.Y.Column),
            new("unit", row => row.Figure.Y.Unit),
            new("mean", row => row.Point.Estimate.Mean),
            new("ci95_low", row => row.Point.Estimate.Low),
            new("ci95_high", row => row.Point.Estimate.High),
            new("n", row => row.Point.Estimate.Count),
        ],
        from figure in figures
        from curve in figure.Curves
        from point in curve.Points
        select (Figure: figure, Curve: curve, Point: point));

    private static ResultTable BuildRounded(Figure figure) => LayOut(figure) with { IsOfFigure = true };

    /// <summary>Builds the table of one figure, in a layout that suits the figure's form.</summary>
    private static ResultTable LayOut(Figure figure) => figure.Form switch
    {
        FigureForm.Panels => CurveTable.Build(figure, $"{figure.Title}: {figure.EstimateWords}", hasCounts: false),
        FigureForm.Stacks => CurveTable.Build(
            figure, $"{figure.Title}: {figure.Y.TitleWithUnit}, {figure.EstimateWords}", hasCounts: false),

        FigureForm.Winners => FigureTable.BuildWinnerTable(figure),

        FigureForm.Cells => ResultTable.Of(
            figure.Id,
            $"{figure.Title}: {figure.Y.TitleWithUnit}",
            [
                new(figure.CurveAxis!.TitleWithUnit, row => figure.CurveAxis.Cell(row.Place)),
                .. figure.Positions.Select(x => new Column<Curve>(
                    figure.X.Names.IsEmpty ? $"{figure.X.Title} {FigureText.FormatTick(x)}" : figure.X.TextOf(x),
                    row => row.At(x)?.Estimate.Mean)),
            ],
            figure.Curves),

        _ => ResultTable.Of(
            figure.Id,
            $"{figure.Title}: {figure.Y.TitleWithUnit}, {figure.EstimateWords}",
            [
                new(figure.X.TitleWithUnit, x =>
                figure.X.HasUnitPrefixes || !figure.X.Labels.IsEmpty ? figure.X.TextOf(x) : figure.X.Cell(x)),
                .. figure.Curves.Select(curve => new Column<double>(
                    curve.Style.Label,
                    x => curve.At(x) is { } point ? CurveTable.Format(point) : "")),
            ],
            figure.PositionsOfTable),
    };

    private static ResultTable BuildEpisodeTable(
        string name, string title, RunMeans means, ImmutableArray<Metric<EpisodeReport>> metrics, bool hasTaskColumn)
    {
        Column<(string Task, int Episode)>[] columns =
        [
            new("task", row => row.Task),
            new("episode", row => row.Episode),

            .. metrics.Select(metric => new Column<(string Task, int Episode)>(
                metric.Unit == "1" ? metric.Name : $"{metric.Name}_{metric.Unit}",
                row => means.GetMean(row.Task, row.Episode, metric))),
        ];
        var remark = means.Finished > 1
            ? FormattableString.Invariant($", means of {means.Finished} replications")
            : string.Empty;
        return ResultTable.Of(name, title + remark, [.. hasTaskColumn ? columns : columns[1..]], means.Episodes) with
        {
            KeyColumns = hasTaskColumn ? 2 : 1,
        };
    }
}
