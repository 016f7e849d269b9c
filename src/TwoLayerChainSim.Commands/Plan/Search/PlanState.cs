namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>A snapshot of the candidates of a plan, whichever question it answers.</summary>
/// <param name="Candidates">The candidates, the cheapest first.</param>
internal sealed record PlanState(ImmutableArray<PlanCandidate> Candidates, int Runs)
{
    /// <summary>The confirmed candidate, or the advice of a survey; null if there is none yet.</summary>
    public PlanCandidate? Answer => Candidates.FirstOrDefault(candidate => candidate.Verdict == PlanVerdict.Answer);

    /// <summary>The undecided candidates.</summary>
    public PlanCandidate[] Open => [.. Candidates.Where(candidate => candidate.Verdict == PlanVerdict.Open)];

    /// <summary>The answer, or else the cheapest open candidate that meets the targets so far; else null.</summary>
    public PlanCandidate? Best =>
        Answer ?? Open.FirstOrDefault(candidate => candidate.LooksGood && !candidate.HasFailed);

    /// <summary>The candidates that cost less than a confirmed answer, and are too close to call.</summary>
    public PlanCandidate[] CloseCalls =>
        Answer is null || IsInterrupted ? [] : [.. Candidates.Where(candidate => candidate.IsCloseCall)];

    /// <summary>True if some candidate was left out because of its risk of capture.</summary>
    public bool HasRiskyCandidate => Candidates.Any(candidate => candidate.Reason == PlanReason.TooRisky);

    /// <summary>The sites at which a <see cref="SiteScan"/> ran out of runs; null if it did not.</summary>
    public int? UntriedSites { get; init; }

    /// <summary>Whether a signal or the time limit ended the plan.</summary>
    public bool IsInterrupted { get; init; }

    /// <summary>Whether the plan has used all of <c>plan.runs</c>.</summary>
    public bool IsOutOfRuns { get; init; }
}
