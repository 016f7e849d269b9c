using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>
/// The application (the source and validator of proposals) of a replica that has computed the next block itself. It
/// proposes that block, and accepts a leader's proposal only if it is the same block apart from the time stamp.
/// </summary>
/// <param name="own">The proposal that this replica computed.</param>
/// <param name="onReceived">Called whenever the replica validates a leader's proposal; may be null.</param>
internal sealed class AgreedProposal(Proposal own, Action? onReceived = null) : IReplicaApplication
{
    public Proposal Propose(int height) => own;

    public bool IsValid(int height, Proposal proposal)
    {
        onReceived?.Invoke();

        if (proposal.Value == own.Value)
        {
            return true;
        }

        return proposal.Content is Block block && own.Content is Block ownBlock
            && block.Digest == proposal.Value
            && block.Header with { Time = ownBlock.Header.Time } == ownBlock.Header;
    }
}

/// <summary>Conversions from ledger blocks to the proposals on which consensus protocols decide.</summary>
internal static class BlockProposals
{
    /// <summary>The amount by which <see cref="CreateVariant"/> shifts a block's time stamp.</summary>
    private const long VariantNanoseconds = 1;

    /// <summary>Wraps a block as a proposal whose value is the digest of its header.</summary>
    /// <param name="sizeBits">The size of the proposal on the network.</param>
    public static Proposal ToProposal(this Block block, long sizeBits) =>
        new(block.Digest, sizeBits, block);

    /// <summary>
    /// Returns the block with a later time stamp. It is equally valid but has another digest, so a Byzantine leader can
    /// use it to equivocate.
    /// </summary>
    public static Proposal CreateVariant(Proposal proposal)
    {
        if (proposal.Content is not Block block)
        {
            // Some protocols propose empty filler blocks only to get earlier blocks decided. These have no time stamp.
            return proposal;
        }

        var later = block.Header.Time + new SimDuration(VariantNanoseconds);
        var variant = block with { Header = block.Header with { Time = later } };
        return proposal with { Value = variant.Digest, Content = variant };
    }
}
