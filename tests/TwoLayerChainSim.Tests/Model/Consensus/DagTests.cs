using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Consensus.Protocols.Dag;

namespace TwoLayerChainSim.Tests.Model.Consensus;

/// <summary>
/// Exact times and sizes of the DAG protocols with a link delay of one time unit and a timeout of 35.
/// </summary>
public class DagTests
{
    [Theory]
    [InlineData("mysticeti", 4, 36, 2)]
    [InlineData("mysticeti", 10, 270, 2)]
    [InlineData("sailfish", 4, 60, 1)]
    [InlineData("sailfish", 10, 990, 1)]
    public void A_decision_takes_three_hops_and_sends_the_value_once(
        string protocol, int n, int messages, int roundsWithReferences)
    {
        var references = new ReferenceCount();
        var outcome = (Even(protocol, n) with { Observer = references }).Decide();

        Assert.Equal((3.0, messages), (Last(outcome), outcome.Messages));
        Assert.Equal(roundsWithReferences * n * (n - 1), references.Counts.Count(count => count >= BftQuorum.Size(n)));
        Assert.Equal((messages * 4096) + ((n - 1) * 8000) + (references.Counts.Sum() * 256), outcome.Bits);
    }

    [Theory]
    [InlineData("mysticeti", 0, 38)]
    [InlineData("mysticeti", 1, 37)]
    [InlineData("mysticeti", 2, 3)]
    [InlineData("sailfish", 0, 39)]
    [InlineData("sailfish", 1, 3)]
    public void A_crashed_member_costs_one_timer_if_the_decision_needs_its_round(
        string protocol, int crashed, double units) =>
            Assert.Equal(units, Last((Even(protocol, 7) with { FaultOf = i => i == crashed ? Crash : null }).Decide()));

    [Theory]
    [InlineData("mysticeti", 1)]
    [InlineData("sailfish", 2)]
    public void In_a_running_graph_a_crashed_leader_delays_only_its_own_round(string protocol, double unitsPerRound)
    {
        var (simulator, commits) = (new Simulator(), new List<(int Round, double At)>());
        var running = ConsensusCatalog.FindCommittee(protocol) with
        {
            Create = (settings, context, application) => new DagNode(
                protocol == "sailfish" ? new Sailfish(settings, settings.Quorum) : new Mysticeti(settings), context,
                application, 0, 9,
                leader => commits.AddRange(settings.Index == 0 ? [(leader.Round, Units(simulator.Now))] : [])),
        };
        (Even(protocol, 10) with { Protocol = running, FaultOf = i => i == 4 ? Crash : null }).Run(
            simulator: simulator);

        var gaps =
            commits.Zip(commits.Skip(1), (one, next) => next.At - one.At - (unitsPerRound * (next.Round - one.Round)));
        Assert.Equal([0, 1, 2, 3, 5, 6, 7, 8, 9], commits.Select(commit => commit.Round));
        Assert.Equal(34, Assert.Single(gaps, gap => gap != 0));
    }

    [Theory]
    [InlineData("mysticeti", true)]
    [InlineData("sailfish", false)]
    public void Only_an_uncertified_graph_must_fetch_a_block_that_reached_one_replica(string protocol, bool fetches)
    {
        var committee = Even(protocol, 4) with { Rules = [new ReachesOne()] };
        var outcome = (committee with { Options = committee.Options with { FirstLeader = 1 } }).Decide();

        Assert.Equal((fetches, fetches), (outcome.MessagesByKind[(int)MessageKind.Sync] > 0, Last(outcome) > 3));
    }

    [Theory]
    [InlineData("mysticeti")]
    [InlineData("sailfish")]
    public void A_client_waits_two_more_hops_and_one_view_is_enough(string protocol)
    {
        var committee = Even(protocol, 4);
        var outcome = (committee with { Options = committee.Options with { HasClient = true, ViewsMax = 1 } }).Decide();
        Assert.Equal(5, Units(outcome.Replied!.Value));
    }

    private static CrashedReplica Crash => new(SimDuration.Zero);

    private static TestCommittee Even(string protocol, int n) =>
        new TestCommittee(n) { Law = new NormalDistribution(1, 0) }.Of(protocol);

    private static double Units(SimTime time) => Math.Round(TestCommittee.InUnits(time - SimTime.Zero), 6);

    private static double Last(ConsensusOutcome outcome) => Math.Round(TestCommittee.Times(outcome, 1)[2], 6);

    private sealed class ReferenceCount : ICommitteeObserver
    {
        public List<int> Counts { get; } = [];

        public void Sent(SimTime now, int receiver, in ConsensusMessage message) =>
            Counts.Add((message.Body as DagBlock)?.References.Distinct().Count() ?? 0);
    }

    private sealed class ReachesOne : IMessageRule
    {
        public MessageVerdict Judge(int from, int receiver, in ConsensusMessage message, SimTime now) =>
            from == 0 && receiver != 3 ? MessageVerdict.Drop : MessageVerdict.Pass;
    }
}
