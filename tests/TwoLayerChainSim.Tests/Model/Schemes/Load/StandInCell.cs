using System.Collections.Immutable;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Tests.Model.Schemes.Load;

/// <summary>
/// The local phase of the load model: a constant time, then an upload on the uplink of the cell, which all tasks there
/// share equally. The first episode begins at a random time.
/// </summary>
internal sealed class StandInCell(SimulatedWorld world, FederatedTask task, int cell, SimDuration local) : ILocalChain
{
    /// <summary>Interference of the power of the signal: 1 bit/s/Hz, whatever the share of the band.</summary>
    private static readonly RadioPath Path = new(new RadioLink(0, 1e18, 1e18));

    private readonly Blockchain _blocks = new($"stand-in-{cell}-{task.Index}");
    private readonly List<Committee?> _committees = [];

    public CertifiedChain Certified => new(_blocks, _committees, Audit);

    private LedgerAudit Audit { get; } = new();

    public double EstimateCycles(int device, CellSelection selection, ILearningTask learning) => 0;

    public async Task<LocalRecord?> Record(
        Episode episode, GlobalModel model, CellSelection selection, ImmutableArray<LocalUpdate> updates)
    {
        if (episode.Number == 1)
        {
            await world.Simulator.Delay(local.Scale(world.Streams.Stream("stand-in-start", task.Index).NextDouble()));
        }

        await world.Simulator.Delay(local);
        await world.Cellular.Uplink(cell).Transfer(task.Index, Path, updates.Length * episode.UpdateBits);
        var block = Block.Propose(
            _blocks.Name,
            _blocks.Head,
            cell,
            world.Simulator.Now,
            [.. updates.Select(update => new Transaction(
                TransactionKind.LocalUpdate, world.NodeOfDevice(update.Device), episode.UpdateBits, update.Digest))]);
        _blocks.Append(block);
        _committees.Add(null);
        return new(
            cell,
            new(cell, block, null, [.. updates.Select(update => update.Device)], updates, [], []),
            new Dictionary<int, bool>());
    }
}
