using MathNet.Numerics.Distributions;
using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies.Calibration;

/// <summary>Tells errors that point to a wrong model from scatter: a common sign, a trend along a key, or one group of rows.</summary>
internal sealed class ErrorPattern(ResolvedScenario scenario, IReadOnlyList<PredictedRow> rows, double tolerance)
{
    private const int MinRows = 4;
    private const double MinRankCorrelation = 0.9;
    private static readonly string[] LoadKeys = ["transactions.rate", "load.tasks", "network.devices-per-mec"];

    private IEnumerable<string> Keys => rows.SelectMany(one => one.Row.Keys).Select(key => key.Key).Distinct();

    /// <summary>What the errors look like, and what to check.</summary>
    public string Describe()
    {
        if (rows.Count < MinRows)
        {
            return $"It takes at least {MinRows} rows to tell a wrong model from scatter.";
        }

        var trends = Keys.Where(key => ScenarioKeys.Of(key).Kind is KeyKind.Quantity or KeyKind.Number or KeyKind.Whole)
            .Select(key => (Key: key, Rank: Trend(key))).Where(trend => Math.Abs(trend.Rank) >= MinRankCorrelation).ToArray();
        string[] patterns =
        [
            .. Sign(),
            .. trends.Select(trend => $"the simulation {(trend.Rank < 0 ? "falls behind" : "pulls ahead")} as {trend.Key} grows"),
            .. trends.Length == 0 ? Groups().Take(1) : [],
        ];
        var isSaturated = trends.Any(trend => trend.Rank < 0 && LoadKeys.Contains(trend.Key))
            && rows.Any(one => one.Error < -tolerance && one.Row.Metric.Unit == "s");
        return patterns.Length == 0 ? "The errors show no pattern. Repeat the measurements that miss, or add replications."
            : $"The errors have a pattern: {string.Join(", and ", patterns)}. " + (isSaturated
                ? "This suggests saturation: the real system has a queue that the model lacks."
                : "The model probably differs from the real system: check its protocol, network and faults.");
    }

    /// <summary>A sign test; the sign of a row that the fit has met means nothing.</summary>
    private IEnumerable<string> Sign()
    {
        var signed = rows.Where(one => !(one.Row.IsFitted && one.IsWithin(tolerance / 10))).ToArray();
        var (high, low) = (signed.Count(one => one.Error > 0), signed.Count(one => one.Error < 0));
        var (most, all, side) = (Math.Max(high, low), signed.Length, high > low ? "high" : "low");
        return most == all && all >= MinRows ? [$"all {all} simulated values are too {side}"]
            : 2 * Binomial.CDF(0.5, all, all - most) < 0.05 ? [$"{most} of {all} simulated values are too {side}"]
            : [];
    }

    private double Trend(string key) => Correlation.Spearman(
        rows.Select(one => scenario.With(one.Row.Keys).Scenario![key].Value.Number), rows.Select(one => one.Error));

    private IEnumerable<string> Groups() =>
        from key in Keys
        from same in rows.GroupBy(one => one.Row.ValueOf(key))
        where same.Count() > 1 && same.Count() < rows.Count && same.SequenceEqual(rows.Where(one => !one.IsWithin(tolerance)))
        select $"only the rows {(same.Key.Length > 0 ? $"with {key} = {same.Key}" : $"without {key}")} miss";
}
