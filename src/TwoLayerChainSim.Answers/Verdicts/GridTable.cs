using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Verdicts;

/// <summary>The table of a grid: the listed values are the rows, and the designs or the metrics the columns.</summary>
/// <param name="columnAxis">The axis whose values are the columns; null if the results are.</param>
/// <param name="namesResults">True if a first column names the result of each row.</param>
internal sealed class GridTable(GridAxis[] rowAxes, GridAxis? columnAxis, bool namesResults)
{
    public const string BetweenSites = "Traffic between sites";

    private readonly List<ValueCell> _cells = [];

    private string[] Headings => Prefix(ValueTable.Result, rowAxes.Select(axis => Phrases.Capitalise(axis.Name)));

    /// <summary>Adds a result that is a text. The first cell at a position counts.</summary>
    public void AddText(string name, PlannedRun run, string text) =>
        _cells.Add(new(IdentifyRow(name, run), NameColumn(name, run), text));

    /// <summary>Adds the means of a metric.</summary>
    /// <param name="runs">One run for each cell, in the order of the table; null for the designs of the points.</param>
    public void AddMeans(
        string name, Metric metric, ResultGrid grid, bool hasIntervals, IEnumerable<PlannedRun>? runs = null)
    {
        var unit = ChooseUnit(metric, grid);
        var heading = unit.FormatHeading(name);
        foreach (var run in runs ?? grid.Points.SelectMany(point => point.Designs))
        {
            var result = grid.Collect(run.Key, metric);
            var cell = ValueCell.Create(IdentifyRow(heading, run), NameColumn(heading, run), result, metric, unit);
            _cells.Add(hasIntervals ? cell : cell.WithoutInterval());
        }
    }

    /// <summary>Adds last columns in the rows of a metric's means, which give its rate if it has one.</summary>
    public void AddRate(Metric metric, ResultGrid grid)
    {
        if (AmountRate.Find(metric) is not { } rate)
        {
            return;
        }

        var heading = ChooseUnit(metric, grid).FormatHeading(PlainNames.NameMetric(metric));
        _cells.AddRange(
            from point in grid.Points
            from run in point.Designs
            let text = rate.Format(point, point.GetId(run))
            where text is not null
            let column = columnAxis is null ? rate.Heading : $"{NameColumn(heading, run)} per {rate.Per}"
            select new ValueCell(IdentifyRow(heading, run), column, text) { IsOptional = true });
    }

    /// <summary>Returns whether asked metrics need the traffic between sites as a further result.</summary>
    public static bool NeedsBackhaul(params Metric[] asked) =>
        asked.Contains(Metrics.BytesTotal) && !asked.Contains(Metrics.BytesBetweenSites);

    /// <summary>Adds the traffic between sites as a result, because optional columns would not fit a list.</summary>
    public void AddBackhaul(ResultGrid grid, bool hasIntervals, IEnumerable<PlannedRun>? runs = null) =>
        AddMeans(BetweenSites, Metrics.BytesBetweenSites, grid, hasIntervals, runs);

    public ResultTable Build(string name, string title) => ValueTable.Build(name, title, Headings, _cells);

    public ResultTable BuildBrief(string title) => ValueTable.BuildBrief(title, Headings, _cells);

    public static ReadableUnit ChooseUnit(Metric metric, ResultGrid grid) => ReadableUnit.Choose(
        metric.Unit, grid.Points.SelectMany(point => point.Measure(metric)).Max(design => (double?)design.Mean) ?? 0);

    private string[] IdentifyRow(string name, PlannedRun run) => Prefix(name, rowAxes.Select(axis => axis.Format(run)));

    private string[] Prefix(string name, IEnumerable<string> values) => namesResults ? [name, .. values] : [.. values];

    private string NameColumn(string name, PlannedRun run) => columnAxis?.Describe(columnAxis.Format(run)) ?? name;
}
