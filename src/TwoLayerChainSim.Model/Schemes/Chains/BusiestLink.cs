namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>The search for the busiest link or port among those that carry a chain's blocks and relays.</summary>
internal static class BusiestLink
{
    /// <summary>The share of the highest utilisation from which another link binds too.</summary>
    private const double TieShare = 0.9;

    /// <param name="utilisations">Those of all links and ports, in the order of the backbone's sending times.</param>
    /// <returns>The utilisation, and a name if a single link of a user's network stands out.</returns>
    public static (double Utilisation, string? Name) Find(SimulatedWorld world, ModelChain chain, double[] utilisations)
    {
        if (!world.Options.HasNetwork)
        {
            return (utilisations.DefaultIfEmpty().Max(), null);
        }

        var hasRelays = world.Options.Transactions.GetCrossShare(world.Options.Shards) > 0;
        var sources = world.MecChains.OfType<ModelChain>().Where(other => hasRelays && other != chain);
        var ofBlocks = ListSenders(world, ListProposers(chain), chain.Nodes);
        int[] used = [.. ofBlocks.Union(ListSenders(world, sources.SelectMany(ListProposers), ListProposers(chain)))];
        var highest = used.Select(index => utilisations[index]).DefaultIfEmpty().Max();
        var names = used.Where(index => utilisations[index] >= TieShare * highest).Select(world.Backbone.NameLink);
        return (highest, names.Distinct().ToArray() is [var only] ? only : null);
    }

    private static IEnumerable<int> ListSenders(
        SimulatedWorld world, IEnumerable<int> sources, IEnumerable<int> targets) =>
        from source in sources
        from target in targets
        from index in world.Backbone.ListSenders(world.BackboneNode(source), world.BackboneNode(target))
        select index;

    private static IEnumerable<int> ListProposers(ModelChain chain) =>
        chain.Leaders.Order == LeaderOrder.Turns ? chain.Nodes : [chain.Leader];
}
