using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>The transfers of devices whose site goes down.</summary>
public sealed partial class OutageTests
{
    private const string Rates = "device_id,uplink (Mbit/s),downlink (Mbit/s)\n";

    [Theory]
    [InlineData("two-layer", "uplink")]
    [InlineData("two-layer", "downlink")]
    [InlineData("two-layer", "uplink", "two-layer.uplink=certified")]
    [InlineData("two-layer", "downlink", "two-layer.uplink=certified")]
    [InlineData("flchain", "uplink", "flchain.mode=asynchronous")]
    [InlineData("vanilla-plain", "uplink")]
    [InlineData("vanilla-plain", "downlink")]
    [InlineData("blade-fl", "uplink")]
    [InlineData("blade-fl", "downlink")]
    [InlineData("smart-contract", "uplink")]
    [InlineData("smart-contract", "downlink")]
    public void Radio_transfers_end_with_their_site(string design, string link, params string[] settings)
    {
        string[] slow =
        [
            $"radio.{link}-bandwidth=1 kHz", "d2d.enabled=false", "episodes=1", "two-layer.reference-trainer=mec-node",
            .. settings,
        ];

        var run = Run(design, "{kind: mec-down, count: 4, start: 100 s}", slow);

        Assert.True(Run(design, "", slow).First.Delay.Total.TotalSeconds > 1000);
        Assert.InRange(run.First.Delay.Total.TotalSeconds, 100, 150);
    }

    [Theory]
    [InlineData("updates")]
    [InlineData("certified")]
    public void The_model_does_not_queue_behind_lost_updates(string uplink)
    {
        string[] settings = [UseTraces($"{Rates}1,100,1"), "d2d.enabled=false", $"two-layer.uplink={uplink}"];
        var download = Run("two-layer", "", settings).First.Delay.Download.TotalSeconds;

        var first = Run("two-layer", "{kind: mec-down, count: 4, start: 60 s, stop: 61 s}", settings).First;

        Assert.Equal(0, first.Counts.Aggregated);
        Assert.InRange(first.Delay.Total.TotalSeconds, 61, 80 + download);
    }

    [Theory]
    [InlineData("vanilla-plain")]
    [InlineData("two-layer")]
    [InlineData("blade-fl")]
    public void A_distant_deadline_does_not_prolong_the_downloads_of_dead_sites(string design)
    {
        const string Fault = "{kind: mec-down, count: 4, start: 30 s, stop: 35 s}";
        var traces = UseTraces($"{Rates}1,100,1");

        Assert.Equal(
            Run(design, Fault, traces).Last.EndedAt.TotalSeconds,
            Run(design, Fault, traces, "collection.deadline=10 h").Last.EndedAt.TotalSeconds, 1e-3);
    }

    [Fact]
    public void Devices_stay_with_a_site_that_runs_again_but_has_missed_updates()
    {
        const string Broadcast = "consensus.early-broadcast=true";
        var intact = Run("flchain", "", Broadcast).First;
        var start = intact.EndedAt - intact.Delay.Download - intact.Delay.GlobalChain - intact.Delay.CrossChain + Blink;

        var run = Run("flchain", Down("3", start, start + Blink), Broadcast);

        Assert.Equal([3, 5], run.Reports.Take(2).Select(report => report.Effort.DownlinkBits / ModelBits));
    }

    [Fact]
    public void A_device_that_has_moved_stops_uploading_to_a_dead_site()
    {
        string[] settings =
        [
            UseTraces($"{Rates}1,0.01,100"), "movement.model=gauss-markov", "movement.speed=130 km/h", "episodes=1",
            "devices.cpu-min=0.01 GHz", "devices.cpu-max=0.01 GHz",
        ];

        var first = Run("vanilla-plain", "{kind: mec-down, count: 4, start: 1000 s}", settings).First;

        Assert.Equal(1000, first.Delay.Total.TotalSeconds, 1e-3);
    }

    [Theory]
    [InlineData("B", 16)]
    [InlineData("B, C", 0)]
    public void Only_devices_at_running_sites_help_to_unmask_a_sum(string sites, int updates)
    {
        var fault = $"{{kind: mec-down, nodes: [{sites}], start: 60 s}}";

        var run = Run("vanilla-plain", fault, UseLinks(SlowTail), "privacy.group=16");

        Assert.Equal(updates, run.First.Counts.Aggregated);
    }

    [Theory]
    [InlineData("two-layer", ", stop: 50 s", 50)]
    [InlineData("blade-fl", ", stop: 50 s", 50)]
    [InlineData("vanilla-plain", "", 1000)]
    public void An_episode_waits_while_all_online_devices_are_cut_off(string design, string stop, int seconds)
    {
        var (sites, devices) = (Path.Combine(_folder.FullName, "s.csv"), Path.Combine(_folder.FullName, "d.csv"));
        File.WriteAllText(sites, "name,latitude,longitude\nA,48,16\nB,48,17\nC,49,16\nD,49,17\n");
        File.WriteAllText(devices, "id,latitude,longitude\n0,48.001,16\n1,48.001,17\n2,49.001,16\n3,49.001,17\n");
        var rows = Enumerable.Range(0, 4).Select(id => $"{id},0,{(id == 3 ? 1 : 0)}\n{id},1000,1\n{id},9000,1");

        string[] settings =
        [
            $"backbone.file={sites}", $"network.device-file={devices}",
            UseTraces($"device_id,time (s),available\n{string.Join('\n', rows)}"),
        ];

        var run = Run(design, $"{{kind: mec-down, nodes: [D], start: 0 s{stop}}}", settings);

        var training = Run(design, "", settings).First.Delay.Train.TotalSeconds;
        Assert.Equal(seconds + training, run.First.Delay.Train.TotalSeconds, 1e-3);
        Assert.DoesNotContain(0, CountUpdates(run));
        Assert.Equal(1, run.Run.World.Outages.Report!.DevicesCutOff);
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    public void Cooperating_shards_wait_while_all_online_devices_are_cut_off(string design)
    {
        var run = Cooperate(design, "nodes: [S2, S6], start: 0 s, stop: 500 s", isOnlineEarly: id => id is 2 or 6);

        var intact = Cooperate(design, "count: 0", isOnlineEarly: id => id is 2 or 6);
        Assert.Equal(500 + intact.First.EndedAt.TotalSeconds, run.First.EndedAt.TotalSeconds, 1e-3);
        Assert.DoesNotContain(0, CountUpdates(run));
    }

    [Theory]
    [InlineData("S0, S1, S2, S3")]
    [InlineData("S0, S1")]
    public void No_shard_waits_for_the_offline_devices_of_one_that_cannot_decide(string sites)
    {
        var run = Cooperate("flchain", $"nodes: [{sites}], start: 0 s", isOnlineEarly: id => id >= 4);

        Assert.InRange(run.Reports.Max(report => report.EndedAt.TotalSeconds), 1, 500);
        Assert.Equal(16, CountUpdates(run).Sum());
    }

    [Fact]
    public void No_shard_waits_for_one_that_loses_its_quorum_before_its_devices_are_online()
    {
        var run = Cooperate("flchain", "nodes: [S0, S1], start: 900 s", isOnlineEarly: id => id >= 4);

        Assert.InRange(run.Reports.Max(report => report.EndedAt.TotalSeconds), 1, 500);
    }

    [Fact]
    public void A_short_outage_at_the_end_of_a_wait_for_devices_costs_at_most_one_episode()
    {
        var run = Cooperate("flchain", "nodes: [S0, S1], start: 999 s, stop: 1001 s", isOnlineEarly: id => id >= 4);

        Assert.InRange(run.Of(0).Count(report => report.Counts.Aggregated == 0), 0, 1);
    }

    [Fact]
    public void A_shard_waits_out_its_outage_while_the_other_has_no_device_online()
    {
        var run = Cooperate("flchain", "nodes: [S0, S1], start: 0.1 s, stop: 500 s", isOnlineEarly: id => id < 4);

        Assert.Single(CountUpdates(run), 0);
    }

    [Fact]
    public void A_cut_of_one_episode_ends_before_the_next_waits_for_devices()
    {
        var cuts = Enumerable.Range(0, 7).Select(site => $"{{kind: link-down, between: [S{site}, S7], to-episode: 1}}");

        var run = RunOnDistantSites(
            "flchain", string.Join(", ", cuts), id => id switch { 0 => 1, 7 => 999, _ => 0 });

        Assert.InRange(run.Last.EndedAt.TotalSeconds, 1, 500);
    }

    [Theory]
    [InlineData("flchain", 0)]
    [InlineData("flchain", 1)]
    [InlineData("two-layer", 1)]
    [InlineData("vanilla-plain", 1)]
    public void The_wait_for_devices_ends_with_a_timed_cut_as_with_an_outage(string design, int start)
    {
        var period = $"start: {start} s, stop: 500 s";
        var cuts = Enumerable.Range(0, 7).Select(site => $"{{kind: link-down, between: [S{site}, S7], {period}}}");
        FinishedRun RunWith(string faults) => RunOnDistantSites(design, faults, id => id == 7 ? 999 : start);

        var (cut, down) = (RunWith(string.Join(", ", cuts)), RunWith($"{{kind: mec-down, nodes: [S7], {period}}}"));

        Assert.InRange(down.Last.EndedAt.TotalSeconds, 500, 999);
        Assert.Equal(down.Last.EndedAt.TotalSeconds, cut.Last.EndedAt.TotalSeconds, 0.1);
        var firstHit = down.Run.World.Faults.Hits.Single().FirstEpisode;
        Assert.InRange(firstHit, 1, 2);
        Assert.All(cut.Run.World.Faults.Hits, hits => Assert.Equal(firstHit, hits.FirstEpisode));
        Assert.Single(cut.Run.World.Outages.Report!.SitesCutOff);
    }

    [Fact]
    public void A_wait_counts_no_sybil_identity_as_cut_off()
    {
        var run = RunOnDistantSites(
            "flchain", "{kind: mec-down, nodes: [S7], start: 0 s, stop: 500 s}", id => id == 7 ? 999 : 0,
            "attacks.malicious-fraction=1", "attacks.sybil-identities=3");

        Assert.Equal(1, run.Run.World.Outages.Report!.DevicesCutOff);
    }

    private FinishedRun Cooperate(string design, string outage, Predicate<int> isOnlineEarly) => RunOnDistantSites(
        design, $"{{kind: mec-down, {outage}}}", id => isOnlineEarly(id) ? 999 : 0, "gmuc.shards=2",
        "gmuc.strategy=cooperation", "gmuc.exchange-interval=2");

    /// <summary>Runs eight sites with one device each. All devices are online from 1,000 s.</summary>
    /// <param name="getEarlySeconds">Returns the time for which a device is online at the start.</param>
    private FinishedRun RunOnDistantSites(
        string design, string faults, Func<int, int> getEarlySeconds, params string[] settings)
    {
        var (sites, devices) = (Path.Combine(_folder.FullName, "s.csv"), Path.Combine(_folder.FullName, "d.csv"));
        var ids = Enumerable.Range(0, 8);
        File.WriteAllLines(sites, ["name,latitude,longitude", .. ids.Select(id => $"S{id},48,{10 + id}")]);
        File.WriteAllLines(devices, ["id,latitude,longitude", .. ids.Select(id => $"{id},48.001,{10 + id}")]);
        var rows = ids.Select(id => (getEarlySeconds(id) > 0 ? $"{id},0,1\n" : "")
            + $"{id},{getEarlySeconds(id)},0\n{id},1000,1\n{id},9000,1");
        var traces = UseTraces($"device_id,time (s),available\n{string.Join('\n', rows)}");
        return Run(
            design, faults,
            [$"backbone.file={sites}", "network.mec-nodes=8", $"network.device-file={devices}", traces, .. settings]);
    }

    private string UseTraces(string table)
    {
        var path = Path.Combine(_folder.FullName, "traces.csv");
        File.WriteAllText(path, $"{table}\n");
        return $"devices.trace-file={path}";
    }
}
