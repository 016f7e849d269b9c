namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>A snapshot of the results of the command <c>plan</c>.</summary>
/// <param name="Candidates">The candidates, the cheapest first.</param>
internal sealed record PlanState(ImmutableArray<PlanCandidate> Candidates, int Runs)
{
    /// <summary>
    /// The confirmed answer, or else the cheapest undecided (open) candidate whose runs meet the targets so far; null
    /// if there is neither.
    /// </summary>
    public PlanCandidate? Best => Candidates.FirstOrDefault(candidate => candidate.Verdict == PlanVerdict.Answer)
        ?? Candidates.FirstOrDefault(
            candidate => candidate is { Verdict: PlanVerdict.Open, LooksGood: true, HasFailed: false });

    /// <summary>Whether a signal or the time limit ended the plan.</summary>
    public bool IsInterrupted { get; init; }

    /// <summary>Whether the plan has used all of <c>plan.runs</c>.</summary>
    public bool IsOutOfRuns { get; init; }

    /// <summary>The effect of failed MEC nodes on the best candidate; null if it was not simulated.</summary>
    public OutageEffect? Outage { get; init; }

    /// <summary>
    /// The candidate that <see cref="Assumptions"/> and <see cref="Advice"/> are about; null unless the plan answers an
    /// <c>OperatorQuestion</c> (<c>plan --devices</c>) and has runs.
    /// </summary>
    public PlanCandidate? Varied { get; init; }

    /// <summary>The effect of each assumption that the sensitivity analysis changed.</summary>
    public ImmutableArray<AssumptionEffect> Assumptions { get; init; } = [];

    /// <summary>The ways to meet a missed deadline, or the room to grow within a deadline that is met.</summary>
    public PlanAdvice Advice { get; init; } = new();

    /// <summary>The most devices that fit, if that was asked or the deadline is missed; null if none fit.</summary>
    public Capacity? Capacity { get; init; }

    /// <summary>Null if no candidate has a run that worked.</summary>
    public Bottleneck? Bottleneck { get; init; }

    /// <summary>The delay of the verdict if all devices vote; null if that was not timed.</summary>
    public double? SecondsWithAllVoting { get; init; }

    /// <summary>The delay of the smallest of unequal tasks without the others; null if that was not timed.</summary>
    public double? SecondsAlone { get; init; }
}
