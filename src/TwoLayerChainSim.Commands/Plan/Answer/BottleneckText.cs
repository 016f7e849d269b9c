using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using static TwoLayerChainSim.Answers.Formatting.EstimateText;
using static TwoLayerChainSim.Commands.Plan.Answer.PlanWords;

namespace TwoLayerChainSim.Commands.Plan.Answer;

/// <summary>The sentences on a plan's <see cref="Bottleneck"/>.</summary>
internal static class BottleneckText
{
    public static IEnumerable<string> Describe(PlanStudy study, Bottleneck? bottleneck)
    {
        if (bottleneck is not { Candidate: var candidate })
        {
            yield break;
        }

        var state = NameOutage(study);
        var episode = candidate.Samples.First().TaskDelays.IsEmpty ? "an episode" : "the largest task's episode";
        string[] conditions = [.. new[] { candidate.Size?.Words, state }.OfType<string>()];
        episode += conditions is [] ? string.Empty : $" with {Phrases.Join(conditions)}";
        var (stage, seconds) = candidate.LongestStage;
        var share = seconds / candidate.MeanSeconds;
        var longest = $"The longest stage is '{stage.Label}' ({Percent(share)} of {episode})";
        var effect = $"{Name(bottleneck)}; {bottleneck.Upgrade?.Words} saves {Percent(bottleneck.Saving)}";
        yield return bottleneck.Upgrade is null ? $"{longest}."
            : bottleneck.IsMinor ? $"{longest}. Largest bottleneck found: {effect}."
            : $"Bottleneck: {effect} of {episode}.";
        if (bottleneck.Links is { BestAlone: var (link, saving) })
        {
            yield return saving < Bottleneck.MinSaving
                ? "One link alone saves next to nothing."
                : $"{link.Name} alone saves {Percent(saving)}.";
        }

        if (bottleneck.Unsharded is (var links, <= SurveyDecision.SimilarDelayRatio and var ratio))
        {
            var rate = links.Changes[0].Key == LinkChanges.Key ? links.Words : links.Changes[0].Value;
            yield return $"With {rate} between sites, 1 shard takes only {FormatDelay(study, candidate, ratio)}.";
        }

        if (bottleneck.UnshardedWithMeans is { } ratioWithMeans and <= SurveyDecision.SimilarDelayRatio)
        {
            yield return $"With one mean per site ({BuiltInVariants.TwoLayerAveragedId}), 1 shard takes only "
                + $"{FormatDelay(study, candidate, ratioWithMeans)}.";
        }
    }

    /// <summary>Names the settings of the runs that confirmed the bottleneck.</summary>
    public static string DescribeCheck(Bottleneck? bottleneck) => bottleneck?.Upgrade is { } upgrade
        ? $"The runs without the bottleneck had {ListSettings(upgrade)}."
        : string.Empty;

    /// <summary>Names the scenario with the upgraded links, if the plan has written one.</summary>
    public static string DescribeScenario(PlanResult result) =>
        result is { Chosen.Samples.Count: > 0, Bottleneck.Links: not null }
            ? $"{RecommendedScenario.UpgradedFileName} has the upgrade."
            : string.Empty;

    private static string FormatDelay(PlanStudy study, PlanCandidate candidate, double ratio) =>
        $"about {WithUnit(ratio * candidate.MeanSeconds, "s", digits: 2)}"
        + (NameOutage(study) is { } state ? $" with {state}" : string.Empty);

    private static string? Name(Bottleneck bottleneck)
    {
        if (bottleneck.Links is not { Links: var links })
        {
            return bottleneck.Resource?.Name;
        }

        return $"the {(links.Length == 1 ? "link" : "links")} {Phrases.JoinFirst(links.Select(link => link.Name))}";
    }
}
