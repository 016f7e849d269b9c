using TwoLayerChainSim.Experiments.Studies.Planning;
using static TwoLayerChainSim.Experiments.Reports.EstimateText;
using static TwoLayerChainSim.Experiments.Reports.PlanWords;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The sentences on a plan's <see cref="Bottleneck"/>.</summary>
internal static class BottleneckText
{
    public static IEnumerable<string> Describe(Bottleneck? bottleneck)
    {
        if (bottleneck is not { Candidate: var candidate })
        {
            yield break;
        }

        var episode = candidate.Samples.First().TaskDelays.IsEmpty ? "an episode" : "the largest task's episode";
        episode += candidate.Size is { } size ? $" with {size.Words}" : string.Empty;
        var (stage, seconds) = candidate.LongestStage;
        var share = seconds / candidate.MeanSeconds;
        var longest = $"The longest stage is '{stage.Label}' ({Percent(share)} of {episode})";
        var effect = $"{bottleneck.Name}; {bottleneck.Upgrade?.Words} saves {Percent(bottleneck.Saving)}";
        yield return bottleneck.Upgrade is null ? $"{longest}."
            : bottleneck.IsMinor ? $"{longest}. Largest bottleneck found: {effect}."
            : $"Bottleneck: {effect} of {episode}.";
        if (bottleneck.Unsharded is (var links, <= SurveyDecision.SimilarDelayRatio and var ratio))
        {
            yield return $"With {links.Changes[0].Value} between sites, 1 shard takes only about "
                + $"{WithUnit(ratio * candidate.MeanSeconds, "s", digits: 2)}.";
        }
    }

    /// <summary>Names the settings of the runs that confirmed the bottleneck.</summary>
    public static string DescribeCheck(Bottleneck? bottleneck) => bottleneck?.Upgrade is { } upgrade
        ? $"The runs without the bottleneck had {ListSettings(upgrade)}."
        : string.Empty;
}
