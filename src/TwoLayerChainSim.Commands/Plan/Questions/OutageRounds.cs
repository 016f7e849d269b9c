using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The choice of the sites that fail in the runs with <c>plan.outages</c>.</summary>
/// <remarks>
/// The sites are random, but none fails twice in a round of consecutive replications. Independent draws would often
/// hit a leader far more or less often than its share, which decides a 95th percentile.
/// </remarks>
internal static class OutageRounds
{
    /// <summary>The fewest runs of an estimate, because only a few random outages hit a leader.</summary>
    public const int MinRuns = 40;

    /// <summary>Returns the runs on which a likely answer rests. With outages, they are whole rounds.</summary>
    public static int CountLikelyRuns(ResolvedScenario scenario)
    {
        if (scenario.Settings.Plan.Outages == 0)
        {
            return PlanSearch.LikelyRuns;
        }

        // In a longer round, one site hardly matters.
        var round = Math.Max(1, CountRuns(scenario));
        return round > MinRuns ? MinRuns : round * Rounding.Up((double)MinRuns / round);
    }

    /// <summary>Returns the runs of a round.</summary>
    private static int CountRuns(ResolvedScenario scenario) =>
        scenario.Settings.World.MecNodes / scenario.Settings.Plan.Outages;

    /// <summary>Returns a run with sites down, or the same run with all sites up if that misses more targets.</summary>
    /// <remarks>An outage that cuts devices off shortens the episodes, and so could hide a missed deadline.</remarks>
    /// <param name="execute">Executes the run; with all sites up if its argument is true.</param>
    public static ReplicationResult ChooseWorse(
        RunFactory factory, ImmutableArray<PlanTarget> targets, Func<bool, ReplicationResult> execute)
    {
        var (down, world) = (execute(false), factory.World);
        if (targets.IsEmpty || !HasOutage(world, factory.Scenario))
        {
            return down;
        }

        var sample = PlanSample.FromResult(down);
        if (sample.HasFailed || sample.Updates >= (double)world.DeviceCount / world.Tasks || Score(down) <= 0)
        {
            return down;
        }

        var up = execute(true);
        if (Score(up) >= Score(down))
        {
            return down;
        }

        // The answer still has to say how many updates the outage costs.
        var updates = new Measurement(Metrics.Aggregated, sample.Updates);
        return up.WithMeasurements([.. up.Measurements.Select(one => one.Metric == updates.Metric ? updates : one)]);

        double Score(ReplicationResult run) => PlanTarget.SumScores(targets, PlanSample.FromResult(run));
    }

    /// <summary>Removes the question's outage from a world that has it.</summary>
    public static WorldOptions RestoreSites(WorldOptions world) =>
        world with { Faults = world.Faults with { Faults = world.Faults.Faults[..^1] } };

    /// <summary>Names the sites of the question's outage, which is the last fault. Other worlds stay.</summary>
    public static WorldOptions ChooseSites(WorldOptions world, ResolvedScenario scenario, int replication)
    {
        var (faults, count) = (world.Faults.Faults, scenario.Settings.Plan.Outages);
        if (!HasOutage(world, scenario))
        {
            return world;
        }

        var (round, turn) = Math.DivRem(replication, CountRuns(scenario));
        int[] sites = [.. Enumerable.Range(0, world.MecNodes)];
        new RandomStreams(scenario.Seed, round).Stream("plan-outages").Shuffle<int>(sites);
        var down = new FaultSelection { Nodes = [.. sites.Skip(turn * count).Take(count).Order()] };
        var named = faults.SetItem(faults.Length - 1, faults[^1] with { Select = down });
        return world with { Faults = world.Faults with { Faults = named } };
    }

    private static bool HasOutage(WorldOptions world, ResolvedScenario scenario)
    {
        var (faults, count) = (world.Faults.Faults, scenario.Settings.Plan.Outages);
        return count > 0 && count <= world.MecNodes && !faults.IsEmpty
            && faults[^1].Kind == MecOutage.Entry && faults[^1].Select.Count == count;
    }
}
