using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>
/// The steps that follow the search when a plan answers an <see cref="OperatorQuestion"/>. They simulate the failure of
/// sites and change the assumptions. Then they find changes that meet a missed deadline, or the room to grow within a
/// deadline that is met.
/// </summary>
/// <param name="runs">Enumerates the runs of a candidate with a change, from a given replication on.</param>
internal sealed class OperatorAnalysis(
    PlanStudy study, Func<PlanCandidate, PlanVariation, int, IEnumerable<PlanSample>> runs)
{
    /// <summary>The ratio to the lowest delay up to which a cheaper candidate counts as equally fast.</summary>
    private const double SimilarDelayRatio = 1.05;

    /// <summary>The estimated seconds for runs in which all vote: of several together, and of a single one.</summary>
    private const double VotingSeconds = 5, MaxVotingSeconds = 60;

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

        var chosen = state.Best ?? ChooseAmongFastest(ran);

        var sensitivity = new PlanSensitivity(
            study.Scenario, Deadline, chosen, (candidate, variation) => runs(candidate, variation, 0));
        var outage = state.Best is null ? null : sensitivity.Outage();
        var assumptions = sensitivity.Assumptions(ran);
        var advice = Advise(chosen, outage);
        return state with { Varied = chosen, Outage = outage, Assumptions = assumptions, Advice = advice };
    }

    /// <summary>Times the advice with all devices voting, in the replications that it has itself.</summary>
    public PlanState AddAllVoting(PlanState state)
    {
        if (!OperatorQuestion.IsAsked(study.Scenario) || state.Best is not { } best
            || study.Scenario.Former.PlanSkipsAllVoting
            || PlanVariation.FindFewerVoters(study.ScenarioOf(best)) is null
            || study.ScenarioOf(best).With(PlanVariation.AllVoting.Changes).Scenario is not { } changed)
        {
            return state;
        }

        // The messages of a vote grow with the square of the voters.
        var work = WorkEstimate.EstimateRun(changed).Seconds;
        var count = work > MaxVotingSeconds ? 0 : (int)Math.Clamp(VotingSeconds / work, 1, SurveyDecision.FirstRuns);
        var pairs = best.Samples.Take(count).Zip(count == 0 ? [] : runs(best, PlanVariation.AllVoting, 0))
            .Where(pair => !pair.First.Delays.IsEmpty && !pair.Second.Delays.IsEmpty).ToArray();
        var own = study.IsEstimate ? best.Samples.Average(run => run.MeanSeconds) : Deadline.Measure(best.Samples);
        var ratio = pairs.Sum(pair => pair.Second.MeanSeconds) / pairs.Sum(pair => pair.First.MeanSeconds);
        return pairs is [] ? state : state with { SecondsWithAllVoting = own * ratio };
    }

    /// <summary>Adds the advice in a public network to a finished survey, from one run per safe candidate.</summary>
    /// <param name="runEachOnce">Returns changed candidates with their first run.</param>
    public PlanState AddToSurvey(
        PlanState state, Func<ImmutableArray<PlanCandidate>, PlanVariation, IEnumerable<PlanCandidate>> runEachOnce)
    {
        if (state.Best is not { } best || PlanVariation.OfPublicNetwork(study.Scenario).ToArray() is not [var network])
        {
            return state;
        }

        var survey = new SurveyDecision(study, state.Candidates);
        var firstRuns = survey.Safe.Select(row => row with { Samples = [.. row.Samples.Take(1)] });
        var before = new SurveyDecision(study, firstRuns);
        var after = new SurveyDecision(study, runEachOnce(survey.Safe, network));
        if (after.Recommended is null || before.Recommended is null)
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
        var advisor = new PlanAdvisor(
            study.ScenarioOf(chosen),
            study.Targets,
            (variation, firstReplication) => runs(chosen, variation, firstReplication));
        if (outage?.Seconds > Deadline.LimitSeconds)
        {
            return advisor.FindRemedies(outage.Samples);
        }

        if (chosen.Verdict == PlanVerdict.Answer)
        {
            return advisor.FindHeadroom(outage?.Samples ?? chosen.Samples);
        }

        // If no episode was late, the plan stopped early or misses another target. Remedies help with neither.
        // Otherwise the advisor finds the deadline that can be met without a change, and then the remedies.
        var isLikelyAnswer = study.IsQuick && chosen.LooksGood;
        var hasLateEpisodes = chosen.Samples.Any(run => Deadline.Score(run) < 1);
        return hasLateEpisodes && !isLikelyAnswer ? advisor.AdviseOnMissedDeadline(chosen.Samples) : new PlanAdvice();
    }
}
