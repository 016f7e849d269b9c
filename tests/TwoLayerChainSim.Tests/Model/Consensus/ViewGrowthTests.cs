using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Consensus;
using TwoLayerChainSim.Model.Consensus.Committees;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Tests.Model.Consensus;

/// <summary>The growth of view timeouts, and the time after which a run without a decision is abandoned.</summary>
public class ViewGrowthTests
{
    private static readonly SimDuration First = SimDuration.FromSeconds(6);

    [Theory]
    [InlineData(ViewGrowth.Doubling, 6, 12, 384)]
    [InlineData(ViewGrowth.Linear, 6, 7, 12)]
    [InlineData(ViewGrowth.Capped, 6, 7.2, 17.915904)]
    public void Timers_grow_with_failed_views(ViewGrowth growth, double none, double one, double six) => Assert.Equal(
        [none, one, six], new[] { 0, 1, 6 }.Select(views => growth.After(First, views).TotalSeconds));

    [Theory]
    [InlineData(ViewGrowth.Doubling)]
    [InlineData(ViewGrowth.Linear)]
    [InlineData(ViewGrowth.Capped)]
    public void The_closed_form_sum_equals_the_sum_of_the_timeouts(ViewGrowth growth)
    {
        foreach (var views in new[] { 0, 1, 5, 6, 7, 12 })
        {
            var sum = Enumerable.Range(0, views + 1).Sum(failed => growth.After(First, failed).TotalSeconds);
            Assert.Equal(sum, growth.Sum(First, views).TotalSeconds, 1e-6);
        }

        Assert.Equal(long.MaxValue / 2, growth.Sum(new(long.MaxValue / 3), 20).Nanoseconds);
    }

    [Theory]
    [InlineData(0, 3, 15)]
    [InlineData(2, 3, 2)]
    [InlineData(100, 3, 15)]
    public void A_committee_without_a_correct_member_ends_at_its_time_limit_or_after_all_timeouts(
        double patience, int views, double firstTimers)
    {
        var options = new CommitteeOptions { BaseTimeout = First, Patience = First.Scale(patience), ViewsMax = views };
        Assert.Equal(firstTimers * 6, options.LongestWait.TotalSeconds);
    }

    [Fact]
    public void A_committee_without_a_quorum_ends_at_its_time_limit()
    {
        var simulator = new Simulator();
        var committee =
            new TestCommittee(4) { FaultOf = replica => replica < 2 ? new SilentReplica(FaultWindow.Always) : null };
        committee = committee with { Options = committee.Options with { Patience = SimDuration.FromSeconds(7) } };
        var run = CommitteeRun.Start(simulator, committee.Options, committee.Wiring(0));
        var ended = SimTime.Zero;
        simulator.Spawn(async () =>
        {
            await run.Finished;
            ended = simulator.Now;
        });
        simulator.Run(cancellation: TestContext.Current.CancellationToken);
        Assert.Equal((ConsensusStatus.Stalled, "no decision in time"), (run.Outcome.Status, run.Outcome.Reason));
        Assert.Equal(7, (ended - SimTime.Zero).TotalSeconds);
    }
}
