using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.Schemes.World.Shards;

namespace TwoLayerChainSim.Model.Schemes.FlChain;

/// <summary>The channels of a task in FLchain: one of all MEC nodes, or one for each shard of the task.</summary>
internal static class ChannelLayout
{
    /// <summary>Returns whether areas divide a task. An asynchronous task has one queue, and so one channel.</summary>
    public static bool HasAreas(WorldOptions world, FlChainMode mode) => mode == FlChainMode.Synchronous
        && world is { Load.Tasks: > 0, Gmuc: { Chains: ChainMembers.Area, Shards: > 1 } };

    /// <summary>Returns whether each task has one channel of all MEC nodes.</summary>
    public static bool IsUndivided(WorldOptions world, FlChainMode mode) =>
        !HasAreas(world, mode) && !HasOwnShard(world);

    /// <summary>Returns the number of validators of the smallest channel.</summary>
    public static int CountMembers(WorldOptions world, FlChainMode mode) =>
        world.Gmuc.CountValidators(IsUndivided(world, mode) ? world.MecNodes : world.ChainSize);

    /// <summary>Refuses a few validators in the asynchronous mode, whose queue all MEC nodes share.</summary>
    public static SettingConflict? FindConflict(EpisodePlan plan) =>
        plan.Schemes.FlChain.Mode == FlChainMode.Asynchronous && plan.World.Gmuc.Validators is not null
            ? new(
                [SharedKeys.Validators, "flchain.mode"], "every site of asynchronous FLchain validates",
                "all, or set flchain.mode=synchronous")
            : null;

    public static ImmutableArray<ShardPart> Create(SimulatedWorld world, FederatedTask task, FlChainOptions options)
    {
        if (!HasAreas(world.Options, options.Mode))
        {
            return HasOwnShard(world.Options)
                ? [new ShardPart(CreateChain(world, task.Cells, options.Consensus, GetName(task)), task.Cells)]
                : [CreateUndivided(world, task, options.Consensus)];
        }

        // Each task has another first leader in an area, so that their proposals leave through different ports.
        return
        [
            .. from area in ShardLayout.ListAreas(world.Options.Shards, world.Options.MecNodes)
               let cells = task.Cells.Intersect(area).ToImmutableArray()
               where !cells.IsEmpty
               let members = cells.Skip(task.Index % cells.Length).Union(cells).Union(area).ToImmutableArray()
               let name = $"{GetName(task)}-shard-{area.Key}"
               select new ShardPart(CreateChain(world, members, options.Consensus, name), cells),
        ];
    }

    /// <summary>Creates the channel of all MEC nodes.</summary>
    public static ShardPart CreateUndivided(SimulatedWorld world, FederatedTask task, string consensus)
    {
        // On shared MEC nodes the task's own come first, so that the tasks have different leaders.
        var count = world.Options.MecNodes;
        var members = world.Shared is null ? [.. Enumerable.Range(0, count)] : task.WithNeighbours(count, count);
        return new ShardPart(CreateChain(world, members, consensus, GetName(task)), task.Cells);
    }

    private static ModelChain CreateChain(
        SimulatedWorld world, ImmutableArray<int> sites, string consensus, string name) =>
        new(world, sites, consensus, name, world.Options.Gmuc.Validators);

    private static bool HasOwnShard(WorldOptions world) => world.Shards > 1
        && world is { Gmuc.Strategy: ShardStrategy.Cooperation } or { Load.Tasks: 0, Gmuc.Chains: ChainMembers.Area };

    private static string GetName(FederatedTask task) => $"flchain-channel-{task.Index}";
}
