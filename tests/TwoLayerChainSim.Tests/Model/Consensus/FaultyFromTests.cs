using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Consensus.Misbehaviour.Replicas;

namespace TwoLayerChainSim.Tests.Model.Consensus;

/// <summary>
/// Members that become faulty during a run: they count as correct until then, and are not awaited afterwards.
/// </summary>
public class FaultyFromTests
{
    private static readonly TestCommittee Plain = new TestCommittee(4);

    [Fact]
    public void A_member_that_becomes_faulty_after_the_decision_changes_nothing()
    {
        var late = SimTime.Zero + SimDuration.FromSeconds(1e5);
        var outcome = Run(Plain, member => member with
        {
            Fault = new SilentReplica(FaultWindow.From(late)),
            IsCorrect = false,
            IsAwaited = false,
            FaultyFrom = late,
        });
        Assert.Equal([.. Plain.Decide().Decisions[0].CommitTimes], outcome.Decisions[0].CommitTimes.AsEnumerable());
    }

    [Fact]
    public void The_run_waits_for_a_member_until_it_becomes_faulty()
    {
        // Nothing reaches the last replica; the others have decided long before its fault begins.
        var committee = Plain with { Rules = [new Unreachable()] };
        var begin = SimTime.Zero + SimDuration.FromSeconds(20);
        var simulator = new Simulator();
        var wiring = committee.Wiring(0);
        var members = wiring.Members.ToArray();
        members[3] = members[3] with { IsAwaited = false, FaultyFrom = begin };
        var run = CommitteeRun.Start(simulator, committee.Options, wiring with { Members = members });
        SimTime? finished = null;
        simulator.Spawn(async () =>
        {
            await run.Finished;
            finished = simulator.Now;
        });
        simulator.Run(cancellation: TestContext.Current.CancellationToken);
        Assert.Equal((ConsensusStatus.Decided, begin), (run.Outcome.Status, finished));
    }

    [Theory]
    [InlineData(true, ConsensusStatus.Decided)]
    [InlineData(false, ConsensusStatus.Stalled)]
    public void A_decision_by_only_a_quorum_counts_if_the_option_allows_it(bool quorumSuffices, ConsensusStatus status)
    {
        var options = Plain.Options with { QuorumSuffices = quorumSuffices };
        var outcome = (Plain with { Options = options, Rules = [new Unreachable()] }).Decide();
        Assert.Equal((status, 3), (outcome.Status, outcome.Decisions[0].CommitTimes.Count(time => time.HasValue)));
    }

    [Fact]
    public void A_permanently_crashed_committee_stalls_with_a_reason()
    {
        var outcome = Run(
            Plain with { FaultOf = _ => new CrashedReplica(SimDuration.Zero) },
            member => member with { IsCorrect = true }, all: true);
        Assert.Equal((ConsensusStatus.Stalled, "no replica to wait for"), (outcome.Status, outcome.Reason));
    }

    [Fact]
    public void A_committee_that_crashes_permanently_during_the_run_stalls()
    {
        var crash = SimTime.Zero + TestCommittee.Unit;
        var outcome = Run(Plain, member => member with
        {
            Fault = new CrashedReplica(FaultWindow.From(crash)),
            IsAwaited = false,
            FaultyFrom = crash,
        }, all: true);
        Assert.Equal((ConsensusStatus.Stalled, "no replica to wait for"), (outcome.Status, outcome.Reason));
    }

    [Fact]
    public void Two_faults_of_one_replica_both_take_effect()
    {
        // The leader is paused and also delays its proposals, so the two delays add up.
        var pause =
            new CrashedReplica(new FaultWindow(SimTime.Zero, SimTime.Zero + SimDuration.FromSeconds(1)), pauses: true);
        var late = new DelayedLeader(SimDuration.FromSeconds(0.5), FaultWindow.Always);
        var both = Plain with { FaultOf = i => i == 0 ? new CombinedFault(late, pause) : null };
        Assert.Equal(
            Plain.Decide().Decisions[0].CommitTimes[3] + SimDuration.FromSeconds(1.5),
            both.Decide().Decisions[0].CommitTimes[3]);
    }

    private static ConsensusOutcome Run(
        TestCommittee committee, Func<CommitteeMember, CommitteeMember> change, bool all = false)
    {
        var (simulator, wiring) = (new Simulator(), committee.Wiring(0));
        var members = wiring.Members.Select((member, index) => all || index == 3 ? change(member) : member);
        var run = CommitteeRun.Start(simulator, committee.Options, wiring with { Members = [.. members] });
        simulator.Run();
        return run.Outcome;
    }

    private sealed class Unreachable : IMessageRule
    {
        public MessageVerdict Judge(
            int from, int receiver, in ConsensusMessage message, SimTime now) =>
                receiver == 3 ? MessageVerdict.Drop : MessageVerdict.Pass;
    }
}
