using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Transfers;
using static TwoLayerChainSim.Tests.Model.World.Backbone.BackboneProbe;

namespace TwoLayerChainSim.Tests.Model.World.Backbone;

public class FlowTests
{
    private const long Megabyte = 8_000_000;
    private static readonly FlowOptions Tcp = new(0.9, StartsSlowly: true), Warm = new(0.9, StartsSlowly: false);

    [Theory]
    [InlineData(6, 20, 2, 2, false, 0.9009)]
    [InlineData(6, 20, 2, 2, true, 0.9296)]
    [InlineData(1, 20, 12, 2, true, 0.9296)]
    [InlineData(1, 50, 40, 0.2, false, 0.0756)]
    [InlineData(1, 50, 40, 0.2, true, 0.2975)]
    public void A_model_uses_its_whole_route_at_once(
        int links, double megabits, double milliseconds, double megabytes, bool startsSlowly, double expected)
    {
        var line = Join([.. Enumerable.Range(0, links).Select(node => Link(node, node + 1, megabits, milliseconds))]);
        var probe = new BackboneProbe(line, startsSlowly ? Tcp : Warm);
        var bits = (long)(megabytes * Megabyte);

        var estimate = probe.Network.SampleTime(0, links, bits, new RandomStreams(1, 0).Stream("estimate"));

        Assert.Equal(expected, probe.Time((0, 0, links, bits))[0], precision: 4);
        Assert.Equal(expected, estimate.TotalSeconds, precision: 4);
    }

    [Theory]
    [InlineData(false, 0.5976)]
    [InlineData(true, 0.6012)]
    public void A_flow_takes_what_a_slower_one_leaves(bool startsSlowly, double expected)
    {
        var probe = new BackboneProbe(Join(Link(0, 1, 20, 5), Link(1, 2, 5, 5)), startsSlowly ? Tcp : Warm);

        AssertTimes([expected, 1.7878], probe.Time((0, 0, 1, Megabyte), (0, 0, 2, Megabyte)));
    }

    [Fact]
    public void A_vote_does_not_wait_behind_models()
    {
        var probe = new BackboneProbe(Line(4, 20e6, Fixed(5_000_000)), Tcp);

        var seconds = probe.Time((0, 0, 3, 5 * Megabyte), (0, 1, 3, 5 * Megabyte), (0.5, 0, 2, 4096));

        Assert.Equal(0.5102, seconds[2], precision: 4);
    }

    [Theory]
    [InlineData(0.27, 0.0756)]
    [InlineData(0.29, 0.2975)]
    public void A_flow_starts_slowly_again_only_after_a_pause(double pause, double expected)
    {
        var start = 0.2575 + pause;

        var seconds = new BackboneProbe(Join(Link(0, 1, 50, 40)), Tcp)
            .Time((0, 0, 1, Megabyte / 5), (start, 0, 1, Megabyte / 5));

        Assert.Equal(expected, seconds[1] - start, precision: 4);
    }

    [Fact]
    public void Only_the_slowest_link_of_a_single_flow_matters()
    {
        static double Time(double first, double second) =>
            new BackboneProbe(Join(Link(0, 1, first, 9), Link(1, 2, second, 9)), Tcp).Time((0, 0, 2, Megabyte))[0];

        double[] byRate = [.. Enumerable.Range(1, 200).Select(rate => Time(rate, 200))];

        Assert.Equal(Time(10, 11), Time(10, 1000));
        Assert.All(byRate.Zip(byRate.Skip(1)), pair => Assert.True(pair.Second < pair.First));
    }

    [Fact]
    public void A_window_limits_a_distant_flow_and_leaves_the_rest_to_others()
    {
        var probe = new BackboneProbe(Join(Link(0, 1, 10, 0), Link(1, 2, 10, 50)), Warm, windowBits: 100_000);

        AssertTimes([8.05, 1], probe.Time((0, 0, 2, Megabyte), (0, 0, 1, Megabyte)));
    }

    [Fact]
    public void A_shared_port_limits_sending_and_receiving()
    {
        var probe = new BackboneProbe(Join(Link(0, 1, 10, 0), Link(0, 2, 10, 0)), Warm, PortSharing.Shared);
        const long Bits = 9_000_000;

        AssertTimes([2, 2, 2, 2], probe.Time((0, 0, 1, Bits), (0, 0, 2, Bits), (0, 1, 0, Bits), (0, 2, 0, Bits)));
    }

    [Fact]
    public void Parallel_links_add_the_rates_of_each_direction_and_have_the_delay_of_the_fastest()
    {
        var fast = Link(0, 1, 30, 5) with { BackwardRateBitsPerSecond = 70e6 };
        var probe = new BackboneProbe(Join(Link(0, 1, 10, 1), fast), Warm);

        AssertTimes([1.005, 0.505], probe.Time((0, 0, 1, 36_000_000), (0, 1, 0, 36_000_000)));
        Assert.Equal(9_000_000, probe.Network.Traffic.GetLinkBits(link: 0, node: 0));
        Assert.Equal(31_500_000, probe.Network.Traffic.GetLinkBits(link: 1, node: 1));
    }

    [Fact]
    public void Lost_messages_are_sent_again()
    {
        var probe = new BackboneProbe(Join(Link(0, 1, 1000, 1) with { LossProbability = 0.5 }), Warm);

        var seconds = probe.Time([.. Enumerable.Repeat((0.0, 0, 1, 20_000L), 400)]);

        Assert.Equal(400, seconds.Length);
        Assert.InRange(seconds.Count(time => time > 1), 160, 240);
    }

    [Fact]
    public void The_copies_of_a_broadcast_delay_each_other_only_on_common_links()
    {
        var probe = new BackboneProbe(Join(Link(0, 1, 10, 0), Link(1, 2, 10, 0), Link(0, 3, 10, 0)), Warm);

        var secondsPerBit = probe.Network.EstimateSharingDelays(0, [0, 1, 2, 3]);

        AssertTimes([0, 1, 1, 0], [.. secondsPerBit.Select(seconds => 9e6 * seconds)]);
    }

    /// <remarks>Eight nodes have too few flows for any rounding of times.</remarks>
    [Theory]
    [InlineData(8, 150, 30, 1e-6)]
    [InlineData(30, 500, 2, 0.02)]
    public void Random_traffic_arrives_as_with_rates_computed_from_scratch(
        int nodes, int count, int seeds, double tolerance)
    {
        for (var seed = 0; seed < seeds; seed++)
        {
            var random = new Random(seed);
            var tree = Join([.. Enumerable.Range(1, nodes - 1)
                .Select(node => Link(random.Next(node), node, 10 * random.Next(1, 6), milliseconds: 0))]);
            (double At, int From, int To, long Bits)[] messages =
            [
                .. from index in Enumerable.Range(0, count)
                   let sender = random.Next(nodes)
                   let receiver = (sender + random.Next(1, nodes)) % nodes
                   select (5.0 * index / count, sender, receiver, random.NextInt64(20_000, Megabyte)),
            ];
            var (flows, queues) = (new BackboneProbe(tree, Warm), new BackboneProbe(tree));

            var (actual, expected) = (flows.Time(messages), TimeFromScratch(tree, messages));

            Assert.Equal(1, actual.Max() / expected.Max(), tolerance);
            Assert.InRange(actual.Zip(expected, (one, exact) => Math.Abs((one / exact) - 1)).Average(), 0, tolerance);
            queues.Time(messages);
            var busy = flows.Network.SendingTimes().ToArray();
            foreach (var (index, link) in tree.Links.Index())
            {
                var bits = flows.Network.Traffic.GetLinkBits(index, link.From);
                var needed = bits / (0.9 * link.RateBitsPerSecond);
                Assert.Equal(queues.Network.Traffic.GetLinkBits(index, link.From), bits);
                Assert.InRange(needed, 0, actual.Max());
                Assert.Equal(needed, busy[2 * index].TotalSeconds, tolerance * needed);
            }
        }
    }

    private static void AssertTimes(double[] expected, double[] actual) =>
        Assert.Equal(expected, actual.Select(seconds => Math.Round(seconds, 4)));

    /// <summary>Follows the definition of max-min fairness step by step. The messages are sorted by time.</summary>
    private static double[] TimeFromScratch(BackboneGraph graph, (double At, int From, int To, long Bits)[] messages)
    {
        var routes = new BackboneRoutes(graph);
        int[][] directions = [.. messages.Select(one => ListDirections(routes, one.From, one.To).ToArray())];
        double[] left = [.. messages.Select(one => (double)one.Bits)];
        var arrivals = new double[messages.Length];
        for (var now = 0.0; arrivals.Contains(0);)
        {
            var open = Enumerable.Range(0, messages.Length).Where(one => messages[one].At <= now && arrivals[one] == 0)
                .DistinctBy(one => (messages[one].From, messages[one].To)).ToList();
            double[] free = [.. graph.Links.SelectMany(link => Enumerable.Repeat(0.9 * link.RateBitsPerSecond, 2))];
            var rates = new Dictionary<int, double>();
            while (open.Count > 0)
            {
                var (tightest, users) = open.SelectMany(one => directions[one]).CountBy(direction => direction)
                    .MinBy(direction => free[direction.Key] / direction.Value);
                var rate = free[tightest] / users;
                foreach (var flow in open.Where(one => directions[one].Contains(tightest)))
                {
                    rates[flow] = rate;
                    Array.ForEach(directions[flow], direction => free[direction] -= rate);
                }

                open.RemoveAll(rates.ContainsKey);
            }

            var next = rates.Select(flow => now + (left[flow.Key] / flow.Value))
                .Concat(messages.Select(one => one.At).Where(at => at > now)).Min();
            foreach (var (flow, rate) in rates)
            {
                left[flow] -= rate * (next - now);
                arrivals[flow] = left[flow] < 1e-3 ? next : 0;
            }

            now = next;
        }

        return arrivals;
    }

    private static IEnumerable<int> ListDirections(BackboneRoutes routes, int from, int to)
    {
        foreach (var hop in routes.Walk(from, to))
        {
            yield return hop.Direction;
        }
    }
}
