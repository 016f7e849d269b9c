using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Questions;

namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>A forecast of the work of a <see cref="CapacitySearch"/>, whose runs grow with the capacity.</summary>
internal sealed class CapacityForecast(PlanStudy study, PlanCandidate candidate)
{
    /// <summary>The usual runs near the capacity: to estimate it, and to test two or three numbers.</summary>
    private const int RunsAtCapacity = 250;

    /// <summary>The same if the capacity is only estimated.</summary>
    private const int QuickRunsAtCapacity = 40;

    /// <summary>The usual runs with twice the devices, for the remedies.</summary>
    private const int RunsAtDouble = 400;

    /// <summary>The same if the remedies are only estimated.</summary>
    private const int QuickRunsAtDouble = 50;

    /// <summary>Doubles the devices until a run is late or the runner is cancelled. No run is kept.</summary>
    /// <returns>Null if even the fewest devices are late.</returns>
    public (int Runs, double Seconds)? Predict()
    {
        var limit = CapacitySearch.CountMost(study.Scenario);
        var cells = study.Scenario.Settings.World.CellsOfAllTasks;
        PlannedRun? near = null;
        var next = Plan(devices: cells);
        for (var devices = 2 * cells; next is not null && IsOnTime(next); devices *= 2)
        {
            near = next;
            next = devices <= limit ? Plan(devices) : null;
        }

        if (near is null)
        {
            return null;
        }

        var runs = study.IsQuick ? QuickRunsAtCapacity : RunsAtCapacity;
        var runsAtDouble = study.IsQuick ? QuickRunsAtDouble : RunsAtDouble;
        var doubled = study.EstimateWork(next ?? near);
        return (runs + runsAtDouble, (runs * Math.Sqrt(study.EstimateWork(near) * doubled)) + (runsAtDouble * doubled));
    }

    /// <summary>Returns null if the size is invalid, so that the search would end below it.</summary>
    private PlannedRun? Plan(int devices) => study.PrepareVariation(candidate, LeverCatalog.CreateDeviceStep(devices));

    private bool IsOnTime(PlannedRun run)
    {
        try
        {
            var result = study.Runner.Simulate(study.Scenario, [run], study.Measure)[0];
            return result.IsFinished
                && PlanTarget.ComputeShareOfLimit(study.Targets, PlanSample.FromResult(result)) <= 1;
        }
        catch (OperationCanceledException)
        {
            return false;
        }
    }
}
