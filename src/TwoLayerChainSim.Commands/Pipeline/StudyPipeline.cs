using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Programs;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Commands.Pipeline;

/// <summary>The four steps of every study: prepare, run, analyse and publish.</summary>
/// <param name="clock">The wall clock, used only for folder names and timing.json.</param>
internal sealed class StudyPipeline(TimeProvider clock) : IExperimentRunner
{
    /// <inheritdoc/>
    /// <remarks>The task itself is never cancelled: a stopped study still publishes its finished runs.</remarks>
    public Task<ExperimentOutcome> RunAsync(
        Experiment experiment, ExperimentSettings settings, IProgress<ExperimentProgress> progress,
        CancellationToken cancellationToken) =>
            Task.Run(() => Run(experiment, settings, progress, cancellationToken), CancellationToken.None);

    /// <summary>Takes a study through all steps.</summary>
    /// <exception cref="InputException">The input is invalid; nothing was written.</exception>
    /// <exception cref="ResultFolderException">The folder cannot be used or finished; its runs are kept.</exception>
    public ExperimentOutcome Run(
        Experiment experiment, ExperimentSettings settings, IProgress<ExperimentProgress> progress,
        CancellationToken cancellation)
    {
        var preparing = new ExperimentProgress(Done: 0, Total: 0, "preparing the data");
        progress.Report(preparing);
        using var programs = new LearningPrograms(cancellation)
        {
            Notify = notice => progress.Report(preparing with { Notice = notice }),
        };
        var runner = new StudyRunner(settings, programs, progress, cancellation);
        var prepared = experiment.Prepare(runner);
        foreach (var warning in prepared.ListFileWarnings())
        {
            progress.Report(preparing with { Notice = warning.Text });
        }

        var recorded = StudyFacts.RecordInputs(runner.Introduce(experiment.Scenario), prepared.Runs, prepared.Data);
        using var folder = runner.Folder = OpenFolder(experiment, recorded, prepared, settings.Location);
        if (folder.Finished is { } manifest)
        {
            return DescribeFinishedFolder(folder.Path, manifest);
        }

        runner.RecordsDevices = experiment.WantsDevices && experiment.FindObstacleToDevices() is null;
        folder.EngineName = settings.Calendar().Name;
        var isComplete = Execute(experiment, prepared, runner, settings);
        if (isComplete is null || (isComplete == false && settings.Share is not null))
        {
            var output = settings.Share is null ? folder.Path : Path.GetDirectoryName(folder.Path);
            var advice = $"repeat the command with --resume --output {output} to continue.";
            return CreateNotice(folder.Path, $"Interrupted. Finished runs are saved; {advice}");
        }

        if (settings.Share?.Part is { } part)
        {
            var runs = folder.Results().Count(result => result.HasEnded);
            return CreateNotice(folder.Path, $"Part {part.Number} of {part.Count} has {runs} of its {runs} runs; "
                + $"when all parts are there: twolayerchain collect {Path.GetDirectoryName(folder.Path)} --output DIR");
        }

        progress.Report(new ExperimentProgress(Done: 0, Total: 0, "writing tables and figures"));
        try
        {
            var report = new StudyReport(experiment, recorded, prepared, folder, isInterrupted: !isComplete.Value);
            prepared = null;
            runner.ReleaseData();
            return report.Publish(settings.Threads);
        }
        catch (Exception failure) when (failure is not ResultFolderException)
        {
            throw WrapFailure($"the runs are done and kept in {folder.Path}, but what follows failed", failure);
        }
    }

    private ResultFolder OpenFolder(
        Experiment experiment, ResolvedScenario recorded, Preparation prepared, ResultLocation location)
    {
        var (yaml, runIdPrefix) = experiment.Identify(recorded);
        RunKey[] keys = experiment.IsSearch
            ? []
            : [.. prepared.Runs.Select(run => run.Key with { Configuration = runIdPrefix })];
        var plan = new ResultPlan(recorded.Name, yaml, experiment.SweptKeys, keys)
        {
            IsOpen = experiment.IsSearch,
            Configuration = runIdPrefix,
        };
        return ResultFolder.Create(location, plan, new DiskStore(), clock);
    }

    /// <returns>True if all runs ended, false for a partial answer, and null if the study has no answer.</returns>
    private static bool? Execute(
        Experiment experiment, Preparation prepared, StudyRunner runner, ExperimentSettings settings)
    {
        try
        {
            PartNote.Write(runner.Folder, settings, isFinished: false);
            var isComplete = experiment.Run(runner, prepared);
            PartNote.Write(runner.Folder, settings, isFinished: isComplete);
            return isComplete;
        }
        catch (OperationCanceledException) when (runner.Cancellation.IsCancellationRequested)
        {
            return null;
        }
        catch (Exception failure) when (ReplicationResult.EndsOnlyItsRun(failure))
        {
            throw WrapFailure($"the study failed; its finished runs are kept in {runner.Folder.Path}", failure);
        }
    }

    /// <summary>Returns the outcome of <c>--resume</c> on a folder that an earlier command completed.</summary>
    private static ExperimentOutcome DescribeFinishedFolder(string path, Manifest manifest)
    {
        var outcomes = manifest.CensoredRuns.Select(run => RunOutcome.Parse(run.Reason));
        return CreateNotice(path, "The results were complete already; nothing was run.") with
        {
            Failure = FailedRuns.Summarise(outcomes, manifest.PlannedRuns),
            IsAsExpected = manifest.Verdicts.All(verdict => verdict.IsAsExpected != false),
        };
    }

    private static ExperimentOutcome CreateNotice(string folder, string text) =>
        new() { Folder = folder, Answer = new StudyAnswer(text) { IsNotice = true } };

    private static ResultFolderException WrapFailure(string situation, Exception failure) =>
        new($"{situation}: {failure.Message.TrimEnd('.')}", isBadInput: false, failure);
}
