using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>The inputs of a <see cref="Ranking"/>, taken from the rows of runs.</summary>
internal static class MetricRanking
{
    /// <summary>Collects the final value of each run, by design. Designs without any value are left out.</summary>
    /// <param name="getId">Names the competitor to which a run belongs; by default, its scheme or variant.</param>
    public static DesignResult[] Collect(
        IEnumerable<MetricRow> rows, Metric metric, Func<RunKey, string>? getId = null) =>
    [
        .. from run in rows.GroupBy(row => (row.Run, row.Status), row => row.Measurement)
           let value = Measurement.GetFinal(run, metric)
           let key = run.Key.Run
           where value is not null
           group (key.Replication, value!.Value) by (Id: getId?.Invoke(key) ?? key.Scheme, run.Key.Status) into design
           select new DesignResult(design.Key.Id, design.ToDictionary(), design.Key.Status),
    ];

    /// <summary>Returns the scale of a metric. More is better only for accuracy.</summary>
    public static RankingScale GetScale(Metric metric) =>
        new(IsLessBetter: !LearningScore.IsScore(metric), metric.IsShare);
}
