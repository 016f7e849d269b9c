using TwoLayerChainSim.Commands.Plan.Search;

namespace TwoLayerChainSim.Commands.Plan.Advice;

/// <summary>Marks runs with the question's outage, which the runs that are compared with them need too.</summary>
/// <param name="Intact">The candidate's runs with all sites up.</param>
internal sealed record SitesDown(IReadOnlyCollection<PlanSample> Intact)
{
    /// <summary>Returns a candidate in the state that decides its deadline, on which all advice must rest.</summary>
    /// <param name="samples">The runs with the question's outage.</param>
    /// <returns>The candidate itself without an outage, or if the runs are missing or yield no model.</returns>
    public static PlanCandidate Apply(
        PlanCandidate candidate, ResolvedScenario scenario, ImmutableArray<PlanSample> samples)
    {
        if (scenario.Settings.Plan.Outages == 0 || samples.IsEmpty)
        {
            return candidate;
        }

        var down = candidate with { Samples = samples, SitesDown = new(candidate.Samples) };
        return down.Status.HasFailed() ? candidate : down;
    }
}
