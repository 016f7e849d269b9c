using TwoLayerChainSim.Studies.Grids;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The execution of a search in rounds, whose runs execute in parallel.</summary>
internal static class SearchLoop
{
    /// <summary>Executes rounds until one has only stored runs.</summary>
    /// <param name="isStored">Selects the metrics to keep; null for all.</param>
    /// <param name="planRound">Plans the next round, given the estimated seconds of the earlier ones.</param>
    public static void RunSearch(
        this StudyRunner runner, ResolvedScenario scenario, Func<Metric, bool>? isStored,
        Func<double, SearchRound> planRound)
    {
        var doneWork = 0.0;
        while (true)
        {
            var round = planRound(doneWork);
            var missing = round.Runs.Where(run => !runner.Folder.Holds(run.Key)).ToArray();
            if (missing.Length == 0)
            {
                return;
            }

            runner.RunRound(scenario, missing, doneWork, round.LaterWork, isStored);
            doneWork += missing.DistinctBy(run => run.Key).Sum(run => run.Work);
        }
    }

    /// <summary>Executes some runs of a study, and reports their progress as a part of all its work.</summary>
    public static void RunRound(
        this StudyRunner runner, ResolvedScenario scenario, IReadOnlyList<PlannedRun> runs, double doneWork,
        double laterWork, Func<Metric, bool>? isStored = null) =>
        runner.Run(scenario, runs, isStored, new RoundProgress(runner.Progress, doneWork, laterWork));

    /// <summary>Converts the progress of one round to the progress of the whole search.</summary>
    private sealed class RoundProgress(IProgress<ExperimentProgress> whole, double earlierWork, double laterWork)
        : IProgress<ExperimentProgress>
    {
        public void Report(ExperimentProgress value) =>
            whole.Report(value with { Done = earlierWork + value.Done, Total = earlierWork + value.Total + laterWork });
    }
}

/// <summary>The runs that a search can execute in parallel before it needs their results.</summary>
/// <param name="LaterWork">The estimated processor time of the later rounds, in seconds.</param>
internal sealed record SearchRound(ImmutableArray<PlannedRun> Runs, double LaterWork)
{
    public static SearchRound None { get; } = new([], LaterWork: 0);
}
