using MathNet.Numerics.Distributions;
using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Scenarios.Keys;

namespace TwoLayerChainSim.Commands.Calibrate;

/// <summary>A diagnosis of calibration errors: random scatter, or a pattern that points to a wrong model.</summary>
/// <remarks>
/// The patterns are: most errors have the same sign; the errors follow the value of a scenario key; or the rows that
/// exceed the tolerance are exactly those with one value of a key.
/// </remarks>
/// <param name="tolerance">The largest absolute value of an error that passes. A row beyond it "misses".</param>
internal sealed class ErrorPattern(ResolvedScenario scenario, IReadOnlyList<PredictedRow> rows, double tolerance)
{
    private const int MinRows = 4;
    private const double MinRankCorrelation = 0.9;

    /// <summary>The keys whose growth puts more load on the system.</summary>
    private static readonly string[] LoadKeys = ["transactions.rate", "load.tasks", "network.devices-per-mec"];

    private IEnumerable<string> Keys => rows.SelectMany(row => row.Row.Keys).Select(key => key.Key).Distinct();

    /// <summary>Describes the pattern of the errors and what the user should check.</summary>
    public string Describe()
    {
        if (rows.Count < MinRows)
        {
            return $"It takes at least {MinRows} rows to tell a wrong model from scatter.";
        }

        var numericKeys =
            Keys.Where(key => ScenarioKeys.Get(key).Kind is KeyKind.Quantity or KeyKind.Number or KeyKind.Whole);
        var trends = numericKeys.Select(key => (Key: key, Correlation: CorrelateWithErrors(key)))
            .Where(trend => Math.Abs(trend.Correlation) >= MinRankCorrelation).ToArray();

        // A group of rows that miss is reported only if no trend explains the errors.
        string[] patterns =
        [
            .. DescribeCommonSign(),
            .. trends.Select(trend =>
                $"the simulation {(trend.Correlation < 0 ? "falls behind" : "pulls ahead")} as {trend.Key} grows"),
            .. trends.Length == 0 ? DescribeGroupsBeyondTolerance().Take(1) : [],
        ];

        // Saturation shows as simulated times that are too short, and increasingly so under load.
        var isSaturated = trends.Any(trend => trend.Correlation < 0 && LoadKeys.Contains(trend.Key))
            && rows.Any(row => row.Error < -tolerance && row.Row.Metric.Unit == "s");
        if (patterns.Length == 0)
        {
            return "The errors show no pattern. Repeat the measurements that miss, or add replications.";
        }

        var advice = isSaturated
            ? "This suggests saturation: the real system has a queue that the model lacks."
            : "The model probably differs from the real system: check its protocol, network and faults.";
        return $"The errors have a pattern: {string.Join(", and ", patterns)}. {advice}";
    }

    /// <summary>
    /// Reports a common sign of the errors if all have it, or if a two-sided sign test at the 5 % level finds one.
    /// </summary>
    /// <remarks>
    /// Calibration fits the settings to some of the rows. Such a row is left out if its error is within a tenth of the
    /// tolerance, because its sign is then arbitrary.
    /// </remarks>
    private IEnumerable<string> DescribeCommonSign()
    {
        var signed = rows.Where(row => !(row.Row.IsFitted && row.IsWithin(tolerance / 10))).ToArray();
        var high = signed.Count(row => row.Error > 0);
        var low = signed.Count(row => row.Error < 0);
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
        rows.Select(row => scenario.With(row.Row.Keys).Scenario![key].Value.Number), rows.Select(row => row.Error));

    /// <summary>
    /// Finds values of a key whose rows are exactly the rows that exceed the tolerance, and returns a clause such as
    /// "only the rows with key = value miss". The value is empty for rows that do not set the key.
    /// </summary>
    private IEnumerable<string> DescribeGroupsBeyondTolerance() =>
        from key in Keys
        from sameValue in rows.GroupBy(row => row.Row.ValueOf(key))
        where sameValue.Count() > 1 && sameValue.Count() < rows.Count
            && sameValue.SequenceEqual(rows.Where(row => !row.IsWithin(tolerance)))
        let value = sameValue.Key
        select $"only the rows {(value.Length > 0 ? $"with {key} = {value}" : $"without {key}")} miss";
}
