using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Studies.Explaining;
using TwoLayerChainSim.Studies.Measurements;

namespace TwoLayerChainSim.Tests.Model.Schemes;

/// <summary>Devices on cables: <c>network.wired-rate</c>.</summary>
public class WiredAccessTests
{
    private const string Wired = "network.wired-rate=8 Mbit/s";

    // A model of 1 MB takes one second on the cable.
    private static readonly string[] OneSite =
        [.. SchemeRuns.Constant, Wired, "network.mec-nodes=1", "learning.parameters=250000"];

    public static TheoryData<string> Schemes => SchemeRuns.Schemes;

    [Theory]
    [InlineData(1)]
    [InlineData(20)]
    public void Each_device_has_the_whole_rate_in_both_directions(int devices)
    {
        var episode = SchemeRuns.Run("vanilla-plain", [.. OneSite, $"network.devices-per-mec={devices}"]).First;

        Assert.Equal(1, episode.Delay.Upload.TotalSeconds, precision: 3);
        Assert.Equal(1, episode.Delay.Download.TotalSeconds, precision: 3);
        Assert.Equal(devices * 8_000_000L, episode.Effort.DownlinkBits);
    }

    /// <summary>After a second of uploads, each of four voters receives three updates over its own cable.</summary>
    [Theory]
    [InlineData("two-layer", 3)]
    [InlineData("flchain", 0)]
    public void Copying_to_the_voters_follows_the_upload(string scheme, double seconds)
    {
        var episode = SchemeRuns.Run(
            scheme, [.. OneSite, "network.devices-per-mec=4", "two-layer.quality-check=none"]).First;
        double? Read(Metric metric) => ((Metric<EpisodeReport>)metric).Of(episode);

        Assert.Equal(1, DelayStage.Upload.Measure(Read), precision: 2);
        Assert.Equal(seconds, DelayStage.ToVoters.Measure(Read), precision: 2);
        Assert.Equal(episode.Delay.Total.TotalSeconds, DelayStage.All.Sum(stage => stage.Measure(Read)), precision: 6);
    }

    [Fact]
    public void The_access_delay_is_added()
    {
        var episode = SchemeRuns.Run("vanilla-plain", [.. OneSite, "radio.access-mean=250 ms"]).First;

        Assert.Equal(1.25, episode.Delay.Upload.TotalSeconds, precision: 3);
        Assert.Equal(1.25, episode.Delay.Download.TotalSeconds, precision: 3);
    }

    [Theory]
    [MemberData(nameof(Schemes))]
    public void Every_scheme_runs_and_no_radio_setting_changes_its_delay_or_energy(string scheme)
    {
        var plain = SchemeRuns.Run(scheme, Wired);
        var changed = SchemeRuns.Run(
            scheme, Wired, "radio.device-power=0 dBm", "radio.uplink-bandwidth=1 kHz", "radio.fading=per-transfer",
            "network.cell-radius=5 km", "d2d.channel-bandwidth=1 kHz", "d2d.delay-mean=10 s");

        Assert.All(plain.Reports, report => Assert.Equal(0, report.Counts.ViewChanges + report.Effort.D2dBits));
        Assert.True(plain.Last.Counts.Aggregated > 0);
        Assert.Equal(
            plain.Reports.Select(report => (report.Delay.Total, report.Effort)),
            changed.Reports.Select(report => (report.Delay.Total, report.Effort)));
    }

    [Fact]
    public void A_deadline_aborts_uploads_and_only_the_sent_bits_count()
    {
        var training = SchemeRuns.Run("vanilla-plain", OneSite).First.Delay.Train.TotalSeconds;
        var deadline = FormattableString.Invariant($"collection.deadline={training + 0.5} s");

        var episode = SchemeRuns.Run("vanilla-plain", [.. OneSite, deadline]).First;

        Assert.Equal(0, episode.Counts.Aggregated);
        Assert.Equal(4 * 4e6, episode.Effort.UplinkBits, tolerance: 100);
    }

    [Fact]
    public void A_cable_reaches_no_other_site()
    {
        const string Outage = "faults=[{kind: mec-down, nodes: [1]}]";

        Assert.Equal(12, SchemeRuns.Run("vanilla-plain", Outage).First.Counts.Selected);
        Assert.Equal(8, SchemeRuns.Run("vanilla-plain", Outage, Wired).First.Counts.Selected);
    }

    [Fact]
    public void An_accelerator_trains_and_draws_power_as_its_sources_say_and_hashes_at_the_rate_of_its_host()
    {
        var episode = SchemeRuns.Run(
            "vanilla-plain", "environment=cross-silo", "network.mec-nodes=1", "network.devices-per-mec=1",
            "learning.parameters=25557032", "learning.operations=4089000000", "learning.samples-per-device=9380",
            "devices.cpu-spread=0").First;

        // 938 images per second, then one hash of the update at each end.
        const double HashSeconds = 4 * 25_557_032 / 1975e6;
        var (training, total) = (episode.Delay.Train.TotalSeconds, episode.Delay.Total.TotalSeconds);
        Assert.Equal(10 + HashSeconds, training, tolerance: 0.01);
        Assert.Equal(HashSeconds, episode.Delay.GlobalChain.TotalSeconds, tolerance: 0.001);
        Assert.Equal((400 * training) + (60 * (total - training)), episode.Effort.DeviceEnergyJoules, tolerance: 0.01);
    }

    [Fact]
    public void Instant_backbone_transfers_save_the_time_of_sending()
    {
        var scenario = SchemeRuns.Scenario(
            Wired, "scheme=flchain", "consensus.early-broadcast=true", "learning.parameters=250000",
            "backbone.rate=1 Mbit/s", "network.devices-per-mec=1", "backbone.port=shared", "network.overheads=true");

        var explanation = Explainer.Create(scenario).Explain(1, threads: 1, CancellationToken.None);

        // Each site sends an update of 8 Mbit to two others.
        var saving = explanation.Savings.Single(change => change.Condition == "with instant backbone transfers");
        Assert.InRange(saving.Time.TotalSeconds, 15, 18);
    }

    [Theory]
    [InlineData("movement.model=random-waypoint", "a device on a cable cannot move")]
    [InlineData("network.wired-rate=1 bit/s", "0 bit/s for radio, or at least 1 kbit/s")]
    public void What_cannot_work_is_refused(string setting, string message)
    {
        var (scenario, diagnostics) = SchemeRuns.Read(Wired, setting);

        Assert.Null(scenario);
        Assert.Contains(message, string.Join('\n', diagnostics), StringComparison.Ordinal);
    }
}
