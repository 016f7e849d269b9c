using TwoLayerChainSim.Model.Consensus.ProofOfWork;

namespace TwoLayerChainSim.Papers.Eyal2014;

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
    private readonly Queue<MinedBlock> _withheld = new();
    private int _honestHeight;

    /// <summary>Returns the attacker's share of the main chain if blocks propagate instantly, Eq. (8).</summary>
    /// <param name="alpha">The attacker's share of all hash power, [0, 0.5].</param>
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
            // The attacker's public branch was tied with the honest one. Publishing this block wins the race.
            PublishUpTo(block.Height);
        }
    }

    /// <inheritdoc/>
    protected override void OnBlockReceived(MinedBlock block, int receiver)
    {
        if (receiver == attacker)
        {
            // If its lead has shrunk to one block or less, the attacker publishes everything. Otherwise it publishes up
            // to the honest height.
            var privateHeight = GetTip(attacker).Height;
            _honestHeight = Math.Max(_honestHeight, block.Height);
            PublishUpTo(block.Height >= privateHeight - 1 ? privateHeight : block.Height);
        }

        base.OnBlockReceived(block, receiver);
    }

    /// <inheritdoc/>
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
