using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Model.Schemes.World.Transactions;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>The runs with a higher load that precede a plan.</summary>
/// <remarks>Under a slight overload, a queue grows too slowly to show in a short run.</remarks>
internal static class LoadScreen
{
    public const double Factor = 1.25;

    /// <summary>Measures the capacity of the cheapest candidates, and leaves out those that have too little.</summary>
    public static ImmutableArray<PlanCandidate> Apply(PlanStudy study, ImmutableArray<PlanCandidate> candidates)
    {
        if (!study.IsOperatorQuestion || study.Runner.IsDryRun)
        {
            return candidates;
        }

        var runs = CreateRuns(study, candidates);
        var screened = candidates.ToBuilder();
        foreach (var (index, candidate) in candidates.Index())
        {
            if (candidate is not { Verdict: PlanVerdict.Open, Load: not null })
            {
                continue;
            }

            // Once a candidate has headroom, the more expensive ones are left to their own runs.
            screened[index] = Screen(study, runs, candidate);
            var hasHeadroom = screened[index].Load!.HigherOverload is null;
            var isAdvice = screened[index].Verdict == PlanVerdict.Open && study.HasTotalLoad && !study.HasTargets;
            if (hasHeadroom || isAdvice)
            {
                break;
            }
        }

        return ExamineStrongest(study, runs, screened.ToImmutable());
    }

    /// <summary>Measures the capacity of one candidate, and leaves it out if it has too little.</summary>
    public static PlanCandidate Apply(PlanStudy study, PlanCandidate candidate) =>
        candidate.Load is null ? candidate : Screen(study, CreateRuns(study, [candidate]), candidate);

    /// <summary>Returns whether the capacity is measured during the question's outages.</summary>
    public static bool IncludesOutages(PlanStudy study) => study is { HasTotalLoad: true, HasOutages: true };

    private static VariationRuns CreateRuns(PlanStudy study, ImmutableArray<PlanCandidate> candidates)
    {
        var loadsPerCandidate = 2 + (2 * CheaperLoad.MaxAttempts);
        var budget = new PlanBudget(
            loadsPerCandidate * candidates.Sum(candidate => 1 + (candidate.Load?.LeaderFailures.Length ?? 0)));
        return new VariationRuns(study, budget, onRun: () => { });
    }

    private static PlanCandidate Screen(PlanStudy study, VariationRuns runs, PlanCandidate candidate)
    {
        if (FindOverload(study, runs, candidate, Factor) is not { } higher)
        {
            return candidate;
        }

        // Only checking takes the same time at every load.
        var load = candidate.Load!;
        var overload = higher is { Capacity: { } capacity, Bottleneck: null or ChainLimit.Checking }
            ? (capacity < load.Offered ? higher : null)
            : FindOverload(study, runs, candidate, factor: 1);
        candidate = candidate with { Load = load with { Overload = overload, HigherOverload = higher } };
        if (OverloadRate.Find(overload) is not { } rate)
        {
            return candidate;
        }

        var verb = rate.IsCapacity ? "carry at most" : "commit";
        return candidate.LeaveOutAsOverloaded(FormattableString.Invariant(
            $"its chains {verb} {rate.PerSecond:0.#} of {load.Offered:0.#} transactions/s"));
    }

    /// <summary>If no safe candidate carries the load, measures the strongest and what would relieve it.</summary>
    private static ImmutableArray<PlanCandidate> ExamineStrongest(
        PlanStudy study, VariationRuns runs, ImmutableArray<PlanCandidate> candidates)
    {
        PlanCandidate[] safe = [.. candidates.Where(row => row.Load is not null && !row.IsUnsafe)];
        if (safe.Length == 0 || !safe.All(row => row.Load!.IsTooHigh))
        {
            return candidates;
        }

        // Among equal bounds, the most expensive candidate has the fastest links.
        var byBound = Enumerable.Reverse(safe).OrderByDescending(row => row.Load!.Bound);
        var strongest = byBound.MaxBy(row => FindRate(row.Load!))!;
        var load = strongest.Load!;
        foreach (var row in byBound.DistinctBy(row => row.Load!.Bound))
        {
            if (study.HasTotalLoad && row.Load!.Overload is null && row.Load.Bound > FindRate(load))
            {
                var measured = row.Load with { Overload = FindOverload(study, runs, row, factor: 1) };
                (strongest, load) = FindRate(measured) > FindRate(load) ? (row, measured) : (strongest, load);
            }
        }

        if (load.Overload?.Bottleneck is null or ChainLimit.Checking)
        {
            var cheaper = CheaperLoad.Find(
                study.ScenarioOf(strongest).Settings.World, load.Offered, load.Bound,
                change => FindWorstOutcome(study, runs, strongest, change));
            load = load with { Cheaper = cheaper };
        }

        return candidates.SetItem(candidates.IndexOf(strongest), strongest with { Load = load });
    }

    private static double FindRate(CandidateLoad load) => OverloadRate.Find(load.Overload)?.PerSecond ?? 0;

    /// <summary>Returns the outcome of a multiple of the load; null unless it overloads the chains.</summary>
    private static TransactionReport? FindOverload(
        PlanStudy study, VariationRuns runs, PlanCandidate candidate, double factor)
    {
        var key = study.HasTotalLoad ? Flag.Transactions.Key : Overload.Key;
        var load = NumberText.FormatShortest(factor * study.ScenarioOf(candidate)[key].Value.Number);
        var outcome = FindWorstOutcome(study, runs, candidate, new ScenarioOverride(key, load));
        return outcome is { IsOverloaded: true } ? outcome : null;
    }

    /// <summary>Runs a changed candidate with each outage; null if no run has measured its load.</summary>
    private static TransactionReport? FindWorstOutcome(
        PlanStudy study, VariationRuns runs, PlanCandidate candidate, ScenarioOverride change)
    {
        var variation = new PlanVariation("load", "another load", change);
        var variations = IncludesOutages(study) ? ListOutages(study, candidate).Select(variation.Add) : [variation];
        return runs.Simulate(candidate, [.. variations.Select(one => (one, 0))])
            .Select(result => PlanSample.FromResult(result))
            .Where(run => !run.HasStopped).Select(run => run.Transactions).OfType<TransactionReport>()
            .MinBy(report => (!report.IsOverloaded, report.Capacity ?? report.Committed));
    }

    /// <summary>Random outages would rarely hit a lasting leader, or several leaders in a row.</summary>
    private static IEnumerable<PlanVariation> ListOutages(PlanStudy study, PlanCandidate candidate)
    {
        var scenario = study.ScenarioOf(candidate);
        var ofLeaders =
            from failure in candidate.Load!.LeaderFailures
            let sites = string.Join(", ", failure.Sites.Take(scenario.Settings.Plan.Outages))
            let outage = PlanVariation.AddFaults(
                scenario, "leader", "its leader down", [$"{{kind: mec-down, nodes: [{sites}]}}"])
            select failure.Successor is { } name
                ? outage with { Changes = outage.Changes.Add(new(ChainOptions.LeaderKey, name)) }
                : outage;
        return ofLeaders.Prepend(PlanVariation.Outage(scenario));
    }
}
