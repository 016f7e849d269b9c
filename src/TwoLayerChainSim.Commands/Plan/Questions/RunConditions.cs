using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Studies.Grids.Forecasts;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>What every run of a plan has besides the deployment of its candidate.</summary>
/// <param name="step">The label of the plan's size in a <see cref="PlanGrowth"/>; null for a single plan.</param>
/// <param name="hasTargets">False for a survey, whose runs are too few for random outages.</param>
internal sealed class RunConditions(ResolvedScenario question, string? step, bool hasTargets)
{
    /// <summary>The most estimated seconds of a run in which each site leads once.</summary>
    private const double MaxRotationSeconds = 5;

    /// <summary>True if the runs of a survey last until the sites that are down have had their turn to lead.</summary>
    /// <remarks>It is the same for all rows, which must stay comparable. A load lengthens its runs itself.</remarks>
    public bool CoversOutageTurns { get; } =
        !hasTargets && question.Settings is { Plan.Outages: > 0, World.Transactions.Total: 0 }
        && WorkEstimate.EstimateRun(question).Seconds / question.Settings.Episodes * question.Settings.World.MecNodes
            <= MaxRotationSeconds;

    /// <summary>Gives a run the sites down of <c>plan.outages</c>, and the label of the step.</summary>
    public PlannedRun Apply(PlannedRun run, bool omitsOutage = false)
    {
        var (key, scenario) = (run.Key, run.Scenario);
        if (scenario.Settings.Plan.Outages > 0 && !omitsOutage)
        {
            var outage = PlanVariation.Outage(scenario, takesFirstSites: !hasTargets);
            run = run with { Scenario = scenario.Changed(outage.Changes) };
            run = CoversOutageTurns ? LongOperation.Lengthen(run) : run;
        }

        if (step is null)
        {
            return run;
        }

        SweptValue[] swept = [.. key.Swept, new(PlanGrowth.Column, step)];
        return run with { Key = new RunKey(key.Scenario, key.Scheme, swept, key.Replication, key.Seed) };
    }
}
