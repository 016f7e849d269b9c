using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;

namespace TwoLayerChainSim.Commands.Plan.Results;

/// <summary>Whether a deadline is met, and how certain that is.</summary>
internal enum DeadlineOutcome
{
    Met,

    /// <summary>Several runs met the deadline clearly, but too few to confirm it.</summary>
    LikelyMet,

    MetSoFar,

    /// <summary>The best candidate meets the deadline on average, but a long test could not confirm that.</summary>
    TooClose,
    MissedSoFar,

    /// <summary>A quick plan found most episodes of its fastest candidate late.</summary>
    LikelyMissed,

    Missed,
}

/// <summary>The judgement of a <see cref="DeadlineResult"/>.</summary>
internal static class DeadlineDecision
{
    /// <summary>The share of the deadline that must be left over for a likely answer.</summary>
    private const double ClearShare = 0.1;

    /// <summary>The share of episodes in time up to which a quick plan calls the deadline missed.</summary>
    private const double MaxScoreOfMiss = 0.5;

    /// <param name="result">A result that has a chosen candidate.</param>
    public static DeadlineOutcome Judge(PlanStudy study, DeadlineResult result)
    {
        if (result.State.Answer is not null)
        {
            return DeadlineOutcome.Met;
        }

        if (result.State.Best is { } best)
        {
            if (IsClearlyInTime(study, best))
            {
                return DeadlineOutcome.LikelyMet;
            }

            var isClose = best.IsCloseCall && !result.State.IsInterrupted;
            return isClose ? DeadlineOutcome.TooClose : DeadlineOutcome.MetSoFar;
        }

        if (result.State.Open.Length == 0)
        {
            return DeadlineOutcome.Missed;
        }

        var addedRuns = result.Advice.Unchanged;
        var isMostlyLate = addedRuns.Length >= PlanSearch.LikelyRuns
            && result.Chosen!.Samples.Concat(addedRuns).Average(study.Deadline.Score) <= MaxScoreOfMiss;
        return study.IsQuick && isMostlyLate ? DeadlineOutcome.LikelyMissed : DeadlineOutcome.MissedSoFar;
    }

    /// <summary>Returns the candidate that a plan advises; null if none meets the targets, or only may.</summary>
    public static PlanCandidate? FindAdvice(PlanStudy study, PlanResult result) =>
        result is DeadlineResult { Chosen: not null } deadline && Judge(study, deadline) == DeadlineOutcome.TooClose
            ? null
            : result.State.Best;

    /// <summary>Requires time to spare, and at most half of the late episodes that the deadline allows.</summary>
    private static bool IsClearlyInTime(PlanStudy study, PlanCandidate candidate)
    {
        var deadline = study.Deadline;
        return candidate.Samples.Count >= deadline.Least * OutageRounds.CountLikelyRuns(study.ScenarioOf(candidate))
            && deadline.Measure(candidate.Samples) <= (1 - ClearShare) * deadline.LimitSeconds
            && candidate.Samples.Average(deadline.Score) >= (1 + deadline.Least) / 2;
    }
}
