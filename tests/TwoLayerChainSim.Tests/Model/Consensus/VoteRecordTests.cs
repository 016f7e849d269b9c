using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Consensus.Misbehaviour.Replicas;

namespace TwoLayerChainSim.Tests.Model.Consensus;

/// <summary>
/// The replicas that the last of seven members blames when three others are silent and nothing is decided.
/// </summary>
public class VoteRecordTests
{
    private const int Members = 7;
    private static readonly SimTime End = new(SimDuration.FromSeconds(5).Nanoseconds);

    [Fact]
    public void Replicas_that_did_not_vote_for_the_proposal_are_blamed() =>
        Assert.Equal([1, 3, 5], Blamed("pbft", 1, 3, 5));

    [Fact]
    public void Only_the_leader_is_blamed_if_it_proposed_nothing() => Assert.Equal([0], Blamed("pbft", 0, 3, 5));

    [Theory]
    [InlineData("hotstuff")]
    [InlineData("hotstuff-chained")]
    [InlineData("raft")]
    public void Nobody_is_blamed_if_only_the_leader_receives_votes(string protocol) =>
        Assert.Empty(Blamed(protocol, 1, 2, 3, 4, 5));

    [Fact]
    public void Nobody_is_blamed_if_the_proposal_came_too_late_for_votes()
    {
        var (record, committee) = Committee(1, 3, 5);
        var run = committee.Run();
        record.AssignBlame(ConsensusCatalog.FindCommittee("pbft"), run.Voters, 0, new(-1));
        Assert.Empty(record.Blamed);
    }

    [Fact]
    public void A_member_without_a_vote_blames_nobody()
    {
        var (record, committee) = Committee(1, 3, 5);
        committee.Run();
        record.AssignBlame(ConsensusCatalog.FindCommittee("pbft"), [0, 1, 2, 3, 4, 5], 0, End);
        Assert.Empty(record.Blamed);
    }

    [Fact]
    public void A_leader_that_proposed_another_value_is_blamed()
    {
        var record = new VoteRecord(Members - 1, new HonestApplication().Propose(0).Value);
        var committee = new TestCommittee(Members)
        {
            Observer = record,
            ApplicationOf = replica => new Stubborn(replica is 0 or 2 or 4),
        };
        committee = committee with { Options = committee.Options with { Patience = SimDuration.FromSeconds(0.4) } };
        var run = committee.Run();
        record.AssignBlame(ConsensusCatalog.FindCommittee("pbft"), run.Voters, 0, new(-1));
        Assert.Equal([0], record.Blamed.ToArray());
    }

    private static int[] Blamed(string protocol, params int[] silent)
    {
        var (record, committee) = Committee(silent);
        var run = committee.Of(protocol).Run();
        Assert.Equal(ConsensusStatus.Stalled, run.Outcome.Status);
        record.AssignBlame(ConsensusCatalog.FindCommittee(protocol), run.Voters, 0, End);
        return [.. record.Blamed];
    }

    private static (VoteRecord Record, TestCommittee Committee) Committee(params int[] silent)
    {
        var record = new VoteRecord(Members - 1, new HonestApplication().Propose(0).Value);
        var committee = new TestCommittee(Members)
        {
            Observer = record,
            FaultOf = replica => silent.Contains(replica) ? new SilentReplica(FaultWindow.Always) : null,
        };
        return (record, committee with { Options = committee.Options with { Patience = SimDuration.FromSeconds(7) } });
    }

    /// <summary>
    /// An application that proposes either the common value or a different one, and accepts only its own.
    /// </summary>
    private sealed class Stubborn(bool isOther) : IReplicaApplication
    {
        private readonly HonestApplication _wanted = new();

        public Proposal Propose(int height) =>
            isOther ? WrongProposal.Corrupt(_wanted.Propose(height)) : _wanted.Propose(height);

        public bool IsValid(int height, Proposal proposal) => proposal.Value == Propose(height).Value;
    }
}
