namespace TwoLayerChainSim.Model.Schemes.BladeFl;

/// <summary>The random, connected graph of peers among the clients of a BLADE-FL episode.</summary>
internal sealed class PeerGraph
{
    private readonly SimulatedWorld _world;
    private readonly int _episode;
    private readonly int _maxPeers;
    private readonly Dictionary<int, SortedSet<int>> _peers;

    /// <summary>Builds the graph as a union of rings, each through all clients in a new random order.</summary>
    /// <param name="clients">The clients' device numbers, ascending.</param>
    /// <param name="peers">
    /// Maximum number of peers per client, at least 2. A ring gives each client two peers; for an odd number, the last
    /// ring has only every second link.
    /// </param>
    public PeerGraph(SimulatedWorld world, int episode, ImmutableArray<int> clients, int peers)
    {
        _world = world;
        _episode = episode;
        _maxPeers = peers;
        Clients = clients;
        _peers = clients.ToDictionary(client => client, _ => new SortedSet<int>());

        // The first client's id is part of the stream's name, so that tasks with other devices get other graphs.
        var stream = world.Streams.Stream("peers", GetStableId(clients.FirstOrDefault()), episode);
        int[] ring = [.. clients];
        for (var peersSoFar = 0; peersSoFar < peers; peersSoFar += 2)
        {
            stream.Shuffle<int>(ring);
            var isFullRing = peersSoFar + 2 <= peers;
            var step = isFullRing ? 1 : 2; // Half a ring links the clients in pairs, which gives each one peer.
            for (var i = 0; i + step <= ring.Length; i += step)
            {
                var next = ring[(i + 1) % ring.Length];
                _peers[ring[i]].Add(next);
                _peers[next].Add(ring[i]);
            }
        }
    }

    /// <summary>The clients' device numbers, ascending.</summary>
    public ImmutableArray<int> Clients { get; }

    /// <summary>Builds a new graph among the clients that remain.</summary>
    public PeerGraph RestrictTo(ImmutableArray<int> clients) => new(_world, _episode, clients, _maxPeers);

    /// <summary>Returns a client's peers, ascending.</summary>
    public IReadOnlyCollection<int> GetPeers(int client) => _peers[client];

    /// <summary>
    /// Draws the time that a block takes from its miner to each client, along paths with the fewest hops. A hop costs
    /// the backbone delay plus the airtime of upload and download. The airtime follows from estimated
    /// rates.
    /// </summary>
    /// <param name="finder">The client that mined the block.</param>
    public IReadOnlyDictionary<int, SimDuration> SampleBlockDelays(int finder, long sizeBits)
    {
        var times = new Dictionary<int, SimDuration> { [finder] = SimDuration.Zero };
        var cellular = _world.Cellular;
        var stream = _world.Streams.Stream("block-to-peers", GetStableId(finder), _episode);
        foreach (var (from, to) in ListHops(finder))
        {
            var airtime = SimDuration.FromSeconds(
                (sizeBits / cellular.EstimateUplinkRate(from)) + (sizeBits / cellular.EstimateDownlinkRate(to)));
            times[to] = times[from] + airtime
                + _world.Backbone.SampleTime(GetBackboneNode(from), GetBackboneNode(to), sizeBits, stream);
        }

        return times;
    }

    /// <summary>Lists the hop by which a block reaches each other client, nearest to its miner first.</summary>
    public IEnumerable<(int From, int To)> ListHops(int finder)
    {
        HashSet<int> reached = [finder];
        var holders = new Queue<int>([finder]);
        while (holders.TryDequeue(out var from))
        {
            foreach (var to in _peers[from].Where(reached.Add))
            {
                yield return (from, to);
                holders.Enqueue(to);
            }
        }
    }

    private int GetBackboneNode(int client) => _world.BackboneNode(_world.CellOf(client));

    /// <summary>Returns the number that names a device's random streams.</summary>
    private long GetStableId(int device) => _world.Topology.Devices[device].StableId;
}
