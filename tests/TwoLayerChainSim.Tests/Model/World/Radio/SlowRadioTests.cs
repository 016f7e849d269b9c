using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Tests.Model.World.Radio;

/// <summary>
/// Transfers of thousands of coherence blocks have the distribution of the block-by-block twin and the cost of short
/// ones.
/// </summary>
public class SlowRadioTests
{
    private const int Count = 2_000;

    /// <summary>Two-sample Kolmogorov-Smirnov test at alpha 1e-4.</summary>
    private static readonly double Critical = 2.23 * Math.Sqrt(2.0 / Count);

    private static readonly ChannelOptions Options = new() { BandwidthHz = 1e6 };

    /// <summary>
    /// Links of low, middle and high signal-to-noise ratio. The second and the third begin, and the fourth begins and
    /// ends, within a coherence block far from the end of the first.
    /// </summary>
    private static readonly SlowJob[] Jobs =
        [new(0, 300_000, 1e4), new(3.1234, 8_000_000, 1e6), new(5.5678, 40_000_000, 1e8), new(7.0042, 500, 1e6)];

    [Fact]
    public void Transfer_times_under_contention_match_a_block_by_block_reference()
    {
        var twin = Sample(sample => BlockwiseTwin.Ends(Options, Jobs, (ulong)(10 * sample)));
        var channel = Sample(sample => Ends(Options, Jobs, (ulong)(10 * (sample + Count))));

        Assert.All(channel.Zip(twin), pair => Assert.InRange(Distance(pair.First, pair.Second), 0, Critical));
        Assert.All(channel.Take(3), ends => Assert.True(ends.Min() > 10, $"{ends.Min()} s is a short transfer"));
    }

    [Fact]
    public void Canary_times_at_the_mean_rate_differ_from_the_block_by_block_reference()
    {
        var twin = Sample(sample => BlockwiseTwin.Ends(Options, Jobs[..1], (ulong)sample));
        var mean = Ends(Options with { Fading = FadingMode.Ergodic }, Jobs[..1], 0)[0];

        Assert.True(Distance(twin[0], [.. Enumerable.Repeat(mean, Count)]) > 0.3);
    }

    [Fact]
    public void Multicast_times_are_distributed_like_those_of_the_worst_receiver()
    {
        // Three receivers with a mean of 3 are one with a mean of 1.
        var one = Sample(sample => [Seconds(new(new RadioLink((ulong)sample, 1e6)))]);
        var three = Sample(sample =>
        {
            var key = (ulong)(Count + (3 * sample));
            return [Seconds(new([new(key, 3e6), new(key + 1, 3e6), new(key + 2, 3e6)]))];
        });

        Assert.InRange(Distance(one[0], three[0]), 0, Critical);
    }

    [Theory]
    [InlineData(Contention.EqualShare)]
    [InlineData(Contention.Dedicated)]
    public void A_transfer_of_hours_needs_a_few_hundred_events(Contention contention)
    {
        var probe = new ChannelProbe(Options with { Contention = contention });
        for (var sender = 0; sender < 9; sender++)
        {
            var path = ChannelProbe.Path(snr: 0.01, key: (ulong)sender);
            probe.StartAt(new(sender), sender, path, 100_000_000 + (5_000_000 * sender), sender);
        }

        probe.Simulator.Run(cancellation: TestContext.Current.CancellationToken);

        Assert.True(probe.Ended[0].At.TotalSeconds > 3_600);
        Assert.InRange(probe.Simulator.ExecutedEvents, 0, 9 * 450);
    }

    [Fact]
    public void An_unusable_link_fails_the_run_under_block_fading()
    {
        var probe = new ChannelProbe(Options);
        probe.StartAt(default, 0, ChannelProbe.Path(snr: 1e-15), 1_000_000, 0);

        Assert.Throws<InvariantException>(
            () => probe.Simulator.Run(cancellation: TestContext.Current.CancellationToken));
    }

    private static double Seconds(RadioPath path)
    {
        var probe = new ChannelProbe(Options);
        probe.StartAt(default, 0, path, 8_000_000, 0);
        probe.Simulator.Run();
        return probe.TimeOf(0).TotalSeconds;
    }

    private static double[] Ends(ChannelOptions options, SlowJob[] jobs, ulong firstKey)
    {
        var probe = new ChannelProbe(options);
        for (var i = 0; i < jobs.Length; i++)
        {
            var path = new RadioPath(new RadioLink(firstKey + (ulong)i, jobs[i].CarrierToNoiseHz));
            probe.StartAt(SimDuration.FromSeconds(jobs[i].StartSeconds), i, path, jobs[i].SizeBits, i);
        }

        probe.Simulator.Run();
        return [.. jobs.Select((_, i) => probe.TimeOf(i).TotalSeconds)];
    }

    /// <summary>The sorted times of each job over many links.</summary>
    private static double[][] Sample(Func<int, double[]> ends)
    {
        var samples = Enumerable.Range(0, Count).Select(ends).ToArray();
        return [.. samples[0].Select((_, job) => samples.Select(times => times[job]).Order().ToArray())];
    }

    /// <summary>
    /// Largest difference of the distribution functions of two sorted samples of <see cref="Count"/>.
    /// </summary>
    private static double Distance(double[] first, double[] second)
    {
        var (i, j, distance) = (0, 0, 0);
        while (i < Count && j < Count)
        {
            var value = Math.Min(first[i], second[j]);
            while (i < Count && first[i] <= value)
            {
                i++;
            }

            while (j < Count && second[j] <= value)
            {
                j++;
            }

            distance = Math.Max(distance, Math.Abs(i - j));
        }

        return distance / (double)Count;
    }
}
