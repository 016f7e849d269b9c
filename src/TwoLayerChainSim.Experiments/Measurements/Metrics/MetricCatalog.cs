using System.Collections.Frozen;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>Every metric that result files know.</summary>
internal static class MetricCatalog
{
    private static readonly FrozenDictionary<string, Metric> ByName;

    static MetricCatalog()
    {
        var ofSchemes = SchemeCatalog.Entries.Select(entry => entry.Metrics).OfType<SchemeMetrics>();
        OfEpisodes =
        [
            .. Metrics.Shown.Concat(Metrics.ShownOfIncentives).Concat(Metrics.Others)
                .Concat(ofSchemes.SelectMany(own => own.Shown.Concat(own.Others)))
                .Concat(OwnEntries.After<Metric<EpisodeReport>>())
                .Distinct(),
        ];
        ByName = OfRuns.Concat(TrialMetrics.All).Append(Metrics.Completed).ToFrozenDictionary(metric => metric.Name);
    }

    public static ImmutableArray<Metric<EpisodeReport>> OfEpisodes { get; }

    /// <summary>Those of runs of schemes: of their episodes, of what comes before, and of the nodes that tasks share.</summary>
    public static IEnumerable<Metric> OfRuns => OfEpisodes.Concat<Metric>(Metrics.SetUp).Concat(LoadMetrics.All);

    /// <summary>The name of a metric, or what it is called now.</summary>
    public static string NameOf(string name) => RenamedWords.NameOf(name, ByName.ContainsKey);

    /// <exception cref="FormatException">There is none.</exception>
    public static Metric Find(string name) =>
        ByName.GetValueOrDefault(NameOf(name))
        ?? AccuracyTarget.Of(name)?.Metrics.First(metric => metric.Name == name)
        ?? LoadMetrics.DelayNamed(name)
        ?? throw new FormatException($"there is no metric '{name}'");
}

/// <summary>How committees that were tried ended.</summary>
internal record TrialReport
{
    public required int Trials { get; init; }

    public required int NoProgress { get; init; }

    /// <summary>Trials in which the Byzantine members got what they want decided.</summary>
    public required int Captured { get; init; }

    /// <summary>Trials in which correct members decided different values.</summary>
    public required int Diverged { get; init; }

    /// <summary>Hypergeometric probability of enough Byzantine members; null for several committees together.</summary>
    public double? ClosedForm { get; init; }

    /// <summary>Members of the committee; null for several committees together.</summary>
    public int? Size { get; init; }

    /// <summary>Byzantine members that it tolerates; null for several committees together.</summary>
    public int? Tolerated { get; init; }

    public int Failures => NoProgress + Captured + Diverged;
}

/// <summary>The metrics of committees that are tried.</summary>
internal static class TrialMetrics
{
    public static readonly Metric<TrialReport> Trials = new(
        "trials", "1", "Committees simulated, each once.", report => report.Trials);

    public static readonly Metric<TrialReport> NoProgress = new(
        "trials_no_progress", "1", "Trials in which the correct members reached no decision.", report => report.NoProgress);

    public static readonly Metric<TrialReport> Captured = new(
        "trials_captured", "1", "Trials in which the Byzantine members got their value decided.", report => report.Captured);

    public static readonly Metric<TrialReport> Diverged = new(
        "trials_diverged", "1", "Trials in which two correct members decided different values.", report => report.Diverged);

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
