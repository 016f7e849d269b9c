using System.Collections.Immutable;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>No node exceeds its port, band or processor, and no work is free.</summary>
/// <remarks>
/// A limit test makes one resource the bottleneck and checks that the run takes at least as long as the resource needs.
/// </remarks>
public class ResourceLimitTests
{
    private const int Parameters = 10_000;
    private const string Metro = "environment=metro-5g";

    /// <summary>A model that is small enough for every scheme to finish on every radio.</summary>
    private static readonly string[] Small =
    [
        $"learning.parameters={Parameters}", "episodes=1", "movement.churn=0", "blade-fl.block-time=60 s",
        "crowdsensing.submission-deadline=1 h", "devices.cycles-per-operation=1", "devices.hash-rate=0 bit/s",
    ];

    /// <summary>The world of the main job: 3 of 12 MEC nodes train a model of 53 Mbit.</summary>
    private static readonly string[] Large =
    [
        Metro, "learning.parameters=1663370", "learning.operations=12273152", "network.mec-nodes=12",
        "gmuc.shard-mec-nodes=3", "network.devices-per-mec=10", "movement.churn=0", "episodes=1",
    ];

    public static TheoryData<string, string> WithRadio =>
        Pair(EnvironmentCatalog.Entries.Where(entry => entry.Name != EnvironmentCatalog.CrossSiloName));

    public static TheoryData<string, string> Measured =>
        Pair(EnvironmentCatalog.Entries.Remove(EnvironmentCatalog.Feng2022));

    [Theory]
    [MemberData(nameof(Measured))]
    public void No_port_sends_or_receives_faster_than_its_rate(string environment, string scheme)
    {
        const double rate = 1e3;
        const long packetBits = 12_000; // Single packets, such as votes, do not queue.
        var run = SchemeRuns.Create(
            scheme,
            [$"environment={environment}", .. Small, "backbone.rate=1 kbit/s", "network.mec-nodes=4",
                "blade-fl.block-time=1 h"]);
        var deliveries = new List<BackboneDelivery>();
        run.World.Backbone.OnDelivered = deliveries.Add;
        SchemeRuns.Execute(run);

        BackboneDelivery[] large = [.. deliveries.Where(sent => sent.From != sent.To && sent.SizeBits > packetBits)];
        var ports = large.GroupBy(sent => sent.From).Concat(large.GroupBy(sent => sent.To));
        Assert.InRange(ports.Max(port => GetPeakRate([.. port])), 0.9 * rate, 1.000001 * rate);
    }

    [Theory]
    [InlineData("metro-5g")]
    [InlineData("rural-lte")]
    [InlineData("wide-area")]
    [InlineData("campus")]
    public void A_server_receives_no_faster_than_its_port(string environment)
    {
        var run = Run(environment, "vanilla-ideal", "backbone.rate=10 kbit/s", "network.mec-nodes=6");

        // Five other MEC nodes forward four updates each.
        var receivingSeconds = 5 * 4 * Parameters * 32 / 1e4;
        Assert.InRange(run.First.Delay.CrossChain.TotalSeconds, 0.98 * receivingSeconds, 1.02 * receivingSeconds);
    }

    [Theory]
    [MemberData(nameof(WithRadio))]
    public void No_cell_carries_more_than_its_bands_allow(string environment, string scheme)
    {
        // One cell without fading. Its uplink band also holds the D2D channels.
        const double bandHz = 1e3;
        string[] oneCell = ["network.mec-nodes=1", "radio.fading=none", "blade-fl.block-time=1 h"];

        // With a certified uplink, two-layer uploads only one mean, so most of its load can be on D2D channels.
        var up = Run(environment, scheme, [.. oneCell, "radio.uplink-bandwidth=1 kHz", "two-layer.uplink=certified"]);
        var down = Run(environment, scheme, [.. oneCell, "radio.downlink-bandwidth=1 kHz"]);

        var world = up.Run.World;
        ImmutableArray<int> devices = [0, 1, 2, 3];
        var d2dPaths = world.D2d.AssignChannels(cell: 0, devices, episode: 1).BroadcastPaths.OfType<RadioPath>();
        var uplinkPaths = devices.Select(device => world.Cellular.UplinkPath(device, 0));
        var downlinkPaths = devices.Select(device => world.Cellular.MulticastPath(0, [device]));

        // Shannon's formula for the best path gives the most bits that the whole band can carry per second.
        double GetSeconds(double bits, IEnumerable<RadioPath> paths) =>
            bits / (bandHz * Math.Log2(1 + paths.Max(path => path.WorstMeanSnr(bandHz / devices.Length))));
        var uplinkBandSeconds = GetSeconds(up.First.Effort.UplinkBits, uplinkPaths)
            + (up.First.Effort.D2dBits == 0 ? 0 : GetSeconds(up.First.Effort.D2dBits, d2dPaths));
        var downlinkSeconds = GetSeconds(down.First.Effort.DownlinkBits, downlinkPaths);
        Assert.InRange(uplinkBandSeconds, double.Epsilon, SecondsUntilLastEvent(up));
        Assert.InRange(downlinkSeconds, 0, SecondsUntilLastEvent(down));
    }

    [Theory]
    [InlineData("metro-5g", 0, 20, 20e6)]
    [InlineData("rural-lte", 0, 10, 0.95 * 10e6)]
    [InlineData("campus", 0, 19, 19e6)]
    [InlineData("metro-5g", 4, 15, 0.95 * 60e6 / 4)]
    [InlineData("feng2022", 0, 20, 20e6)]
    public void D2d_channels_fit_into_the_uplink(string environment, int tasks, int channels, double totalHz)
    {
        var world = SchemeRuns.World($"environment={environment}", $"load.tasks={tasks}", "load.task-cells=3");

        var d2d = world.D2d.GetOptions(cell: 0);

        Assert.Equal(channels, d2d.Channels);
        Assert.Equal(totalHz, d2d.Channels * d2d.ChannelBandwidthHz, tolerance: 1);
    }

    [Theory]
    [MemberData(nameof(Measured))]
    public void Every_update_is_verified_and_aggregated_within_the_speed_of_a_processor(
        string environment, string scheme)
    {
        var run = Run(
            environment, scheme, "two-layer.mec-cpu=1 kHz", "devices.cpu-min=1 MHz", "devices.cpu-max=1 MHz",
            "two-layer.quality-check=none");

        // Hashing and adding one update takes 10 operations per parameter. Each aggregator has at least three.
        var operations = 3 * 10.0 * Parameters;
        if (scheme == "blade-fl")
        {
            Assert.True(run.First.Delay.GlobalChain.TotalSeconds > operations / 1e6);
            return;
        }

        var busySeconds = run.Run.World.Processors.BusyTimes.Max().TotalSeconds;
        Assert.InRange(busySeconds, operations / 1e3, run.First.Delay.Total.TotalSeconds);
    }

    [Theory]
    [MemberData(nameof(Measured))]
    public void Validation_costs_time_and_energy(string environment, string scheme)
    {
        string[] slow = ["two-layer.mec-cpu=1 MHz", "devices.cpu-min=1 MHz", "devices.cpu-max=1 MHz"];
        var free = Run(environment, scheme, [.. slow, "aggregation.check=none", "two-layer.quality-check=none"]).First;
        var paid = Run(environment, scheme, [.. slow, "aggregation.check=roni", "two-layer.quality-check=roni"]).First;

        // One pass over the 20 validation samples takes 0.4 s, and a validator makes at least four.
        Assert.True(paid.Delay.Total.TotalSeconds > free.Delay.Total.TotalSeconds + 1);
        Assert.True(GetJoules(paid) > GetJoules(free) + 1);

        static double GetJoules(EpisodeReport report) =>
            report.Effort.DeviceEnergyJoules + report.Effort.MecEnergyJoules;
    }

    [Fact]
    public void Tasks_queue_at_the_processor_of_a_shared_mec_node()
    {
        var run = Run("metro-5g", "flchain", "two-layer.mec-cpu=1 kHz", "load.tasks=3", "load.task-cells=3");

        var oneTaskSeconds = 12 * 10.0 * Parameters / 1e3;
        Assert.True(run.Reports.Max(report => report.Delay.Total.TotalSeconds) > 3 * oneTaskSeconds);
    }

    [Fact]
    public void Flchain_sends_each_update_to_each_member_once_and_uses_all_ports()
    {
        var report = SchemeRuns.Run("flchain", [.. Large, .. SchemeRuns.Constant, "backbone.rate=100 Mbit/s"]).First;

        // Each of 11 members needs all 30 updates. A leader that sent them all would need 11 times as long as one.
        var blockBits = 30 * 1663370.0 * 32;
        var seconds = (report.Delay.Upload + report.Delay.CrossChain + report.Delay.GlobalChain).TotalSeconds;
        Assert.InRange(report.Effort.BackboneBits, 11 * blockBits, 11.01 * blockBits);
        Assert.InRange(seconds, blockBits / 1e8, 3 * blockBits / 1e8);
    }

    [Theory]
    [InlineData("network.placement=uniform")]
    [InlineData("network.placement=hot-spot")]
    [InlineData("two-layer.uplink=certified")]
    [InlineData("environment=rural-lte")]
    public void Slow_d2d_links_do_not_delay_an_episode(string setting)
    {
        var cellular = SchemeRuns.Run("two-layer", [.. Large, setting, "d2d.enabled=false"]);

        Assert.True(Seconds(SchemeRuns.Run("two-layer", [.. Large, setting])) < 1.05 * Seconds(cellular));
    }

    [Fact]
    public void Fast_d2d_links_are_used()
    {
        string[] rural = [.. Large, "environment=rural-lte", "two-layer.uplink=certified"];

        var direct = SchemeRuns.Run("two-layer", [.. rural, "d2d.spectrum=own", "d2d.channel-bandwidth=10 MHz"]);

        Assert.True(Seconds(direct) < 0.6 * Seconds(SchemeRuns.Run("two-layer", [.. rural, "d2d.enabled=false"])));
    }

    [Fact]
    public void Two_layer_validates_updates_while_it_waits_for_others()
    {
        // Here the radio is much slower than the validation, so only the work for the last update remains.
        // Without interference, the votes take little time even in this narrow band.
        string[] slowRadio =
        [
            .. Large, .. SchemeRuns.Constant, "radio.downlink-bandwidth=1 MHz", "d2d.enabled=false",
            "radio.rate-model=shannon", "radio.neighbour-load=0",
        ];
        var report = SchemeRuns.Run("two-layer", slowRadio).First;

        // Per parameter: 11 dot products of 2 operations for the check, 8 operations for the hash, 2 for the mean.
        var lastUpdateSeconds = 1663370 * ((11 * 2) + 8 + 2) / 1e9;
        Assert.InRange(report.Delay.LocalChain.TotalSeconds, lastUpdateSeconds, lastUpdateSeconds + 0.25);
    }

    [Fact]
    public void Phones_replace_a_corrupt_reference_without_training_it()
    {
        string[] equalPhones =
            [.. Large, .. SchemeRuns.Constant, "network.mec-nodes=3", "learning.validation-samples=400"];
        var healthy = SchemeRuns.Run("two-layer", equalPhones).First;
        var faulty = SchemeRuns.Run("two-layer", [.. equalPhones, "attacks.malfunctioning-mec-nodes=1"]).First;

        // Training the reference would take 29 s. Instead, the phones download it again, as they do the new model.
        Assert.True(faulty.Delay.LocalChain.TotalSeconds < healthy.Delay.LocalChain.TotalSeconds + 5);
        Assert.True(faulty.Effort.DownlinkBits - healthy.Effort.DownlinkBits > 1.9 * 1663370 * 32);
    }

    [Fact]
    public void A_working_mec_node_validates_the_updates_of_a_malfunctioning_one()
    {
        string[] checking = ["aggregation.check=roni", "two-layer.mec-cpu=1 MHz", "attacks.malfunctioning-mec-nodes=1"];
        var world = Run("metro-5g", "flchain", checking).Run.World;

        var faulty = Array.IndexOf(world.Malfunctioning(episode: 1), true);
        var busy = world.Processors.BusyTimes;
        var oneCellSeconds = (4 + 1) * 2.0 * Parameters * 20 / 1e6;
        Assert.Equal(oneCellSeconds, (busy[(faulty + 1) % 3] - busy[(faulty + 2) % 3]).TotalSeconds, tolerance: 1e-6);
    }

    [Fact]
    public void A_tuned_mining_rate_wastes_little_time_on_waiting_and_forks()
    {
        string[] slowLinks = [.. Large, "backbone.delay-mean=100 ms", "episodes=30", "network.devices-per-mec=2"];
        double GetLostSeconds(params string[] rate) => SchemeRuns.Run("blockfl-pow", [.. slowLinks, .. rate]).Reports
            .Average(report => (report.Delay.GlobalChain + report.Delay.Restarts).TotalSeconds);

        var tuned = GetLostSeconds();

        Assert.True(tuned < GetLostSeconds("blockfl.mining-rate=0.02 Hz") / 2);
        Assert.True(tuned < GetLostSeconds("blockfl.mining-rate=10 Hz") / 2);
    }

    [Fact]
    public void A_tuned_mining_rate_allows_for_the_uploads_that_a_fork_repeats()
    {
        string[] slowUploads =
        [
            "environment=public-lte", "learning.parameters=400000", "learning.operations=1000", "episodes=300",
            "network.mec-nodes=6", "gmuc.shard-mec-nodes=6", "network.devices-per-mec=2", "blockfl.download=model",
        ];
        double GetLostSeconds(params string[] rate) => SchemeRuns.Run("blockfl-pow", [.. slowUploads, .. rate]).Reports
            .Average(report => (report.Delay.GlobalChain + report.Delay.Restarts).TotalSeconds);

        double[] ratesHz = [0.2, 0.5, 1, 2, 5];
        var leastSeconds = ratesHz.Min(rateHz => GetLostSeconds($"blockfl.mining-rate={rateHz} Hz"));

        Assert.InRange(GetLostSeconds(), 0, 1.3 * leastSeconds);
    }

    [Fact]
    public void A_phone_draws_measured_power_for_computing_sending_receiving_and_idling()
    {
        string[] alone = [.. Large, "network.mec-nodes=1", "gmuc.shard-mec-nodes=1", "network.devices-per-mec=1"];
        var report = SchemeRuns.Run("vanilla-ideal", alone).First;

        var delay = report.Delay;
        var joules = (1.233 * delay.Train.TotalSeconds) + (1.393 * delay.Upload.TotalSeconds)
            + (0.429 * delay.Download.TotalSeconds) + (0.039 * delay.Total.TotalSeconds);
        Assert.Equal(joules, report.Effort.DeviceEnergyJoules, tolerance: 0.002 * joules);
    }

    private static FinishedRun Run(string environment, string scheme, params string[] settings) =>
        SchemeRuns.Run(scheme, [$"environment={environment}", .. Small, .. settings]);

    /// <summary>Returns the highest rate at which messages were both sent and delivered within any interval.</summary>
    private static double GetPeakRate(BackboneDelivery[] messages) => (
        from start in messages.Select(message => message.SentAt).Distinct()
        from end in messages.Select(message => message.ArrivedAt).Where(end => end > start)
        let inside = messages.Where(message => message.SentAt >= start && message.ArrivedAt <= end)
        select inside.Sum(message => message.SizeBits) / (end - start).TotalSeconds).Max();

    /// <summary>Returns the length of a run, including late messages that no episode waited for.</summary>
    private static double SecondsUntilLastEvent(FinishedRun run) =>
        (run.Run.World.Simulator.Now - SimTime.Zero).TotalSeconds;

    private static double Seconds(FinishedRun run) => (run.Last.EndedAt - SimTime.Zero).TotalSeconds;

    private static TheoryData<string, string> Pair(IEnumerable<EnvironmentEntry> environments)
    {
        var pairs = new TheoryData<string, string>();
        foreach (var environment in environments)
        {
            foreach (var scheme in SchemeRuns.AllSchemes)
            {
                pairs.Add(environment.Name, scheme);
            }
        }

        return pairs;
    }
}
