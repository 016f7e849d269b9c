using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Search;

namespace TwoLayerChainSim.Commands.Plan.Results;

/// <summary>The delay and the safety of each number of shards, and the number to use.</summary>
internal sealed record ShardResult(PlanState State, SurveyDecision Survey) : PlanResult(State)
{
    /// <summary>The advice and its delay in a public network; null if that was not timed.</summary>
    public AssumptionEffect? InPublicNetwork { get; init; }
}
