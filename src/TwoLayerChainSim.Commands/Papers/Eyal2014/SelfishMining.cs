using TwoLayerChainSim.Model.Consensus.ProofOfWork;

namespace TwoLayerChainSim.Commands.Papers.Eyal2014;

/// <summary>
/// Longest-chain mining with one selfish miner, which publishes its blocks only when the honest miners are about to
/// catch up, so that their blocks are orphaned (Eyal and Sirer 2014, Algorithm 1).
/// </summary>
/// <param name="attacker">Index of the selfish miner.</param>
/// <param name="gamma">Probability that an honest miner switches to the attacker's block in a tie, [0, 1].</param>
/// <param name="ties">Random stream for these switches.</param>
internal sealed class SelfishMining(
    Simulator simulator, PowMiners miners, int attacker, double gamma, RandomStream ties)
    : LongestChain(simulator, miners)
{
    /// <summary>The attacker's unpublished blocks, lowest first.</summary>
    private readonly Queue<MinedBlock> _withheld = new();

    /// <summary>The height of the highest honest block that the attacker has received.</summary>
    private int _honestHeight;

    /// <summary>Returns the attacker's share of the main chain if blocks propagate instantly, Eq. (8).</summary>
    /// <param name="alpha">The attacker's share of all hash power, [0, 0.5].</param>
    /// <param name="gamma">The share of the honest hash power that mines on the attacker's block in a tie.</param>
    public static double Revenue(double alpha, double gamma) =>
        ((alpha * Math.Pow(1 - alpha, 2) * ((4 * alpha) + (gamma * (1 - (2 * alpha))))) - Math.Pow(alpha, 3))
        / (1 - (alpha * (1 + ((2 - alpha) * alpha))));

    /// <inheritdoc/>
    protected override void OnBlockFound(MinedBlock block)
    {
        if (block.Miner != attacker)
        {
            Send(block);
            return;
        }

        _withheld.Enqueue(block);
        if (block.Parent!.Miner == attacker && block.Parent.Height == _honestHeight)
        {
            // The parent is the attacker's own block, and the honest chain has the same height. The two branches were
            // therefore tied. Publishing this block wins the race.
            PublishUpTo(block.Height);
        }
    }

    /// <inheritdoc/>
    protected override void OnBlockReceived(MinedBlock block, int receiver)
    {
        if (receiver == attacker)
        {
            // An honest block has arrived. If the attacker now leads by one block or less, it publishes everything.
            // Otherwise it publishes only up to the height of that block and keeps the rest of its lead secret.
            var privateHeight = GetTip(attacker).Height;
            _honestHeight = Math.Max(_honestHeight, block.Height);
            PublishUpTo(block.Height >= privateHeight - 1 ? privateHeight : block.Height);
        }

        base.OnBlockReceived(block, receiver);
    }

    /// <summary>
    /// Returns whether a miner switches from its tip to a block: always if the block is higher, and with probability
    /// gamma if it is the attacker's block and ties with an honest tip.
    /// </summary>
    protected override bool IsBetter(MinedBlock block, MinedBlock tip) => base.IsBetter(block, tip)
        || (block.Height == tip.Height && block.Miner == attacker && tip.Miner != attacker
            && ties.NextDouble() < gamma);

    private void PublishUpTo(int height)
    {
        while (_withheld.TryPeek(out var next) && next.Height <= height)
        {
            Send(_withheld.Dequeue());
        }
    }
}
