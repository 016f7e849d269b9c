using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;
using TwoLayerChainSim.Model.Schemes.World;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>
/// The spreading of one MEC node's updates to all members of a chain, ahead of the block that names them by digest.
/// Each member receives each update once, and no leader has to send the whole block.
/// </summary>
/// <remarks>
/// Updates leave as they arrive; those that arrive during a transfer form the next batch. If most members serve no
/// cell of the task, their network ports are idle. The source then splits a batch among the members, and each passes
/// its piece on to the others (echoes it), so that all ports share the work.
/// </remarks>
/// <param name="source">The MEC node that collects the updates.</param>
/// <param name="members">The MEC nodes of the chain. Those that are down receive nothing.</param>
internal sealed class UpdateBroadcast(Episode episode, int source, IEnumerable<int> members)
{
    /// <summary>
    /// The other running members, starting with the one after the source. Each source thus starts with a different
    /// receiver, which spreads the load.
    /// </summary>
    private readonly int[] _receivers =
    [
        .. members
            .Where(node => node != source && !episode.IsMissedBy(node))
            .OrderBy(node => node < source)
            .ThenBy(node => node),
    ];

    /// <summary>The devices of the updates that wait for the next batch.</summary>
    private readonly List<int> _waitingDevices = [];
    private long _offeredBits;
    private long _waitingBits;
    private int _piecesSent;

    /// <summary>Signals that all offered data have arrived; null while nothing is being sent.</summary>
    private Completion? _idle;

    /// <summary>Starts to spread a device's update.</summary>
    public void OfferUpdate(int device)
    {
        _waitingDevices.Add(device);
        Offer(episode.UpdateBits);
    }

    /// <summary>Spreads the data that have not been offered yet, and waits until every member has everything.</summary>
    /// <param name="totalBits">The size of all updates, including those offered before.</param>
    public async Task Finish(long totalBits)
    {
        Offer(Math.Max(0, totalBits - _offeredBits));
        if (_idle is { } idle)
        {
            await idle;
        }
    }

    private void Offer(long sizeBits)
    {
        _offeredBits += sizeBits;
        _waitingBits += sizeBits;
        if (_idle is null && _waitingBits > 0)
        {
            var idle = _idle = new Completion(episode.World.Simulator);
            _ = episode.World.Simulator.Spawn(() => SendBatches(idle));
        }
    }

    private async Task SendBatches(Completion idle)
    {
        while (_waitingBits > 0)
        {
            var batchBits = _waitingBits;
            int[] devices = [.. _waitingDevices];
            _waitingBits = 0;
            _waitingDevices.Clear();

            // The task's own MEC nodes are busy sending their updates; the remaining receivers are idle. Split the
            // batch only if there are at least as many idle receivers as busy nodes.
            var taskNodes = episode.MecNodesUp.Length;
            var hasIdlePorts = _receivers.Length - taskNodes >= taskNodes;
            await (hasIdlePorts ? Disperse(batchBits) : episode.SendToRunning(source, _receivers, batchBits));
            foreach (var device in devices)
            {
                episode.World.Outages.Updates.Release(device, source, episode.Number);
            }
        }

        _idle = null;
        idle.Complete();
    }

    /// <summary>
    /// Splits a batch into pieces of at least one update, and gives each piece to the next member to echo.
    /// </summary>
    private Task Disperse(long batchBits)
    {
        var pieces = (int)Math.Clamp(batchBits / episode.UpdateBits, 1, _receivers.Length);
        var pieceBits = (batchBits + pieces - 1) / pieces;
        var firstTurn = _piecesSent;
        _piecesSent += pieces;
        return episode.World.ForEach(Enumerable.Range(firstTurn, pieces), turn => Echo(turn, pieceBits));
    }

    /// <summary>
    /// Sends a piece to one member, which passes it to the others. The copies of a malfunctioning member do not match
    /// their digest, so the source then sends the piece itself.
    /// </summary>
    /// <param name="turn">The running number of the piece, which selects the member.</param>
    private async Task Echo(int turn, long pieceBits)
    {
        var index = turn % _receivers.Length;
        int[] others = [.. _receivers[(index + 1)..], .. _receivers[..index]];
        await episode.SendToRunning(source, [_receivers[index]], pieceBits);
        await episode.SendToRunning(_receivers[index], others, pieceBits);
        if (episode.Forwarding[_receivers[index]].Malfunctions || !episode.IsUp(_receivers[index]))
        {
            await episode.World.Simulator.Because(
                EpisodeCauses.NotVerified(_receivers[index]), episode.SendToRunning(source, others, pieceBits));
        }
    }
}
