using TwoLayerChainSim.Answers.Page;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Programs;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Commands.Pipeline;

/// <summary>A study that writes no files, and reports after each of its batches of runs.</summary>
internal static class StudyPreview
{
    /// <summary>Runs an experiment. The last report has all its runs.</summary>
    /// <exception cref="InputException">The input is invalid.</exception>
    /// <exception cref="OperationCanceledException">The study was cancelled; its finished runs are cached.</exception>
    public static IEnumerable<ReportContent> Run(
        Experiment experiment, ExperimentSettings settings, RunCache cache, IProgress<ExperimentProgress> progress,
        CancellationToken cancellation)
    {
        using var programs = new LearningPrograms(cancellation);
        var runner = new StudyRunner(settings, programs, progress, cancellation) { Cache = cache };
        var prepared = experiment.Prepare(runner);
        var plan = new ResultPlan(experiment.Scenario.Name, string.Empty, experiment.SweptKeys, []) { IsOpen = true };
        using var folder = ResultFolder.Create(settings.Location, plan, new NullStore(), TimeProvider.System);
        folder.MaximumMeasurementsInMemory = int.MaxValue;
        runner.Folder = folder;

        var isCached = prepared.Runs.All(run => cache.Find(run) is not null);
        foreach (var batch in isCached ? [] : experiment.ListFirstBatches(prepared.Runs))
        {
            runner.Run(experiment.Scenario, batch);
            yield return Report();
        }

        experiment.Run(runner, prepared);
        yield return Report();

        ReportContent Report()
        {
            cancellation.ThrowIfCancellationRequested();
            return new StudyReport(experiment, experiment.Scenario, prepared, folder, isInterrupted: false).Preview();
        }
    }
}
