namespace TwoLayerChainSim.Model.Schemes.World.Shards;

/// <summary>The sites and the validators of each shard, which the settings alone determine.</summary>
internal static class ShardLayout
{
    /// <summary>Returns the MEC nodes of each area.</summary>
    public static IEnumerable<IGrouping<int, int>> ListAreas(int shards, int mecNodes) =>
        Enumerable.Range(0, mecNodes).GroupBy(node => GetArea(node, shards, mecNodes));

    /// <summary>
    /// Returns a MEC node's area, from 0; there is one area per shard, and their sizes are nearly equal.
    /// </summary>
    public static int GetArea(int mecNode, int shards, int mecNodes) => (int)((long)mecNode * shards / mecNodes);

    /// <summary>Returns each task's cells. Without <c>load.tasks</c>, each shard has a task of its own.</summary>
    public static ImmutableArray<ImmutableArray<int>> ListCellsOfTasks(WorldOptions world)
    {
        if (world.Load.Tasks > 0)
        {
            return world.Load.CellsOfTasks(world.MecNodes);
        }

        var size = world.ShardSize;
        return [.. Enumerable.Range(0, world.Shards)
            .Select(task => Enumerable.Range(task * size, size).ToImmutableArray())];
    }

    /// <summary>Returns the sites of each chain of two-layer or FLchain.</summary>
    public static IEnumerable<ImmutableArray<int>> ListSites(WorldOptions world)
    {
        if (world.HasUndividedChain)
        {
            return [[.. Enumerable.Range(0, world.MecNodes)]];
        }

        if (world.Load.Tasks == 0)
        {
            return ListCellsOfTasks(world);
        }

        return world.Gmuc.Chains == ChainMembers.Area
            ? ListAreas(world.Shards, world.MecNodes).Select(area => area.ToImmutableArray())
            : ListCellsOfTasks(world).Select(cells => AddNeighbours(cells, world.Gmuc.Members, world.MecNodes));
    }

    /// <summary>Returns some sites and, if they are too few, those that follow the last, wrapping around.</summary>
    public static ImmutableArray<int> AddNeighbours(ImmutableArray<int> sites, int least, int mecNodes)
    {
        var following = Enumerable.Range(1, mecNodes).Select(i => (sites[^1] + i) % mecNodes).Except(sites);
        return [.. sites.Concat(following).Take(Math.Max(least, sites.Length))];
    }

    /// <summary>Returns the positions that some sites have among the members of a committee.</summary>
    public static int[] FindReplicas(IReadOnlyList<int> members, int[] sites) =>
        [.. Enumerable.Range(0, members.Count).Where(replica => sites.Contains(members[replica]))];

    /// <summary>Returns V of a shard's N sites, those of rank floor(i N / V), in the given order.</summary>
    /// <remarks>Ranks follow the sites' numbers, so all chains of the same sites have the same validators.</remarks>
    /// <param name="validators">V; null for all.</param>
    public static ImmutableArray<int> SelectValidators(ImmutableArray<int> sites, int? validators)
    {
        if (validators is not { } count || count >= sites.Length)
        {
            return sites;
        }

        var sorted = sites.Sort();
        var selected = Enumerable.Range(0, count).Select(i => sorted[i * sites.Length / count]).ToHashSet();
        return [.. sites.Where(selected.Contains)];
    }

    /// <summary>Returns the validators of each shard, ascending; no shard if all sites validate.</summary>
    public static ImmutableArray<int>[] ListFewValidators(WorldOptions world)
    {
        if (world.Gmuc.Validators is not { } count || ListSites(world).All(sites => sites.Length <= count))
        {
            return [];
        }

        var shards = ListSites(world).Select(sites => SelectValidators(sites, count).Sort());
        return [.. shards.DistinctBy(validators => string.Join(' ', validators))];
    }

    /// <summary>Returns all sites by shard, beginning with a given site and the rest of its shard.</summary>
    /// <remarks>It ignores the design, so that all designs of a study lose the same sites.</remarks>
    public static ImmutableArray<int> OrderSites(WorldOptions world, int first)
    {
        // Options ask for this order before a scenario with more shards than sites is refused.
        var size = Math.Max(1, world.ShardSize);
        int GetShard(int site) => world.Load.Tasks > 0 ? GetArea(site, world.Shards, world.MecNodes) : site / size;
        var sites = Enumerable.Range(first, world.MecNodes).Select(site => site % world.MecNodes);
        return [.. sites.GroupBy(GetShard).SelectMany(shard => shard)];
    }

    /// <summary>Returns all validators by shard, from the shard of a site on; empty if all sites validate.</summary>
    public static ImmutableArray<int> OrderFewValidators(WorldOptions world, int site)
    {
        if (ListFewValidators(world).Length == 0)
        {
            return [];
        }

        var shards = ListSites(world).OrderByDescending(sites => sites.Contains(site));
        return [.. shards.SelectMany(sites => SelectValidators(sites, world.Gmuc.Validators).Sort()).Distinct()];
    }
}
