using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Results;
using static TwoLayerChainSim.Answers.Formatting.Phrases;

namespace TwoLayerChainSim.Answers.Formatting;

/// <summary>The size of a deployment in words. A number that varies between scenarios is given as a range.</summary>
internal static class SizeText
{
    public static string DescribeSize(this PointResult point) =>
        Describe([.. point.Designs.Select(run => run.Scenario)]);

    /// <summary>Returns the nodes, devices and tasks that take part, such as "3 sites × 10 devices".</summary>
    public static string Describe(params ResolvedScenario[] scenarios)
    {
        var worlds = scenarios.Select(scenario => scenario.Settings.World).ToArray();
        var nodes = Count(worlds.Select(world => world.MecNodes), "site");
        var devices = Count(worlds.Select(world => world.DevicesPerMec), "device");
        var allDevices = Count(worlds.Select(world => world.DeviceCount), "device");
        var tasks = Count(worlds.Select(world => world.Tasks), "task");
        var inShards = DescribeShards(scenarios);
        var inTasks = worlds.Any(world => world.Tasks > 1) ? $" in {tasks}" : inShards;
        if (worlds.Any(world => world.DevicesOfTableSites?.Distinct().Count() > 1))
        {
            return $"{nodes} and {allDevices}{inTasks}";
        }

        if (worlds.Any(world => world.DeviceList is not null))
        {
            return $"{nodes} and {allDevices} ({DescribeListedCells(scenarios)}){inTasks}";
        }

        if (worlds.Any(world => world.Load.Tasks > 1 || (world.Load.Tasks == 1 && world.CellsPerTask < world.MecNodes)))
        {
            var sites = Count(worlds.Select(world => world.CellsPerTask), "site");
            var area = worlds.All(world => world.CellsPerTask == world.MecNodes) ? string.Empty : $" of {sites}";
            return $"{nodes}{inShards} and {allDevices} in {tasks}{area}";
        }

        var size = worlds.Any(world => world.MissingDevices > 0) ? $"{nodes} and {allDevices}" : $"{nodes} × {devices}";
        if (worlds.All(world => world.CellsOfAllTasks == world.MecNodes))
        {
            return $"{size}{inTasks}";
        }

        var usedCells = FormatRange(worlds.Select(world => (double)world.CellsOfAllTasks));
        return $"{usedCells} of {size}{inTasks}";
    }

    private static string DescribeShards(ResolvedScenario[] scenarios)
    {
        var all = scenarios.Select(scenario => scenario.Settings).ToArray();
        if (!all.Any(one => one is { HasAreaShards: true, World: { Shards: > 1, Gmuc.Chains: ChainMembers.Area } }))
        {
            return string.Empty;
        }

        return $" in {Count(all.Select(one => one.World.Shards), "shard")}";
    }

    private static string DescribeListedCells(ResolvedScenario[] scenarios)
    {
        var sizes = scenarios.SelectMany(scenario =>
            DeviceFile.CountDevicesByCell(scenario).DefaultIfEmpty(scenario.Settings.World.DevicesPerMec));
        var range = $"{FormatRange(sizes.Select(size => (double)size))} per site";

        // If each replication draws other sites, the cell sizes vary. They were counted in replication 0 only.
        var varies = scenarios.Any(scenario => DeviceFile.VariesByReplication(scenario.Settings.World));
        return varies ? $"{range} in replication 0" : range;
    }
}
