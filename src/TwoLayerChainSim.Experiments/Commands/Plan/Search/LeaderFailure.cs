using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Plan.Search;

/// <summary>The outage of a chain's leader, after which the worst connected member may lead.</summary>
/// <param name="Successor">
/// The name of that member. Null if the chain elects none, or if sites have faults, since a named leader always stays.
/// </param>
internal sealed record LeaderFailure(int Site, string? Successor)
{
    /// <summary>Lists one for each chain, if the outage of another member would cost less.</summary>
    public static IEnumerable<LeaderFailure> List(SimulatedWorld world) =>
        from chain in world.MecChains.OfType<ModelChain>()
        where chain.Nodes.Length > 1 && IsLeaderSpecial(world, chain)
        let others = chain.Nodes.Remove(chain.Leader).Select(world.BackboneNode).Order().ToArray()
        let worst = others.MinBy(node => world.Backbone.BroadcastRate(node, others))
        let canName = chain.Leaders.Order == LeaderOrder.Elected
            && world.Options is { HasNetwork: true, MayHaveFaultySites: false }
        select new LeaderFailure(chain.Leader, canName ? world.Topology.Backbone.Names[worst] : null);

    /// <remarks>If only some members vote, the first leader is among them.</remarks>
    private static bool IsLeaderSpecial(SimulatedWorld world, ModelChain chain) =>
        chain.Leaders.Order == LeaderOrder.First || ConsensusCatalog.FindCommittee(chain.Protocol).RanksLeaders
        || (world.Options.HasNetwork && chain.Leaders.Order == LeaderOrder.Elected);
}
