using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Search;

namespace TwoLayerChainSim.Commands.Plan.Results;

/// <summary>Whether a deployment meets a deadline, what would meet it, and how much room there is.</summary>
/// <param name="Shards">The survey that preceded the search; null if the plan does not choose the shards.</param>
internal sealed record DeadlineResult(PlanState State, SurveyDecision? Shards) : PlanResult(State)
{
    /// <summary>The best candidate or, if none meets the deadline, the fastest; null during the search.</summary>
    public PlanCandidate? Analysed { get; init; }

    public override PlanCandidate? Chosen => Analysed ?? State.Best;

    public ImmutableArray<AssumptionEffect> Assumptions { get; init; } = [];

    /// <summary>The ways to meet a missed deadline, or the room to grow within a deadline that is met.</summary>
    public PlanAdvice Advice { get; init; } = new();

    /// <summary>The devices that would fit if the deadline is missed; null if it is not, or if none fit.</summary>
    public Capacity? FewerDevices { get; init; }
}
