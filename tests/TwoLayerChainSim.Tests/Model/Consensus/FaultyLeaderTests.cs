using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Committees.Checking;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Consensus.Misbehaviour.Replicas;
using TwoLayerChainSim.Tests.Conformance;

namespace TwoLayerChainSim.Tests.Model.Consensus;

/// <summary>Every Byzantine-fault-tolerant protocol recovers from each kind of faulty first leader.</summary>
public class FaultyLeaderTests
{
    public static TheoryData<string, string, int> Runs()
    {
        var rows = new TheoryData<string, string, int>();
        foreach (var entry in ConsensusCatalog.Entries.Where(
            entry => entry is { Committee: not null, FaultModel: FaultModel.Byzantine }))
        {
            foreach (var fault in new[] { "silent", "crashed", "crashes after the proposal", "wrong", "two-faced" })
            {
                rows.Add(entry.Name, fault, 4);
                rows.Add(entry.Name, fault, 7);
            }
        }

        return rows;
    }

    [Theory]
    [MemberData(nameof(Runs))]
    public void The_correct_replicas_decide_valid_values_despite_a_faulty_leader(
        string protocol, string fault, int replicas)
    {
        var committee = new TestCommittee(replicas)
        {
            FaultOf = replica => replica == 0 ? Fault(fault) : null,
        };
        committee = committee with { Options = committee.Options with { Heights = 2 } };
        for (var replication = 0; replication < 5; replication++)
        {
            var outcome = committee.Of(protocol).Decide(replication);
            Assert.Equal((ConsensusStatus.Decided, ""), (outcome.Status, outcome.Reason));
            Assert.Equal(
                [new HonestApplication().Propose(0).Value, new HonestApplication().Propose(1).Value],
                outcome.Decisions.Select(decision => decision.Proposal.Value));
        }
    }

    [Theory]
    [MemberData(nameof(Runs))]
    public void A_faulty_leader_causes_no_safety_violation(string protocol, string fault, int replicas)
    {
        for (var replication = 0; replication < 5; replication++)
        {
            var quorum = ConsensusCatalog.FindCommittee(protocol).Quorum(replicas);
            var checkers = new ConsensusCheckers(replicas, quorum, replica => replica != 0);
            var committee = new TestCommittee(replicas)
            {
                Observer = checkers,
                ApplicationOf = replica => new OwnValue(replica),
                FaultOf = replica => replica == 0 ? Fault(fault) : null,
            };
            committee.Of(protocol).Decide(replication);
            Assert.Equal([], checkers.Violations);
        }
    }

    private static IReplicaFault Fault(string name) => name switch
    {
        "silent" => new SilentReplica(FaultWindow.Always),
        "crashed" => new CrashedReplica(SimDuration.Zero),
        "crashes after the proposal" => new CrashedReplica(TestCommittee.Unit),
        "wrong" => new WrongProposal(FaultWindow.Always),
        _ => new EquivocatingReplica(new Coalition(), WrongProposal.Corrupt, FaultWindow.Always),
    };
}
