using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>
/// The steps that follow the search when a plan answers an <see cref="OperatorQuestion"/>. They simulate the failure of
/// sites and change the assumptions. Then they find changes that meet a missed deadline, or the room to grow within a
/// deadline that is met.
/// </summary>
internal sealed class OperatorAnalysis(PlanStudy study, VariationRuns runs)
{
    /// <summary>The most estimated seconds of a run that times an alternative to the advice.</summary>
    public const double MaxSideRunSeconds = 60;

    /// <summary>The ratio to the lowest delay up to which a cheaper candidate counts as equally fast.</summary>
    private const double SimilarDelayRatio = 1.05;

    /// <summary>The estimated seconds for the runs in which all vote, unless a single one takes longer.</summary>
    private const double VotingSeconds = 5;

    /// <summary>The runs per step of the headroom if the deadline is far away.</summary>
    private const int WideMarginRuns = 2;

    /// <summary>The first target of an operator's question is its deadline.</summary>
    private PlanTarget Deadline => study.Targets[0];

    /// <summary>Estimates the number of runs of the analysis, given whether the search finds an answer.</summary>
    public static int ExpectRuns(ResolvedScenario scenario, bool hasAnswer)
    {
        var adviceRuns = PlanAdvisor.ExpectRuns(scenario, hasAnswer);
        var hasDeadline = scenario.Settings.Plan.Deadline > SimDuration.Zero;
        return hasDeadline && !scenario.Settings.World.Load.HasUnequalTasks
            ? adviceRuns + PlanSensitivity.ExpectedRuns(scenario)
            : 0;
    }

    /// <summary>Adds the analysis to the result of the search. Other kinds of plan stay unchanged.</summary>
    public PlanState AddTo(PlanState state)
    {
        PlanCandidate[] ran =
            [.. state.Candidates.Where(one => one is { Samples.Count: > 0, Verdict: not PlanVerdict.LeftOut })];
        if (!OperatorQuestion.IsAsked(study.Scenario) || ran.Length == 0)
        {
            return state;
        }

        state = study.Survey == SurveyKind.Layouts ? AddSmallestAlone(state, ran[0]) : AddAllVoting(state);
        if (study.IsEstimate)
        {
            return study.Survey == SurveyKind.Layouts ? state : AddPublicNetwork(state);
        }

        // The estimate precedes the remedies, which can use up the runs.
        var fewer = new CapacitySearch(study, runs, study.Scenario.Settings.World.DevicesPerMec - 1);
        var isLate = ran.All(one => one.Samples.Any(run => PlanTarget.ComputeShareOfLimit(study.Targets, run) > 1));
        var isMet = state.Best is { } best && (study.IsQuick || best.Verdict == PlanVerdict.Answer);
        var estimate = isLate && !isMet ? fewer.Estimate(ran) : null;
        state = study.Survey == SurveyKind.Layouts ? state : AddAdvice(state, ran);
        return state with { Capacity = fewer.Confirm(estimate) };
    }

    /// <summary>Finds the most devices, and the changes that double them; null if none fit.</summary>
    /// <param name="onEstimate">Called before the number is confirmed.</param>
    public PlanState? FindCapacity(PlanState state, Action<PlanState>? onEstimate)
    {
        var search = new CapacitySearch(study, runs);
        if (search.Estimate(state.Candidates) is not { } estimate)
        {
            return null;
        }

        onEstimate?.Invoke(state with { Candidates = [search.Deploy(estimate)], Capacity = estimate });
        if (search.Confirm(estimate) is not { } found)
        {
            return null;
        }

        var (best, capacity) = (search.Deploy(found), search.AddCurve(found));
        state = state with { Candidates = [best], Capacity = capacity };
        if (study.Survey != SurveyKind.Layouts)
        {
            state = AddAllVoting(state) with { Assumptions = CreateSensitivity(best).Assumptions([best]) };
        }

        var isCheap = study.CountCheapRuns(best.Work) == SurveyDecision.FirstRuns;
        return capacity.Doubled is { } doubled
            ? state with { Advice = CreateAdvisor(doubled).FindFirstChanges(capacity.Curve[^1].Samples, isCheap) }
            : state;
    }

    private PlanState AddAdvice(PlanState state, PlanCandidate[] ran)
    {
        var chosen = state.Best ?? ChooseAmongFastest(ran);
        var outage = state.Best is null ? null : CreateSensitivity(chosen).Outage();
        var assumptions = CreateSensitivity(chosen, isRough: chosen.Trial?.RestsOnMargin == true).Assumptions(ran);
        var advice = Advise(chosen, outage);
        return state with { Varied = chosen, Outage = outage, Assumptions = assumptions, Advice = advice };
    }

    private PlanSensitivity CreateSensitivity(PlanCandidate chosen, bool isRough = false) => new(
        study.Scenario, Deadline, chosen,
        (one, variation) => isRough ? runs.Approximate(one, variation, chosen) : runs.Enumerate(one, variation));

    private PlanAdvisor CreateAdvisor(PlanCandidate chosen) =>
        new(study.ScenarioOf(chosen), study.Targets, (variation, first) => runs.Enumerate(chosen, variation, first));

    private PlanState AddSmallestAlone(PlanState state, PlanCandidate first)
    {
        var alone = PlanVariation.KeepSmallestTask(study.Scenario.Settings.World);
        var samples = runs.Collect(first, alone, SurveyDecision.CountFirstRuns(study, first));
        return state with { SecondsAlone = samples.Average(run => (double?)run.MeanSeconds) };
    }

    /// <summary>Times the advice with all devices voting, in the replications that it has itself.</summary>
    private PlanState AddAllVoting(PlanState state)
    {
        if (state.Best is not { } best || study.Scenario.Former.PlanSkipsAllVoting
            || PlanVariation.FindFewerVoters(study.ScenarioOf(best)) is null
            || study.ScenarioOf(best).With(PlanVariation.AllVoting.Changes).Scenario is not { } changed)
        {
            return state;
        }

        // The messages of a vote grow with the square of the voters.
        var work = WorkEstimate.EstimateRun(changed).Seconds;
        var count = work > MaxSideRunSeconds ? 0 : (int)Math.Clamp(VotingSeconds / work, 1, SurveyDecision.FirstRuns);
        var pairs = best.Samples.Take(count).Zip(count == 0 ? [] : runs.Enumerate(best, PlanVariation.AllVoting))
            .Where(pair => !pair.First.Delays.IsEmpty && !pair.Second.Delays.IsEmpty).ToArray();
        var own = study.IsEstimate ? best.MeanSeconds : Deadline.Measure(best.Samples);
        var ratio = pairs.Sum(pair => pair.Second.MeanSeconds) / pairs.Sum(pair => pair.First.MeanSeconds);
        return pairs is [] ? state : state with { SecondsWithAllVoting = own * ratio };
    }

    /// <summary>Adds the advice in a public network to a finished survey, from one run per safe candidate.</summary>
    private PlanState AddPublicNetwork(PlanState state)
    {
        if (state.Best is not { } best || PlanVariation.OfPublicNetwork(study.Scenario).ToArray() is not [var network])
        {
            return state;
        }

        var survey = new SurveyDecision(study, state.Candidates);
        var firstRuns = survey.Safe.Select(row => row with { Samples = [.. row.Samples.Take(1)] });
        var before = new SurveyDecision(study, firstRuns);
        var after = new SurveyDecision(
            study, survey.Safe.Select(row => row with { Samples = runs.Approximate(row, network, reference: row) }));
        if (after is not { IsComplete: true, Recommended: not null } || before.Recommended is null)
        {
            return state;
        }

        // The advice of one run is noisy, so it counts only if the network changes it.
        var (index, advice) = (survey.Safe.IndexOf(best), after.Rows.IndexOf(after.Recommended!));
        var choice = advice == before.Rows.IndexOf(before.Recommended!) ? best : survey.Safe[advice];
        var seconds = survey.EstimateDelay(best).Mean * survey.ComputeRatio(after.Rows[index], best);
        return state with { Assumptions = [new(network, seconds!.Value, choice)] };
    }

    /// <summary>Returns the cheapest candidate that is about as fast as the fastest one.</summary>
    private PlanCandidate ChooseAmongFastest(PlanCandidate[] candidates)
    {
        double MeasureDelay(PlanCandidate candidate) => Deadline.Measure(candidate.Samples);
        var fastest = candidates.MinBy(MeasureDelay)!;
        var similarSeconds = SimilarDelayRatio * MeasureDelay(fastest);
        return candidates.FirstOrDefault(candidate => MeasureDelay(candidate) <= similarSeconds, fastest);
    }

    private PlanAdvice Advise(PlanCandidate chosen, OutageEffect? outage)
    {
        var advisor = CreateAdvisor(chosen);
        if (outage?.Seconds > Deadline.LimitSeconds)
        {
            return advisor.FindRemedies(outage.Samples);
        }

        if (chosen.Verdict == PlanVerdict.Answer)
        {
            // Confirming the largest model is a close call, which would take most runs of a plan with a wide margin.
            return outage is null && chosen.Trial!.RestsOnMargin
                ? advisor.FindHeadroom([.. chosen.Samples.Take(WideMarginRuns)], confirmsModel: false)
                : advisor.FindHeadroom(outage?.Samples ?? chosen.Samples, confirmsModel: true);
        }

        // If no episode was late, the plan stopped early or misses another target. Remedies help with neither.
        // Otherwise the advisor finds the deadline that can be met without a change, and then the remedies.
        var isLikelyAnswer = study.IsQuick && chosen.LooksGood;
        var hasLateEpisodes = chosen.Samples.Any(run => Deadline.Score(run) < 1);
        return hasLateEpisodes && !isLikelyAnswer ? advisor.AdviseOnMissedDeadline(chosen.Samples) : new PlanAdvice();
    }
}
