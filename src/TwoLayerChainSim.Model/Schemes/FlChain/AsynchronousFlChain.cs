using TwoLayerChainSim.Model.Ledger;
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
    private readonly BatchQueue<WaitingUpdate> _queue;

    /// <summary>The devices that are training or whose update is not yet on the chain.</summary>
    private readonly HashSet<int> _busy = [];

    /// <summary>The updates of the block that is being decided.</summary>
    private ImmutableArray<WaitingUpdate> _block = [];
    private Episode? _currentEpisode;

    /// <summary>Creates the scheme for one task.</summary>
    public AsynchronousFlChain(SimulatedWorld world, FederatedTask task, FlChainOptions options)
        : base(world, task, ChannelLayout.Create(world, task, options))
    {
        _options = options;

        Transfer = options.Transfer;

        var updatesPerBlock = options.CountUpdatesPerBlock(world.Options, world.DevicesOf(task).Length);
        _queue = new BatchQueue<WaitingUpdate>(world.Simulator, new(updatesPerBlock, options.BlockTimeout));
    }

    /// <summary>
    /// Starts the training of idle devices, waits for a block's worth of updates, and brings them to the leader.
    /// </summary>
    protected override async Task<IReadOnlyList<LocalUpdate>> Collect(Episode episode, int leader)
    {
        _currentEpisode = episode;
        episode.Participation.StillBusyCount = _busy.Count;

        // A device without the latest model gets the next one, so that no block waits for its download.
        int[] idleDevices = [.. SelectDevices(episode).Except(_busy).Where(episode.Copies.Holds)];
        foreach (var update in episode.ComputeUpdates(Model, idleDevices))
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

        // Updates that wait at a MEC node that has since gone down are lost.
        var collected = new List<LocalUpdate>();
        var groupsAtRunningNodes = _block
            .GroupBy(waiting => waiting.Cell)
            .Where(group => episode.MecNodesUp.Contains(group.Key));
        await World.ForEach(groupsAtRunningNodes, async group =>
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
        await startEpisode.Train(update.Device);
        _currentEpisode!.Clock.Finish(Stage.Train);
        var cell = World.CellOf(update.Device);

        if (!startEpisode.Handovers.Sends(update.Device) || cell == CellularNetwork.Nowhere
            || !await Upload(_currentEpisode, update.Device, cell))
        {
            _busy.Remove(update.Device);
            CloseBlockIfNobodyWorks();
            return;
        }

        _currentEpisode.Arrivals.Add(update.Device);
        _currentEpisode.Clock.Finish(Stage.Upload);
        _queue.Enter(new WaitingUpdate(update, cell, version));
        CloseBlockIfNobodyWorks();
    }

    /// <returns>False if an outage has destroyed the update.</returns>
    private async Task<bool> Upload(Episode episode, int device, int cell)
    {
        if (await episode.UploadWhileUp(cell, device, () => episode.Upload(device, episode.UpdateBits)))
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
