using TwoLayerChainSim.Experiments.Commands.Plan.Questions;
using TwoLayerChainSim.Experiments.Commands.Plan.Search;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Commands.Plan.Advice;

/// <summary>The remedy of more shards or sites, if the search's answer is late only with sites down.</summary>
internal static class LayoutLever
{
    public const string Name = "layout";

    /// <summary>The least ratio of two numbers of sites. Closer ones would spend the runs on close calls.</summary>
    private const double MinSiteFactor = 1.25;

    /// <summary>Creates the lever of the safe candidates that cost more than the answer, the cheapest first.</summary>
    public static PlanLever Create(PlanStudy study, PlanState state, PlanCandidate answer)
    {
        var variesLayout = study.SeeksSites || study.Axes is [{ Key: "gmuc.shards" }];
        if (!variesLayout || study.Scenario.Former.PlanKeepsLayout)
        {
            return new PlanLever(Name, Steps: []);
        }

        var larger = state.Candidates.SkipWhile(row => row.Key != answer.Key).Skip(1)
            .Where(row => row.Verdict is PlanVerdict.Open or PlanVerdict.Dearer)
            .Where(row => row.Work <= OperatorAnalysis.MaxSideRunSeconds);
        List<PlanVariation> steps = [];
        var sites = answer.Sites;
        foreach (var row in larger)
        {
            if (row.Sites == sites || row.Sites >= MinSiteFactor * sites)
            {
                steps.Add(CreateStep(row, answer));
                sites = row.Sites;
            }
        }

        return new PlanLever(Name, [.. steps]) { AffectsLearning = false };
    }

    /// <summary>Returns the candidate that this remedy advises; null if it advises none.</summary>
    public static PlanCandidate? FindAdvised(PlanState state, PlanAdvice advice)
    {
        var remedy = advice.Recommended.FirstOrDefault(one => one.Lever.Name == Name);
        return state.Candidates.FirstOrDefault(row => Identify(row) == remedy?.Step.Name);
    }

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
