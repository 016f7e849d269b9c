using TwoLayerChainSim.Commands.Plan.Search;

namespace TwoLayerChainSim.Commands.Plan.Results;

/// <summary>The chains to use for tasks with unequal models, with or without deadlines.</summary>
internal sealed record LayoutResult(PlanState State, SurveyDecision Survey) : PlanResult(State)
{
    /// <summary>The delay of the smallest task without the others; null if that was not timed.</summary>
    public double? SecondsAlone { get; init; }

    /// <summary>The devices that would fit if a deadline is missed; null if none is, or if none fit.</summary>
    public Capacity? FewerDevices { get; init; }
}
