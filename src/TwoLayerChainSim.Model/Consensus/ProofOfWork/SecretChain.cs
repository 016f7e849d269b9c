namespace TwoLayerChainSim.Model.Consensus.ProofOfWork;

/// <summary>
/// Longest-chain mining with one attacker, who mines a private chain and publishes it once its first block has enough
/// confirmations.
/// </summary>
/// <remarks>
/// With more than half of the hash power, the attacker can replace the public chain for any number of confirmations
/// (Nakamoto 2008, Sec. 11). The attacker abandons its private chain if the public chain is confirmed first.
/// Both chains start from the same block, and the first block of each has height 1. A chain counts as confirmed once
/// that first block has enough blocks on top of it. The chain's height then exceeds the number of confirmations.
/// </remarks>
/// <param name="attacker">The index of the attacking miner.</param>
/// <param name="confirmations">Number of blocks needed on top of a block to confirm it, at least 0.</param>
internal sealed class SecretChain(Simulator simulator, PowMiners miners, int attacker, int confirmations)
    : LongestChain(simulator, miners)
{
    private readonly List<MinedBlock> _withheld = [];

    /// <inheritdoc/>
    protected override void OnBlockFound(MinedBlock block)
    {
        if (block.Miner == attacker && block.Height <= confirmations)
        {
            _withheld.Add(block);
            return;
        }

        if (block.Miner == attacker)
        {
            // The private chain is now confirmed: publish all of it.
            _withheld.ForEach(Send);
            _withheld.Clear();
        }

        Send(block);
    }

    /// <inheritdoc/>
    protected override void OnBlockReceived(MinedBlock block, int receiver)
    {
        // The attacker ignores the public chain while that is unconfirmed.
        if (receiver == attacker && block.Height <= confirmations)
        {
            return;
        }

        base.OnBlockReceived(block, receiver);

        // If the attacker has switched to the longer public chain, it will never send its withheld blocks.
        if (receiver == attacker && GetTip(attacker) == block)
        {
            _withheld.ForEach(own => own.IsAbandoned = true);
            _withheld.Clear();
        }
    }
}
