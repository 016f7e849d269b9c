using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Model.World.Traces;

/// <summary>Whole runs whose devices replay measurements.</summary>
public sealed class TraceReplayTests : IDisposable
{
    private static readonly string ManyPhones = string.Join(
        '\n',
        [
            $"{TraceFiles.Headings},cpu (MHz),available",
            .. from id in Enumerable.Range(1, 30)
               from row in Enumerable.Range(0, 7)
               let online = Math.Min(1, (id + row) % 5)
               select $"p{id},{row},{1 + (id * row % 9)},{5 + (id * row % 31)},{500 + id},{online}",
        ]);

    private readonly TraceFiles _files = new();

    public static TheoryData<string, string> DesignsWithDeadline
    {
        get
        {
            var designs = new TheoryData<string, string>
            {
                { "two-layer", "two-layer.reference-trainer=mec-node" },
                { "two-layer", "two-layer.lmuc-committee=2" },
                { "vanilla-plain", "privacy.group=3" },
            };
            foreach (var scheme in SchemeRuns.AllSchemes.Except(["crowdsensing"]))
            {
                designs.Add(scheme, "radio.downlink=unicast");
            }

            return designs;
        }
    }

    public void Dispose() => _files.Dispose();

    [Fact]
    public void A_device_keeps_its_drawn_trace_in_other_designs_and_sizes_but_not_in_other_replications()
    {
        var traces = _files.Set(ManyPhones);
        double[] Describe(string scheme, int devices, int replication)
        {
            var world = SchemeRuns.Create(scheme, replication, [traces, $"network.devices-per-mec={devices}"]).World;
            var end = SimTime.Zero + SimDuration.FromSeconds(1);
            return [.. world.Topology.DevicesOf(2).Take(4).SelectMany(device => new[]
            {
                world.FrequencyHz(device), world.Measured!.Rates!.Uplinks.CountBits(device, SimTime.Zero, end),
            })];
        }

        Assert.Equal(Describe("two-layer", devices: 4, 0), Describe("flchain", devices: 9, 0));
        Assert.NotEqual(Describe("two-layer", devices: 4, 0), Describe("two-layer", devices: 4, 1));
    }

    [Fact]
    public void Devices_that_draw_the_same_trace_start_at_different_times()
    {
        var world = SchemeRuns.World(_files.Set("id,time,available\na,0,1\na,10,0"), "network.devices-per-mec=200");

        var absent = world.Topology.Devices.Count(device => world.Measured!.IsAbsent(device.Id, 1, SimTime.Zero));
        Assert.InRange(absent, 250, 350);
    }

    [Fact]
    public void Sybil_identities_share_the_trace_of_their_owner()
    {
        var world = SchemeRuns.World(
            _files.Set(ManyPhones), "attacks.malicious-fraction=0.5", "attacks.sybil-identities=3");
        var links = world.Measured!.Rates!.Uplinks;

        var sybils = world.Topology.Devices.Where(device => device.SybilOwner is not null).ToArray();
        Assert.Equal(12, sybils.Length);
        Assert.All(sybils, one => Assert.Same(links.GetTrace(one.SybilOwner!.Value), links.GetTrace(one.Id)));
    }

    [Theory]
    [MemberData(nameof(SchemeRuns.Schemes), MemberType = typeof(SchemeRuns))]
    public void Every_design_runs_with_changing_rates_and_online_times(string scheme)
    {
        var run = SchemeRuns.Run(scheme, _files.Set(ManyPhones), "episodes=4", "movement.model=random-waypoint");

        Assert.Equal(4, run.Reports.Count);
        Assert.All(run.Verdicts, verdict => Assert.Null(verdict.Problem));
    }

    [Fact]
    public void The_number_of_threads_changes_nothing()
    {
        string[] settings = [_files.Set(ManyPhones), "network.mec-nodes=12", "network.devices-per-mec=120"];
        object Run(int threads)
        {
            var run = SchemeRuns.Execute(SchemeRuns.Create("vanilla-plain", replication: 0, settings, threads));
            return (run.First.Delay, run.Last.Delay, run.Run.World.Measured!.Waits.Report);
        }

        Assert.Equal(Run(threads: 1), Run(threads: 4));
    }

    [Fact]
    public void Online_times_replace_churn_and_are_read_when_an_episode_starts()
    {
        var rows = Enumerable.Range(0, 8).Select(id => $"d{id},0,{id % 2}\nd{id},0.001,1\nd{id},3600,1");
        var run = SchemeRuns.Run(
            "vanilla-plain",
            [_files.Set($"id,time,available\n{string.Join('\n', rows)}"), .. _files.ListDevices(8, 3),
                "movement.churn=0.9"]);

        Assert.Equal([4, 8], run.Reports.Select(report => report.Counts.Aggregated));
    }

    [Fact]
    public void An_episode_waits_until_a_device_is_online()
    {
        var traces = _files.Set("id,time (h),available\nd0,0,0\nd0,2,1\nd1,0,0\nd1,3,1");
        var run = SchemeRuns.Run("vanilla-plain", [traces, .. _files.ListDevices(2, perSite: 1)]);

        Assert.InRange(run.First.Delay.Total.TotalSeconds, 7200, 7210);
        Assert.Equal(run.First.EndedAt - SimTime.Zero, run.First.Delay.Total);
        Assert.Equal(1, run.First.Counts.Aggregated);
        Assert.Equal(7200, run.Run.World.Measured!.Waits.Report.OfflineSeconds, precision: 6);
    }

    [Theory]
    [MemberData(nameof(DesignsWithDeadline))]
    public void The_deadline_cuts_off_a_device_at_rate_zero(string scheme, string setting)
    {
        string[] settings =
        [
            _files.Set(TraceFiles.StallOne(12, uplink: 0, downlink: 0)), .. _files.ListDevices(12, perSite: 4),
            "d2d.enabled=false", "episodes=3", setting,
        ];
        var waiting = SchemeRuns.Run(scheme, settings);
        var waits = waiting.Run.World.Measured!.Waits.Report;
        var cut = SchemeRuns.Run(scheme, [.. settings, "collection.deadline=60 s"]);

        Assert.Equal(("d1", true), (waits.Slowest!.Trace, waits.Slowest.IsInOutage));
        Assert.InRange(waits.Slowest.Seconds, 359_900, 360_100);
        Assert.InRange(waits.OrdinarySeconds, 0.01, 60);
        Assert.Null(cut.Run.World.Measured!.Waits.Report.Slowest);
        Assert.InRange(cut.Last.EndedAt.TotalSeconds, 60, 900);
        Assert.InRange(cut.Last.Counts.Aggregated, 6, 11);
    }

    [Fact]
    public void Asynchronous_blocks_need_no_deadline_for_a_device_at_rate_zero()
    {
        var run = SchemeRuns.Run("flchain",
        [
            _files.Set(TraceFiles.StallOne(12, uplink: 0, downlink: 0)), .. _files.ListDevices(12, perSite: 4),
            "episodes=3", "flchain.mode=asynchronous",
        ]);

        Assert.InRange(run.Last.EndedAt.TotalSeconds, 0.01, 60);
        Assert.Equal(6, run.Last.Counts.Aggregated);
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("blockfl-bft")]
    public void The_timeouts_of_devices_that_vote_allow_for_slow_links(string scheme)
    {
        var run = SchemeRuns.Run(
            scheme, _files.Set("id,bandwidth (kbit/s)\na,5"), "d2d.enabled=false", "radio.downlink=unicast");

        Assert.Equal([12, 12], run.Reports.Select(report => report.Counts.Aggregated));
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("blockfl-bft")]
    [InlineData("blade-fl")]
    public void A_device_that_stays_at_rate_zero_for_years_does_not_lengthen_the_timeouts(string scheme)
    {
        var traces = TraceFiles.StallOne(12, uplink: 20, downlink: 80)
            .Replace("d1,360000,20,80", "d1,0.5,0,0\nd1,5e8,0,0");
        string[] settings = [_files.Set(traces), .. _files.ListDevices(12, perSite: 4), "d2d.enabled=false"];

        Assert.InRange(SchemeRuns.Run(scheme, settings).Last.EndedAt.TotalSeconds, 1e9 - 1, 5e9);
        Assert.InRange(
            SchemeRuns.Run(scheme, [.. settings, "collection.deadline=60 s"]).Last.EndedAt.TotalSeconds, 60, 600);
    }

    [Fact]
    public void The_deadline_also_ends_the_wait_for_a_substitute_voter_with_a_dead_downlink()
    {
        // Seats are drawn by lot. In some replications, d2 is a late voter and d1 its substitute.
        var traces = TraceFiles.StallOne(4, uplink: 20, downlink: 0).Replace("d2,0,20,80", "d2,0,0,80\nd2,3600,20,80");
        string[] settings =
        [
            _files.Set(traces), .. _files.ListDevices(4, perSite: 4), "d2d.enabled=false", "episodes=1",
            "two-layer.lmuc-committee=2", "collection.deadline=60 s",
        ];

        Assert.All(Enumerable.Range(0, 20), replication => Assert.InRange(
            SchemeRuns.Execute(SchemeRuns.Create("two-layer", replication, settings)).Last.EndedAt.TotalSeconds,
            60, 300));
    }

    [Fact]
    public void Plan_tells_changes_of_measured_rates_from_those_of_the_spectrum_for_D2D()
    {
        var scenario = SchemeRuns.Scenario(_files.Set(ManyPhones), "d2d.enabled=true");

        PlanVariation[] variations = [.. PlanVariation.OfAssumptions(scenario, areWorse: true)];

        Assert.Equal(2, variations.Count(variation => variation.Name.StartsWith("uplink")));
        Assert.Distinct(variations.Select(variation => variation.Name));
    }

    [Fact]
    public void A_list_of_devices_can_give_constant_rates()
    {
        var list = _files.ListDevices(3, perSite: 1, ("bandwidth (kbit/s)", id => id == 1 ? "200" : "20000"));
        var run = SchemeRuns.Run("vanilla-plain", [.. list, "learning.parameters=1250000"]);

        Assert.InRange(run.First.Delay.Upload.TotalSeconds, 199, 201);
        Assert.InRange(run.First.Delay.Download.TotalSeconds, 200, 201);
    }

    [Theory]
    [InlineData("bandwidth", "5", "without a known unit")]
    [InlineData("uplink (Mbit/s)", "5", "but no downlink")]
    [InlineData("bandwidth (Mbit/s)", "", "is empty or 0")]
    public void A_list_with_faulty_rates_still_runs_with_a_warning(string heading, string cell, string problem)
    {
        var scenario = SchemeRuns.Scenario(_files.ListDevices(3, perSite: 1, (heading, _ => cell)));

        Assert.Null(scenario.Settings.World.MeasuredRates);
        Assert.Contains(new RunFactory(scenario, data: null).Warnings, warning => warning.Problem.Contains(problem));
    }

    [Theory]
    [InlineData("id,available\nx,1\ny,1", "so all devices draw their traces at random")]
    [InlineData("id,time,available\nd0,0,1\nd1,5,1", "the traces begin at different times")]
    [InlineData("id,cpu (GHz)\nd0,1\nd1,", "the cpu is missing in 1 of 2 traces, first in line 3")]
    [InlineData("id,up (Mbit/s),down (Mbit/s)\nd0,0.1,40\nd1,0.1,40", "the uplink is over 100 times slower")]
    [InlineData("id,status,cpu_ghz\nd0,up,1\nd1,up,1", "call the column 'available'")]
    public void Doubtful_or_unused_measurements_get_a_warning(string traces, string problem)
    {
        var scenario = SchemeRuns.Scenario([_files.Set(traces), .. _files.ListDevices(2, perSite: 1)]);

        Assert.Contains(new RunFactory(scenario, data: null).Warnings, warning => warning.Problem.Contains(problem));
    }

    [Fact]
    public void Scenarios_share_the_content_of_a_file_until_it_changes()
    {
        var setting = _files.Set("id,cpu (GHz)\na,1");
        var first = SchemeRuns.Scenario(setting);
        var traces = first.Settings.World.DeviceTraces;

        Assert.Same(traces, SchemeRuns.Scenario(setting).Settings.World.DeviceTraces);
        Assert.Equal(2e9, SchemeRuns.World(_files.Set("id,cpu (GHz)\na,2")).FrequencyHz(device: 0));
        GC.KeepAlive(first);
    }

    [Fact]
    public void Cables_take_speeds_but_no_rates()
    {
        const string Cables = "network.wired-rate=1 Gbit/s";

        Assert.Equal(7e8, SchemeRuns.World(_files.Set("id,cpu (MHz)\na,700"), Cables).FrequencyHz(device: 0));
        Assert.Contains(
            "the devices have cables",
            Assert.Throws<InputException>(() => SchemeRuns.World(_files.Set(ManyPhones), Cables)).Message);
    }
}
