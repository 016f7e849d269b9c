namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>One number that a run measured.</summary>
/// <param name="Value">The finite value; null if it is undefined, which CSV files show as an empty table cell.</param>
/// <param name="Episode">The episode, from 0; null for a value that describes the whole run.</param>
/// <param name="Task">The name of the learning task; empty for a value that describes all tasks together.</param>
internal readonly record struct Measurement(Metric Metric, double? Value, int? Episode = null, string Task = "")
{
    /// <summary>
    /// Returns the measurements of a run: the values of each episode, then the means over the episodes.
    /// </summary>
    /// <param name="warmUpEpisodes">The number of first episodes that the means leave out.</param>
    public static IEnumerable<Measurement> Collect(IReadOnlyList<EpisodeReport> reports, int warmUpEpisodes = 0)
    {
        var perEpisode = reports
            .SelectMany(report => CollectForTask(MetricCatalog.EpisodeMetrics, report)
                .Concat(ProgramMetrics.Collect(report))
                .Concat(SiteMetrics.Collect(report))
                .Select(number => number with { Episode = report.Episode }))
            .ToArray();

        var means =
            from number in perEpisode
            where number.Metric is Metric<EpisodeReport> { HasMean: true }
            where warmUpEpisodes == 0 || number.Episode > warmUpEpisodes
            group number.Value by (number.Metric, number.Task) into values
            select new Measurement(values.Key.Metric, values.Average(), Task: values.Key.Task);
        return perEpisode.Concat(means);
    }

    /// <summary>Returns the measurements of an episode report, labelled with its task.</summary>
    public static IEnumerable<Measurement> CollectForTask(
        IEnumerable<Metric<EpisodeReport>> metrics, EpisodeReport report) =>
            Collect(metrics, report)
                .Select(number => number with { Task = report.Task.ToString(CultureInfo.InvariantCulture) });

    /// <summary>Reads metrics from a report. NaN and infinite values become null.</summary>
    /// <param name="metrics">The metrics to read. A metric that gives null for this report is left out.</param>
    public static IEnumerable<Measurement> Collect<TReport>(IEnumerable<Metric<TReport>> metrics, TReport report) =>
        from metric in metrics
        let value = metric.Of(report)
        where value is not null
        select new Measurement(metric, double.IsFinite(value.Value) ? value : null);

    /// <summary>Returns a metric's value for a whole run, or else for its last episode, averaged over tasks.</summary>
    /// <remarks>A total or other value for all tasks replaces that mean; see <see cref="TaskMetrics"/>.</remarks>
    internal static double? GetFinal(IEnumerable<Measurement> run, Metric metric)
    {
        var tasks = run.Where(one => one.Metric.Name == metric.Name).ToLookup(one => one.Task);
        return tasks.Where(task => task.Key is "" || !tasks.Contains(""))
            .Average(task => task.MaxBy(measurement => measurement.Episode ?? int.MaxValue).Value);
    }
}
