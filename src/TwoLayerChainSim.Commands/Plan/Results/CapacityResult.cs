using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Search;

namespace TwoLayerChainSim.Commands.Plan.Results;

/// <summary>The most devices that meet a deadline. The state's only candidate has that many.</summary>
internal sealed record CapacityResult(PlanState State, Capacity Capacity) : PlanResult(State)
{
    public override PlanCandidate? Limited => Capacity.Doubled ?? base.Limited;

    /// <summary>The user's list of shards, timed with the most devices; null without such a list.</summary>
    public SurveyDecision? Shards { get; init; }

    /// <summary>The changes with which twice as many devices fit.</summary>
    public PlanAdvice Doubling { get; init; } = new();

    public ImmutableArray<AssumptionEffect> Assumptions { get; init; } = [];
}
