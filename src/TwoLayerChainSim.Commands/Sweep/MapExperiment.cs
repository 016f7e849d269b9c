using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Commands.Sweep.Answer;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Sweep;

/// <summary>The command <c>map</c>: the best design at each combination of two keys' values.</summary>
internal sealed class MapExperiment(ResolvedScenario scenario) : Experiment(scenario)
{
    private readonly MapStudy _study = new(scenario);

    public override string Topic => "A map of winners";

    public override IReadOnlyList<PlannedRun> Runs => _study.Runs;

    public override StudyAnalysis Analyse(StudyResults results) => new((table, summary) =>
    {
        var report = new MapReport(table, _study, Scenario.Settings.Map.By);
        return report.Content.With(report.DescribeUnsettled(new LearningCurves(results.Runs, summary, table.Score)));
    });
}
