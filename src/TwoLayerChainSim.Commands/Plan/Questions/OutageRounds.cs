using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;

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

    /// <summary>Names the sites of the question's outage, which is the last fault. Other worlds stay.</summary>
    public static WorldOptions ChooseSites(WorldOptions world, ResolvedScenario scenario, int replication)
    {
        var (faults, count) = (world.Faults.Faults, scenario.Settings.Plan.Outages);
        if (count == 0 || count > world.MecNodes || faults.IsEmpty
            || faults[^1].Kind != MecOutage.Entry || faults[^1].Select.Count != count)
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
}
