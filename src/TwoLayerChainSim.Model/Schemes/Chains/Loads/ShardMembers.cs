using TwoLayerChainSim.Model.Schemes.World.Shards;

namespace TwoLayerChainSim.Model.Schemes.Chains.Loads;

/// <summary>The sites that form each shard, for answers, files and the map.</summary>
internal static class ShardMembers
{
    /// <summary>Returns the sites of each shard, ascending. Chains with the same members are one shard.</summary>
    /// <remarks>
    /// The shards are the sites of the world's chains of MEC nodes. Without such a chain, they are the groups
    /// into which the scenario divides the sites. A site may be in several shards, or in none.
    /// </remarks>
    public static int[][] List(SimulatedWorld world)
    {
        var groups = world.MecChains.Count > 0
            ? world.MecChains.Select(chain => chain.Sites.AsEnumerable())
            : ListConfigured(world.Options);
        return
        [
            .. groups.Select(members => members.Order().ToArray())
                .DistinctBy(members => string.Join(' ', members))
                .OrderBy(members => members[0]),
        ];
    }

    /// <summary>Returns the numbers of the shards of each site.</summary>
    public static ILookup<int, int> GroupBySite(IEnumerable<int[]> shards) => shards
        .SelectMany((members, shard) => members.Select(site => (Site: site, Shard: shard)))
        .ToLookup(member => member.Site, member => member.Shard);

    private static IEnumerable<IEnumerable<int>> ListConfigured(WorldOptions options)
    {
        if (options.Load.Tasks == 0)
        {
            return FederatedTask.CellsOfTasks(options).Select(cells => cells.AsEnumerable());
        }

        var areas = options.Gmuc.Chains == ChainMembers.Area ? options.Shards : 1;
        return ShardLayout.ListAreas(areas, options.MecNodes);
    }
}
