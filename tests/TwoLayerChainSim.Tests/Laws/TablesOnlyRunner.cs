using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Commands.Pipeline;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Tests.Laws;

/// <summary>Runs a study without its figures and its player, which take longer than a small run.</summary>
internal sealed class TablesOnlyRunner : IExperimentRunner
{
    public Task<ExperimentOutcome> RunAsync(
        Experiment experiment, ExperimentSettings settings, IProgress<ExperimentProgress> progress,
        CancellationToken cancellationToken) => Task.FromResult(
            new StudyPipeline(TimeProvider.System).Run(new Tables(experiment), settings, progress, cancellationToken));

    private sealed class Tables(Experiment whole) : Experiment(whole.Scenario)
    {
        public override IReadOnlyList<PlannedRun> Runs => whole.Runs;

        public override bool WantsDevices => whole.WantsDevices;

        public override bool Run(StudyRunner runner, Preparation prepared) => whole.Run(runner, prepared);

        public override StudyAnalysis Analyse(StudyResults results) =>
            new((_, _) => ReportContent.Empty) { Loads = whole.Analyse(results).Loads };
    }
}
