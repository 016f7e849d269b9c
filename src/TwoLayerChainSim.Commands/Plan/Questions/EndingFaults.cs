using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The test of the targets during faults that end, which a long operation dilutes or leaves out.</summary>
internal static class EndingFaults
{
    /// <summary>Returns whether the usual run of a plan may time such a fault less than the user's episodes.</summary>
    public static bool NeedOwnRun(ResolvedScenario scenario)
    {
        var (world, episodes) = (scenario.Settings.World, scenario.Settings.Episodes);
        var warmUp = world.Load.Tasks > 0 ? episodes - LongOperation.CountTimed(episodes) : 0;
        return world.Transactions.Total == 0 && world.Faults.Faults.Any(fault =>
            fault is { Ends: true, IsNothing: false }
            && (fault.FirstEpisode <= warmUp || LastingFaults.List(scenario).Any()));
    }

    /// <summary>Removes them from a world.</summary>
    public static WorldOptions Remove(WorldOptions world) => world with
    {
        Faults = new(ImmutableArray.CreateRange(world.Faults.Faults, fault => fault.Ends ? fault.TurnOff() : fault)),
    };

    /// <summary>Returns the run of the user's episodes if these faults make it worse than the long one.</summary>
    /// <remarks>A few episodes may also be worse by chance, as with the turn of a dead leader.</remarks>
    /// <param name="execute">Executes the user's episodes; with these faults if its argument is true.</param>
    public static ReplicationResult ChooseWorse(
        ReplicationResult longRun, ImmutableArray<PlanTarget> targets, Func<bool, ReplicationResult> execute)
    {
        var hit = execute(true);
        Func<ReplicationResult, double> rate = Score(hit) == Score(longRun) ? MeasureSpeed : Score;
        var isWorse = rate(hit) < rate(longRun) && rate(hit) < rate(execute(false));
        return isWorse ? AddHits(hit, longRun) : AddHits(longRun, hit);

        double Score(ReplicationResult run) => targets.Sum(target => target.Score(PlanSample.FromResult(run)));

        static double MeasureSpeed(ReplicationResult run) => -run.Delays.DefaultIfEmpty().Max();
    }

    /// <summary>Notes that a fault has been tested if only the other run had it.</summary>
    private static ReplicationResult AddHits(ReplicationResult run, ReplicationResult other) =>
        (run.Activity?.Faults, other.Activity?.Faults) is ({ } own, { } others)
            ? run with
            {
                Activity = run.Activity with
                {
                    Faults = [.. own.Zip(others, (one, two) => one.FirstEpisode > 0 ? one : two)],
                },
            }
            : run;
}
