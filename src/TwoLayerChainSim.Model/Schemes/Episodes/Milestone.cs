using TwoLayerChainSim.Model.Consensus;

namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>An outcome within an episode, such as a decided block, that the episode player narrates.</summary>
/// <remarks>Milestones are created only while an episode has an <see cref="Episode.Observer"/>.</remarks>
internal abstract record Milestone;

/// <summary>The rejection of some devices' updates, which are then not aggregated.</summary>
/// <param name="Liar">The malicious MEC node that gave these verdicts in place of the check; null for none.</param>
/// <param name="AreOutscored">True if peers scored the updates too low; false if an update check refused them.</param>
internal sealed record UpdatesRejected(ImmutableArray<int> Devices, int? Liar = null, bool AreOutscored = false)
    : Milestone;

/// <summary>The end of a committee's consensus on a block.</summary>
/// <param name="Members">The node numbers of the committee.</param>
internal sealed record VoteHeld(
    string Chain, ChainLayers Layer, ImmutableArray<int> Members, SimTime StartedAt, int ViewChanges) : Milestone;

/// <summary>The end of the work on a chain's next block.</summary>
/// <param name="Height">The height at which the block was appended; null if it was lost.</param>
internal sealed record BlockEnded(string Chain, long? Height) : Milestone;

/// <summary>The decision of a chain of MEC nodes on the episode's model.</summary>
/// <remarks>Of the tasks that share a block, only the first also gets the milestones of its vote.</remarks>
internal sealed record ModelDecided(string Chain, bool IsRecorded) : Milestone;

/// <summary>The aggregation of the next global model.</summary>
/// <param name="Updates">The number of devices whose updates went into it.</param>
internal sealed record ModelAggregated(int Updates) : Milestone;

/// <summary>The end of another download by a cell's devices, after their MEC node sent them a corrupt copy.</summary>
/// <param name="Source">The MEC node from which they downloaded again.</param>
internal sealed record DownloadRepeated(int Cell, int Source, bool IsValid) : Milestone;
