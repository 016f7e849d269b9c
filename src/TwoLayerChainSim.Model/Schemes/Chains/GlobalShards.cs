using TwoLayerChainSim.Model.Schemes.World.Shards;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>A shard of the global chain, and the cells of one task that use this shard.</summary>
internal sealed record ShardPart(ModelChain Chain, ImmutableArray<int> Cells);

/// <summary>The assignment of tasks to the shards of the global chain. Each shard is a chain of its own.</summary>
/// <remarks>
/// By default every task gets its own shard. If tasks share MEC nodes and <c>gmuc.chains</c> is <c>area</c>, every area
/// gets one instead. An area is a range of consecutively numbered MEC nodes. All tasks in an area use its shard.
/// </remarks>
internal sealed class GlobalShards
{
    private readonly SimulatedWorld _world;
    private readonly ShardOptions _options;

    /// <summary>The chain of each area; empty if every task has its own shard.</summary>
    private readonly ImmutableArray<ModelChain> _areaChains = [];

    public GlobalShards(SimulatedWorld world, ShardOptions options)
    {
        _world = world;
        _options = options;

        if (world.Shared is not null && options.Chains == ChainMembers.Area)
        {
            var areas = ShardLayout.ListAreas(options.Shards, world.Options.MecNodes);
            _areaChains = [.. areas.Select(area => CreateChain(area.Key, [.. area]))];
        }
    }

    /// <summary>
    /// Returns the shards of a task, each with the task's cells in it. Call it once per task, as it may create the
    /// task's chain.
    /// </summary>
    public IEnumerable<ShardPart> Assign(FederatedTask task)
    {
        if (!_areaChains.IsEmpty)
        {
            return task.Cells.GroupBy(GetArea).Select(cells => new ShardPart(_areaChains[cells.Key], [.. cells]));
        }

        // The MEC nodes of the task's cells form the committee of its chain. If tasks share MEC nodes, a task may have
        // too few cells. The nodes with the next numbers are then added until there are gmuc.members members.
        var members = _world.Shared is null
            ? task.Cells
            : task.WithNeighbours(_options.Members, _world.Options.MecNodes);
        return [new ShardPart(CreateChain(task.Index, members), task.Cells)];
    }

    /// <summary>Returns the smallest number of cells that a task has in one of its shards.</summary>
    public static int CountFewestCells(WorldOptions world)
    {
        if (world.Load.Tasks == 0 || world.Gmuc.Chains != ChainMembers.Area)
        {
            return world.CellsPerTask;
        }

        return FederatedTask.CellsOfTasks(world)
            .SelectMany(cells => cells.CountBy(cell => ShardLayout.GetArea(cell, world.Shards, world.MecNodes)))
            .Min(area => area.Value);
    }

    private ModelChain CreateChain(int shard, ImmutableArray<int> sites) =>
        new(_world, sites, _options.Consensus, $"gmuc-shard-{shard}", _options.Validators);

    private int GetArea(int mecNode) => ShardLayout.GetArea(mecNode, _options.Shards, _world.Options.MecNodes);
}
