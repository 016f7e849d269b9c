using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Plan.Results;
using TwoLayerChainSim.Commands.Plan.Search;

namespace TwoLayerChainSim.Commands.Plan.Advice;

/// <summary>
/// The steps that follow the search when a plan answers an <see cref="OperatorQuestion"/>. They change the assumptions.
/// Then they find changes that meet a missed deadline, or the room to grow within a deadline that is met. A step of a
/// plan for growth gets only its verdict.
/// </summary>
/// <param name="onEarlyResult">Gets an estimated capacity, and each verdict before its side results.</param>
internal sealed class OperatorAnalysis(PlanStudy study, VariationRuns runs, Action<PlanResult>? onEarlyResult)
{
    /// <summary>The most estimated seconds of a run that times an alternative to the advice.</summary>
    public const double MaxSideRunSeconds = 60;

    /// <summary>The ratio to the lowest delay up to which a cheaper candidate counts as equally fast.</summary>
    private const double EquallyFastRatio = 1.05;

    /// <summary>The runs per step of the headroom if the deadline is far away.</summary>
    private const int WideMarginRuns = 2;

    private PlanTarget Deadline => study.Deadline;

    /// <summary>Estimates the number of runs of the analysis, given whether the search finds an answer.</summary>
    public static int ExpectRuns(ResolvedScenario scenario, bool hasAnswer)
    {
        var adviceRuns = PlanAdvisor.ExpectRuns(scenario, hasAnswer);
        var hasDeadline = scenario.Settings.Plan.Deadline > SimDuration.Zero;
        return hasDeadline && !scenario.Settings.World.Load.HasUnequalTasks
            ? adviceRuns + PlanSensitivity.ExpectedRuns(scenario)
            : 0;
    }

    /// <summary>Returns the result of a finished search or survey, with the analysis of its question.</summary>
    public PlanResult Analyse(PlanState state)
    {
        if (state.Best is { } best)
        {
            state = state with { Candidates = state.Candidates.Replace(best, RunWithAllSitesUp(best)) };
        }

        var result = PlanResult.Create(study, state);
        PlanCandidate[] ran =
        [
            .. state.Candidates
                .Where(row => row is { Samples.Count: > 0, Verdict: not PlanVerdict.LeftOut, IsOutranked: false }),
        ];
        if (ran.Length == 0)
        {
            return result;
        }

        if (study.Step is not null)
        {
            return result is DeadlineResult step
                ? step with { Analysed = state.Best ?? ChooseAmongFastest(ran) }
                : result;
        }

        return result switch
        {
            ShardResult shards => AnalyseShards(shards),
            LayoutResult layouts => AnalyseLayouts(layouts, ran),
            DeadlineResult deadline => AnalyseDeadline(deadline, ran),
            _ => result,
        };
    }

    /// <summary>Finds the most devices, and the changes that double them; null if none fit.</summary>
    public CapacityResult? FindCapacity(PlanState state)
    {
        var search = new CapacitySearch(study, runs);
        if (search.Estimate(state.Candidates) is not { } estimate)
        {
            return null;
        }

        onEarlyResult?.Invoke(new CapacityResult(state with { Candidates = [search.Deploy(estimate)] }, estimate));
        if (search.Confirm(estimate) is not { } found)
        {
            return null;
        }

        var best = RunWithAllSitesUp(search.Deploy(found));
        if (study.Step is not null)
        {
            return new CapacityResult(state with { Candidates = [best] }, found);
        }

        var capacity = search.AddCurve(found);
        var result = new CapacityResult(state with { Candidates = [best] }, capacity);
        onEarlyResult?.Invoke(result);
        if (study.HasShardList)
        {
            result = result with { Shards = search.Survey(state.Candidates, best) };
        }

        if (study.Survey != SurveyKind.Layouts)
        {
            result = result with { Assumptions = CreateSensitivity(best).Assumptions([best]) };
        }

        if (capacity.Doubled is not { } doubled)
        {
            return result;
        }

        var isCheap = study.CountCheapRuns(best.Work) == SurveyDecision.FirstRuns;
        return result with { Doubling = CreateAdvisor(doubled).FindFirstChanges(capacity.Curve[^1].Samples, isCheap) };
    }

    private ShardResult AnalyseShards(ShardResult result)
    {
        if (result.State.Best is not { } best || study.HasTotalLoad)
        {
            return result;
        }

        return result with { InPublicNetwork = TimePublicNetwork(result.Survey, best) };
    }

    private LayoutResult AnalyseLayouts(LayoutResult result, PlanCandidate[] ran)
    {
        var alone = PlanVariation.KeepSmallestTask(study.Scenario.Settings.World);
        var samples = runs.Collect(ran[0], alone, SurveyDecision.CountFirstRuns(study, ran[0]));
        result = result with { SecondsAlone = samples.Average(run => (double?)run.MeanSeconds) };
        if (!study.HasTargets || !IsClearlyLate(result.State, ran))
        {
            return result;
        }

        var fewer = CreateSearchForFewerDevices();
        return result with { FewerDevices = fewer.Confirm(fewer.Estimate(ran)) };
    }

    private DeadlineResult AnalyseDeadline(DeadlineResult result, PlanCandidate[] ran)
    {
        var chosen = result.State.Best ?? ChooseClosest(ran);
        result = result with { Analysed = result.State.Best ?? RunWithAllSitesUp(chosen) };
        onEarlyResult?.Invoke(result);

        // The estimate precedes the remedies, which can use up the runs.
        var fewer = CreateSearchForFewerDevices();
        var estimate = IsClearlyLate(result.State, ran) && !study.SeeksSites ? fewer.Estimate(ran) : null;

        PlanCandidate[] rivals = study.SeeksSites || study.SeeksBackhaul
            ? [.. result.State.Candidates.Where(row => row.Verdict != PlanVerdict.LeftOut)]
            : ran;
        var advisor = CreateAdvisor(result.Analysed!);

        // With sites down, the assumptions after a miss could take the runs that the remedies need.
        var advice = chosen.HasRandomOutage && result.State.Best is null ? Advise(chosen, advisor) : null;
        var assumptions = CreateSensitivity(chosen, isRough: chosen.Trial?.RestsOnMargin == true).Assumptions(rivals);
        advice ??= Advise(chosen, advisor);
        return result with { Assumptions = assumptions, Advice = advice, FewerDevices = fewer.Confirm(estimate) };
    }

    private PlanCandidate RunWithAllSitesUp(PlanCandidate candidate)
    {
        if (!study.HasOutages)
        {
            return candidate;
        }

        var count = Math.Min(PlanSearch.LikelyRuns, candidate.Samples.Count);
        return candidate with { AllSitesUp = runs.Collect(candidate, PlanVariation.AllSitesUp, count) };
    }

    /// <remarks>If no episode was late, the plan stopped early or misses another target. No remedy helps.</remarks>
    private bool NeedsRemedies(PlanCandidate chosen) =>
        chosen.Verdict != PlanVerdict.Answer && !(study.IsQuick && chosen.LooksGood)
        && chosen.Samples.Any(run => Deadline.Score(run) < 1);

    /// <summary>Returns whether every candidate was refused or looks late, and had a late run.</summary>
    private bool IsClearlyLate(PlanState state, PlanCandidate[] ran)
    {
        var hasAnswer = state.Answer is not null || (study.IsQuick && state.Best is not null);
        return !hasAnswer && !ran.Any(one => one is { Verdict: PlanVerdict.Open, LooksGood: true })
            && ran.All(one => one.Samples.Any(run => PlanTarget.ComputeShareOfLimit(study.Targets, run) > 1));
    }

    private CapacitySearch CreateSearchForFewerDevices() =>
        new(study, runs, most: study.Scenario.Settings.World.DeviceCount - 1);

    private PlanSensitivity CreateSensitivity(PlanCandidate chosen, bool isRough = false) =>
        new(study.ScenarioOf(chosen), Deadline, chosen, runs) { IsRough = isRough };

    private PlanAdvisor CreateAdvisor(PlanCandidate chosen)
    {
        var scenario = study.ScenarioOf(chosen);
        var levers = new LeverCatalog(scenario, UsedLink.List(study, chosen))
        {
            FewerValidators = ValidatorLever.Create(study, chosen),
        };
        return new(scenario, study.Targets, (variation, first) => runs.Enumerate(chosen, variation, first), levers);
    }

    /// <summary>Repeats a finished survey in a public network, with one run per safe candidate.</summary>
    private AssumptionEffect? TimePublicNetwork(SurveyDecision survey, PlanCandidate best)
    {
        if (PlanVariation.OfPublicNetwork(study.Scenario).FirstOrDefault() is not { } network)
        {
            return null;
        }

        var firstRuns = survey.Safe.Select(row => row with { Samples = [.. row.Samples.Take(1)] });
        var before = new SurveyDecision(study, firstRuns);
        var after = new SurveyDecision(
            study, survey.Safe.Select(row => row with { Samples = runs.Approximate(row, network, reference: row) }));
        if (after is not { IsComplete: true, Recommended: not null } || before.Recommended is null)
        {
            return null;
        }

        // The advice of one run is noisy, so it counts only if the network changes it.
        var (index, advice) = (survey.Safe.IndexOf(best), after.Rows.IndexOf(after.Recommended!));
        var choice = advice == before.Rows.IndexOf(before.Recommended!) ? best : survey.Safe[advice];
        var seconds = survey.EstimateDelay(best).Mean * survey.ComputeRatio(after.Rows[index], best);
        return new AssumptionEffect(network, seconds!.Value, choice);
    }

    /// <summary>Returns the candidate whose remedies are sought after a missed deadline.</summary>
    /// <remarks>A few runs can miss the outage of a leader, which is rarest with the most sites.</remarks>
    private PlanCandidate ChooseClosest(PlanCandidate[] candidates)
    {
        var fastest = ChooseAmongFastest(candidates);
        var sites = candidates.Max(candidate => candidate.Sites);
        if (!fastest.HasRandomOutage || fastest.Sites == sites)
        {
            return fastest;
        }

        var largest = ChooseAmongFastest([.. candidates.Where(candidate => candidate.Sites == sites)]);
        return MeasureWithManyOutages(largest) * EquallyFastRatio < MeasureWithManyOutages(fastest) ? largest : fastest;

        double MeasureWithManyOutages(PlanCandidate candidate)
        {
            var samples = runs.Collect(candidate, PlanVariation.Unchanged, OutageRounds.MinRuns);
            return samples.Length < OutageRounds.MinRuns ? double.NaN : Deadline.Measure(samples);
        }
    }

    /// <summary>Returns the cheapest candidate that is about as fast as the fastest one.</summary>
    private PlanCandidate ChooseAmongFastest(PlanCandidate[] candidates)
    {
        double MeasureDelay(PlanCandidate candidate) => Deadline.Measure(candidate.Samples);
        candidates =
            candidates.All(row => row.IsOverloaded) ? candidates : [.. candidates.Where(row => !row.IsOverloaded)];
        var fastest = candidates.MinBy(MeasureDelay)!;
        var similarSeconds = EquallyFastRatio * MeasureDelay(fastest);
        return candidates.FirstOrDefault(candidate => MeasureDelay(candidate) <= similarSeconds, fastest);
    }

    private PlanAdvice Advise(PlanCandidate chosen, PlanAdvisor advisor)
    {
        // No remedy brings a server back.
        if (study.ScenarioOf(chosen).Settings.StopsWithServer && chosen.Status == DesignStatus.Stopped)
        {
            return new PlanAdvice();
        }

        if (chosen.Verdict == PlanVerdict.Answer)
        {
            // Confirming the largest model is a close call, which would take most runs of a plan with a wide margin.
            // The fewest sites leave little room anyway.
            return chosen.Trial!.RestsOnMargin
                ? advisor.FindHeadroom([.. chosen.Samples.Take(WideMarginRuns)], confirmsModel: false)
                : advisor.FindHeadroom(chosen.Samples, confirmsModel: !study.SeeksSites);
        }

        return NeedsRemedies(chosen) ? advisor.AdviseOnMissedDeadline(chosen.Samples) : new PlanAdvice();
    }
}
