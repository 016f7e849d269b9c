using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;

namespace TwoLayerChainSim.Commands.Plan.Results;

/// <summary>The plan for one size of a network that grows.</summary>
internal sealed record GrowthRow(GrowthStep Step, PlanStudy Study, PlanResult Result)
{
    /// <summary>Null if no candidate meets the targets.</summary>
    public PlanCandidate? Advice { get; } = DeadlineDecision.FindAdvice(Study, Result);

    /// <summary>The advice, or else the candidate that came closest, or else the first.</summary>
    public PlanCandidate Shown => Result.Chosen ?? Result.State.Candidates[0];

    public bool IsConfirmed => Result.State.Answer is not null;

    /// <summary>The value of the first target or, in a survey, the mean episode; null without runs.</summary>
    public double? Measured => Result switch
    {
        { Chosen: not { Samples.Count: > 0 } } => null,
        ShardResult shards when !Study.HasTargets => shards.Survey.EstimateDelay(Shown).Mean,
        _ => Study.HasTargets ? Study.Targets[0].Measure(Shown.Samples) : Shown.MeanSeconds,
    };
}
