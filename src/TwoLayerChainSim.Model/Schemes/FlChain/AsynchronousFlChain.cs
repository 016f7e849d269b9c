using TwoLayerChainSim.Engine.Resources;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;
using TwoLayerChainSim.Model.Schemes.Episodes.Privacy;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.FlChain;

/// <summary>
/// Asynchronous FLchain (a-FLchain; Wilhelmi, Giupponi and Dini 2022), whose blocks do not wait for every device.
/// Updates queue at the MEC nodes, and the chain takes the oldest ones as soon as a block is full, its timeout
/// expires or no further update can come. Stale updates get less weight. One episode is one block.
/// </summary>
/// <remarks>
/// A device starts to train again, on the latest model, only once its update is in a block. So each device has at most
/// one update in the queue. If a block holds all devices' updates, the scheme equals the synchronous one.
/// </remarks>
internal sealed class AsynchronousFlChain : FlChainChannel, ITracksExposure
{
    private readonly FlChainOptions _options;
    private readonly int _updatesPerBlock;
    private readonly BatchQueue<WaitingUpdate> _queue;

    /// <summary>The devices that are training or whose update is not yet on the chain.</summary>
    private readonly HashSet<int> _busy = [];

    /// <summary>The updates of the block that is being decided.</summary>
    private ImmutableArray<WaitingUpdate> _block = [];
    private Episode? _currentEpisode;
    private SimTime _lossesCheckedAt;

    /// <summary>Creates the scheme for one task.</summary>
    public AsynchronousFlChain(SimulatedWorld world, FederatedTask task, FlChainOptions options)
        : base(world, task, ChannelLayout.Create(world, task, options))
    {
        _options = options;

        Transfer = options.Transfer;

        _updatesPerBlock = options.CountUpdatesPerBlock(world.Options, world.DevicesOf(task).Length);
        _queue = new BatchQueue<WaitingUpdate>(world.Simulator, new(_updatesPerBlock, options.BlockTimeout));
    }

    /// <summary>
    /// Starts the training of idle devices, waits for a block's worth of updates, and brings them to the leader.
    /// </summary>
    protected override async Task<IReadOnlyList<LocalUpdate>> Collect(Episode episode, int leader)
    {
        _currentEpisode = episode;
        DiscardLostUpdates(episode);
        episode.Counts = episode.Counts with { StillBusy = _busy.Count };
        foreach (var update in await StartIdleDevices(episode))
        {
            _busy.Add(update.Device);
            _ = World.Simulator.Spawn(() => TrainAndQueue(episode, update, Model.Version));
        }

        // Normally, a minimum share of an episode's selected updates must arrive. The value 0 switches that rule off,
        // because a block here takes updates that were started in several episodes.
        episode.Minimum.SelectedUpdates = 0;
        var taken = _queue.Take();
        CloseBlockIfNobodyWorks();
        _block = await taken;

        // Devices that are still training or uploading no longer extend this episode's stages.
        episode.Clock.Close(Stage.Upload);

        var collected = new List<LocalUpdate>();
        await World.ForEach(_block.GroupBy(waiting => waiting.Cell), async group =>
        {
            var held = episode.DropLost(group.Key, [.. group.Select(waiting => waiting.Update)]);
            var forwarded = await ForwardInChannel(episode, group.Key, held, leader);
            collected.AddRange(forwarded.Select(update => update with { QueuedAt = group.Key }));
        });

        // An update's age is the number of model versions that have appeared since its training began.
        var ages = _block.ToDictionary(waiting => waiting.Update.Device, waiting => Model.Version - waiting.Version);
        episode.Counts = episode.Counts with { Staleness = ages.Count > 0 ? ages.Values.Average() : null };

        // Aggregation scales each update by its freshness, (1 + age)^-exponent.
        double GetWeight(LocalUpdate update) => Math.Pow(1 + ages[update.Device], -_options.StalenessExponent);
        return [.. collected.Select(update => update with { Freshness = GetWeight(update) })];
    }

    /// <summary>
    /// Frees the block's devices to train again if the block is on the chain. Otherwise its updates return to the front
    /// of the queue.
    /// </summary>
    protected override void Ended(bool isRecorded)
    {
        if (isRecorded)
        {
            _queue.Leave(_block);
            _busy.ExceptWith(_block.Select(waiting => waiting.Update.Device));
        }
        else
        {
            _queue.Return(_block);
        }
    }

    /// <inheritdoc/>
    private protected override HashSet<int> ListBusyDevices(bool isRecorded) =>
        [.. _busy.Except(isRecorded ? _block.Select(waiting => waiting.Update.Device) : [])];

    /// <summary>A device without the latest model waits for the next one, unless the block needs its update.</summary>
    private async Task<IReadOnlyList<LocalUpdate>> StartIdleDevices(Episode episode)
    {
        int[] idle = [.. SelectDevices(episode).Except(_busy)];
        int[] holders = [.. idle.Where(episode.Copies.Holds)];
        var ready = episode.Sample.Filter(holders).Count(device => World.CellOf(device) != CellularNetwork.Nowhere);
        return _busy.Count + ready < _updatesPerBlock
            ? await episode.FetchAndComputeUpdates(Model, idle)
            : episode.ComputeUpdates(Model, holders);
    }

    /// <summary>Frees the devices whose waiting updates an outage has destroyed. These must not fill a block.</summary>
    private void DiscardLostUpdates(Episode episode)
    {
        _lossesCheckedAt = World.Simulator.Now;
        bool IsLost(WaitingUpdate waiting) =>
            episode.IsMissedBy(waiting.Cell) || episode.HasLost(waiting.Cell, waiting.Update.Device);
        foreach (var lost in World.Faults.HasOutages ? _queue.Discard(IsLost) : [])
        {
            World.Outages.Updates.Lose(lost.Update.Device);
            _busy.Remove(lost.Update.Device);
        }
    }

    private void CloseBlockIfNobodyWorks()
    {
        if (_busy.Count == _queue.Count)
        {
            _queue.Flush();
        }
    }

    /// <summary>
    /// Lets a device train, upload and join the queue. Training may outlast the episode in which it starts, so later
    /// steps are counted in the episode that is current by then.
    /// </summary>
    private async Task TrainAndQueue(Episode startEpisode, LocalUpdate update, int version)
    {
        var startCell = World.CellOf(update.Device);
        await startEpisode.Train(update.Device);
        _currentEpisode!.Clock.Finish(Stage.Train);

        // As in a synchronous episode, a device that has gone offline meanwhile still delivers.
        var cell = World.CellOf(update.Device) == CellularNetwork.Nowhere ? startCell : World.CellOf(update.Device);
        if (!startEpisode.Handovers.Sends(update.Device) || !await Upload(_currentEpisode, update.Device, cell))
        {
            _busy.Remove(update.Device);
            CloseBlockIfNobodyWorks();
            return;
        }

        if (World.Faults.Changes(_lossesCheckedAt, World.Simulator.Now))
        {
            DiscardLostUpdates(_currentEpisode);
        }

        _currentEpisode.Arrivals.Add(update.Device);
        _currentEpisode.Clock.Finish(Stage.Upload);
        _queue.Enter(new WaitingUpdate(update, cell, version));
        CloseBlockIfNobodyWorks();
    }

    /// <returns>False if an outage has destroyed the update.</returns>
    private async Task<bool> Upload(Episode episode, int device, int cell)
    {
        Task Start() => World.CellOf(device) == cell
            ? episode.Upload(device, episode.UpdateBits)
            : episode.UploadTo(cell, device, episode.UpdateBits);
        if (!episode.IsMissedBy(cell) && await episode.UploadWhileUp(cell, device, Start)
            && !_currentEpisode!.IsMissedBy(cell))
        {
            return true;
        }

        // The upload may have outlasted its episode, which then has not aborted it.
        World.Cellular.AbortUploads(cell, new HashSet<int> { device });
        World.Outages.Updates.Lose(device);
        _currentEpisode!.Clock.Finish(Stage.Upload);
        return false;
    }

    /// <summary>An update that is not yet in a block.</summary>
    /// <param name="Cell">The MEC node that holds the update.</param>
    /// <param name="Version">Version of the global model from which it was computed.</param>
    private sealed record WaitingUpdate(LocalUpdate Update, int Cell, int Version);
}
