using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Protocols;

namespace TwoLayerChainSim.Tests.Model.Consensus;

/// <summary>
/// Delegated proof of stake (Larimer 2014): IBFT among the replicas with the most stake, and one more hop to the
/// others.
/// </summary>
public class DposTests
{
    /// <summary>Stakes that make 1, 3 and 4 delegates, and 0 as the first of four tied replicas.</summary>
    private static readonly double[] Stakes = [1, 3, 1, 2, 5, 1, 1];

    [Fact]
    public void With_constant_delays_the_delegates_decide_after_three_hops_and_the_others_after_four()
    {
        var run = new StakedCommittee("dpos", Stakes);
        Assert.Equal([3, 3, 4, 3, 3, 4, 4], run.Hops);
        Assert.Equal((2 * 4 * 3) + 3 + 3, run.Run.Outcome.Messages);
    }

    [Fact]
    public void The_replicas_with_the_most_stake_vote()
    {
        var run = new StakedCommittee("dpos", Stakes).Run;
        Assert.Equal("0 1 3 4", string.Join(' ', run.Committee.Members));
        Assert.All(
            run.Outcome.Decisions[0].VoteCertificate.Signers, signer => Assert.Contains(signer, (int[])[0, 1, 3, 4]));
    }

    [Fact]
    public void Delegates_take_turns_proposing_in_order_of_stake()
    {
        var run = new StakedCommittee("dpos", Stakes, heights: 6);
        Assert.Equal([4, 1, 3, 0, 4, 1], run.Proposers.Select(proposal => proposal.Who));
    }

    [Fact]
    public void The_leader_forwards_every_decision_to_the_non_delegates()
    {
        // One decision message per height and non-delegate, and no fetch request.
        var run = new StakedCommittee("dpos", Stakes, heights: 6).Run.Outcome;
        Assert.Equal(6 * Dpos.Messages(7), run.Messages);
        Assert.All(run.Decisions, decision => Assert.All(decision.CommitTimes, time => Assert.NotNull(time)));
    }

    [Fact]
    public void A_silent_delegate_loses_its_turn_to_the_next_one()
    {
        var run = new StakedCommittee("dpos", Stakes, heights: 2, silent: 4);
        Assert.Equal(ConsensusStatus.Decided, run.Run.Outcome.Status);
        Assert.Equal([((0, 1), 1), ((1, 0), 1)], run.Proposers);
    }

    [Fact]
    public void Two_silent_delegates_of_four_cause_a_stall_but_silent_non_delegates_do_not()
    {
        Assert.Equal(ConsensusStatus.Stalled, new StakedCommittee("dpos", Stakes, silent: [0, 4]).Run.Outcome.Status);
        Assert.Equal(
            ConsensusStatus.Decided, new StakedCommittee("dpos", Stakes, silent: [2, 5, 6]).Run.Outcome.Status);
    }
}
