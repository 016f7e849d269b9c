using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>The inputs of a <see cref="Ranking"/>, taken from the rows of runs.</summary>
internal static class MetricRanking
{
    /// <summary>The beginnings of the names of costs and harms, besides times, bytes and energy.</summary>
    private static readonly string[] Harms =
    [
        "messages_", "setup_messages", "gas", "view_changes", "forks", "lost", "capture", "transactions_dropped",
        "loss", "backdoor_success", "mined_by_malicious", "malicious_share", "excluded_honest", "epsilon", "seen_by_",
        "label_leak", "transactions_overloaded",
    ];

    /// <summary>The beginnings of the names of benefits, besides the scores that judge learning.</summary>
    private static readonly string[] Benefits =
    [
        "macro_f1", "recall_", "throughput", "transaction_throughput", "honest_used", "malicious_kept_out",
        "excluded_malicious", "transactions_committed",
    ];

    /// <summary>Collects the final value of each run, by design. Designs without any value are left out.</summary>
    /// <param name="getId">Names the competitor to which a run belongs; by default, its scheme or variant.</param>
    public static DesignResult[] Collect(
        IEnumerable<MetricRow> rows, Metric metric, Func<RunKey, string>? getId = null) =>
    [
        .. from run in rows.GroupBy(row => (row.Run, row.Status, row.MaxGainByExclusion), row => row.Measurement)
           let value = Measurement.GetFinal(run, metric)
           let key = run.Key.Run
           where value is not null
           let result = (key.Replication, value!.Value, run.Key.MaxGainByExclusion)
           group result by (Id: getId?.Invoke(key) ?? key.Scheme, run.Key.Status) into design
           let values = design.ToDictionary(run => run.Replication, run => run.Value)
           select new DesignResult(design.Key.Id, values, design.Key.Status)
           {
               MaxGainByExclusion = design.Max(run => run.MaxGainByExclusion),
           },
    ];

    /// <summary>Returns whether a metric is a cost, which misleads when a design has failed.</summary>
    public static bool IsVoidedByFailure(Metric metric) => metric.Unit is "s" or "B" or "J";

    /// <summary>Returns the scale of a metric. One without a better direction has its lowest value first.</summary>
    public static RankingScale GetScale(Metric metric) =>
        new(IsLessBetter(metric) ?? true, metric.IsShare) { IsCost = IsVoidedByFailure(metric) };

    /// <summary>Returns null if no direction is better for everyone, as with a payment or a user's own score.</summary>
    public static bool? IsLessBetter(Metric metric)
    {
        bool IsAmong(string[] names) => names.Any(name => metric.Name.StartsWith(name, StringComparison.Ordinal));
        if (LearningScore.IsScore(metric) || IsAmong(Benefits))
        {
            return false;
        }

        return metric.Unit is "s" or "B" or "J" || IsAmong(Harms) ? true : null;
    }
}
