using TwoLayerChainSim.Model.Consensus;

namespace TwoLayerChainSim.Model.Schemes.World.Transactions;

/// <summary>The most transactions per second that checks and block periods allow. It needs no run.</summary>
internal static class CheckingBound
{
    /// <summary>Returns the workers of a node that one chain can keep busy. Each checks a whole block.</summary>
    /// <remarks>A new leader proposes only after it has checked the previous block.</remarks>
    public static int CountUsefulWorkers(WorldOptions world, string protocol)
    {
        var committee = ConsensusCatalog.FindCommittee(protocol);
        var changesLeader = world.GetLeaderOrder(protocol) == LeaderOrder.Turns || committee.ChainedBlocks > 0;
        return changesLeader ? 1 : Math.Min(world.Chain.Workers, world.BlockWindow ?? committee.Window);
    }

    /// <summary>Returns the load that saturates the busiest chain; infinite without checks and pauses.</summary>
    /// <param name="chainsPerNode">The chains that share the workers of a node.</param>
    public static double Compute(WorldOptions world, string protocol, int chains, int chainsPerNode = 1)
    {
        var workers = Math.Min(CountUsefulWorkers(world, protocol), (double)world.Chain.Workers / chainsPerNode);
        var load = world.Transactions;
        var checksPerTransaction = (1 + load.GetCrossShare(chains)) * load.GetPeakWeight(chains);

        // A chain checks nothing while it pauses, and a full block spreads the pause over the most transactions.
        var check = GetSecondsPerCheck(world);
        var pause = world.Chain.BlockPeriod.TotalSeconds / world.MaxTransactionsPerBlock;
        var secondsPerEntry = world.Chain.HasBlockPeriod ? Math.Max(check / workers, check + pause) : check / workers;

        // Rounding keeps floating-point error from putting the bound just above a load that reaches it.
        return Math.Round(chains / (secondsPerEntry * checksPerTransaction), 6);
    }

    public static double GetSecondsPerCheck(WorldOptions world) =>
        world.TimeUnit.TotalSeconds * world.Chain.EntryProcessingUnits;
}
