using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;

namespace TwoLayerChainSim.Commands.Plan.Advice;

/// <summary>The remedy of more shards or sites, if the search's answer is late only with sites down.</summary>
internal static class LayoutLever
{
    public const string Name = "layout";

    /// <summary>The most devices per site, as a share of the last step's. Closer steps would be close calls.</summary>
    private const double MaxLoadShare = 0.8;

    /// <summary>Creates the lever of the safe candidates that cost more than the answer, the cheapest first.</summary>
    public static PlanLever Create(PlanStudy study, PlanState state, PlanCandidate answer)
    {
        var variesLayout = study.SeeksSites || study.Axes is [{ Key: "gmuc.shards" }];
        if (!variesLayout)
        {
            return new PlanLever(Name, Steps: []);
        }

        var larger = state.Candidates.SkipWhile(row => row.Key != answer.Key).Skip(1)
            .Where(row => row.Verdict is PlanVerdict.Open or PlanVerdict.Dearer)
            .Where(row => row.Work <= OperatorAnalysis.MaxSideRunSeconds);
        var mayShardsHelp = !study.SeeksSites || ValidatorLever.DoLinksMatter(answer);
        List<PlanVariation> steps = [];
        var last = answer;
        foreach (var row in larger.Where(row => mayShardsHelp || row.Shards == answer.Shards))
        {
            if (row.Sites == last.Sites || row.DevicesPerSite <= MaxLoadShare * last.DevicesPerSite)
            {
                steps.Add(CreateStep(row, answer));
                last = row;
            }
        }

        return new PlanLever(Name, [.. steps]) { AffectsLearning = false };
    }

    /// <summary>Returns the candidate that this remedy advises; null if it advises none.</summary>
    public static PlanCandidate? FindAdvised(PlanState state, PlanAdvice advice) =>
        state.Candidates.FirstOrDefault(row => Identify(row) == advice.Layout?.Step.Name);

    private static string Identify(PlanCandidate row) => $"{Name}-{row.Sites}-{row.Shards}";

    private static PlanVariation CreateStep(PlanCandidate row, PlanCandidate answer)
    {
        var words = Phrases.Count([row.Shards], "shard");
        if (row.Sites != answer.Sites)
        {
            words = row.Shards == answer.Shards ? $"{row.Sites} sites" : $"{row.Sites} sites in {words}";
        }

        return new(Identify(row), words, [.. row.Choices.Select(one => new ScenarioOverride(one.Key, one.Value))]);
    }
}
