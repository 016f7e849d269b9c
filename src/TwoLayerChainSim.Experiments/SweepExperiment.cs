using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Experiments;

/// <summary>The command <c>sweep</c>: the scenario at every combination of the axes' values.</summary>
internal sealed class SweepExperiment(SweepStudy study) : Experiment(study.Scenario)
{
    public override IReadOnlyList<PlannedRun> Runs => study.Runs;

    public override (string Yaml, string RunIdPrefix) Identify(ResolvedScenario recorded, Preparation prepared) =>
        (StudyFacts.FormatConfig(recorded, study.ConfigComments, prepared.Runs), recorded.Configuration);

    public override StudyAnalysis Analyse(StudyResults results) => new((table, _) =>
        new SweepReport(table, [.. study.Axes.Select(axis => axis.Key)], Runs.Select(run => run.Key), Legend)
            .Build(study.DrawnMetrics));
}
