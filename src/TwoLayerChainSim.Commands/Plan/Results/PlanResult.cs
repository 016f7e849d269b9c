using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Search;

namespace TwoLayerChainSim.Commands.Plan.Results;

/// <summary>What a plan has found. Each question has a subtype, which holds only its own findings.</summary>
internal abstract record PlanResult(PlanState State)
{
    /// <summary>The candidate that the findings are about; null if there is none.</summary>
    public virtual PlanCandidate? Chosen => State.Best;

    /// <summary>The candidate whose bottleneck is sought; null for the fastest.</summary>
    public virtual PlanCandidate? Limited => Chosen;

    /// <summary>Null if no candidate has a run that worked.</summary>
    public Bottleneck? Bottleneck { get; init; }

    /// <summary>Null without a network of links, or without a working advice.</summary>
    public WorstFailures? Failures { get; init; }

    /// <summary>Creates the result of the question that a study asks, before any further analysis.</summary>
    /// <remarks>
    /// Only a search that succeeds makes a <see cref="CapacityResult"/>. Until then, and if no devices fit, the
    /// question is whether the fewest devices meet the deadline.
    /// </remarks>
    public static PlanResult Create(PlanStudy study, PlanState state)
    {
        if (!study.IsOperatorQuestion)
        {
            return new TargetResult(state);
        }

        if (study.Survey == SurveyKind.None)
        {
            return new DeadlineResult(state, Shards: null);
        }

        var survey = new SurveyDecision(study, state.Candidates);
        if (study.Survey == SurveyKind.Layouts)
        {
            return new LayoutResult(state, survey);
        }

        // Without a safe number of shards that carries the load, a deadline cannot be tested.
        return study.HasTargets && !survey.IsNoneSafe && !survey.IsAllOverloaded
            ? new DeadlineResult(state, survey)
            : new ShardResult(state, survey);
    }

    /// <summary>Returns the refused candidate just below the answer, or else the nearest to the targets.</summary>
    public PlanCandidate? FindNearestRefused()
    {
        var answer = State.Answer;
        var cheaper = State.Candidates.TakeWhile(candidate => candidate != answer).Where(row => !row.IsOutranked);
        PlanCandidate[] refused = [.. cheaper.Where(candidate => candidate.Verdict == PlanVerdict.Refused)];
        if (answer is not null)
        {
            return refused.LastOrDefault();
        }

        if (refused.Contains(Chosen))
        {
            return Chosen;
        }

        return refused.MaxBy(candidate => candidate.Trial!.Bets.Min(bet => bet.Mean / bet.RequiredMean));
    }
}

/// <summary>The cheapest candidate that meets the targets of <c>plan.targets</c>.</summary>
internal sealed record TargetResult(PlanState State) : PlanResult(State);
