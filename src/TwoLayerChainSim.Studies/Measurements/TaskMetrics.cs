namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>The measurements of concurrent tasks. What depends on unequal models must not be averaged.</summary>
internal static class TaskMetrics
{
    public static Metric TimedEpisodes { get; } = new(
        "episodes_timed", "1", "Episodes of a task that ended while all tasks were active, if their models differ.");

    /// <summary>Returns <see cref="TimedEpisodes"/> for each task; nothing if the tasks are equal.</summary>
    public static IEnumerable<Measurement> CountTimedEpisodes(SchemeRun run, IReadOnlyList<EpisodeReport> timed) =>
        run.Load is { HasUnequalTasks: true }
            ? run.Tasks.Select((_, task) =>
                new Measurement(TimedEpisodes, timed.Count(report => report.Task == task), Task: $"{task}"))
            : [];

    /// <summary>Measures the episodes. A task's means are over those in which all tasks were active.</summary>
    /// <returns>The measurements, with the times and amounts of the largest of unequal tasks as the run's.</returns>
    public static IEnumerable<Measurement> Collect(
        SchemeRun run, IReadOnlyList<EpisodeReport> reports, int warmUpEpisodes)
    {
        var ofEpisodes = Measurement.Collect(reports, warmUpEpisodes).Concat(MeasureJointStorage(run));
        if (run.Load?.TimedEpisodes is not [_, ..] timed)
        {
            return ofEpisodes;
        }

        // Under a load of transactions, only the times of the steady state count.
        var steady = Measurement.Collect(run.Load.SteadyEpisodes).Where(one => one.Metric.Unit == "s");
        var concurrent =
            Measurement.Collect(run.Tasks.Count > 1 ? [.. timed, .. run.Load.LaterEpisodes] : [], warmUpEpisodes);
        Measurement[] all =
        [
            .. steady.Concat(concurrent).Where(one => one.Episode is null).Concat(ofEpisodes)
                .DistinctBy(one => (one.Metric.Name, one.Task, one.Episode)),
        ];
        if (!run.Load.HasUnequalTasks)
        {
            return all;
        }

        var largest = $"{run.LargestTask.Index}";
        var ofLargest = all.Where(one => one is { Episode: null, Metric.Unit: "s" or "B" or "J" }
            && one.Task == largest && one.Metric != Metrics.Storage);
        return [.. all, .. CountTimedEpisodes(run, timed), .. ofLargest.Select(one => one with { Task = "" })];
    }

    /// <summary>A site may keep the ledgers of several tasks, so the mean over the tasks would be too low.</summary>
    private static IEnumerable<Measurement> MeasureJointStorage(SchemeRun run)
    {
        var isMeasured = run.World.Options.Tasks > 1 && MetricCatalog.EpisodeMetrics.Contains(Metrics.Storage);
        var bytes = run.NetworkLoad.FullestSiteBytes;
        return isMeasured && bytes > 0 ? [new Measurement(Metrics.Storage, bytes)] : [];
    }
}
