using TwoLayerChainSim.Experiments.Commands.Plan.Advice;
using TwoLayerChainSim.Experiments.Commands.Plan.Questions;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;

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

        var runs = new VariationRuns(study, new PlanBudget(candidates.Length), onRun: () => { });
        var screened = candidates.ToBuilder();
        foreach (var (index, candidate) in candidates.Index())
        {
            if (candidate is not { Verdict: PlanVerdict.Open, Load: { } load })
            {
                continue;
            }

            // Once a candidate has headroom, the more expensive ones are left to their own runs.
            if (MeasureCapacity(study, runs, candidate) is not { } capacity)
            {
                break;
            }

            screened[index] = candidate with { Load = load with { Capacity = capacity } };
            if (capacity < load.Offered)
            {
                screened[index] = screened[index].LeaveOutAsOverloaded(FormattableString.Invariant(
                    $"its chains carry at most {capacity:0.#} of {load.Offered:0.#} transactions/s"));
            }
            else if (study.HasTotalLoad && !study.HasTargets)
            {
                break;
            }
        }

        return screened.ToImmutable();
    }

    /// <summary>Returns the capacity that the higher load reveals; null unless it overloads the chains.</summary>
    private static double? MeasureCapacity(PlanStudy study, VariationRuns runs, PlanCandidate candidate)
    {
        var key = study.HasTotalLoad ? Flag.Transactions.Key : Overload.Key;
        var load = NumberText.FormatShortest(Factor * study.ScenarioOf(candidate)[key].Value.Number);
        var variation = new PlanVariation("higher-load", "a higher load", new ScenarioOverride(key, load));
        return runs.Simulate(candidate, [(variation, 0)]).Select(result => PlanSample.FromResult(result))
            .FirstOrDefault(run => run.IsOverloaded)?.Transactions!.Capacity;
    }
}
