namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <summary>
/// A variant of chained HotStuff that decides a block with two consecutive certificates, its own and its child's, in 5
/// message delays instead of 7 (Gelashvili et al., "Jolteon and Ditto", FC 2022, Sec. 3).
/// </summary>
/// <remarks>
/// A replica locks on the highest certified block that it has seen, and rejects a proposal that extends a lower block.
/// In the paper, a new leader avoids such a rejection by proving that its certificate is the highest that a quorum
/// reported. Here the rejecting replicas broadcast their higher certificate in view-change messages, so the next leader
/// learns it.
/// </remarks>
internal sealed class TwoChainHotStuff(
    ReplicaSettings settings, IReplicaContext context, IReplicaApplication application)
    : ChainedHotStuff(settings, context, application)
{
    /// <inheritdoc/>
    /// <remarks>So a dead leader costs two timeouts, as in the authors' implementation.</remarks>
    protected override bool AwaitsRoundOfCollector => true;

    /// <inheritdoc/>
    protected override ChainBlock? GetLockedBlock(CertifiedBlock certified) => certified.Block;

    /// <inheritdoc/>
    /// <remarks>
    /// A certificate decides the parent of the certified block if both blocks are in one view. Here a view spans many
    /// blocks, so this replaces the paper's condition that the two blocks have consecutive views.
    /// </remarks>
    protected override CertifiedBlock? GetDecidedBlock(CertifiedBlock certified) =>
        certified.Block.Parent is { } parent && parent.Block.View == certified.Block.View ? parent : null;
}
