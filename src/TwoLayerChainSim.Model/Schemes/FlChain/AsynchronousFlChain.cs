using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes.FlChain;

/// <summary>
/// FLchain whose blocks do not wait for every device (Wilhelmi, Giupponi and Dini 2022, a-FLchain): updates wait in a
/// queue at the MEC nodes, the chain takes the first ones as soon as a block is full or due, and old ones count less. An episode is
/// a block.
/// </summary>
/// <remarks>
/// A device resumes from the latest model when a block has its update, so that no more updates wait than there are devices. Blocks
/// of all devices are those of the synchronous scheme.
/// </remarks>
internal sealed class AsynchronousFlChain : FlChainChannel
{
    private readonly FlChainOptions _options;
    private readonly BatchQueue<WaitingUpdate> _queue;
    private readonly HashSet<int> _busy = [];
    private ImmutableArray<WaitingUpdate> _block = [];
    private Episode? _present;

    /// <summary>A channel for one task.</summary>
    public AsynchronousFlChain(SimulatedWorld world, FederatedTask task, FlChainOptions options)
        : base(world, task, options.Consensus)
    {
        var full = Rounding.Up(options.BlockShare * world.DevicesOf(task).Length);
        (_options, Transfer, _queue) = (options, options.Transfer, new(world.Simulator, new(Math.Max(1, full), options.BlockTimeout)));
    }

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<LocalUpdate>> Collect(Episode episode, int leader)
    {
        _present = episode;
        foreach (var update in episode.ComputeUpdates(Model, [.. SelectDevices(episode).Where(device => !_busy.Contains(device))]))
        {
            _busy.Add(update.Device);
            _ = World.Simulator.Spawn(() => TrainAndQueue(episode, update, Model.Version));
        }

        _block = await _queue.Take();
        episode.Clock.Close(Stage.Upload);

        // What waits at a MEC node that has failed since then is lost.
        var collected = new List<LocalUpdate>();
        await World.ForEach(
            _block.GroupBy(waiting => waiting.Cell).Where(cell => episode.MecNodesUp.Contains(cell.Key)),
            async cell => collected.AddRange(
                await Forward(episode, cell.Key, [.. cell.Select(waiting => waiting.Update)], leader)));
        var ages = _block.ToDictionary(waiting => waiting.Update.Device, waiting => Model.Version - waiting.Version);
        episode.Counts = episode.Counts with { Staleness = ages.Count > 0 ? ages.Values.Average() : null };
        return
        [
            .. collected.Select(update => update with { Freshness = Math.Pow(1 + ages[update.Device], -_options.StalenessExponent) }),
        ];
    }

    /// <inheritdoc/>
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

    /// <summary>Episodes pass while a device trains; what it does counts in the present one.</summary>
    private async Task TrainAndQueue(Episode begun, LocalUpdate update, int version)
    {
        await begun.Train(update.Device);
        _present!.Clock.Finish(Stage.Train);
        var cell = World.CellOf(update.Device);
        if (!begun.Handovers.Sends(update.Device) || cell == CellularNetwork.Nowhere)
        {
            _busy.Remove(update.Device);
            return;
        }

        await _present.Upload(update.Device, begun.UpdateBits);
        _present.Arrivals.Add(update.Device);
        _present.Clock.Finish(Stage.Upload);
        _queue.Enter(new(update, cell, version));
    }

    /// <summary>An update that no block has yet.</summary>
    /// <param name="Cell">The MEC node that has it.</param>
    /// <param name="Version">Version of the global model from which it was computed.</param>
    private sealed record WaitingUpdate(LocalUpdate Update, int Cell, int Version);
}
