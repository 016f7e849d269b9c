using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Sweep;

/// <summary>A run of a sweep with its value of one metric, which is null if it was not measured.</summary>
/// <param name="X">The position on the first axis.</param>
/// <param name="Status">The status that voids the value; see <see cref="Swept.Judge"/>.</param>
/// <param name="Outcome">The status of the run's design, whatever the metric.</param>
internal sealed record SweptRun(RunKey Key, double X, double? Value, DesignStatus Status, DesignStatus Outcome)
{
    /// <summary>Collects the measured values of each point.</summary>
    public static DesignResult[] Collect(IEnumerable<SweptRun> runs, Func<SweptRun, string> getName) =>
    [
        .. from run in runs
           where run.Value is not null
           group (run.Key.Replication, run.Value!.Value) by (run.Key.Point, Name: getName(run), run.Status) into point
           select new DesignResult(point.Key.Name, point.ToDictionary(), point.Key.Status),
    ];

    /// <summary>Collects a metric from the rows of one point; null if no replication has a value.</summary>
    public static DesignResult? CollectPoint(IEnumerable<MetricRow> rows, Metric metric) =>
        MetricRanking.Collect(rows, metric) is [var result]
            ? result with { Status = Swept.Judge(rows.First(), metric) }
            : null;
}
