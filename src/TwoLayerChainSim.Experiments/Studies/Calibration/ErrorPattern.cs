using MathNet.Numerics.Distributions;
using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies.Calibration;

/// <summary>A diagnosis of calibration errors: random scatter, or a pattern that points to a wrong model.</summary>
/// <remarks>
/// The patterns are a common sign, a trend along a scenario key, and a group of rows that alone exceeds the tolerance.
/// </remarks>
internal sealed class ErrorPattern(ResolvedScenario scenario, IReadOnlyList<PredictedRow> rows, double tolerance)
{
    private const int MinRows = 4;
    private const double MinRankCorrelation = 0.9;
    private static readonly string[] LoadKeys = ["transactions.rate", "load.tasks", "network.devices-per-mec"];

    private IEnumerable<string> Keys => rows.SelectMany(one => one.Row.Keys).Select(key => key.Key).Distinct();

    /// <summary>Describes the pattern of the errors and what the user should check.</summary>
    public string Describe()
    {
        if (rows.Count < MinRows)
        {
            return $"It takes at least {MinRows} rows to tell a wrong model from scatter.";
        }

        var trends =
            Keys.Where(key => ScenarioKeys.Get(key).Kind is KeyKind.Quantity or KeyKind.Number or KeyKind.Whole)
                .Select(key => (Key: key, Rank: CorrelateWithErrors(key)))
                .Where(trend => Math.Abs(trend.Rank) >= MinRankCorrelation).ToArray();
        string[] patterns =
        [
            .. DescribeCommonSign(),
            .. trends.Select(
                trend => $"the simulation {(trend.Rank < 0 ? "falls behind" : "pulls ahead")} as {trend.Key} grows"),
            .. trends.Length == 0 ? DescribeMissingGroups().Take(1) : [],
        ];
        var isSaturated = trends.Any(trend => trend.Rank < 0 && LoadKeys.Contains(trend.Key))
            && rows.Any(one => one.Error < -tolerance && one.Row.Metric.Unit == "s");
        if (patterns.Length == 0)
        {
            return "The errors show no pattern. Repeat the measurements that miss, or add replications.";
        }

        var advice = isSaturated
            ? "This suggests saturation: the real system has a queue that the model lacks."
            : "The model probably differs from the real system: check its protocol, network and faults.";
        return $"The errors have a pattern: {string.Join(", and ", patterns)}. {advice}";
    }

    /// <summary>Applies a two-sided sign test. Fitted rows with almost no error are left out.</summary>
    private IEnumerable<string> DescribeCommonSign()
    {
        var signed = rows.Where(one => !(one.Row.IsFitted && one.IsWithin(tolerance / 10))).ToArray();
        var high = signed.Count(one => one.Error > 0);
        var low = signed.Count(one => one.Error < 0);
        var majority = Math.Max(high, low);
        var total = signed.Length;
        var side = high > low ? "high" : "low";
        if (majority == total && total >= MinRows)
        {
            return [$"all {total} simulated values are too {side}"];
        }

        var pValue = 2 * Binomial.CDF(0.5, total, total - majority);
        return pValue < 0.05 ? [$"{majority} of {total} simulated values are too {side}"] : [];
    }

    private double CorrelateWithErrors(string key) => Correlation.Spearman(
        rows.Select(one => scenario.With(one.Row.Keys).Scenario![key].Value.Number), rows.Select(one => one.Error));

    /// <summary>Finds values of a key whose rows are exactly the rows that exceed the tolerance.</summary>
    private IEnumerable<string> DescribeMissingGroups() =>
        from key in Keys
        from same in rows.GroupBy(one => one.Row.ValueOf(key))
        where same.Count() > 1 && same.Count() < rows.Count
            && same.SequenceEqual(rows.Where(one => !one.IsWithin(tolerance)))
        select $"only the rows {(same.Key.Length > 0 ? $"with {key} = {same.Key}" : $"without {key}")} miss";
}
