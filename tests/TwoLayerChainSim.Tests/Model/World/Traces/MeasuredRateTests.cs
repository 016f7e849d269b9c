using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Traces;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Model.World.Traces;

/// <summary>Transfers at measured rates, against values that were worked out by hand.</summary>
public sealed class MeasuredRateTests : IDisposable
{
    private const int A = 0, B = 1, C = 2;
    private const long Mbit = 1_000_000;

    /// <summary>A has 10, 0 and 20 Mbit/s for 2 s each, and B always 40. C has its outage while A has none.</summary>
    private const string Phones = """
        device_id,time (s),bandwidth (Mbit/s)
        d0,0,10
        d0,2,0
        d0,4,20
        d1,0,40
        d2,0,0
        d2,2,20
        d2,4,0
        """;

    private readonly TraceFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData(40, 5)]
    [InlineData(70, 7)]
    [InlineData(20, 2)] // It ends exactly where the outage begins.
    [InlineData(21, 4.05)]
    [InlineData(60, 6)] // One whole period.
    [InlineData(60_000_020, 6_000_002)]
    [InlineData(0, 0)]
    public void A_device_alone_gets_its_whole_rate(long megabits, double seconds)
    {
        var (world, ends) = Create();
        world.Cellular.Upload(A, megabits * Mbit, ends, token: A);

        Assert.Equal([seconds], ends.Run(A));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Two_devices_get_half_of_their_own_rates_and_an_outage_keeps_its_share(bool isUplink)
    {
        var (world, ends) = Create();
        foreach (var device in new[] { A, B })
        {
            Action<int, long, IEventHandler, long> send = isUplink ? world.Cellular.Upload : world.Cellular.Download;
            send(device, 40 * Mbit, ends, device);
        }

        Assert.Equal([5.5, 2], ends.Run(A, B));
    }

    [Fact]
    public void An_outage_does_not_block_the_downloads_of_other_devices()
    {
        var (world, ends) = Create("radio.downlink=unicast");
        world.Cellular.Distribute(cell: 0, [C, B], 20 * Mbit, ends, token: 0);

        // B gets 20 Mbit/s while C waits.
        Assert.Equal([3, 1], ends.Run(C, B));
    }

    [Theory]
    [InlineData(B, 1)]
    [InlineData(C, 4)] // The lowest rate at each instant is always zero.
    public void Each_member_of_a_multicast_has_the_message_at_its_own_rate(int other, double seconds)
    {
        var (world, ends) = Create();
        world.Cellular.Distribute(cell: 0, [A, other], 40 * Mbit, ends, token: 0);

        Assert.Equal([5, seconds], ends.Run(A, other));
    }

    [Fact]
    public void A_multicast_counts_as_one_receiver_until_its_slowest_member_has_it()
    {
        var (world, ends) = Create();
        world.Cellular.Distribute(cell: 0, [A, C], 10 * Mbit, ends, token: 0);
        world.Cellular.Download(B, 100 * Mbit, ends, token: B);

        // B has 60 Mbit after the 3 s of the multicast, and then its whole rate.
        Assert.Equal([2, 3, 4], ends.Run(A, C, B));
    }

    [Fact]
    public void An_aborted_multicast_reports_what_its_slowest_member_lacks()
    {
        var (world, ends) = Create();
        var unsentBits = 0L;
        world.Cellular.Distribute(cell: 0, [A, B], 40 * Mbit, ends, token: 0);
        world.Simulator.After(
            SimDuration.FromSeconds(3), () => unsentBits = world.Cellular.AbortDownloads(0, new HashSet<int> { A }));

        Assert.Equal([1, double.NaN], ends.Run(B, A));
        Assert.Equal(20 * Mbit, unsentBits);
    }

    [Theory]
    [InlineData("devices.uplink-factor=4", 0.25, 1)]
    [InlineData("devices.downlink-factor=0.5", 1, 2)]
    [InlineData("radio.downlink-bandwidth=1 MHz", 1, 1)]
    [InlineData("radio.uplink-bandwidth=1 MHz", 1, 1)]
    [InlineData("radio.contention=dedicated", 3, 1)]
    public void Only_the_factors_and_the_contention_change_a_measured_rate(string setting, double up, double down)
    {
        var (world, ends) = Create(setting);
        world.Cellular.Upload(B, 40 * Mbit, ends, token: 0);
        world.Cellular.Download(B, 40 * Mbit, ends, token: 1);

        Assert.Equal([up, down], ends.Run(0, 1));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void A_curve_agrees_with_a_sum_over_its_milliseconds(int seed)
    {
        const long Millisecond = 1_000_000;
        var random = new RandomStream((ulong)seed);
        int Draw(int limit) => (int)(random.NextDouble() * limit);
        double[] values = [.. Enumerable.Range(0, 8).Select(row => 1e6 * (row == 3 ? 1 : Draw(2) * Draw(50)))];
        int[] lengths = [.. values.Select(_ => 1 + Draw(30))];
        double[] steps = [.. values.Zip(lengths).SelectMany(row => Enumerable.Repeat(row.First, row.Second))];
        long[] starts = [.. Enumerable.Range(0, 9).Select(row => Millisecond * lengths[..row].Sum())];
        var curve = new StepCurve(starts, values);

        for (var trial = 0; trial < 200; trial++)
        {
            var (from, count) = (Draw(1000), 1 + Draw(500));
            double[] span = [.. Enumerable.Range(from, count + steps.Length).Select(i => steps[i % steps.Length])];
            var (start, end) = (from * Millisecond, (from + count) * Millisecond);
            var bits = span[..count].Sum() / 1000;
            var lastSent = Array.FindLastIndex(span[..count], value => value > 0) + 1;

            Assert.Equal(bits, curve.Integrate(start, end), tolerance: 1e-3);
            Assert.Equal(lastSent * Millisecond, curve.FindDuration(start, bits), tolerance: 1);
            Assert.Equal(span[..count].Count(value => value == 0) * Millisecond, curve.MeasureZeroTime(start, end));
            Assert.Equal(Array.FindIndex(span, value => value > 0) * Millisecond, curve.FindWaitUntilPositive(start));
        }
    }

    private (SimulatedWorld World, Ends Ends) Create(params string[] settings)
    {
        var world = SchemeRuns.World([_files.Set(Phones), .. _files.ListDevices(3, perSite: 3), .. settings]);
        return (world, new Ends(world.Simulator));
    }

    /// <summary>The times at which transfers end, by token or receiver.</summary>
    private sealed class Ends(Simulator simulator) : IEventHandler, IReceiver
    {
        private readonly Dictionary<long, double> _seconds = [];

        public void Handle(long token) => _seconds.Add(token, Math.Round(simulator.Now.TotalSeconds, 6));

        public void Received(int receiver, long token) => Handle(receiver);

        public double[] Run(params int[] keys)
        {
            simulator.Run();
            return [.. keys.Select(key => _seconds.GetValueOrDefault(key, double.NaN))];
        }
    }
}
