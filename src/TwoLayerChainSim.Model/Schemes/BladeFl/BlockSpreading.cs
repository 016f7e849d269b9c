using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;

namespace TwoLayerChainSim.Model.Schemes.BladeFl;

/// <summary>The way of an episode's mined blocks among the clients whose sites run when a block is found.</summary>
internal sealed class BlockSpreading(Episode episode, PeerGraph allPeers, long sizeBits)
{
    private readonly Dictionary<int, IReadOnlyDictionary<int, SimDuration>> _delaysByFinder = [];
    private (PeerGraph Graph, SimTime At)? _running;

    /// <summary>Returns true if a client's site runs, and has lost no update or block of this episode.</summary>
    public bool IsConnected(int client) => episode.HasMissedNothing(episode.World.CellOf(client));

    /// <summary>Returns true if a block that a client finds now would reach another before any outage.</summary>
    public bool CanPassOn(int finder) => IsConnected(finder) && episode.CanPassOn(
        episode.World.CellOf(finder),
        () => FindRunningPeers().GetPeers(finder).Select(peer => (episode.World.CellOf(peer), GetDelay(finder, peer))));

    /// <summary>Returns the time until a block has reached a client, or an outage has ended its way there.</summary>
    public SimDuration Send(int finder, int receiver)
    {
        var (world, delay) = (episode.World, GetDelay(finder, receiver));
        if (!world.Faults.HasTimedOutages)
        {
            return delay;
        }

        IEnumerable<(int, SimDuration)> ListCopies() =>
            FindRunningPeers().Clients.Select(client => (world.CellOf(client), GetDelay(finder, client)));
        var rerouted = SimDuration.Min(delay, FindDelayOverNewPeers(finder, receiver, delay) ?? delay);
        return episode.EndCopyAtOutage(world.CellOf(finder), world.CellOf(receiver), rerouted, ListCopies);
    }

    /// <summary>Returns the time of a block that goes on among the remaining clients once a site has failed.</summary>
    /// <returns>Null if no site fails on its way, or if no remaining client has the block by then.</returns>
    private SimDuration? FindDelayOverNewPeers(int finder, int receiver, SimDuration delay)
    {
        var (world, now) = (episode.World, episode.World.Simulator.Now);
        if (world.Faults.FindNextOutage(episode.Task.Cells, now) is not { } failure || failure - now >= delay)
        {
            return null;
        }

        var remaining = FindRunningPeers().Clients
            .RemoveAll(client => world.Faults.IsDown(world.CellOf(client), episode.Number, failure));
        int[] holders = [.. remaining.Where(client => GetDelay(finder, client) <= failure - now)];
        if (holders.Length == 0 || !remaining.Contains(receiver))
        {
            return null;
        }

        var firstHolder = holders.MinBy(client => GetDelay(finder, client));
        return failure - now + allPeers.RestrictTo(remaining).SampleBlockDelays(firstHolder, sizeBits)[receiver];
    }

    /// <summary>Returns the time of a block between two clients. Nobody waits for one that is cut off.</summary>
    private SimDuration GetDelay(int finder, int receiver)
    {
        if (!IsConnected(finder) || !IsConnected(receiver))
        {
            return SimDuration.Zero;
        }

        var peers = FindRunningPeers();
        if (!_delaysByFinder.TryGetValue(finder, out var delays))
        {
            _delaysByFinder[finder] = delays = peers.SampleBlockDelays(finder, sizeBits);
        }

        return delays[receiver];
    }

    public void CountTraffic(int finder, ImmutableArray<int> receivers)
    {
        var hops = IsConnected(finder) ? FindRunningPeers().ListHops(finder) : [];
        foreach (var (from, to) in hops.IntersectBy(receivers, hop => hop.To))
        {
            episode.Traffic.UplinkBits += sizeBits;
            episode.CountBetweenMecNodes(episode.World.CellOf(from), episode.World.CellOf(to), sizeBits);
            episode.Traffic.DownlinkBits += sizeBits;
        }
    }

    private PeerGraph FindRunningPeers()
    {
        var (graph, now) = (_running?.Graph ?? allPeers, episode.World.Simulator.Now);
        if (episode.World.Faults.HasOutages && _running?.At != now)
        {
            ImmutableArray<int> connected = [.. allPeers.Clients.Where(IsConnected)];
            graph = connected.SequenceEqual(graph.Clients) ? graph : allPeers.RestrictTo(connected);
            _running = (graph, now);

            // A cut link may have changed the routes too.
            _delaysByFinder.Clear();
        }

        return graph;
    }
}
