using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The wording that the chart, the tables and the answer of the attack suite share.</summary>
internal static class SuiteWords
{
    public static string GetName(AttackOutcome outcome) => outcome.ToString().ToLowerInvariant();

    /// <summary>Returns a heading for a choice of <c>learning.partition</c>.</summary>
    public static string DescribePartition(string partition) =>
        partition == "iid" ? "IID data" : $"Non-IID: {partition}";

    /// <summary>Returns the definitions of the four ways to break a scheme, with the scenario's thresholds.</summary>
    public static string DescribeThresholds(StressSettings stress) => string.Create(
        CultureInfo.InvariantCulture,
        $"Inaccurate: the worst of the last {RunHealth.LastEpisodes} episodes loses over {stress.MaxAccuracyLoss} of "
        + $"accuracy. Backdoored: success above {stress.MaxBackdoorSuccess}. Stalled: over "
        + $"{100 * stress.MaxUndecided:0.#} % of episodes without a decision, or over {stress.MaxSlowdown} times the "
        + $"delay. Unsafe: a ledger diverged or was captured.");

    /// <summary>Joins names as in "A, B and C".</summary>
    public static string JoinNames(IEnumerable<string> names)
    {
        string[] all = [.. names];
        return all.Length <= 1 ? string.Concat(all) : $"{string.Join(", ", all[..^1])} and {all[^1]}";
    }
}
