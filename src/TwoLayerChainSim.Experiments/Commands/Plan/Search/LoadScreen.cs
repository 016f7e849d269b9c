using TwoLayerChainSim.Experiments.Commands.Plan.Advice;
using TwoLayerChainSim.Experiments.Commands.Plan.Questions;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Plan.Search;

/// <summary>The runs with a higher load that precede a plan.</summary>
/// <remarks>Under a slight overload, a queue grows too slowly to show in a short run.</remarks>
internal static class LoadScreen
{
    public const double Factor = 1.25;

    /// <summary>Measures the capacity of the cheapest candidates, and leaves out those that have too little.</summary>
    public static ImmutableArray<PlanCandidate> Apply(PlanStudy study, ImmutableArray<PlanCandidate> candidates)
    {
        if (!study.IsOperatorQuestion || study.Runner.IsDryRun || study.Scenario.Former.PlanTimesOnlyStart)
        {
            return candidates;
        }

        var runs = new VariationRuns(study, new PlanBudget(2 * candidates.Length), onRun: () => { });
        var screened = candidates.ToBuilder();
        foreach (var (index, candidate) in candidates.Index())
        {
            if (candidate is not { Verdict: PlanVerdict.Open, Load: { } load })
            {
                continue;
            }

            // Once a candidate has headroom, the more expensive ones are left to their own runs.
            if (FindOverload(study, runs, candidate, Factor) is not { Transactions: { } higher } run)
            {
                break;
            }

            var overload = higher.Capacity < load.Offered ? run : null;
            if (overload is { UnderstatesCapacity: true })
            {
                overload = FindOverload(study, runs, candidate, factor: 1);
            }

            screened[index] = candidate with { Load = load with { Overload = overload, HigherOverload = higher } };
            if (overload is { Transactions: { } report })
            {
                var (verb, rate) = overload.UnderstatesCapacity
                    ? ("commit", report.Committed)
                    : ("carry at most", report.Capacity);
                screened[index] = screened[index].LeaveOutAsOverloaded(FormattableString.Invariant(
                    $"its chains {verb} {rate:0.#} of {load.Offered:0.#} transactions/s"));
            }
            else if (study.HasTotalLoad && !study.HasTargets)
            {
                break;
            }
        }

        return study.HasTotalLoad ? FindTighterLimit(study, runs, screened.ToImmutable()) : screened.ToImmutable();
    }

    /// <summary>Returns whether the capacity is measured during the question's outages.</summary>
    /// <remarks>With targets, the plan reports the outages after its search instead.</remarks>
    public static bool IncludesOutages(PlanStudy study) =>
        study is { HasTotalLoad: true, HasTargets: false, Scenario.Settings.Plan.Outages: > 0 };

    /// <summary>If all safe candidates are beyond their bound, tests whether it is the strongest one's limit.</summary>
    private static ImmutableArray<PlanCandidate> FindTighterLimit(
        PlanStudy study, VariationRuns runs, ImmutableArray<PlanCandidate> candidates)
    {
        var strongest = candidates.Where(row => row.Load is not null && !row.IsUnsafe).MaxBy(row => row.Load!.Bound);
        if (strongest is not { Load: { IsBeyondBound: true } load }
            || FindOverload(study, runs, strongest, factor: 1)
                is not { Transactions.Bottleneck: not ChainLimit.Checking } overload)
        {
            return candidates;
        }

        var measured = strongest with { Load = load with { Overload = overload } };
        return candidates.SetItem(candidates.IndexOf(strongest), measured);
    }

    /// <summary>Returns a run with a multiple of the load; null unless it overloads the chains.</summary>
    private static PlanSample? FindOverload(
        PlanStudy study, VariationRuns runs, PlanCandidate candidate, double factor)
    {
        var key = study.HasTotalLoad ? Flag.Transactions.Key : Overload.Key;
        var load = NumberText.FormatShortest(factor * study.ScenarioOf(candidate)[key].Value.Number);
        var variation = new PlanVariation("load", "another load", new ScenarioOverride(key, load));
        variation = IncludesOutages(study) ? variation.AddOutage(study.ScenarioOf(candidate)) : variation;
        return runs.Simulate(candidate, [(variation, 0)]).Select(result => PlanSample.FromResult(result))
            .FirstOrDefault(run => run.IsOverloaded);
    }
}
