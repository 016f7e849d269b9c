using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using static TwoLayerChainSim.Tests.Model.Consensus.ReplicaProbe;

namespace TwoLayerChainSim.Tests.Model.Consensus;

/// <summary>Redundant BFT (Aublin, Ben Mokhtar and Quéma, ICDCS 2013), n = 4: two instances.</summary>
public class RedundantBftTests
{
    [Fact]
    public void A_leader_proposes_after_f_plus_1_propagate_messages()
    {
        // f + 1 PROPAGATE messages, own included.
        var leader = Replica(0);
        Assert.Equal([MessageKind.Propagate], leader.SentKinds);
        leader.Receive(2, Propagate());
        Assert.Equal([MessageKind.Propagate, MessageKind.PrePrepare], leader.SentKinds);
    }

    [Fact]
    public void The_same_replica_does_not_count_twice()
    {
        var leader = new ReplicaProbe(0, replicas: 7, protocol: "rbft-redundant");
        leader.Receive(2, Propagate());
        leader.Receive(2, Propagate());
        Assert.Equal([MessageKind.Propagate], leader.SentKinds);
    }

    [Fact]
    public void Each_instance_has_another_leader()
    {
        var second = Replica(1);
        second.Receive(2, Propagate());
        Assert.Equal((MessageKind.PrePrepare, 1), (second.Sent[^1].Message.Kind, second.Sent[^1].Message.Instance));
    }

    [Fact]
    public void A_signature_for_one_instance_is_not_good_in_another()
    {
        var backup = Replica(2);
        var proposal = backup.Vote(0, MessageKind.PrePrepare, Good) with { Body = Good, Instance = 1 };
        backup.Receive(1, proposal);
        Assert.Equal([MessageKind.Propagate], backup.SentKinds);
    }

    [Fact]
    public void An_ordering_by_a_backup_instance_decides_nothing_but_starts_the_throughput_timer()
    {
        var backup = Replica(2);
        var before = backup.Timers.Count;
        OrderBySecondInstance(backup);
        Assert.Empty(backup.Decisions);
        Assert.Equal([BaseTimeout.Scale(0.25)], backup.Timers.Skip(before));
    }

    [Fact]
    public void A_master_that_falls_behind_causes_a_view_change_in_all_instances()
    {
        var backup = Replica(2, heights: 2);
        OrderBySecondInstance(backup);
        backup.Expire(timer: 1);
        Assert.Equal(
            [(0, 0, 1), (1, 1, 1)],
            backup.Sent.Where(sent => sent.Message.Kind == MessageKind.ViewChange)
                .Select(sent => (sent.Message.Instance, sent.Message.Height, sent.Message.View)));
    }

    [Fact]
    public void The_masters_throughput_is_checked_once_per_height()
    {
        // Otherwise leaders on a slow network would never get enough time.
        var backup = Replica(2, heights: 3);
        OrderBySecondInstance(backup);
        backup.Expire(timer: 1);
        var before = backup.Timers.Count;
        OrderBySecondInstance(backup);
        Assert.DoesNotContain(BaseTimeout.Scale(0.25), backup.Timers.Skip(before));
    }

    [Fact]
    public void With_constant_delays_a_decision_takes_one_hop_more_than_in_pbft()
    {
        var outcome = (new TestCommittee(7) { Law = new NormalDistribution(1, 0) }).Of("rbft-redundant").Decide();
        Assert.All(outcome.Decisions[0].CommitTimes, time =>
            Assert.Equal(TestCommittee.Unit * 4, time!.Value - outcome.Started));
        Assert.Equal((3 * 2 * 7 * 6) + (7 * 6), outcome.Messages);
    }

    [Fact]
    public void The_throughput_check_detects_a_silent_leader_before_the_view_timeout()
    {
        // One hop to propagate, three for the other instance, a quarter of 35 t, then a view change and the rest: 4
        // hops.
        var committee = new TestCommittee(4)
        {
            Law = new NormalDistribution(1, 0),
            FaultOf = i => i == 0 ? new SilentReplica(FaultWindow.Always) : null,
        };
        var redundant = committee.Of("rbft-redundant").Decide();
        Assert.Equal(TestCommittee.Unit.Scale(4 + (35 * 0.25) + 4), redundant.Decisions[0].Last - redundant.Started);
        var pbft = committee.Of("pbft").Decide();
        Assert.Equal(TestCommittee.Unit * (35 + 4), pbft.Decisions[0].Last - pbft.Started);
    }

    [Fact]
    public void The_client_has_its_replies_from_the_master_only()
    {
        var committee = new TestCommittee(4) { Law = new NormalDistribution(1, 0) };
        committee = committee with { Options = committee.Options with { HasClient = true } };
        var outcome = committee.Of("rbft-redundant").Decide();
        Assert.Equal(4, outcome.MessagesByKind[(int)MessageKind.Reply]);

        // Request, two hops until the leader hears an echo of its PROPAGATE, PBFT, reply.
        Assert.Equal(TestCommittee.Unit * (1 + 2 + 3 + 1), outcome.Replied!.Value - outcome.Started);
    }

    private static ReplicaProbe Replica(int index, int heights = 1) =>
        new(index, heights: heights, protocol: "rbft-redundant");

    private static ConsensusMessage Propagate(int height = 0) => new(MessageKind.Propagate, height, 0, default);

    /// <summary>Makes instance 1, which replica 1 leads, order its next height.</summary>
    private static void OrderBySecondInstance(ReplicaProbe replica)
    {
        replica.Receive(1, Sign(replica, 1, MessageKind.PrePrepare) with { Body = Good });
        foreach (var kind in new[] { MessageKind.Prepare, MessageKind.Commit })
        {
            foreach (var voter in new[] { 0, 1, 3 })
            {
                replica.Receive(voter, Sign(replica, voter, kind));
            }
        }
    }

    private static ConsensusMessage Sign(ReplicaProbe replica, int from, MessageKind kind)
    {
        var statement = VoteSigner.Statement(kind.Vote()!.Value, 0, 0, Good.Value);
        return new(kind, 0, 0, Good.Value, replica.SignerOf(from).ForInstance(1).Sign(statement)) { Instance = 1 };
    }
}
