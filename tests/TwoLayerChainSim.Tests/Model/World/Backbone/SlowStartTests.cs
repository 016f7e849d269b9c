using TwoLayerChainSim.Model.World.Transfers;
using static TwoLayerChainSim.Tests.Model.World.Backbone.BackboneProbe;

namespace TwoLayerChainSim.Tests.Model.World.Backbone;

/// <summary>The window belongs to the connection, not to a message.</summary>
public class SlowStartTests
{
    private const long Kilobyte = 8000, Segment = 1448 * 8;
    private const double Microsecond = 1e-6;
    private static readonly FlowOptions Tcp = new(0.9, StartsSlowly: true);

    [Theory]
    [InlineData(1000, 40, 700)]
    [InlineData(1000, 40, 50_000)]
    [InlineData(50, 40, 200)]
    [InlineData(20, 12, 2000)]
    [InlineData(5, 5, 100)]
    public void Dividing_a_burst_does_not_change_its_last_arrival(double megabits, double milliseconds, int kilobytes)
    {
        var (rate, roundTrip) = (0.9e6 * megabits, 2e-3 * milliseconds);
        var left = kilobytes * Kilobyte;
        var expected = (left / rate) + (roundTrip / 2);
        for (var window = 10 * Segment; window < left && window < rate * roundTrip; window *= 2)
        {
            expected += roundTrip - (window / rate);
            left -= window;
        }

        for (var cuts = 0; cuts < 200; cuts++)
        {
            var seconds = new BackboneProbe(Join(Link(0, 1, megabits, milliseconds)), Tcp)
                .Time([.. Divide(kilobytes, cuts).Select(bits => (0.0, 0, 1, bits))]);

            Assert.Equal(expected, seconds[^1], Microsecond);
        }
    }

    [Fact]
    public void A_waiting_flow_leaves_its_share_to_another_however_it_is_divided()
    {
        static double[] Time(int cuts) => new BackboneProbe(Join(Link(0, 1, 50, 0), Link(1, 2, 50, 40)), Tcp)
            .Time([(0, 0, 1, 9000 * Kilobyte), .. Divide(900, cuts).Select(bits => (0.0, 0, 2, bits))]);

        Assert.All(Enumerable.Range(0, 50).Select(Time), seconds =>
        {
            Assert.Equal(9900 * Kilobyte / 45e6, seconds[0], Microsecond);
            Assert.Equal(Time(cuts: 0)[^1], seconds[^1], Microsecond);
        });
    }

    /// <remarks>So many flows take and return their shares at round times.</remarks>
    [Theory]
    [InlineData(50)]
    [InlineData(1000)]
    public void Many_divided_flows_end_with_the_whole_ones(double megabits)
    {
        const int Sites = 20;
        var star = Join([.. Enumerable.Range(0, Sites).Select(site => Link(site, Sites, megabits, 20))]);
        double Time(int cuts) => new BackboneProbe(star, Tcp).Time(
        [
            .. from sender in Enumerable.Range(0, Sites)
               from receiver in Enumerable.Range(0, Sites).Except([sender])
               from bits in Divide(2000, cuts)
               select (0.0, sender, receiver, bits),
        ]).Max();

        Assert.Equal(1, Time(cuts: 20) / Time(cuts: 0), 0.02);
    }

    [Fact]
    public void Messages_sent_during_the_start_arrive_as_if_each_segment_were_acknowledged()
    {
        const double Rate = 90e6, RoundTrip = 0.08;
        for (var seed = 0; seed < 100; seed++)
        {
            var random = new Random(seed);
            List<(double At, int From, int To, long Bits)> messages = [];
            List<double> starts = [], expected = [];
            var freeAt = 0.0;
            for (var at = 0.0; messages.Count < 20; at += 0.002 * seed * random.NextDouble())
            {
                var segments = random.Next(2, 200);
                for (var segment = 0; segment < segments; segment++)
                {
                    var allowedAt = starts.Count < 10 ? 0 : starts[(starts.Count - 10) / 2] + RoundTrip;
                    starts.Add(Math.Max(Math.Max(at, freeAt), allowedAt));
                    freeAt = starts[^1] + (Segment / Rate);
                }

                messages.Add((at, 0, 1, segments * Segment));
                expected.Add(freeAt + (RoundTrip / 2));
            }

            var actual = new BackboneProbe(Join(Link(0, 1, 100, 40)), Tcp).Time([.. messages]);

            Assert.Equal(expected, actual, (exact, seconds) => Math.Abs(seconds - exact) < Microsecond);
        }
    }

    [Theory]
    [InlineData(2)]
    [InlineData(14)]
    [InlineData(100)]
    public void A_slightly_later_message_arrives_at_most_that_much_later(int firstKilobytes)
    {
        const double Step = 0.0005;
        double[][] arrivals =
        [
            .. from steps in Enumerable.Range(0, 550)
               let probe = new BackboneProbe(Join(Link(0, 1, 1000, 40)), Tcp)
               select probe.Time((0, 0, 1, firstKilobytes * Kilobyte), (steps * Step, 0, 1, 600 * Kilobyte)),
        ];

        Assert.All(arrivals.Zip(arrivals.Skip(1)), pair =>
        {
            Assert.Equal(pair.First[0], pair.Second[0]);
            Assert.InRange(pair.Second[1] - pair.First[1], -Microsecond, Step + Microsecond);
        });
    }

    /// <summary>Cuts a size at random multiples of 2 kB, because a single packet joins no flow.</summary>
    private static IEnumerable<long> Divide(int kilobytes, int cuts)
    {
        var random = new Random(cuts);
        SortedSet<int> ends = [0, kilobytes, .. Enumerable.Range(0, cuts).Select(_ => 2 * random.Next(kilobytes / 2))];
        return ends.Zip(ends.Skip(1), (start, end) => (end - start) * Kilobyte);
    }
}
