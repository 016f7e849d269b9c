using System.Text.RegularExpressions;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>
/// The metrics of one target accuracy, which record when a run reaches it. The key <c>compare.target-accuracy</c>
/// lists the targets.
/// </summary>
/// <param name="Value">The target accuracy itself, so that the tables are self-contained.</param>
/// <param name="Time">
/// The simulated time until the target is reached, or the run's whole duration if it never is.
/// </param>
/// <param name="Censored">1 if the run ends before it reaches the target; otherwise 0.</param>
/// <param name="Elapsed">The time that passed in a run whose <paramref name="Time"/> is of a long operation.</param>
internal sealed partial record AccuracyTarget(Metric Value, Metric Time, Metric Censored, Metric Elapsed)
{
    /// <summary>
    /// Creates the metrics of a target. From the second target on, their names end with its position.
    /// </summary>
    /// <param name="position">The position in <c>compare.target-accuracy</c>, from 1.</param>
    public static AccuracyTarget Create(int position, LearningScore? score = null)
    {
        var name = (score ?? LearningScore.Plain).Metric.Name;
        var suffix = position == 1 ? string.Empty : string.Create(CultureInfo.InvariantCulture, $"_{position}");

        var value = new Metric($"{name}_target{suffix}", "1", "The accuracy that a run should reach.")
        {
            IsShare = true,
        };
        var time = new Metric(
            $"time_to_{name}{suffix}",
            "s",
            "The global model first reaches that accuracy after this time; "
                + "where it never does, the whole run took this time.");
        var censored = new Metric(
            $"time_to_{name}_censored{suffix}",
            "1",
            "A run that never reaches that accuracy has 1, any other one has 0.");
        var elapsed = new Metric(
            $"time_to_{name}_elapsed{suffix}",
            "s",
            "Under lasting faults, the time above is that of a long operation. This one adds up the run's episodes.");
        return new AccuracyTarget(value, time, censored, elapsed);
    }

    /// <summary>Returns the target that a metric name belongs to; null for any other metric.</summary>
    public static AccuracyTarget? FindByMetric(string metric)
    {
        var match = MetricName().Match(metric);
        if (!match.Success)
        {
            return null;
        }

        var position = match.Groups["position"];
        var score = match.Groups["balanced"].Success ? LearningScore.Balanced : LearningScore.Plain;
        return Create(position.Success ? int.Parse(position.Value, CultureInfo.InvariantCulture) : 1, score);
    }

    public ImmutableArray<Metric> Metrics => [Value, Time, Censored, Elapsed];

    /// <summary>Measures a scenario's targets by the plain score, and by the one that judges its models.</summary>
    public static IEnumerable<Measurement> Measure(
        IEnumerable<EpisodeReport> reports, ResolvedScenario scenario,
        Func<EpisodeReport, double>? getSeconds = null) =>
            new[] { LearningScore.Plain, LearningScore.Choose(scenario) }.Distinct()
                .SelectMany(score => Measure(reports, scenario.Settings.Compare.TargetAccuracy, score, getSeconds));

    /// <summary>Returns a run's measurements for each task and target; none for a run without training.</summary>
    /// <param name="getSeconds">Returns the time with which an episode counts; null for its own.</param>
    public static IEnumerable<Measurement> Measure(
        IEnumerable<EpisodeReport> reports, ImmutableArray<double> accuracies, LearningScore score,
        Func<EpisodeReport, double>? getSeconds = null) =>
            from taskReports in reports.Where(report => report.Accuracy is not null).GroupBy(report => report.Task)
            from indexed in accuracies.Index()
            let target = Create(position: indexed.Index + 1, score)
            from measurement in target.Measure(
                [.. taskReports.OrderBy(report => report.Episode)], indexed.Item, score,
                getSeconds ?? (report => report.Delay.Total.TotalSeconds))
            select measurement with { Task = taskReports.Key.ToString(CultureInfo.InvariantCulture) };

    /// <summary>
    /// Measures the time to an accuracy: the sum of the delays up to and including the first episode that reaches it,
    /// or of all episodes if none does.
    /// </summary>
    private IEnumerable<Measurement> Measure(
        EpisodeReport[] episodes, double accuracy, LearningScore score, Func<EpisodeReport, double> getSeconds)
    {
        var reached = Array.FindIndex(episodes, report => score.Metric.Of(report) >= accuracy);
        var time = episodes.Take(reached < 0 ? episodes.Length : reached + 1).Sum(getSeconds);
        return
        [
            new Measurement(Value, accuracy),
            new Measurement(Time, time),
            new Measurement(Censored, reached < 0 ? 1 : 0),
        ];
    }

    /// <summary>Matches the metric names, with an optional position from 2 to 9999.</summary>
    [GeneratedRegex(
        "^((?<balanced>balanced_)?accuracy_target|time_to_(?<balanced>balanced_)?accuracy(_censored|_elapsed)?)"
        + "(_(?<position>[2-9]|[1-9][0-9]{1,3}))?$")]
    private static partial Regex MetricName();
}

/// <summary>The times, in seconds, at which the runs of a scheme reach a target accuracy.</summary>
/// <param name="Reached">The times of the runs that reach it, in ascending order.</param>
/// <param name="CensoredDurations">The total durations of the runs that never reach it.</param>
internal sealed record TargetTimes(ImmutableArray<double> Reached, ImmutableArray<double> CensoredDurations)
{
    public int Runs => Reached.Length + CensoredDurations.Length;

    /// <summary>The time of each replication; for an unsuccessful one, its duration.</summary>
    private Dictionary<int, double> ByReplication { get; init; } = [];

    /// <summary>
    /// The median time, with unsuccessful runs counted as the longest; null if the median falls on such a run.
    /// </summary>
    public double? Median
    {
        get
        {
            var low = (Runs - 1) / 2;
            var high = Runs / 2;
            return high < Reached.Length ? (Reached[low] + Reached[high]) / 2 : null;
        }
    }

    /// <summary>
    /// Collects each run's time, separately for the runs that reach the target and those that do not.
    /// </summary>
    /// <param name="rows">The rows of the target's metrics. They must all belong to the same task.</param>
    public static TargetTimes FromRows(AccuracyTarget target, IEnumerable<MetricRow> rows)
    {
        var reached = new List<double>();
        var censoredDurations = new List<double>();
        var byReplication = new Dictionary<int, double>();
        foreach (var run in rows.GroupBy(row => row.Run, row => row.Measurement))
        {
            var isCensored = run.Any(measurement => measurement.Metric == target.Censored && measurement.Value == 1);
            var time = run.FirstOrDefault(measurement => measurement.Metric == target.Time).Value;
            if (time is not null)
            {
                var times = isCensored ? censoredDurations : reached;
                times.Add(time.Value);
                byReplication[run.Key.Replication] = time.Value;
            }
        }

        return new TargetTimes([.. reached.Order()], [.. censoredDurations]) { ByReplication = byReplication };
    }

    /// <summary>Returns whether these times are significantly lower than those of each rival.</summary>
    /// <remarks>A run that missed the target gives only a lower bound, which can prove no lead of its own.</remarks>
    public bool IsSoonerThan(IEnumerable<TargetTimes> rivals)
    {
        DesignResult[] designs =
        [
            .. from times in rivals.Prepend(this).Index()
               select new DesignResult($"{times.Index}", times.Item.ByReplication, DesignStatus.Worked),
        ];
        var ranking = new Ranking(designs, RankingScale.Delay) { TestsDifference = true };
        return designs.Skip(1).All(rival => CensoredDurations.IsEmpty && ranking.IsBetter(designs[0].Id, rival.Id));
    }
}
