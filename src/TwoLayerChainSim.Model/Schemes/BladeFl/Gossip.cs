namespace TwoLayerChainSim.Model.Schemes.BladeFl;

/// <summary>
/// Updates that spread from peer to peer. A client sends one message after the other, each to the peer that got the fewest of it,
/// and nothing that a peer has or is about to get. A message goes up to a base station, over the backbone and down again.
/// </summary>
internal sealed class Gossip(SimulatedWorld world, Episode episode, PeerGraph graph)
{
    private readonly Dictionary<int, Client> _clients =
        graph.Clients.ToDictionary(client => client, client => new Client([.. graph.PeersOf(client)]));

    private readonly Dictionary<int, int> _missing = [];

    /// <summary>Awaits that all clients have the update of one.</summary>
    public async Task Spread(int from)
    {
        var done = new Completion(world.Simulator);
        _missing[from] = _clients.Count;
        _clients[from].Expected.Add(from);
        Receive(from, from, done);
        await done;
    }

    private void Receive(int client, int update, Completion done)
    {
        _clients[client].Held.Add((update, done));
        if (--_missing[update] == 0)
        {
            done.Complete();
        }

        if (!_clients[client].IsSending)
        {
            world.Simulator.Spawn(() => Send(client));
        }
    }

    /// <summary>Sends until no peer lacks anything that the client has.</summary>
    private async Task Send(int client)
    {
        var sender = _clients[client];
        if (sender.IsSending)
        {
            return;
        }

        sender.IsSending = true;
        while (Next(sender) is var (peer, update, done))
        {
            var station = StationOf(client);
            episode.Traffic.UplinkBits += episode.UpdateBits;
            await world.Cellular.Upload(client, station, episode.UpdateBits);
            var destination = StationOf(peer);
            _ = world.Simulator.Spawn(async () =>
            {
                await episode.SendBetweenMecNodes(station, destination, episode.UpdateBits);
                await episode.Distribute(destination, [peer], episode.UpdateBits);
                Receive(peer, update, done);
            });
        }

        sender.IsSending = false;
    }

    private (int Peer, int Update, Completion Done)? Next(Client sender)
    {
        foreach (var i in Enumerable.Range(0, sender.Peers.Length).OrderBy(i => sender.Offered[i]))
        {
            while (sender.Offered[i] < sender.Held.Count)
            {
                var (update, done) = sender.Held[sender.Offered[i]++];
                if (_clients[sender.Peers[i]].Expected.Add(update))
                {
                    return (sender.Peers[i], update, done);
                }
            }
        }

        return null;
    }

    /// <summary>
    /// The base station that a client uses: its own, or the nearest that works when its own malfunctions, which signatures show.
    /// With no other in reach it keeps its own.
    /// </summary>
    private int StationOf(int client)
    {
        var cell = world.CellOf(client);
        return episode.Forwarding[cell].Malfunctions
            ? world.Neighbours(cell).FirstOrDefault(other => !episode.Forwarding[other].Malfunctions, cell)
            : cell;
    }

    private sealed class Client(ImmutableArray<int> peers)
    {
        public ImmutableArray<int> Peers => peers;

        /// <summary>How many of <see cref="Held"/> each peer was offered.</summary>
        public int[] Offered { get; } = new int[peers.Length];

        /// <summary>Updates that it has, in the order in which they came, each with what waits until all have it.</summary>
        public List<(int Update, Completion Done)> Held { get; } = [];

        /// <summary>Updates that it has or that are on their way to it.</summary>
        public HashSet<int> Expected { get; } = [];

        public bool IsSending { get; set; }
    }
}
