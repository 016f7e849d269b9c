using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Plan.Search;

/// <summary>The outage of a lasting leader, after which the worst connected member of its chain leads.</summary>
/// <param name="Successor">
/// The name of that member. Null if the chain elects none, or if sites have faults, since a named leader always stays.
/// </param>
internal sealed record LeaderFailure(int Site, string? Successor)
{
    /// <summary>Lists one for each chain, if its members differ and do not lead in turn.</summary>
    public static IEnumerable<LeaderFailure> List(SimulatedWorld world) =>
        from chain in world.MecChains.OfType<ModelChain>()
        where world.Options.HasNetwork && chain.Leaders.Order != LeaderOrder.Turns && chain.Nodes.Length > 1
        let others = chain.Nodes.Remove(chain.Leader).Select(world.BackboneNode).Order().ToArray()
        let worst = others.MinBy(node => world.Backbone.BroadcastRate(node, others))
        let canName = chain.Leaders.Order == LeaderOrder.Elected && !world.Options.MayHaveFaultySites
        select new LeaderFailure(chain.Leader, canName ? world.Topology.Backbone.Names[worst] : null);
}
