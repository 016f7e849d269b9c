using TwoLayerChainSim.Model.Consensus;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>The choice of a leader that stays in office. Members are given by their backbone nodes.</summary>
internal static class LeaderChoice
{
    /// <summary>Returns the replica index of the named leader, the best connected member or else the first.</summary>
    public static int ChooseFirst(SimulatedWorld world, ImmutableArray<int> members, int quorum)
    {
        if (world.Options.Chain.LeaderNode is { } named && world.Topology.Backbone.Names.Find(named) is { } leader)
        {
            return Math.Max(0, members.IndexOf(leader));
        }

        return world.Options is { HasNetwork: true, Chain.Leader: LeaderOrder.Auto or LeaderOrder.ByProtocol }
            ? members.IndexOf(Rank(world, members, quorum).First())
            : 0;
    }

    /// <summary>Orders members by the time that they need to send a full block and to hear from a quorum.</summary>
    /// <remarks>The result must not depend on the order of the members, which plan changes.</remarks>
    public static IEnumerable<int> Rank(SimulatedWorld world, IReadOnlyList<int> members, int quorum) =>
        from node in members
        let sending = world.Options.Gmuc.BlockLimitBits / world.Backbone.BroadcastRate(node, members)
        orderby sending + world.Backbone.ListRoundTrips(node, members).Order().Take(quorum).Last(), node
        select node;
}
