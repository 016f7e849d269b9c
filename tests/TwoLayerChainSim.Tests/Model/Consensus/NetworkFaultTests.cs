using System.Collections.Immutable;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Consensus.Misbehaviour.Links;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Model.Consensus;

/// <summary>
/// Network faults: strength 0 has no effect, each link has its own random draws, and partitions heal.
/// </summary>
public class NetworkFaultTests
{
    private static readonly FaultWindow Never = new(SimTime.Zero, SimTime.Zero);

    private static readonly Dictionary<string, IMessageRule> Nothing = new()
    {
        ["loss 0"] = Rule(MessageLoss.Entry, probability: 0),
        ["loss of no link"] = Rule(MessageLoss.Entry, select: new FaultSelection { Fraction = 0 }),
        ["loss at no time"] = Rule(MessageLoss.Entry, window: Never),
        ["duplication 0"] = Rule(MessageDuplication.Entry, probability: 0, seconds: 1),
        ["reordering 0"] = Rule(MessageReordering.Entry, probability: 0, seconds: 1),
        ["spike 0"] = Rule(DelaySpike.Entry),
        ["spike at no time"] = Rule(DelaySpike.Entry, seconds: 1, window: Never),
        ["nobody cut off"] = Cut([]),
        ["healed at once"] = Cut([1, 3], Never),
    };

    public static TheoryData<string> Identities => [.. Nothing.Keys];

    [Theory]
    [MemberData(nameof(Identities))]
    public void A_fault_of_strength_0_leaves_every_message_as_it_is(string rule)
    {
        Assert.Equal(Story(new(4)), Story(new(4) { Rules = [Nothing[rule]] }));
    }

    [Fact]
    public void Loss_makes_decisions_later()
    {
        double Mean(params IMessageRule[] rules) => Enumerable.Range(0, 40).Average(
            replication => new TestCommittee(4) { Rules = rules }.Decide(replication).Decisions[0].Last.TotalSeconds);
        Assert.True(Mean(Rule(MessageLoss.Entry, probability: 0.3)) > 2 * Mean());
    }

    [Fact]
    public void A_link_loses_the_same_messages_whatever_other_links_carry()
    {
        // The draws of the link 0 to 1 do not depend on the traffic of the others.
        var (alone, among) = (Rule(MessageLoss.Entry, probability: 0.5), Rule(MessageLoss.Entry, probability: 0.5));
        var verdicts = Enumerable.Range(0, 50).Select(_ => alone.Judge(0, 1, default, SimTime.Zero)).ToArray();
        Assert.Equal(verdicts, Enumerable.Range(0, 50).Select(_ =>
        {
            among.Judge(1, 0, default, SimTime.Zero);
            among.Judge(2, 1, default, SimTime.Zero);
            return among.Judge(0, 1, default, SimTime.Zero);
        }));
        Assert.Contains(MessageVerdict.Drop, verdicts);
    }

    [Fact]
    public void A_larger_probability_loses_the_same_messages_and_more()
    {
        var (some, more) = (Rule(MessageLoss.Entry, probability: 0.2), Rule(MessageLoss.Entry, probability: 0.4));
        Assert.All(Enumerable.Range(0, 200), _ =>
        {
            var (first, second) = (some.Judge(0, 1, default, SimTime.Zero), more.Judge(0, 1, default, SimTime.Zero));
            Assert.True(first == MessageVerdict.Pass || second == MessageVerdict.Drop);
        });
    }

    [Fact]
    public void A_partition_without_a_quorum_on_any_side_decides_after_it_heals()
    {
        var heal = SimTime.Zero + Seconds(20);
        var outcome = new TestCommittee(4) { Rules = [Cut([1, 3], new(SimTime.Zero, heal))] }.Decide();
        Assert.Equal(ConsensusStatus.Decided, outcome.Status);
        Assert.True(outcome.Decisions[0].First > heal);
    }

    [Theory]
    [InlineData(false, MessageFate.Drop)]
    [InlineData(true, MessageFate.Pass)]
    public void A_one_way_partition_lets_messages_to_the_victims_pass(bool oneWay, MessageFate fate)
    {
        var partition = Cut([0], oneWay: oneWay);
        Assert.Equal(MessageFate.Drop, partition.Judge(0, 1, default, SimTime.Zero).Fate);
        Assert.Equal(fate, partition.Judge(1, 0, default, SimTime.Zero).Fate);
        Assert.Equal(MessageFate.Pass, partition.Judge(1, 2, default, SimTime.Zero).Fate);
    }

    [Fact]
    public void A_spike_on_all_links_makes_a_decision_later_by_three_times_its_length()
    {
        var plain = new TestCommittee(4) { Law = new NormalDistribution(1, 0) };
        var spiked = plain with { Rules = [Rule(DelaySpike.Entry, seconds: 0.2)] };
        Assert.Equal(plain.Decide().Decisions[0].Last + Seconds(0.6), spiked.Decide().Decisions[0].Last);
    }

    [Fact]
    public void Held_and_duplicated_messages_delay_the_decision_but_do_not_change_it()
    {
        var plain = new TestCommittee(7);
        IMessageRule[] rules =
        [
            Rule(MessageReordering.Entry, 0.3, seconds: 1),
            Rule(MessageDuplication.Entry, 0.3, seconds: 1),
        ];
        var (before, after) = (plain.Decide(), (plain with { Rules = rules }).Decide());
        Assert.Equal(before.Decisions[0].Proposal, after.Decisions[0].Proposal);
        Assert.True(after.Decisions[0].Last > before.Decisions[0].Last && after.Messages > before.Messages);
    }

    private static IMessageRule Rule(
        MisbehaviourEntry kind, double probability = 1, double seconds = 0, FaultWindow? window = null,
        FaultSelection? select = null) =>
        Play(new()
        {
            Kind = kind,
            On = FaultTarget.Links,
            Select = select ?? FaultSelection.All,
            Probability = probability,
            Delay = Seconds(seconds),
            Window = window ?? FaultWindow.Always,
        });

    private static IMessageRule Cut(ImmutableArray<int> chosen, FaultWindow? window = null, bool oneWay = false) =>
        Play(
            new() { Kind = NetworkPartition.Entry, Window = window ?? FaultWindow.Always, OneWay = oneWay }, chosen);

    private static IMessageRule Play(FaultSpec fault, params ImmutableArray<int> chosen) => new FaultScene(
        fault, chosen, new("", ChainLayers.All, 0, default, default, default), new(), new TestCommittee(7).Wiring(0),
        new RandomStreams(7, 0)).Play().Rules.Single();

    private static SimDuration Seconds(double seconds) => SimDuration.FromSeconds(seconds);

    private static string Story(TestCommittee committee)
    {
        var story = new MessageStory(TestCommittee.Unit);
        (committee with { Observer = story }).Decide();
        return story.Text;
    }
}
