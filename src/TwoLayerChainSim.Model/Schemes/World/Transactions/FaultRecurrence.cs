using TwoLayerChainSim.Model.Consensus;

namespace TwoLayerChainSim.Model.Schemes.World.Transactions;

/// <summary>How often the delays of faulty or distant members recur. A measurement must cover them evenly.</summary>
internal static class FaultRecurrence
{
    /// <summary>The rotations of the leaders that a measurement covers at least.</summary>
    public const int MinRotations = 2;

    /// <summary>Returns true if lost messages or faulty drawn leaders cause timeouts at random.</summary>
    public static bool HasRandomTimeouts(WorldOptions options, SharedNodes nodes) => options.HasRandomLinkFaults
        || (options.MayHaveFaultySites
            && nodes.Chains.Any(chain => ConsensusCatalog.FindCommittee(chain.Protocol).DrawsLeaders));

    /// <summary>Returns the episodes in which each device of a site leads once; 0 unless a fault names some.</summary>
    public static int CountLocalTurns(WorldOptions options) => options.Faults.Faults.Any(
        fault => !fault.Ends && fault.NamesVotingDevices(ChainLayers.Local, options.MostDevicesPerMec))
            ? options.MostDevicesPerMec
            : 0;

    /// <summary>Returns the blocks of one rotation; 0 unless a chain has leaders in turn that may differ.</summary>
    public static int CountTurns(WorldOptions options, ISharedChain chain)
    {
        var mayLeadersDiffer = options.HasNetwork || options.MayHaveFaultySites;
        var order = options.GetLeaderOrder(chain.Protocol);
        var protocol = ConsensusCatalog.FindCommittee(chain.Protocol);
        var rotates = protocol.ChainedBlocks > 0 ? order != LeaderOrder.Elected : order == LeaderOrder.Turns;
        return mayLeadersDiffer && rotates ? protocol.CountLeaders(chain.Nodes.Length) : 0;
    }
}
