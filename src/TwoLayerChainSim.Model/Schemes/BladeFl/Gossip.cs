using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.BladeFl;

/// <summary>The peer-to-peer spreading of model updates among the clients of a BLADE-FL episode.</summary>
/// <remarks>
/// An update is identified by the client that computed it. A client offers each update that it holds to each of its
/// peers: it sends the update, unless the peer has it or is about to receive it. It uploads one message at a time, to
/// the peer with the fewest offers so far. A message travels up to a base station, over the backbone and down to the
/// peer. Clients whose site fails during a transfer receive nothing further, and the others choose new peers.
/// </remarks>
internal sealed class Gossip(SimulatedWorld world, Episode episode, PeerGraph graph)
{
    private readonly Dictionary<int, Client> _clients =
        graph.Clients.ToDictionary(client => client, client => new Client([.. graph.GetPeers(client)]));

    private readonly Dictionary<int, Progress> _progressByUpdate = [];

    /// <summary>The clients that still receive and relay updates.</summary>
    private readonly SortedSet<int> _connected = [.. graph.Clients];
    private bool _isStopped;

    /// <summary>Spreads a client's update. Completes when every connected client has it, or it is lost.</summary>
    public async Task Spread(int from)
    {
        var progress = _progressByUpdate[from] = new Progress(world.Simulator) { Missing = _connected.Count };
        _clients[from].Expected.Add(from);
        Receive(client: from, update: from);
        await progress.Done;
    }

    /// <summary>Returns false if an outage has kept a client from receiving all updates.</summary>
    public bool IsConnected(int client) => _connected.Contains(client);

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
    private void Receive(int client, int update)
    {
        _clients[client].Held.Add(update);
        _progressByUpdate[update].Resolve(IsConnected(client) ? 1 : 0);
        StartSending(client);
    }

    private void StartSending(int client)
    {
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
        while (!_isStopped && TakeNextMessage(client) is { } message)
        {
            var (peer, update) = message;
            var station = ChooseStation(client);
            sender.Station = station;
            var isUploaded = await episode.UploadWhileUp(
                station, client, () => episode.UploadTo(station, client, episode.UpdateBits));
            if (world.CellOf(peer) == CellularNetwork.Nowhere)
            {
                // The episode has ended meanwhile, and the peer is offline in the next one.
                break;
            }

            if (!isUploaded)
            {
                HandleFailure(failed: client, peer, update);
                continue;
            }

            // The message travels on by itself, while the client already uploads the next one.
            var destination = ChooseStation(peer);
            _ = world.Simulator.Spawn(() => Forward(client, station, peer, destination, update));
        }

        sender.IsSending = false;
    }

    private async Task Forward(int client, int station, int peer, int destination, int update)
    {
        await episode.SendToRunning(station, [destination], episode.UpdateBits);
        if (_isStopped || _progressByUpdate[update].Done.IsCompleted || !IsConnected(peer))
        {
            return;
        }

        if (!episode.IsUp(station))
        {
            HandleFailure(failed: client, peer, update);
            return;
        }

        var download = new Download([peer], episode.UpdateBits, episode.Number + 1);
        if (episode.SiteCopies.Unreached.Contains(destination)
            || !await episode.DistributeWhileUp(destination, download))
        {
            HandleFailure(failed: peer, peer, update);
            return;
        }

        Receive(peer, update);
    }

    /// <summary>Repeats a message without the clients at the site of its failed sender or receiver.</summary>
    private void HandleFailure(int failed, int peer, int update)
    {
        if (_isStopped || _progressByUpdate[update].Done.IsCompleted)
        {
            return;
        }

        if (failed == update)
        {
            world.Outages.Updates.Lose(update);
        }

        Disconnect(world.CellOf(failed));
        _clients[peer].Expected.Remove(update);
        foreach (var (number, client) in _clients)
        {
            Array.Clear(client.Offered);
            StartSending(number);
        }
    }

    private void Disconnect(int site)
    {
        episode.SiteCopies.Unreached.Add(site);
        int[] leaving = [.. _connected.Where(client => world.CellOf(client) == site)];
        _connected.ExceptWith(leaving);
        foreach (var (update, progress) in _progressByUpdate.Where(entry => !entry.Value.Done.IsCompleted))
        {
            var isLost = world.CellOf(update) == site && episode.HasLost(site, update);
            var lacking = leaving.Count(client => !_clients[client].Held.Contains(update));
            progress.Resolve(isLost ? progress.Missing : lacking);
        }

        if (leaving.Length == 0)
        {
            return;
        }

        // After a short outage, a client that has left can still hand its own update to another.
        var remaining = graph.RestrictTo([.. _connected]);
        foreach (var (number, client) in _clients)
        {
            client.SetPeers([.. IsConnected(number) ? remaining.GetPeers(number) : _connected.Take(1)]);
        }
    }

    /// <summary>Chooses the next peer and the update to send to it; returns null if the peers lack nothing.</summary>
    private (int Peer, int Update)? TakeNextMessage(int client)
    {
        var sender = _clients[client];
        var leastOfferedFirst = Enumerable.Range(0, sender.Peers.Length).OrderBy(i => sender.Offered[i]);
        foreach (var i in leastOfferedFirst)
        {
            while (sender.Offered[i] < sender.Held.Count)
            {
                var update = sender.Held[sender.Offered[i]++];
                var maySend = (update == client || IsConnected(client)) && !_progressByUpdate[update].Done.IsCompleted;
                if (maySend && _clients[sender.Peers[i]].Expected.Add(update))
                {
                    return (sender.Peers[i], update);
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

        bool Works(int other) => !episode.Forwarding[other].Malfunctions && episode.CanSupply(other);
        return episode.Forwarding[cell].Malfunctions ? world.Neighbours(cell).FirstOrDefault(Works, cell) : cell;
    }

    private sealed class Progress(Simulator simulator)
    {
        /// <summary>The connected clients that still wait for an update.</summary>
        public int Missing { get; set; }

        public Completion Done { get; } = new(simulator);

        public void Resolve(int clients)
        {
            Missing -= clients;
            if (Missing == 0 && !Done.IsCompleted)
            {
                Done.Complete();
            }
        }
    }

    private sealed class Client(ImmutableArray<int> peers)
    {
        public ImmutableArray<int> Peers { get; private set; } = peers;

        /// <summary>
        /// For each peer, the number of updates at the start of <see cref="Held"/> that it has been offered: they were
        /// sent to it, or skipped because it already expected them.
        /// </summary>
        public int[] Offered { get; private set; } = new int[peers.Length];

        /// <summary>The client's updates in order of arrival.</summary>
        public List<int> Held { get; } = [];

        /// <summary>The updates that the client has or that are on their way to it.</summary>
        public HashSet<int> Expected { get; } = [];

        /// <summary>The base station of the client's latest upload, which it may have left by now.</summary>
        public int? Station { get; set; }

        public bool IsSending { get; set; }

        public void SetPeers(ImmutableArray<int> chosen) => (Peers, Offered) = (chosen, new int[chosen.Length]);
    }
}
