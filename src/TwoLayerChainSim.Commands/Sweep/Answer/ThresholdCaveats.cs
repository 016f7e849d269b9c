using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Model.Learning.Quality;

namespace TwoLayerChainSim.Commands.Sweep.Answer;

/// <summary>The statements on what still defends a model where a swept threshold of reputation is 0.</summary>
internal static class ThresholdCaveats
{
    public static IEnumerable<StudyFinding> List(PlannedRun[] runs, MetricTable table, string[] axes)
    {
        string[] swept = [.. axes.Where(IncentiveAxes.IsThreshold).SelectMany(axis => axis.Split('+'))];
        if (swept.Length == 0)
        {
            return [];
        }

        PlannedRun[] atZero =
        [
            .. runs.Where(run => !run.Scenario.Settings.HasOwnJudgement && swept.Any(run.Scenario.Uses))
                .Where(run => swept.All(key => run.Scenario[key].Value.Number == 0)),
        ];
        var others = IncentiveAxes.Thresholds.Except(swept).Select(key => DescribeOtherThreshold(key, atZero, table));
        return Caveat.From(CaveatKind.IncentiveBaseline, [.. others, DescribeCheck(atZero, table)]);
    }

    private static string DescribeOtherThreshold(string key, PlannedRun[] runs, MetricTable table)
    {
        var selecting = runs.Where(run => run.Scenario.Uses(key) && run.Scenario[key].Value.Number > 0);
        var change = KeyAdvice.Format(key, 0, selecting.Select(run => run.Scenario));
        return Sum(table, "excluded_malicious", selecting) > 0
            ? $"At a threshold of 0, a second threshold still keeps attackers out; turn it off with {change}."
            : string.Empty;
    }

    private static string DescribeCheck(PlannedRun[] runs, MetricTable table)
    {
        double[] percentages =
        [
            .. from run in runs
               where run.Scenario.Settings.Check != QualityCheck.None
               group run by run.Key.Point into point
               let selected = Sum(table, "devices_selected_malicious", point)
               where selected > 0
               select 100 * Sum(table, "updates_rejected_malicious", point) / selected,
        ];
        if (!percentages.Any(percentage => percentage > 0))
        {
            return string.Empty;
        }

        return "At a threshold of 0, the update check stays on: it rejects the updates of "
            + $"{Phrases.FormatRange(percentages, format: "0")} % of the attackers that take part in an episode.";
    }

    /// <summary>Adds up a metric over some runs: its means if it has them, or else its final values.</summary>
    private static double Sum(MetricTable table, string name, IEnumerable<PlannedRun> runs)
    {
        var keys = runs.Select(run => run.Key).ToHashSet();
        var metric = MetricCatalog.Find(name);
        var hasMean = metric is Metric<EpisodeReport> { HasMean: true };
        return table.GetRows(metric)
            .Where(row => (row.Measurement.Episode is null || !hasMean) && keys.Contains(row.Run))
            .Sum(row => row.Measurement.Value ?? 0);
    }
}
