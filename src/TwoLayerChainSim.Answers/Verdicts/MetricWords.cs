using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Answers.Verdicts;

/// <summary>The words with which a verdict speaks of a metric.</summary>
/// <param name="Verb">The verb before <paramref name="Best"/>.</param>
/// <param name="BestChain">The same as <paramref name="Best"/> if only blockchains compete.</param>
/// <param name="Equal">The predicate of a tie.</param>
/// <param name="Subject">What a design has, such as "an episode".</param>
internal sealed record MetricWords(
    Metric Metric, string Verb, string Best, string BestChain, string Equal, string Subject)
{
    /// <summary>The verb between the subject and its value.</summary>
    public string Is { get; private init; } = "is";

    public string Rises { get; private init; } = "rises";

    public string Falls { get; private init; } = "falls";

    public static MetricWords Choose(Metric metric)
    {
        if (metric == Metrics.Delay)
        {
            var tie = $"are equally fast to within {Ranking.DefaultMargin} %";
            return new(metric, "is", "the fastest", "the fastest blockchain", tie, "an episode")
            {
                Is = "takes",
                Rises = "lengthens",
                Falls = "shortens",
            };
        }

        var isScore = LearningScore.IsScore(metric);
        var name = isScore ? PlainNames.NameMetric(metric) : PlainNames.NameSummary(metric);
        if (metric.Unit == "1" && PlainNames.IsPerEpisode(metric) && metric.Name != "gas")
        {
            name = $"number of {name}";
        }

        var best = $"the {(MetricRanking.GetScale(metric).IsLessBetter ? "lowest" : "highest")} {name}";
        var equal = $"{(isScore ? "reach" : "have")} the same {name}";
        return new(metric, "has", best, $"{best} among blockchains", equal, $"the {name}");
    }

    public string Format(double value) => ReadableUnit.Choose(Metric.Unit, value).Format(value);
}
