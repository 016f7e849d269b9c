using System.Collections.Frozen;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Privacy;
using TwoLayerChainSim.Scenarios.Migrating;

namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>
/// The catalogue of all metrics that result files can contain, including those that a user's C# program has added.
/// </summary>
internal static class MetricCatalog
{
    private static readonly FrozenDictionary<string, Metric> ByName;

    static MetricCatalog()
    {
        var commonMetrics = Metrics.Shown.Concat(Metrics.ShownOfIncentives).Concat(Metrics.Others)
            .Concat(DeviceMetrics.All).Concat(PrivacyMetrics.All);
        var schemeMetrics = SchemeCatalog.Entries.Select(entry => entry.Metrics).OfType<SchemeMetrics>()
            .SelectMany(ofScheme => ofScheme.Shown.Concat(ofScheme.Others));

        var userMetrics = OwnEntries.After<Metric<EpisodeReport>>();
        EpisodeMetrics =
            [.. commonMetrics.Concat(schemeMetrics).Concat(userMetrics).Distinct(), Metrics.Storage, Metrics.StillBusy];

        ByName =
            RunMetrics.Concat(TrialMetrics.All).Append(Metrics.Completed).ToFrozenDictionary(metric => metric.Name);
    }

    /// <summary>The metrics that are measured in each episode.</summary>
    public static ImmutableArray<Metric<EpisodeReport>> EpisodeMetrics { get; }

    /// <summary>
    /// The metrics of a simulated scheme: those of each episode, those of the set-up before the first episode, and
    /// those of the load when several tasks share the MEC nodes.
    /// </summary>
    /// <remarks>A metric's name identifies it: both episodes and the load can measure transaction_latency.</remarks>
    public static IEnumerable<Metric> RunMetrics =>
        EpisodeMetrics.Concat<Metric>(Metrics.SetUp).Concat(LoadMetrics.All).Append(TaskMetrics.TimedEpisodes)
            .DistinctBy(metric => metric.Name);

    /// <summary>Returns the current name of a metric that may have been renamed.</summary>
    public static string GetCurrentName(string name) => RenamedWords.GetCurrentName(name, ByName.ContainsKey);

    /// <summary>Returns the metric with this current or former name.</summary>
    /// <remarks>
    /// Some metrics are not listed in advance: those of a target accuracy, a delay percentile or a user's training
    /// program. Such a metric is created by parsing its name.
    /// </remarks>
    /// <exception cref="FormatException">There is no such metric.</exception>
    public static Metric Find(string name) =>
        TryFind(name) ?? throw new FormatException($"there is no metric '{name}'");

    /// <summary>Returns null if there is no such metric.</summary>
    public static Metric? TryFind(string name) =>
        ByName.GetValueOrDefault(GetCurrentName(name))
        ?? AccuracyTarget.FindByMetric(name)?.Metrics.First(metric => metric.Name == name)
        ?? LoadMetrics.DelayNamed(name)
        ?? ProgramMetrics.Find(name)
        ?? SiteMetrics.Find(name);
}

/// <summary>
/// The outcomes of a batch of trials. A trial simulates one consensus committee with Byzantine members, or all
/// the committees of one episode.
/// </summary>
internal record TrialReport
{
    public required int Trials { get; init; }

    /// <summary>Trials in which the correct members reached no decision.</summary>
    public required int NoProgress { get; init; }

    /// <summary>Trials in which the Byzantine members got their value decided.</summary>
    public required int Captured { get; init; }

    /// <summary>Trials in which correct members decided different values.</summary>
    public required int Diverged { get; init; }

    /// <summary>
    /// The hypergeometric probability that a randomly drawn committee has enough Byzantine members to fail; null if
    /// each trial has several committees.
    /// </summary>
    public double? ClosedForm { get; init; }

    /// <summary>
    /// The number of members of the committee; null if each trial has several committees.
    /// </summary>
    public int? Size { get; init; }

    /// <summary>
    /// The number of Byzantine members that the committee tolerates; null if each trial has several committees.
    /// </summary>
    public int? Tolerated { get; init; }

    public int Failures => NoProgress + Captured + Diverged;
}

/// <summary>The metrics of a <see cref="TrialReport"/>.</summary>
internal static class TrialMetrics
{
    public static readonly Metric<TrialReport> Trials = new(
        "trials", "1", "Committees simulated, each once.", report => report.Trials);

    public static readonly Metric<TrialReport> NoProgress = new(
        "trials_no_progress", "1", "Trials in which the correct members reached no decision.",
        report => report.NoProgress);

    public static readonly Metric<TrialReport> Captured = new(
        "trials_captured", "1", "Trials in which the Byzantine members got their value decided.",
        report => report.Captured);

    public static readonly Metric<TrialReport> Diverged = new(
        "trials_diverged", "1", "Trials in which two correct members decided different values.",
        report => report.Diverged);

    public static readonly Metric<TrialReport> FailureProbability = new(
        "failure_probability", "1", "Share of trials that stalled, were captured or diverged.",
        report => (double)report.Failures / report.Trials)
    { IsShare = true };

    public static readonly Metric<TrialReport> ClosedForm = new(
        "failure_closed_form", "1", "Probability that a random committee has enough Byzantine members to fail.",
        report => report.ClosedForm);

    public static readonly Metric<TrialReport> Size = new(
        "committee_size", "1", "Members of a simulated committee.", report => report.Size);

    public static readonly Metric<TrialReport> Tolerated = new(
        "byzantine_tolerated", "1", "Byzantine members that such a committee tolerates.", report => report.Tolerated);

    public static ImmutableArray<Metric<TrialReport>> All { get; } =
        [Trials, NoProgress, Captured, Diverged, FailureProbability, ClosedForm, Size, Tolerated];
}
