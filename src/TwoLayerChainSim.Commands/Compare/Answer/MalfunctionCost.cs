using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>
/// The extra episode delay that malfunctioning MEC nodes cause, from paired runs with and without them.
/// </summary>
internal static class MalfunctionCost
{
    /// <summary>
    /// Returns a sentence that lists the schemes with a significant extra delay; empty if there are none.
    /// </summary>
    /// <param name="legend">The labels and the order of the schemes; null for the standard ones.</param>
    public static string Describe(MetricTable table, Legend? legend = null)
    {
        legend ??= Legend.OfSchemes;
        var schemes = table.GetRows(Metrics.Delay)
            .GroupBy(row => row.Run.Scheme).OrderBy(scheme => legend.Rank(scheme.Key)).ToArray();
        string[] costs =
        [
            .. from scheme in schemes
               let delays = MetricRanking.Collect(
                   scheme, Metrics.Delay, run => run.GetSweptValue(ScenarioSettings.MalfunctionsKey))
               let ranking = new Ranking(delays, RankingScale.Delay, comparisons: schemes.Length)
               where ranking.Contenders.Length == 2 && ranking.Winner == "0"
               let cost = ranking.CompareValues(ranking.Designs[1].Id, "0").Difference.Mean!.Value
               select $"{legend.Label(scheme.Key)} {EstimateText.Significant(cost, digits: 2)} s",
        ];
        return costs.Length == 0 ? string.Empty : $"Malfunctions add delay per episode: {string.Join(", ", costs)}.";
    }
}
