namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>The measurements of concurrent tasks. Amounts add up, and unequal models have no mean time.</summary>
internal static class TaskMetrics
{
    public static Metric TimedEpisodes { get; } = new(
        "episodes_timed", "1", "Episodes of a task that ended while all tasks were active, if their models differ.");

    /// <summary>Returns whether timeouts add to a metric. Devices stay awake, so that includes their energy.</summary>
    public static bool DependsOnTimeouts(Metric metric) => metric.Unit is "s" or "J";

    /// <summary>Returns <see cref="TimedEpisodes"/> for each task; nothing if the tasks are equal.</summary>
    public static IEnumerable<Measurement> CountTimedEpisodes(SchemeRun run, IReadOnlyList<EpisodeReport> timed) =>
        run.Load is { HasUnequalTasks: true }
            ? run.Tasks.Select((_, task) =>
                new Measurement(TimedEpisodes, timed.Count(report => report.Task == task), Task: $"{task}"))
            : [];

    /// <summary>Measures the episodes, and adds the totals of concurrent tasks.</summary>
    /// <param name="choose">Returns an episode as it should count, or null to leave it out. Optional.</param>
    public static IEnumerable<Measurement> Collect(
        SchemeRun run, IReadOnlyList<EpisodeReport> reports, int warmUpEpisodes,
        Func<EpisodeReport, EpisodeReport?>? choose = null) =>
            AddTotals(run, [.. MeasureTasks(run, reports, warmUpEpisodes, choose ?? (report => report))]);

    /// <summary>Adds the amounts of the whole deployment, which have neither a task nor an episode.</summary>
    /// <remarks>Cooperating shards count as tasks. Tasks that follow each other have no total.</remarks>
    public static IEnumerable<Measurement> AddTotals(SchemeRun run, Measurement[] ofTasks)
    {
        if (run.World.Options.Tasks == 1)
        {
            return ofTasks;
        }

        var totals =
            from measurement in ofTasks
            where measurement.Metric.IsAdditive
            group measurement by measurement.Metric into amount
            let tasks = amount.GroupBy(measurement => measurement.Task)
            select new Measurement(amount.Key, tasks.Sum(task => GetPace(amount.Key, task.Key) * Summarise(task)));
        return ofTasks.Concat(totals);

        // A fast task loads links and batteries in each of its episodes, but counts and budgets hold for one.
        double GetPace(Metric metric, string task) => metric is { Summary: RunSummary.Mean, Unit: "B" or "J" }
            ? run.NetworkLoad.GetPace(int.Parse(task, CultureInfo.InvariantCulture))
            : 1;
    }

    /// <summary>Replaces the tasks' values of an amount by their sum in each episode.</summary>
    /// <param name="rows">The rows of one metric, in table order.</param>
    public static IEnumerable<MetricRow> SumByEpisode(IEnumerable<MetricRow> rows) =>
        from row in rows
        where row.Measurement.Episode is not null
        group row by (row.Run, row.Measurement.Episode) into tasks
        let first = tasks.First()
        let sum = first.Measurement with { Value = tasks.Sum(row => row.Measurement.Value), Task = "" }
        select new MetricRow(first.Run, sum) { Status = first.Status };

    /// <summary>Returns the value that stands for one metric of one task.</summary>
    private static double? Summarise(IEnumerable<Measurement> series)
    {
        var metric = series.First().Metric;
        return metric.Summary == RunSummary.Mean && series.All(measurement => measurement.Episode is not null)
            ? series.Average(measurement => measurement.Value)
            : Measurement.GetFinal(series, metric);
    }

    /// <summary>Measures each task. Its means are over the episodes in which all tasks were active.</summary>
    /// <remarks>Those of amounts are over the reported episodes, so that they agree with devices.csv.</remarks>
    /// <returns>The measurements, with the times of the largest of unequal tasks as the run's.</returns>
    private static IEnumerable<Measurement> MeasureTasks(
        SchemeRun run, IReadOnlyList<EpisodeReport> reports, int warmUpEpisodes,
        Func<EpisodeReport, EpisodeReport?> choose)
    {
        IEnumerable<Measurement> Measure(IEnumerable<EpisodeReport> some, int warmUp) =>
            Measurement.Collect([.. some.Select(choose).OfType<EpisodeReport>()], warmUp);

        var ofEpisodes = Measure(reports, warmUpEpisodes).Concat(MeasureJointStorage(run));
        if (run.Load?.TimedEpisodes is not [_, ..] timed)
        {
            return ofEpisodes;
        }

        // Under a load of transactions, only the times of the steady state count. Lasting faults add the energies.
        var hasLastingFaults = run.World.Options.Faults.ListLasting(run.World.Options.MecNodes).Any();
        var steady = Measure(run.Load.SteadyEpisodes, warmUp: 0)
            .Where(one => hasLastingFaults ? DependsOnTimeouts(one.Metric) : one.Metric.Unit == "s");
        var concurrent = Measure(run.Tasks.Count > 1 ? [.. timed, .. run.Load.LaterEpisodes] : [], warmUpEpisodes)
            .Where(measurement => !measurement.Metric.IsAdditive);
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
            && one.Task == largest && !one.Metric.IsAdditive && one.Metric != Metrics.Storage);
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
