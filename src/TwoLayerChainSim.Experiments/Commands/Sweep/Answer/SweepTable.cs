using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;
using static TwoLayerChainSim.Experiments.Reports.PlainNames;
using static TwoLayerChainSim.Experiments.Reports.Swept;

namespace TwoLayerChainSim.Experiments.Commands.Sweep.Answer;

/// <summary>The table of a sweep: the swept values are the rows, and the designs or the metrics the columns.</summary>
/// <param name="metrics">The metrics that were measured at some point; at least one.</param>
/// <param name="validators">Adds a column of the tolerated sites; null for none.</param>
internal sealed class SweepTable(
    SweptPoints points, IReadOnlyList<string> axes, Metric[] metrics, SweepLabels labels,
    ValidatorTradeOff? validators)
{
    /// <summary>The most values of an axis that become columns. More would not fit side by side.</summary>
    private const int MaxColumns = 6;

    private const int MaxMetricsWithIntervals = 2;

    public ResultTable Build()
    {
        var columnAxis = ChooseColumnAxis();
        string[] rowAxes = [.. axes.Where(axis => axis != columnAxis)];
        var series = ListSeries().ToArray();
        var namesResults = columnAxis is not null && series.Length > 1;
        string[] Identify(string name, IEnumerable<string> values) => namesResults ? [name, .. values] : [.. values];
        var cells =
            from one in series
            let unit = ChooseUnit(one.Metric)
            from point in points.All
            let result = points.Collect(point, one.Metric, one.Suffix)
            where result is not null || one.Suffix.Length == 0
            let row = Identify(one.Name, rowAxes.Select(axis => FormatValue(point, axis)))
            let column = columnAxis is null ? one.Name : labels.Describe(point, columnAxis)
            let cell = ValueCell.Create(row, column, result, one.Metric, unit)
            select metrics.Length > MaxMetricsWithIntervals ? cell.WithoutInterval() : cell;
        var headings = Identify(ValueTable.Result, rowAxes.Select(axis => Phrases.Capitalise(labels.Name(axis))));

        // These cells come first, so they put the rows that differ only in their validators together.
        var tolerances =
            from point in validators is null ? [] : points.All.GroupBy(ValidatorTradeOff.Locate).SelectMany(one => one)
            let row = rowAxes.Select(axis => FormatValue(point, axis)).ToArray()
            let count = validators!.CountTolerated(point)
            select new ValueCell(row, "Tolerated sites", count is null ? CurveTable.Missing : $"{count}");
        return ValueTable.Build("sweep", DescribeNumbers(), headings, [.. tolerances, .. cells]);
    }

    /// <summary>Names a point's value. The equal points of a design without validators share one row.</summary>
    private string FormatValue(RunKey point, string axis) =>
        axis == Flag.Validators.Key && validators?.IsIndependent(point) == true
            ? "none"
            : labels.FormatValue(point, axis);

    /// <summary>Returns the axis whose values are the columns; null if the metrics are.</summary>
    private string? ChooseColumnAxis()
    {
        if (axes.Count == 1 || validators is not null)
        {
            return null;
        }

        // With more metrics than designs, a column for each metric gives the shorter table.
        var candidates = axes.Where(axis => points.CountValues(axis) is > 1 and <= MaxColumns).ToArray();
        if (candidates.Contains(Scheme) && metrics.Length <= points.CountValues(Scheme))
        {
            return Scheme;
        }

        return metrics.Length == 1 ? candidates.LastOrDefault(axis => axis != axes[0]) : null;
    }

    private IEnumerable<(string Name, Metric Metric, string Suffix)> ListSeries()
    {
        var score = metrics.FirstOrDefault(LearningScore.IsScore);
        foreach (var metric in metrics)
        {
            yield return (ChooseUnit(metric).FormatHeading(NameMetric(metric)), metric, string.Empty);
            if (metric == score && points.All.Any(point => points.Collect(point, score, AddedCheck.Suffix) is not null))
            {
                yield return (AddedCheckText.NameScore(Title(metric)), metric, AddedCheck.Suffix);
            }
        }
    }

    private ReadableUnit ChooseUnit(Metric metric) =>
        ReadableUnit.Choose(metric.Unit, points.All.Max(point => points.Collect(point, metric)?.Mean) ?? 0);

    /// <summary>Says what the table's numbers are: means over episodes, or values of the last one.</summary>
    private string DescribeNumbers()
    {
        var counts = points.All.Select(point => metrics.Max(metric => points.Collect(point, metric)?.Values.Count));
        var replications = Phrases.Count(counts.OfType<int>(), "replication");
        if (metrics.Length == 1)
        {
            return $"{ChooseUnit(metrics[0]).FormatHeading(NameSummary(metrics[0]))}: means of {replications}";
        }

        Metric[] final = [.. metrics.Where(metric => metric.Summary == RunSummary.Final)];
        return $"Means of {replications}"
            + (metrics.Any(metric => metric.Summary == RunSummary.Mean) ? ", per episode" : "")
            + (final.Length > 0 ? $"; final {Phrases.Join(final.Select(NameMetric))}" : "");
    }
}
