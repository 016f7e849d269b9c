using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>The part of a two-layer episode that takes place in one cell, before the global chain.</summary>
/// <remarks>
/// <see cref="LocalChain"/> is the real implementation. Tests of the global chain's delay substitute a simpler one.
/// </remarks>
internal interface ILocalChain
{
    /// <summary>The chain's blocks and the committees that certified them.</summary>
    CertifiedChain Certified { get; }

    /// <summary>
    /// Estimates the processor cycles that a device spends on validation and consensus in one episode; 0 for a device
    /// outside the committee.
    /// </summary>
    double EstimateCycles(int device, CellSelection selection, ILearningTask learning);

    /// <summary>
    /// Runs the cell's steps of an episode: its devices train, exchange and validate their updates, and agree on a
    /// block that records them.
    /// </summary>
    /// <param name="model">The global model from which the updates start.</param>
    /// <param name="selection">
    /// The selected devices, without the ones that are already known to drop out or to miss the deadline.
    /// </param>
    /// <param name="updates">The updates of all participating devices, including devices that will be late.</param>
    /// <returns>
    /// The block, and the MEC node's opinion of each device: whether its update passed the update check. Null if the
    /// cell has no committee.
    /// </returns>
    Task<LocalRecord?> Record(
        Episode episode, GlobalModel model, CellSelection selection, ImmutableArray<LocalUpdate> updates);

    /// <summary>Delays the end of the chain's current block period, if it has one.</summary>
    void ProlongPause(SimDuration extra)
    {
    }
}
