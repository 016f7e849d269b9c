namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>A forecast of the work of a <see cref="CapacitySearch"/>, whose runs grow with the capacity.</summary>
internal sealed class CapacityForecast(PlanStudy study, PlanCandidate candidate)
{
    /// <summary>The usual runs near the capacity: to estimate it, and to test two or three numbers.</summary>
    private const int RunsAtCapacity = 250;

    /// <summary>The same if the capacity is only estimated.</summary>
    private const int QuickRunsAtCapacity = 40;

    /// <summary>The usual runs with twice the devices, for the remedies.</summary>
    private const int RunsAtDouble = 50;

    /// <summary>Doubles the devices until a run is late or the runner is cancelled. No run is kept.</summary>
    /// <returns>Null if even the fewest devices are late.</returns>
    public (int Runs, double Seconds)? Predict()
    {
        var levers = new LeverCatalog(study.Scenario);
        PlannedRun Plan(int perSite) => study.PlanVariationRun(candidate, levers.CreateDeviceStep(perSite));
        var limit = CapacitySearch.MaxDevicesPerSite / study.Scenario.Settings.World.Tasks;
        var (onTime, next) = (0, 1);
        try
        {
            while (next <= limit && IsOnTime(Plan(next)))
            {
                (onTime, next) = (next, 2 * next);
            }

            if (onTime == 0)
            {
                return null;
            }

            var runs = study.IsQuick ? QuickRunsAtCapacity : RunsAtCapacity;
            var (near, doubled) = (study.EstimateWork(Plan(onTime)), study.EstimateWork(Plan(Math.Min(next, limit))));
            return (runs + RunsAtDouble, (runs * Math.Sqrt(near * doubled)) + (RunsAtDouble * doubled));
        }
        catch (InputException)
        {
            // A larger size is invalid, so the search ends below it.
            return null;
        }
    }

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
