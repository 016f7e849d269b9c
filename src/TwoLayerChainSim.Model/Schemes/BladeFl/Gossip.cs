using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.BladeFl;

/// <summary>The peer-to-peer spreading of model updates among the clients of a BLADE-FL episode.</summary>
/// <remarks>
/// An update is identified by the client that computed it. A client offers each update that it holds to each of its
/// peers: it sends the update, unless the peer has it or is about to receive it. It uploads one message at a time, to
/// the peer with the fewest offers so far. A message travels up to a base station, over the backbone and down to the
/// peer.
/// </remarks>
internal sealed class Gossip(SimulatedWorld world, Episode episode, PeerGraph graph)
{
    private readonly Dictionary<int, Client> _clients =
        graph.Clients.ToDictionary(client => client, client => new Client([.. graph.GetPeers(client)]));

    /// <summary>For each update, the number of clients that do not have it yet.</summary>
    private readonly Dictionary<int, int> _missing = [];
    private bool _isStopped;

    /// <summary>Spreads the update of the client <paramref name="from"/>. Completes when every client has it.</summary>
    public async Task Spread(int from)
    {
        var done = new Completion(world.Simulator);
        _missing[from] = _clients.Count;
        _clients[from].Expected.Add(from);
        Receive(client: from, update: from, done);
        await done;
    }

    /// <summary>
    /// Stops all spreading and aborts the uploads. Downloads that have already been queued still finish.
    /// </summary>
    public void Stop()
    {
        _isStopped = true;
        var clients = _clients.Keys.ToHashSet();
        foreach (var station in _clients.Values.Select(client => client.Station).OfType<int>().Distinct())
        {
            // An upload is counted in full when it starts, so subtract the bits that were never sent.
            episode.Traffic.UplinkBits -= world.Cellular.AbortUploads(station, clients);
        }
    }

    /// <summary>Records that updates have reached every client, each through its base station.</summary>
    public void Reveal(IEnumerable<LocalUpdate> updates) => episode.Exposure?.Reveal(
        updates, [.. _clients.Keys], _clients.Count > 1 ? [.. _clients.Keys.Select(ChooseStation)] : []);

    /// <summary>Gives an update to a client, which then starts to pass it on to its peers.</summary>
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

    /// <summary>Sends until the peers have, or are about to receive, every update that the client holds.</summary>
    private async Task Send(int client)
    {
        var sender = _clients[client];
        // Several updates that arrive at one instant may each spawn this method; only the first call sends.
        if (sender.IsSending)
        {
            return;
        }

        sender.IsSending = true;
        while (!_isStopped && TakeNextMessage(sender) is { } message)
        {
            var (peer, update, done) = message;
            var station = ChooseStation(client);
            sender.Station = station;
            await episode.UploadWhileUp(station, client, () =>
            {
                episode.Traffic.UplinkBits += episode.UpdateBits;
                return world.Cellular.Upload(client, station, episode.UpdateBits);
            });
            if (world.CellOf(peer) == CellularNetwork.Nowhere)
            {
                // The episode has ended meanwhile, and the peer is offline in the next one.
                break;
            }

            var destination = ChooseStation(peer);

            // The message travels on by itself, while the client already uploads the next one.
            _ = world.Simulator.Spawn(async () =>
            {
                // Clients at a site that is down miss the update. Their hops stand for the detours of the others.
                await episode.SendToRunning(station, [destination], episode.UpdateBits);
                if (!_isStopped)
                {
                    var download = new Download([peer], episode.UpdateBits, episode.Number + 1);
                    if (!await episode.DistributeWhileUp(destination, download))
                    {
                        episode.SiteCopies.Unreached.Add(destination);
                    }

                    Receive(peer, update, done);
                }
            });
        }

        sender.IsSending = false;
    }

    /// <summary>Chooses the next peer and the update to send to it; returns null if the peers lack nothing.</summary>
    private (int Peer, int Update, Completion Done)? TakeNextMessage(Client sender)
    {
        var leastOfferedFirst = Enumerable.Range(0, sender.Peers.Length).OrderBy(i => sender.Offered[i]);
        foreach (var i in leastOfferedFirst)
        {
            while (sender.Offered[i] < sender.Held.Count)
            {
                var (update, done) = sender.Held[sender.Offered[i]++];
                var isNewToPeer = _clients[sender.Peers[i]].Expected.Add(update);
                if (isNewToPeer)
                {
                    return (sender.Peers[i], update, done);
                }
            }
        }

        return null;
    }

    /// <summary>
    /// Returns the base station that a client uses. Failed signature checks tell a client that its own MEC node
    /// malfunctions; it then uses the nearest working one in reach, if there is any.
    /// </summary>
    private int ChooseStation(int client)
    {
        var cell = world.CellOf(client);

        return episode.Forwarding[cell].Malfunctions
            ? world.Neighbours(cell).FirstOrDefault(other => !episode.Forwarding[other].Malfunctions, cell)
            : cell;
    }

    private sealed class Client(ImmutableArray<int> peers)
    {
        public ImmutableArray<int> Peers => peers;

        /// <summary>
        /// For each peer, the number of updates at the start of <see cref="Held"/> that it has been offered: they were
        /// sent to it, or skipped because it already expected them.
        /// </summary>
        public int[] Offered { get; } = new int[peers.Length];

        /// <summary>The client's updates in order of arrival, each with the signal that all clients have it.</summary>
        public List<(int Update, Completion Done)> Held { get; } = [];

        /// <summary>The updates that the client has or that are on their way to it.</summary>
        public HashSet<int> Expected { get; } = [];

        /// <summary>The base station of the client's latest upload, which it may have left by now.</summary>
        public int? Station { get; set; }

        public bool IsSending { get; set; }
    }
}
