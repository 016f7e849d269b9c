using TwoLayerChainSim.Model.Schemes.Episodes;

namespace TwoLayerChainSim.Model.Schemes.TwoLayer;

/// <summary>The selection of a cell's devices by reputation.</summary>
/// <param name="Episode">The number of the episode that the selection is for: the running one or the next.</param>
/// <param name="Reputations">The reputation of each of the task's devices in the cell.</param>
/// <param name="Threshold">The reputation that a device needs to be trusted.</param>
internal sealed record DevicesSelected(
    int Episode,
    CellSelection Selection,
    ImmutableArray<(int Device, double Reputation)> Reputations,
    double Threshold) : Milestone;

/// <summary>The end of a local chain's work on an episode's block.</summary>
/// <param name="Block">The decided block; null if the committee stalled.</param>
/// <param name="IsCaptured">True if the block is the malicious devices' proposal.</param>
/// <param name="Blockers">The devices that the MEC node blames for a stall.</param>
internal sealed record LocalBlockAgreed(int Cell, LocalBlock? Block, bool IsCaptured, ImmutableArray<int> Blockers)
    : Milestone;

/// <summary>The arrival of a local block at its shard.</summary>
/// <param name="Sender">The MEC node that relayed this copy.</param>
/// <param name="Device">The device that supplied the copy after a corrupt one; null for the first copy.</param>
/// <param name="IsCorrupt">True if the sender changed the block's payload.</param>
/// <param name="IsChecked">True if the shard verifies certificates, and so refuses a corrupt copy.</param>
internal sealed record BlockRelayed(int Cell, int Sender, int? Device, bool IsCorrupt, bool IsChecked) : Milestone;

/// <summary>A negative opinion of a device that the global chain has recorded.</summary>
/// <param name="Cell">The MEC node that reported the opinion.</param>
internal sealed record ReputationLowered(int Cell, int Device) : Milestone;
