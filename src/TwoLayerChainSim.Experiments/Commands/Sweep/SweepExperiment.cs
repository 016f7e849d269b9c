using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments;

/// <summary>The command <c>sweep</c>: the scenario at every combination of the axes' values.</summary>
internal sealed class SweepExperiment(SweepStudy study) : Experiment(study.Scenario)
{
    public override string Topic => "A sweep";

    public override IReadOnlyList<PlannedRun> Runs => study.Runs;

    public override (string Yaml, string RunIdPrefix) Identify(ResolvedScenario recorded, Preparation prepared) =>
        (StudyFacts.FormatConfig(recorded, study.ConfigComments, prepared.Runs), recorded.Configuration);

    public override StudyAnalysis Analyse(StudyResults results) => new((table, rows) =>
        BuildContent(table, new LearningCurves(results.Runs, rows, table.Score)))
    {
        // The tables for programs keep the units of the result files, and only the metrics that were named.
        BuildTables = content => content.Tables.With(OutcomeTables.FromFigures(content.Figures) with
        {
            Exact = OutcomeTables.FromFigures([.. ListNamedFigures(content)]).Exact,
        }),
    };

    private IEnumerable<Figure> ListNamedFigures(ReportContent content) => content.Figures
        .Select(figure => figure.Companion ?? figure)
        .Where(figure => study.DrawnMetrics.Contains(Metrics.TotalEnergy)
            || !figure.Id.StartsWith(CurveChart.ToSlug(Metrics.TotalEnergy.Name), StringComparison.Ordinal));

    private ReportContent BuildContent(MetricTable table, LearningCurves curves)
    {
        string[] axes = [.. study.Axes.Select(axis => axis.Key)];
        var report = new SweepReport(table, axes, Runs.Select(run => run.Key), new SweepLabels(Runs, Legend))
        {
            Curves = curves,
        };
        var designs = Runs.Select(run => run.Scenario).Distinct().Select(DesignNames.Identify).Distinct().ToArray();
        var design = designs is [var only] && !axes.Contains(DesignNames.Key) ? $"Design: {Legend.Label(only)}." : "";
        var metrics = Scenario.Settings.Sweep.Metrics.IsEmpty
            ? study.DrawnMetrics.Replace(LearningScore.Plain.Metric, table.Score.Metric)
            : study.DrawnMetrics;
        return report.Build(metrics, metric => AskedMetrics.GetReported(metric, table))
            .With(StudyFinding.From("design", Importance.Setup, design))
            .With(PaymentCaveats.CheckCurrencies(Runs, study.DrawnMetrics))
            .With(PaymentCaveats.CheckBudgets(Runs, table, axes));
    }
}
