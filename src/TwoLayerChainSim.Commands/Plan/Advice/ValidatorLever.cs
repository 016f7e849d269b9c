using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Commands.Plan.Advice;

/// <summary>The remedy of fewer validators, which relieves the links between sites.</summary>
internal static class ValidatorLever
{
    public const string Name = "validators";

    /// <summary>The least share of an episode that must pass between the sites for the lever to be tried.</summary>
    private const double MinLinkShare = 0.1;

    public static bool DoLinksMatter(PlanCandidate candidate) =>
        LimitingResource.OfLinkRates(links: []).BoundSaving(candidate) >= MinLinkShare;

    /// <summary>Creates the lever of the smaller numbers that are safe, the largest first.</summary>
    public static PlanLever Create(PlanStudy study, PlanCandidate candidate)
    {
        var scenario = study.ScenarioOf(candidate);
        var applies = new PlanDesign(scenario).HasShards && !PlanStudy.IsVaried(scenario, Flag.Validators.Key)
            && DoLinksMatter(candidate);
        if (!applies || candidate.Safety is not { } safety)
        {
            return new PlanLever(Name, Steps: []);
        }

        // Without an accepted risk, a change must not add to that of the assumed compromised site.
        var steps =
            from fewer in safety.ListSafeValidators(study.AcceptedRisk ?? safety.Risk.Probability).Reverse()
            where fewer.Validators < safety.Validators
            let place = candidate.Shards > 1 ? " per shard" : string.Empty
            let tolerated = Phrases.Count([fewer.Outages], "faulty site")
            select new PlanVariation(
                $"{Name}-{fewer.Validators}", $"{fewer.Validators} validators{place} (tolerating {tolerated})",
                Flag.Validators.Set(fewer.Validators));
        return new PlanLever(Name, [.. steps]) { AffectsLearning = false };
    }
}
