using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Experiments;

/// <summary>The command <c>compare</c>: accuracy and delay of several designs or incentives.</summary>
internal sealed class CompareExperiment(ResolvedScenario scenario) : Experiment(Comparison.AddOwnSize(scenario))
{
    public override IReadOnlyList<PlannedRun> Runs => field ??= Comparison.PlanRuns(Scenario);

    public override bool ExpectsVerdicts => true;

    public override StudyAnalysis Analyse(StudyResults results)
    {
        var compare = Scenario.Settings.Compare;
        var secondEnvironment = compare.HasEdge ? Comparison.MoveToEdge(Scenario).Settings.Environment : null;
        var report = new ComparisonReport(compare, secondEnvironment, Runs, Comparison.GetVerdictDevices(Scenario));
        var blockchains = results.Ledgers.Rows.Select(row => row.Run.Scheme).ToHashSet();
        var delays = new DelayAnalysis(results.Runs, results.Folder, Legend, results.Threads);
        return new StudyAnalysis(BuildContent)
        {
            HasPlayer = true,
            FindReasons = results.CanReplay
                ? (table, summary) => delays.Explain(table, report.DrawDelays(summary))
                : null,
        };

        ReportContent BuildContent(MetricTable table, IReadOnlyList<SummaryRow> summary)
        {
            var content = report.Build(table, summary);
            return content.Conclude(
                () => new ComparisonAnswer(table, Scenario, Runs, blockchains, Legend).Build(content.Figures));
        }
    }
}
