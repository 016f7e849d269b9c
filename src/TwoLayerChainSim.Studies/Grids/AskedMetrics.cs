using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Scenarios.Words;
using TwoLayerChainSim.Studies.Measurements;

namespace TwoLayerChainSim.Studies.Grids;

/// <summary>The metrics that a user asks for with <c>--metric</c> or <c>sweep.metrics</c>.</summary>
internal static class AskedMetrics
{
    public const string Key = "sweep.metrics";

    public const string Allowed = "a name from 'list metrics', or score_NAME for a value that learning.program reports";

    /// <summary>Everyday words for metrics. A user's own metric of such a name takes precedence.</summary>
    private static readonly Dictionary<string, string> Synonyms = new(StringComparer.OrdinalIgnoreCase)
    {
        ["disk"] = Metrics.Storage.Name,
        ["traffic"] = Metrics.BytesTotal.Name,
    };

    /// <summary>Returns the current name of the metric that a word stands for.</summary>
    public static string GetName(string word) => MetricCatalog.RunMetrics.Any(metric => metric.Name == word)
        ? word
        : Synonyms.GetValueOrDefault(word) ?? FindTimedScore(word)?.Metric.Name ?? MetricCatalog.GetCurrentName(word);

    /// <summary>Returns the metrics of a scenario, or the default ones of a sweep.</summary>
    /// <exception cref="InputException">A metric is unknown.</exception>
    public static ImmutableArray<Metric> Resolve(ResolvedScenario scenario)
    {
        var names = scenario.Settings.Sweep.Metrics;
        string[] known = [.. MetricCatalog.RunMetrics.Select(metric => metric.Name)];
        bool IsKnown(string name) =>
            known.Contains(GetName(name)) || (ProgramMetrics.Find(name) ?? SiteMetrics.Find(name)) is not null;
        if (names.FirstOrDefault(name => !IsKnown(name)) is { } unknown)
        {
            var meant = WordLookup.FindName(unknown, MetricCatalog.RunMetrics.Select(Term.FromMetric));
            throw new InputException(
                [new(Severity.Error, scenario[Key].Origin, Key, $"found '{unknown}'", Allowed, meant)]);
        }

        RequireTarget(scenario, names);
        return names.IsEmpty
            ? [Metrics.Delay, Metrics.Accuracy, Metrics.BackdoorSuccess]
            : [.. names.Select(GetName).Distinct().Select(MetricCatalog.Find)];
    }

    /// <summary>Lists the metrics that open the answer of a comparison or a run. Both give the delay.</summary>
    public static Metric[] ListOpening(ResolvedScenario scenario) => [.. List(scenario).Except([Metrics.Delay])];

    /// <summary>Lists the metrics that the user asked of a comparison or a run, as they are reported.</summary>
    /// <remarks>The metrics of a scenario with axes belong to its sweep.</remarks>
    public static Metric[] List(ResolvedScenario scenario)
    {
        if (scenario.Settings.Sweep is not { Axes.IsEmpty: true, Metrics.IsEmpty: false })
        {
            return [];
        }

        return AddStorage(Resolve(scenario).Select(GetReported));
    }

    /// <summary>Puts the storage after the growth of the ledgers, which alone would pass for a disk's size.</summary>
    public static Metric[] AddStorage(IEnumerable<Metric> metrics) =>
    [
        .. metrics.SelectMany(one => one == Metrics.LedgerBytes ? [one, Metrics.Storage] : new[] { one }).Distinct(),
    ];

    /// <summary>Returns whether only designs with a ledger compete in a metric.</summary>
    public static bool NeedsLedger(Metric metric) => metric == Metrics.LedgerBytes || metric == Metrics.Storage;

    /// <summary>Returns the metric that answers for a chosen one. The metric energy omits the sites.</summary>
    public static Metric GetReported(Metric metric) => metric == Metrics.Energy ? Metrics.TotalEnergy : metric;

    /// <summary>Stores the names of <c>--metric</c>, so that the result's config.yaml repeats them.</summary>
    /// <exception cref="InputException">A metric needs a target.</exception>
    public static ResolvedScenario Store(ResolvedScenario scenario, string[] names)
    {
        RequireTarget(scenario, names);
        return names is [] ? scenario : scenario.Changed(ScenarioOverride.OfList(Key, names.Distinct(), "--metric"));
    }

    /// <summary>Returns the score if a word names the time to it; otherwise null.</summary>
    /// <remarks>That word stands for the score, because the target itself puts the time into every answer.</remarks>
    private static LearningScore? FindTimedScore(string word) => Array.Find(
        [LearningScore.Plain, LearningScore.Balanced],
        score => AccuracyTarget.Create(position: 1, score).Time.Name == word);

    private static void RequireTarget(ResolvedScenario scenario, IEnumerable<string> names)
    {
        var timed = names.FirstOrDefault(name => FindTimedScore(name) is not null);
        if (timed is not null && !scenario.IsSet(CompareSettings.TargetsKey))
        {
            throw new InputException($"the metric {timed} needs a target; add {Flag.TargetAccuracy.Option} 85%");
        }
    }
}
