using TwoLayerChainSim.Commands.Plan.Advice;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>What every run of a plan has besides the deployment of its candidate.</summary>
/// <param name="step">The label of the plan's size in a <see cref="PlanGrowth"/>; null for a single plan.</param>
/// <param name="hasTargets">False for a survey, whose runs are too few for random outages.</param>
internal sealed class RunConditions(string? step, bool hasTargets)
{
    /// <summary>Gives a run the sites down of <c>plan.outages</c>, and the label of the step.</summary>
    public PlannedRun Apply(PlannedRun run, bool omitsOutage = false)
    {
        var (key, scenario) = (run.Key, run.Scenario);
        if (scenario.Settings.Plan.Outages > 0 && !omitsOutage)
        {
            var outage = PlanVariation.Outage(scenario, takesFirstSites: !hasTargets);
            run = run with { Scenario = scenario.Changed(outage.Changes) };
        }

        if (step is null)
        {
            return run;
        }

        SweptValue[] swept = [.. key.Swept, new(PlanGrowth.Column, step)];
        return run with { Key = new RunKey(key.Scenario, key.Scheme, swept, key.Replication, key.Seed) };
    }
}
