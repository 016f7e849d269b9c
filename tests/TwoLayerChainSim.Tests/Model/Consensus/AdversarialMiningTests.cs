using MathNet.Numerics;
using TwoLayerChainSim.Commands.Papers;
using TwoLayerChainSim.Commands.Papers.Eyal2014;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus.ProofOfWork;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.Consensus;

/// <summary>Block-withholding miners against closed forms, without propagation delay.</summary>
public class AdversarialMiningTests
{
    [Theory]
    [InlineData(0.3, 0)]
    [InlineData(0.3, 2)]
    [InlineData(0.51, 6)]
    [InlineData(0.7, 6)]
    public void A_private_chain_wins_if_it_is_confirmed_first(double share, int confirmations)
    {
        // The probability that the attacker finds the required blocks before the others do.
        var needed = confirmations + 1;
        var expected = Enumerable.Range(0, needed).Sum(
            others => SpecialFunctions.Binomial(confirmations + others, others) * Math.Pow(share, needed) * Math.Pow(
                1 - share, others));
        TwoStage.Probability("the attacker's block counts", expected, 1000, replication =>
        {
            var simulator = new Simulator();
            var streams = new RandomStreams(3, replication);
            var miners = new PowMiners(
                [share, (1 - share) / 2, (1 - share) / 2], (_, _) => SimDuration.Zero,
                [.. Enumerable.Range(0, 3).Select(miner => streams.Stream("mining", miner))]);
            var settling = new SecretChain(simulator, miners, attacker: 0, confirmations)
                .Settle([.. Enumerable.Repeat(SimTime.Zero, 3)], confirmations, blocksMax: 1_000);
            simulator.Run();
            return settling.Result!.Miner == 0;
        });
    }

    [Theory]
    [InlineData(1.0 / 3, 0)]
    [InlineData(0.25, 0.5)]
    [InlineData(0, 1)]
    public void At_the_threshold_a_selfish_miners_revenue_equals_its_hash_share(double share, double gamma) =>
        Assert.Equal(share, SelfishMining.Revenue(share, gamma), 1e-12);

    [Fact]
    public void A_selfish_miner_gets_the_revenue_of_Eyal_and_Sirer()
    {
        var findings = new Fig2().Run(new()).Claims.SelectMany(claim => claim.Findings);
        Assert.All(findings, finding => Assert.True(finding.Verdict == ClaimVerdict.Reproduced, $"{finding}"));
    }
}
