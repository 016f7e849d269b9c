using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Protocols;
using static TwoLayerChainSim.Tests.Model.Consensus.ReplicaProbe;

namespace TwoLayerChainSim.Tests.Model.Consensus;

/// <summary>
/// The rules of PBFT's view change (Castro and Liskov, OSDI 1999, sections 4.4 and 4.5.2) with 4 replicas.
/// </summary>
public class PbftViewChangeTests
{
    [Fact]
    public void A_replica_whose_timer_expires_asks_for_the_next_view_and_doubles_the_timer()
    {
        var backup = new ReplicaProbe(2);
        backup.Expire();
        backup.Expire();
        Assert.Equal([1, 2], backup.Sent.Select(sent => sent.Message.View));
        Assert.Equal([BaseTimeout, BaseTimeout * 2, BaseTimeout * 4], backup.Timers);
    }

    [Fact]
    public void A_replica_ahead_of_correct_ones_repeats_its_view_change_once()
    {
        var backup = new ReplicaProbe(2);
        backup.ChangeView(0, 1);
        backup.ChangeView(3, 1);
        backup.Expire();
        backup.Expire();
        backup.Expire();
        Assert.Equal([1, 2, 2, 3], backup.Sent.Select(sent => sent.Message.View));
        Assert.Equal([BaseTimeout, BaseTimeout * 2, BaseTimeout * 4, BaseTimeout * 8, BaseTimeout * 8], backup.Timers);
    }

    [Fact]
    public void A_replica_that_gave_up_a_view_does_not_vote_in_it()
    {
        var backup = new ReplicaProbe(2);
        backup.Expire();
        backup.Propose(0, Good);
        Assert.Equal([MessageKind.ViewChange], backup.SentKinds);
    }

    [Fact]
    public void An_invalid_proposal_leads_to_a_view_change_at_once()
    {
        var backup = new ReplicaProbe(2);
        backup.Propose(0, Bad);
        Assert.Equal([MessageKind.ViewChange], backup.SentKinds);
    }

    [Fact]
    public void A_replica_joins_the_lowest_view_of_f_plus_1_view_changes()
    {
        var backup = new ReplicaProbe(2);
        backup.ChangeView(0, 5);
        Assert.Empty(backup.Sent);
        backup.ChangeView(3, 7);
        Assert.Equal(5, Assert.Single(backup.Sent).Message.View);
    }

    [Fact]
    public void A_view_change_carries_the_prepare_certificate()
    {
        var backup = new ReplicaProbe(2);
        backup.Propose(0, Good);
        backup.Prepare(1, Good);
        backup.Expire();
        var change = (ViewChange)backup.Sent[^1].Message.Body!;
        Assert.True(change.IsValid(backup.SettingsOf(3)));
        Assert.Equal([0, 1, 2], change.Prepared!.Certificate.Signers.AsEnumerable());
    }

    [Fact]
    public void The_new_leader_opens_the_view_with_a_quorum_of_view_changes_own_included()
    {
        var leader = new ReplicaProbe(1);
        leader.Expire();
        leader.ChangeView(2, 1);
        Assert.DoesNotContain(MessageKind.NewView, leader.SentKinds);
        leader.ChangeView(3, 1);
        Assert.Equal(MessageKind.NewView, leader.Sent[^1].Message.Kind);
    }

    [Fact]
    public void The_new_leader_proposes_the_value_prepared_in_the_highest_view()
    {
        var leader = new ReplicaProbe(3);
        leader.ChangeView(1, 3, leader.Prepared(Good, 0, 0, 1, 2));
        leader.ChangeView(2, 3, leader.Prepared(Bad, 1, 0, 1, 2));
        var opening = Assert.Single(leader.Sent, sent => sent.Message.Kind == MessageKind.NewView);
        Assert.Equal(Bad.Value, opening.Message.Value);
    }

    [Fact]
    public void A_backup_prepares_the_value_of_a_justified_new_view()
    {
        var backup = new ReplicaProbe(2);
        backup.OpenView(1, 1, Good, backup.Change(0, 1), backup.Change(1, 1), backup.Change(3, 1));
        Assert.Equal((MessageKind.Prepare, 1), (backup.Sent[^1].Message.Kind, backup.Sent[^1].Message.View));
    }

    [Fact]
    public void A_new_view_that_drops_a_prepared_value_is_rejected()
    {
        var backup = new ReplicaProbe(2);
        backup.Expire();
        var prepared = backup.Prepared(Bad, 0, 0, 1, 3);
        backup.OpenView(1, 1, Good, backup.Change(0, 1, prepared), backup.Change(1, 1), backup.Change(3, 1));
        Refused(backup);
    }

    [Fact]
    public void A_new_view_without_a_quorum_is_rejected()
    {
        var backup = new ReplicaProbe(2);
        backup.Expire();
        backup.OpenView(1, 1, Good, backup.Change(0, 1), backup.Change(1, 1));
        Refused(backup);
    }

    [Fact]
    public void A_new_view_that_counts_one_replica_twice_is_rejected()
    {
        var backup = new ReplicaProbe(2);
        backup.Expire();
        backup.OpenView(1, 1, Good, backup.Change(0, 1), backup.Change(1, 1), backup.Change(1, 1));
        Refused(backup);
    }

    [Fact]
    public void A_new_view_with_view_changes_for_another_view_is_rejected()
    {
        var backup = new ReplicaProbe(2);
        backup.Expire();
        backup.OpenView(1, 1, Good, backup.Change(0, 1), backup.Change(1, 1), backup.Change(3, 2));
        Refused(backup);
    }

    [Fact]
    public void A_new_view_with_an_altered_view_change_is_rejected()
    {
        var backup = new ReplicaProbe(2);
        backup.Expire();
        var altered = backup.Change(0, 1, backup.Prepared(Good, 0, 0, 1, 3)) with { Prepared = null };
        backup.OpenView(1, 1, Good, altered, backup.Change(1, 1), backup.Change(3, 1));
        Refused(backup);
    }

    [Fact]
    public void A_new_view_with_an_invalid_fresh_value_is_rejected()
    {
        var backup = new ReplicaProbe(2);
        backup.Expire();
        backup.OpenView(1, 1, Bad, backup.Change(0, 1), backup.Change(1, 1), backup.Change(3, 1));
        Refused(backup);
    }

    [Fact]
    public void An_unjustified_new_view_for_a_much_later_view_is_ignored()
    {
        var backup = new ReplicaProbe(2);
        backup.OpenView(1, 41, Good, backup.Change(1, 41));
        Assert.Empty(backup.Sent);
    }

    [Fact]
    public void A_view_change_with_a_certificate_below_the_quorum_is_ignored()
    {
        var leader = new ReplicaProbe(1);
        leader.Expire();
        leader.ChangeView(2, 1, leader.Prepared(Bad, 0, 0, 2));
        leader.ChangeView(3, 1);
        Assert.DoesNotContain(MessageKind.NewView, leader.SentKinds);
    }

    [Fact]
    public void A_view_change_with_a_forged_sender_is_ignored()
    {
        var backup = new ReplicaProbe(2);
        var borrowed = backup.Change(0, 1);
        backup.Receive(3, new(MessageKind.ViewChange, 0, 1, default, borrowed.Signature, borrowed));
        backup.ChangeView(1, 1);
        Assert.Empty(backup.Sent);
    }

    [Fact]
    public void A_later_view_is_not_opened_by_a_mere_proposal()
    {
        var backup = new ReplicaProbe(2);
        backup.Expire();
        backup.Propose(1, Good, view: 1);
        Assert.DoesNotContain(MessageKind.Prepare, backup.SentKinds);
    }

    [Theory]
    [InlineData("height")]
    [InlineData("view")]
    [InlineData("value")]
    [InlineData("signature")]
    public void A_new_view_whose_body_contradicts_its_header_or_that_is_forged_is_rejected(string field)
    {
        var backup = new ReplicaProbe(2);
        backup.Expire();
        var (height, view) = (field == "height" ? 1 : 0, field == "view" ? 2 : 1);
        var changes = new[] { 0, 1, 3 }.Select(from => ViewChange.Sign(backup.SignerOf(from), height, view, null));
        var header =
            backup.Vote(field == "signature" ? 3 : 1, MessageKind.NewView, field == "value" ? Bad : Good, view: 1);
        backup.Receive(1, header with { Body = new NewView(height, view, [.. changes], Good) });
        Refused(backup);
    }

    [Fact]
    public void The_height_after_a_view_change_starts_with_the_base_timeout()
    {
        var backup = new ReplicaProbe(2, heights: 2);
        backup.OpenView(1, 1, Good, backup.Change(0, 1), backup.Change(1, 1), backup.Change(3, 1));
        backup.Prepare(3, Good, view: 1);
        backup.Commit(1, Good, view: 1);
        backup.Commit(3, Good, view: 1);
        Assert.Single(backup.Decisions);
        Assert.Equal([BaseTimeout, BaseTimeout * 2, BaseTimeout], backup.Timers);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Votes_of_the_new_view_that_overtake_its_opening_are_kept(bool hasGivenUp)
    {
        var backup = new ReplicaProbe(2);
        if (hasGivenUp)
        {
            backup.Expire();
        }

        backup.Prepare(3, Good, view: 1);
        backup.OpenView(1, 1, Good, backup.Change(0, 1), backup.Change(1, 1), backup.Change(3, 1));
        Assert.Equal(MessageKind.Commit, backup.Sent[^1].Message.Kind);
    }

    [Fact]
    public void A_replica_that_has_decided_answers_a_view_change_with_the_decision()
    {
        var backup = new ReplicaProbe(1);
        backup.Propose(0, Good);
        backup.Prepare(2, Good);
        backup.Commit(0, Good);
        backup.Commit(2, Good);
        backup.ChangeView(3, 1);
        Assert.Equal((3, MessageKind.Decision), (backup.Sent[^1].Receiver, backup.Sent[^1].Message.Kind));
    }

    [Theory]
    [InlineData(0, 2)]
    [InlineData(3, 0)]
    public void A_decision_is_sent_to_replicas_that_have_left_its_view(int waiting, int voter)
    {
        var backup = new ReplicaProbe(1);
        backup.Propose(0, Good);
        backup.Prepare(2, Good);
        backup.ChangeView(waiting, 1);
        backup.Commit(voter, Good);
        backup.Commit(voter == 2 ? 3 : 2, Good);
        var told = Assert.Single(backup.Sent, sent => sent.Message.Kind == MessageKind.Decision);
        Assert.Equal((waiting, Good.Value), (told.Receiver, told.Message.Value));
    }

    [Fact]
    public void A_laggard_learns_a_decision_from_its_certificate()
    {
        var laggard = new ReplicaProbe(3);
        laggard.Receive(1, Decided(laggard.Certificate(VotePhase.Commit, Good, 0, 0, 1, 2)));
        Assert.Single(laggard.Decisions);
    }

    [Fact]
    public void A_decision_with_too_few_votes_or_with_prepare_votes_is_rejected()
    {
        var laggard = new ReplicaProbe(3);
        laggard.Receive(1, Decided(laggard.Certificate(VotePhase.Commit, Good, 0, 1, 2)));
        laggard.Receive(1, Decided(laggard.Certificate(VotePhase.Prepare, Good, 0, 0, 1, 2)));
        Assert.Empty(laggard.Decisions);
    }

    private static ConsensusMessage Decided(VoteCertificate certificate) => new(
        MessageKind.Decision, 0, 0, Good.Value, Body: new Decision(0, 0, Good, certificate));

    private static void Refused(ReplicaProbe backup)
    {
        Assert.DoesNotContain(MessageKind.Prepare, backup.SentKinds);
        Assert.Equal(2, backup.Sent[^1].Message.View);
    }
}
