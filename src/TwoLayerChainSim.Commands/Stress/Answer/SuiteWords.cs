using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Stress.Answer;

/// <summary>The wording that the chart, the tables and the answer of the attack suite share.</summary>
internal static class SuiteWords
{
    /// <summary>The mark of a breaking point that the runs do not establish.</summary>
    public const string UncertainMark = "?";

    public static string GetName(AttackOutcome outcome) => outcome.ToString().ToLowerInvariant();

    /// <summary>Returns the definitions of the four ways to break a scheme, with the scenario's thresholds.</summary>
    public static string DescribeThresholds(StressSettings stress, LearningScore score) => string.Create(
        CultureInfo.InvariantCulture,
        $"Inaccurate: the worst of the last {RunHealth.LastEpisodes} episodes loses over {stress.MaxAccuracyLoss} of "
        + $"{score.Name}. Backdoored: success over {stress.MaxBackdoorSuccess} above a clean model's. Stalled: over "
        + $"{100 * stress.MaxUndecided:0.#} % of episodes without a decision, or over {stress.MaxSlowdown} times the "
        + $"delay. Unsafe: a ledger diverged, or attackers chose a block, a cell's mean or the model.");
}
