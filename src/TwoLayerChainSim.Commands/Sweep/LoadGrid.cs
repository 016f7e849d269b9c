using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Results;

namespace TwoLayerChainSim.Commands.Sweep;

/// <summary>One point of a <see cref="LoadGrid"/>.</summary>
internal sealed class LoadPoint(PlannedRun run, ResultGrid grid)
{
    public RunKey Key => run.Key;

    public ResolvedScenario Scenario => run.Scenario;

    public int Shards => Scenario.Settings.World.Shards;

    /// <summary>The arriving transactions per second.</summary>
    public double Offered => Scenario.Settings.World.Transactions.Total;

    public bool HasWorked => grid.HasWorked(Key);

    /// <summary>True if any replication was overloaded.</summary>
    public bool IsOverloaded => HasWorked && Collect(LoadMetrics.TransactionsOverloaded)?.Mean > 0;

    public bool CarriesLoad => HasWorked && !IsOverloaded && Collect(LoadMetrics.ConfirmationLatency) is not null;

    /// <summary>The metric of an episode. Unequal tasks have no common mean, so that of the largest counts.</summary>
    public Metric EpisodeMetric => Scenario.Settings.World.Load.HasUnequalTasks ? Metrics.Delay : LoadMetrics.MeanDelay;

    public DesignResult? Collect(Metric metric) => grid.Collect(Key, metric);
}

/// <summary>The points of a sweep or a comparison that asks which shards carry a load of transactions.</summary>
/// <param name="Points">The points by load and then by shards.</param>
/// <param name="OtherAxes">The axes that vary besides those two.</param>
internal sealed record LoadGrid(LoadPoint[] Points, string[] OtherAxes, Metric Score)
{
    public bool VariesShards => Points.DistinctBy(point => point.Shards).Count() > 1;

    /// <summary>The points with a load, grouped by all else than their shards.</summary>
    public IEnumerable<LoadPoint[]> Series => Points.Where(point => point.Offered > 0)
        .GroupBy(point => (point.Offered, Swept.GetPoint(point.Key, OtherAxes)), (_, same) => same.ToArray());

    /// <summary>Returns null if no point has a total load, or if the user has chosen the metrics.</summary>
    public static LoadGrid? Find(SweepStudy study, SweptGrid swept, ResultGrid grid, MetricTable table)
    {
        if (!study.Scenario.Settings.Sweep.Metrics.IsEmpty || !table.GetRows(LoadMetrics.TransactionsCommitted).Any())
        {
            return null;
        }

        var points = swept.Planned.Select(run => new LoadPoint(run, grid))
            .OrderBy(point => (point.Offered, point.Shards));
        var others =
            from axis in study.Axes
            let key = Flag.GetKey(axis.Key)
            where key != Flag.Shards.Key && key != Flag.Transactions.Key && swept.CountValues(axis.Key) > 1
            select axis.Key;
        return new([.. points], [.. others], table.Score.Metric);
    }
}
