namespace TwoLayerChainSim.Model.Schemes.BladeFl;

/// <summary>The way of an episode's mined blocks among the clients whose sites run when a block is found.</summary>
internal sealed class BlockSpreading(Episode episode, PeerGraph allPeers, long sizeBits)
{
    private readonly Dictionary<int, IReadOnlyDictionary<int, SimDuration>> _delaysByFinder = [];
    private (PeerGraph Graph, SimTime At)? _running;

    public bool IsConnected(int client) => episode.IsUp(episode.World.CellOf(client));

    /// <summary>Returns true if a block that a client finds now would reach another before any outage.</summary>
    public bool CanPassOn(int finder) => IsConnected(finder) && episode.CanPassOn(
        episode.World.CellOf(finder),
        () => FindRunningPeers().GetPeers(finder).Select(peer => (episode.World.CellOf(peer), GetDelay(finder, peer))));

    /// <summary>Returns the time of a block between two clients. Nobody waits for one that is cut off.</summary>
    public SimDuration GetDelay(int finder, int receiver)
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
