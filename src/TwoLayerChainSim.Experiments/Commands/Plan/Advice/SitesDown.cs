using TwoLayerChainSim.Experiments.Commands.Plan.Search;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Commands.Plan.Advice;

/// <summary>The outage in a candidate's runs. <see cref="VariationRuns"/> adds it to those compared to them.</summary>
/// <param name="Intact">The candidate's runs with all sites up.</param>
internal sealed record SitesDown(PlanVariation Outage, IReadOnlyCollection<PlanSample> Intact)
{
    /// <summary>Returns a candidate in the state that decides its deadline, on which all advice must rest.</summary>
    /// <param name="scenario">The scenario from which the outage of the runs was derived.</param>
    /// <param name="samples">The runs with the question's outage.</param>
    /// <returns>The candidate itself without an outage, or if the runs are missing or yield no model.</returns>
    public static PlanCandidate Apply(
        PlanCandidate candidate, ResolvedScenario scenario, ImmutableArray<PlanSample> samples)
    {
        if (scenario.Settings.Plan.Outages == 0 || scenario.Former.PlanAdvisesWithSitesUp || samples.IsEmpty)
        {
            return candidate;
        }

        var down = candidate with
        {
            Samples = samples,
            SitesDown = new(PlanVariation.Outage(scenario), candidate.Samples),
        };
        return down.Status.HasFailed() ? candidate : down;
    }

    /// <summary>Returns a change during the outage. It keeps its name, by which the tables refer to its runs.</summary>
    public PlanVariation AddTo(PlanVariation change) => change.Add(Outage) with { Name = change.Name };
}
