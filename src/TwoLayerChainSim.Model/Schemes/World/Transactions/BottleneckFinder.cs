using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.World.Transactions;

/// <summary>The search for the resource on which an overloaded chain has spent most of its time.</summary>
internal static class BottleneckFinder
{
    /// <summary>The utilisation from which a resource limits overlapping blocks, and not their window.</summary>
    public const double BindingUtilisation = 0.7;

    private const double FullUtilisation = 0.98;

    /// <summary>The share of a chain's time in disturbed votes from which these explain its waits.</summary>
    private const double MinDisturbedShare = 0.25;

    /// <param name="linkUtilisation">That of its busiest link or port, with the traffic of the episodes.</param>
    public static ChainLimit Find(WorldOptions world, ISharedChain chain, ChainPeriod period, double linkUtilisation)
    {
        var protocol = ConsensusCatalog.FindCommittee(chain.Protocol);
        var window = protocol.ChainedBlocks > 0 ? 1 : world.BlockWindow ?? protocol.Window;
        var checking = period.Rate * CheckingBound.GetSecondsPerCheck(world)
            / CheckingBound.CountUsefulWorkers(world, chain.Protocol);
        if (checking >= FullUtilisation)
        {
            // The link before the checks may be full too, but a faster one would change nothing.
            return ChainLimit.Checking;
        }

        if (period.Rate == 0 || (period.HasFailedLeaders && checking < BindingUtilisation))
        {
            return ChainLimit.FailedLeaders;
        }

        // Leaders in turn each use their own links, so no single link shows how long the chain waits for them.
        var members = chain.Nodes.Length;
        var senders = world.Backbone.Port == PortSharing.Shared ? Math.Min(window, members) : 1;
        var sending = period.SendingShare;
        var link = Math.Max(linkUtilisation, Math.Min(sending, members * linkUtilisation) / senders);
        var overhead = (period.End.OverheadSeconds - period.Start.OverheadSeconds) / period.Seconds;
        var hasMostlyHeaders = (double)period.Blocks * world.Chain.BlockHeaderBits
            > (double)period.Entries.Committed * world.Transactions.SizeBits;
        var isSequential = window == 1 || world.GetLeaderOrder(chain.Protocol) == LeaderOrder.Turns;
        var isLimitedByWindow = world.Backbone.TcpWindowBits > 0 && sending > link && link < BindingUtilisation;

        // A queue that overflows and then empties has waited for the models on the links.
        var hasWaitedForLinks = !period.IsSaturated && !isLimitedByWindow;
        var waiting = hasWaitedForLinks ? ChainLimit.LeadersLink : ChainLimit.RoundTrips;
        if (period.DisturbedShare > MinDisturbedShare)
        {
            waiting = ChainLimit.DisturbedVotes;
        }

        var pauses = period.Blocks * world.Chain.BlockPeriod.TotalSeconds / period.Seconds;
        (ChainLimit Limit, double Share)[] shares =
        [
            (ChainLimit.Checking, checking),
            (hasMostlyHeaders && period.IsSaturated ? ChainLimit.BlockSize : ChainLimit.LeadersLink, link),
            (ChainLimit.BlockSize, overhead),
            (ChainLimit.BlockPeriod, period.IsSaturated ? pauses : 0),
            (waiting, isSequential ? 1 - checking - link - overhead - pauses : BindingUtilisation),
        ];
        return shares.MaxBy(one => one.Share).Limit;
    }
}
