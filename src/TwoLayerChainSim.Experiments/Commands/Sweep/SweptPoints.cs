using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Sweep;

/// <summary>The points of a sweep with their rows of metrics.csv.</summary>
internal sealed class SweptPoints(IEnumerable<RunKey> planned, IEnumerable<MetricRow> rows)
{
    private readonly ILookup<string, MetricRow> _rows = rows.GroupBy(row => row.Run)
        .Select(run => (Point: PointStatuses.Locate(run.Key.Scheme, run.Key.Swept), Rows: run))
        .SelectMany(run => run.Rows, (run, row) => (run.Point, Row: row))
        .ToLookup(one => one.Point, one => one.Row);

    /// <summary>One run of each point, in the order in which the user gave the values.</summary>
    public RunKey[] All { get; } = [.. planned.DistinctBy(run => run.Point)];

    public bool HasFailures => _rows.Any(point => point.First().Status.HasFailed());

    public int CountValues(string axis) => All.DistinctBy(point => Swept.GetValue(point, axis)).Count();

    public bool HasWorked(RunKey point) =>
        SelectRows(point, suffix: "").Take(1).Any(row => row.Status == DesignStatus.Worked);

    /// <summary>Returns the values of a point's replications; null if none has a value.</summary>
    /// <param name="suffix">The <see cref="Study.ControlSuffix"/> of the runs.</param>
    public DesignResult? Collect(RunKey point, Metric metric, string suffix = "") =>
        SweptRun.CollectPoint(SelectRows(point, suffix), metric);

    private IEnumerable<MetricRow> SelectRows(RunKey point, string suffix) =>
        _rows[PointStatuses.Locate(point.Scheme + suffix, point.Swept)];
}
