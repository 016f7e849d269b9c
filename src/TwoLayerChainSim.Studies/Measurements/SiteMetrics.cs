using System.Text.RegularExpressions;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>The scores of a table's sites on their own test rows.</summary>
internal static partial class SiteMetrics
{
    private static readonly Dictionary<string, Func<EvaluationResult, double?>> Scores = new()
    {
        [Metrics.Accuracy.Name] = result => result.Accuracy,
        [Metrics.BalancedAccuracy.Name] = result => result.Recall?.Mean,
        [Metrics.MacroF1.Name] = result => result.MacroF1,
    };

    /// <summary>The means over the sites.</summary>
    public static IEnumerable<Metric> Means => Scores.Keys.Select(score => Define(score, site: null));

    /// <param name="site">The position of a site in the table; null for the mean over the sites.</param>
    public static Metric Define(string score, int? site) => new(
        site is null ? $"site_{score}" : $"site_{site}_{score}", Unit: "1",
        $"The {score} on a site's own test rows; site_0_{score} is that of the first, and site_{score} their mean.")
    {
        IsShare = true,
        Summary = RunSummary.Final,
    };

    /// <summary>Returns whether a metric is the sites' mean of a score that can judge learning.</summary>
    public static bool IsMeanScore(Metric metric) => metric.Name is "site_accuracy" or "site_balanced_accuracy";

    public static Metric? Find(string name) =>
        NamePattern().Match(name).Groups is [_, var site, var score] && Scores.ContainsKey(score.Value)
            ? Define(score.Value, CsvNumbers.ReadWhole(site.Value))
            : null;

    public static IEnumerable<Measurement> Collect(EpisodeReport report)
    {
        // A site whose test rows have a single class has no balanced accuracy.
        var byScore =
            from site in report.SiteScores ?? ImmutableDictionary<int, EvaluationResult>.Empty
            from score in Scores
            let value = score.Value(site.Value)
            where value >= 0
            group new Measurement(Define(score.Key, site.Key), value, Task: $"{report.Task}") by score.Key;
        return byScore.SelectMany(sites => sites.Append(
            sites.First() with { Metric = Define(sites.Key, site: null), Value = sites.Average(one => one.Value) }));
    }

    [GeneratedRegex(@"\Asite_(?:([0-9]{1,3})_)?(.+)\z")]
    private static partial Regex NamePattern();
}
