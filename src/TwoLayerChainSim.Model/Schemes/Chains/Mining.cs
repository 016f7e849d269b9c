using TwoLayerChainSim.Model.Consensus.ProofOfWork;

namespace TwoLayerChainSim.Model.Schemes.Chains;

/// <summary>The result of mining one episode's block.</summary>
/// <param name="Winner">The index of the miner whose block wins; null if the miners gave up.</param>
/// <param name="Forks">
/// The number of attempts that forked. Under the longest-chain rule, the number of blocks off the winning chain.
/// </param>
/// <param name="Found">The time at which the winner found its block, before that had spread.</param>
internal sealed record MiningOutcome(int? Winner, int Forks, SimTime Found);

/// <summary>
/// Proof of work for one episode's block. Depending on the fork policy, a fork restarts the attempt, or miners continue
/// on the longest chain until the block has enough confirmations.
/// </summary>
/// <param name="attacker">
/// The index of a miner that builds a secret chain under the longest-chain rule; optional.
/// </param>
internal sealed class Mining(SimulatedWorld world, PowMiners miners, int? attacker = null)
{
    /// <summary>Mines until a block wins or the limit is reached.</summary>
    /// <param name="prepare">
    /// Runs the steps that precede an attempt, such as exchanging the updates. It takes the attempt's number, from 0,
    /// and returns the time at which each miner starts.
    /// </param>
    /// <param name="maxAttempts">The maximum number of attempts or, under the longest-chain rule, of blocks.</param>
    public async Task<MiningOutcome> Run(Func<int, Task<IReadOnlyList<SimTime>>> prepare, int maxAttempts)
    {
        var haveAllMinersFailed = false;
        void CountBlock(int miner)
        {
            haveAllMinersFailed |= !miners.IsRunning(miner);
            miners.CountBlock(miner);
        }

        var outcome = await Race(miners with { CountBlock = CountBlock }, prepare, maxAttempts);
        return haveAllMinersFailed ? outcome with { Winner = null } : outcome;
    }

    private async Task<MiningOutcome> Race(
        PowMiners miners, Func<int, Task<IReadOnlyList<SimTime>>> prepare, int maxAttempts)
    {
        if (world.Options.Chain.ForkPolicy == ForkPolicy.Restart)
        {
            var round = await new PowRound(new PowRace(world.Simulator, miners)).Run(prepare, maxAttempts);
            return new MiningOutcome(round.IsDecided ? round.Winner : null, round.Forks, round.Attempts[^1].Found);
        }

        var confirmations = world.Options.Chain.Confirmations;
        var chain = attacker is { } secretMiner
            ? new SecretChain(world.Simulator, miners, secretMiner, confirmations)
            : new LongestChain(world.Simulator, miners);
        var startTimes = await prepare(0);

        // The episode's updates are one transaction, number 0, which must get into a confirmed block.
        chain.Submit(item: 0);

        var settled = await chain.Settle(startTimes, confirmations, maxAttempts);
        return new MiningOutcome(settled?.Miner, chain.Count().Stale, settled?.Found ?? world.Simulator.Now);
    }
}
