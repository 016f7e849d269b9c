using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Schemes.Chains;

namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>The outage of a chain's leaders, after which the worst connected member may lead.</summary>
/// <param name="Sites">The leader, and those that would take over in each of its turns, in that order.</param>
/// <param name="Successor">
/// The name of that member. Null if the chain elects none, or if sites have faults, since a named leader always stays.
/// </param>
internal sealed record LeaderFailure(ImmutableArray<int> Sites, string? Successor)
{
    /// <summary>Lists one for each kind of chain, if the outage of other members could cost less.</summary>
    public static IEnumerable<LeaderFailure> List(SimulatedWorld world) =>
        from chain in ListDistinctChains(world)
        where chain.Nodes.Length > 1 && IsLeaderSpecial(world, chain)
        let others = chain.Nodes.Remove(chain.Leader).Select(world.BackboneNode).Order().ToArray()
        let quorum = ConsensusCatalog.FindCommittee(chain.Protocol).Quorum(chain.Nodes.Length)
        let worst = LeaderChoice.Rank(world, others, quorum).Last()
        let canName = chain.Leaders.Order == LeaderOrder.Elected
            && world.Options is { HasNetwork: true, MayHaveFaultySites: false }
        select new LeaderFailure(ListLeaders(chain), canName ? world.Topology.Backbone.Names[worst] : null);

    /// <summary>Without a network or faults, chains differ only in their size.</summary>
    private static IEnumerable<ModelChain> ListDistinctChains(SimulatedWorld world)
    {
        var chains = world.MecChains.OfType<ModelChain>();
        return world.Options is { HasNetwork: false, MayHaveFaultySites: false }
            ? chains.DistinctBy(chain => chain.Nodes.Length)
            : chains;
    }

    /// <remarks>The timeout doubles with each dead leader in a row, unless one election passes them for good.</remarks>
    private static ImmutableArray<int> ListLeaders(ModelChain chain) => chain.Leaders.Order switch
    {
        LeaderOrder.Elected => [chain.Leader],
        LeaderOrder.Turns => chain.Nodes,
        _ => [.. chain.Nodes.SkipWhile(site => site != chain.Leader).Union(chain.Nodes)],
    };

    /// <remarks>If only some members vote, the first leader is among them.</remarks>
    private static bool IsLeaderSpecial(SimulatedWorld world, ModelChain chain) =>
        chain.Leaders.Order != LeaderOrder.Elected || world.Options.HasNetwork
        || ConsensusCatalog.FindCommittee(chain.Protocol).RanksLeaders;
}
