namespace TwoLayerChainSim.Model.Consensus.Protocols;

/// <summary>
/// A variant of chained HotStuff that decides a block with two consecutive certificates, its own and its child's, in 5
/// message delays instead of 7 (Gelashvili et al., "Jolteon and Ditto", FC 2022, Sec. 3).
/// </summary>
/// <remarks>
/// A replica locks on the highest certified block that it has seen, and rejects proposals of a leader that does not
/// know this block. In the paper, the leader instead proves which certificate is the highest that it has received. Here
/// the rejecting replicas broadcast the certificate in their view-change messages.
/// </remarks>
internal sealed class TwoChainHotStuff(
    ReplicaSettings settings, IReplicaContext context, IReplicaApplication application)
    : ChainedHotStuff(settings, context, application)
{
    /// <inheritdoc/>
    protected override ChainBlock? GetLockedBlock(CertifiedBlock certified) => certified.Block;

    /// <inheritdoc/>
    protected override CertifiedBlock? GetDecidedBlock(CertifiedBlock certified) =>
        certified.Block.Parent is { } parent && parent.Block.View == certified.Block.View ? parent : null;
}
