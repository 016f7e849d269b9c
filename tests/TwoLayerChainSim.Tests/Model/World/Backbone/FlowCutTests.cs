using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Backbone;
using TwoLayerChainSim.Model.World.Transfers;
using static TwoLayerChainSim.Tests.Model.World.Backbone.BackboneProbe;

namespace TwoLayerChainSim.Tests.Model.World.Backbone;

/// <summary>Links that are cut and restored while flows are running.</summary>
public class FlowCutTests
{
    private const long Megabit = 1_000_000;
    private static readonly FlowOptions Ideal = new(UsableShare: 1, StartsSlowly: false);

    [Theory]
    [InlineData(0, 1, 10.75)]
    [InlineData(2, 6, 13)]
    [InlineData(8, 100, 16)]
    [InlineData(11, 12, 10)]
    public void A_flow_has_the_rate_of_the_parallel_links_that_are_up(double start, double stop, double expected)
    {
        var probe = new BackboneProbe(Join(Link(0, 1, 10, 0), Link(0, 1, 30, 0)), Ideal).Cut(link: 1, start, stop);

        var seconds = probe.Time((0, 0, 1, 200 * Megabit), (0, 0, 1, 200 * Megabit));

        Assert.Equal(expected, seconds[1], precision: 6);
        Assert.Equal(10 * expected, CountMegabits(probe, link: 0, node: 0), precision: 4);
        Assert.Equal(400 - (10 * expected), CountMegabits(probe, link: 1, node: 0), precision: 4);
    }

    /// <remarks>On the detour, each of the two flows gets 5 Mbit/s.</remarks>
    [Theory]
    [InlineData(3, 3.6, 7, 10)]
    [InlineData(100, 6, 8.5, 25)]
    public void A_flow_takes_the_detour_only_during_the_cut_and_shares_it(
        double stop, double expected, double expectedOfOther, double megabitsOnDetour)
    {
        var triangle = new BackboneGraph(Nodes(3), [Link(0, 1, 25, 0), Link(0, 2, 10, 0), Link(1, 2, 20, 0)]);
        var probe = new BackboneProbe(triangle, Ideal).Cut(link: 0, start: 1, stop);

        var seconds = probe.Time((0, 0, 1, 50 * Megabit), (0, 0, 2, 60 * Megabit));

        Assert.Equal(expected, seconds[0], precision: 6);
        Assert.Equal(expectedOfOther, seconds[1], precision: 6);
        Assert.Equal(megabitsOnDetour, CountMegabits(probe, link: 2, node: 2), precision: 4);
        Assert.Equal(50 - megabitsOnDetour, CountMegabits(probe, link: 0, node: 0), precision: 4);
    }

    [Fact]
    public void A_flow_that_is_still_starting_takes_the_detour()
    {
        var triangle = new BackboneGraph(Nodes(3), [Link(0, 1, 10, 50), Link(0, 2, 5, 40), Link(1, 2, 5, 40)]);
        var probe = new BackboneProbe(triangle, Ideal with { StartsSlowly = true }).Cut(link: 0, start: 0.01, stop: 20);

        // The start costs four round trips of the direct link, less the time of the 15 initial windows in them.
        const double SlowStart = 0.4 - (15 * 0.011584);
        Assert.Equal(SlowStart + 2 + 0.08, probe.Time((0, 0, 1, 10 * Megabit))[0], precision: 6);
    }

    [Theory]
    [InlineData(1.001)]
    [InlineData(100)]
    public void Nobody_gains_time_from_a_cut_that_leaves_a_running_flow_without_a_route(double stop)
    {
        var probe = new BackboneProbe(Join(Link(0, 1, 10, 0)), Ideal).Cut(link: 0, start: 1, stop);

        Assert.Equal([5.0, 10.0], probe.Time((0, 0, 1, 50 * Megabit), (0, 0, 1, 50 * Megabit)));
    }

    [Fact]
    public void Random_traffic_arrives_and_is_counted_on_the_links_that_carried_it()
    {
        for (var seed = 0; seed < 40; seed++)
        {
            var random = new Random(seed);
            var nodes = seed % 4 == 0 ? 24 : 6;
            var ring = Join([.. Enumerable.Range(0, nodes)
                .Select(node => Link(node, (node + 1) % nodes, 10 * random.Next(1, 6), milliseconds: 1))]);
            var (cut, start) = (random.Next(nodes), random.NextDouble());
            var probe = new BackboneProbe(ring, Ideal with { StartsSlowly = true }).Cut(cut, start, stop: 1e4);
            (double At, int From, int To, long Bits)[] messages =
            [
                .. from sender in ring.Places
                   from receiver in ring.Places
                   where sender != receiver
                   select (random.NextDouble(), sender, receiver, random.NextInt64(Megabit, 20 * Megabit)),
            ];

            Assert.Equal(messages.Length, probe.Time(messages).Length);

            var busy = probe.Network.SendingTimes().ToArray();
            foreach (var (index, link) in ring.Links.Index())
            {
                var needed = probe.Network.Traffic.GetLinkBits(index, link.From) / link.RateBitsPerSecond;
                var direction = new Hop(index, link.From, link.To).Direction;
                Assert.Equal(needed, busy[direction].TotalSeconds, tolerance: 1e-5 + (nodes > 8 ? 0.02 * needed : 0));
                Assert.InRange(needed, 0, index == cut ? start : 1e4);
            }

            Assert.Equal(messages.Sum(one => one.Bits), ring.Places.Sum(probe.Network.Traffic.GetReceivedBits));
        }
    }

    private static double CountMegabits(BackboneProbe probe, int link, int node) =>
        (double)probe.Network.Traffic.GetLinkBits(link, node) / Megabit;
}
