using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>The way of single transactions from their users' sites to the site that proposes them.</summary>
/// <remarks>
/// Steady arrivals at the sites are steady arrivals at a leader too, only later. So a transaction needs no event on its
/// way, and is dated back once its proposer is known. That also holds if leaders change or are drawn at random.
/// In a DAG, a transaction travels in its validator's own block, and is committed with the leader's block that follows.
/// </remarks>
/// <param name="sites">The sites of the chain, including those that do not validate.</param>
internal sealed class TransactionTravel(SimulatedWorld world, ImmutableArray<int> sites)
{
    private readonly Dictionary<int, SimDuration> _timeByProposer = [];
    private ImmutableArray<int> _origins = [];
    private BackboneRoutes? _routes;

    /// <summary>Returns the mean time to a proposer from the running sites, which share the users equally.</summary>
    public SimDuration GetMeanTime(int proposer, Episode episode)
    {
        var origins = world.Faults.HasOutages ? sites.RemoveAll(site => !episode.IsUp(site)) : sites;
        var hasSameOrigins = origins == _origins || origins.SequenceEqual(_origins);
        if (!hasSameOrigins || world.Backbone.Routes != _routes)
        {
            (_origins, _routes) = (origins, world.Backbone.Routes);
            _timeByProposer.Clear();
        }

        if (!_timeByProposer.TryGetValue(proposer, out var time))
        {
            _timeByProposer[proposer] = time = ComputeMeanTime(proposer);
        }

        return time;
    }

    private SimDuration ComputeMeanTime(int proposer)
    {
        var (receiver, sizeBits) = (world.BackboneNode(proposer), world.Options.Transactions.SizeBits);
        var seconds = _origins.Select(
            site => world.Backbone.ComputeMeanSeconds(world.BackboneNode(site), receiver, sizeBits));
        return SimDuration.FromSeconds(seconds.DefaultIfEmpty().Average());
    }
}
