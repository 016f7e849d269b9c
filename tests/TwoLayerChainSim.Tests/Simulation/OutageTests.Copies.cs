using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>Who gets the model during and after an outage, and who is waited for.</summary>
public sealed partial class OutageTests
{
    private const string SlowTail = "A,B,1000,1\nB,C,1000,1\nC,D,1,1";
    private const string TwoOutages =
        "{kind: mec-down, nodes: [D], to-episode: 1}, {kind: mec-down, nodes: [D], start: 15 s, stop: 15.1 s}";

    [Theory]
    [MemberData(nameof(Designs))]
    public void The_link_of_a_dead_site_delays_nobody(string design)
    {
        double Measure(int rate) => Run(
            design, "{kind: mec-down, nodes: [D]}", UseLinks($"A,B,1000,1\nB,C,1000,1\nC,D,{rate},1"),
            "blockfl.mining-rate=0 Hz").Last.EndedAt.TotalSeconds;

        Assert.Equal(Measure(1000), Measure(1), 1e-6);
    }

    [Fact]
    public void The_server_stops_waiting_for_a_site_that_fails_during_the_transfer()
    {
        var links = UseLinks(SlowTail);
        var outage = Run("vanilla-plain", "", links).First.EndedAt - SimDuration.FromSeconds(20);

        var run = Run("vanilla-plain", $"{{kind: mec-down, nodes: [D], start: {Format(outage)}}}", links);

        Assert.Equal(outage, run.First.EndedAt);
    }

    [Theory]
    [MemberData(nameof(Designs))]
    public void Devices_that_were_cut_off_train_only_after_their_site_has_fetched_the_model(string design)
    {
        const string Fault = "{kind: mec-down, nodes: [D], to-episode: 3}";
        var run = SchemeRuns.Create(
            design, [.. Describe(Fault), UseLinks(SlowTail), "blockfl.mining-rate=0 Hz", "consensus.leader=first"]);
        Episode? last = null;
        run.EpisodeStarted += episode => last = episode;

        var report = SchemeRuns.Execute(run).Last;

        Assert.Equal(16, report.Counts.Aggregated);
        Assert.Equal(report.EndedAt - last!.StartedAt, report.Delay.Total);
        var wait = last.Clock.FindEnd(Stage.Train)!.Value - last.StartedAt - report.Delay.Train - report.Delay.Restarts;
        Assert.InRange(wait.TotalSeconds, ModelBits / 1e6, 1.2 * ModelBits / 1e6);
    }

    [Theory]
    [InlineData("blockfl-pow")]
    [InlineData("blade-fl")]
    public void Without_the_latest_model_an_open_chain_extends_an_older_one(string design)
    {
        const string Faults = "{kind: mec-down, nodes: [A, B], to-episode: 1}, "
            + "{kind: mec-down, nodes: [C, D], from-episode: 2, to-episode: 3}";

        var run = Run(design, Faults, UseLinks(Ring), "blockfl.mining-rate=0 Hz");

        Assert.Equal([8, 8, 8, 16], run.Reports.Select(report => report.Counts.Selected));
        Assert.Equal(3, run.Model().Version);
    }

    [Theory]
    [MemberData(nameof(Designs))]
    [InlineData("smart-contract")]
    public void Nobody_waits_for_the_updates_of_a_site_that_has_failed(string design)
    {
        string[] settings = [UseLinks(SlowTail.Replace("C,D,1,", "C,D,0.01,")), "blade-fl.block-time=20 s"];

        var run = Run(design, "{kind: mec-down, nodes: [D], start: 30 s}", [.. settings, "blockfl.mining-rate=0.1 Hz"]);

        Assert.InRange(run.First.Delay.Total.TotalSeconds, 30, ModelBits / 1e4 / 2);
        Assert.Equal(12, run.First.Counts.Aggregated);
    }

    [Theory]
    [InlineData("vanilla-plain")]
    [InlineData("two-layer")]
    public void Nobody_waits_for_a_site_whose_catch_up_was_interrupted(string design) => Assert.InRange(
        Run(design, TwoOutages, UseLinks(SlowTail)).Reports[1].EndedAt.TotalSeconds, 15, 15 + (ModelBits / 1e6));

    [Fact]
    public void An_outage_ends_a_catch_up_and_frees_its_link()
    {
        var run = Run("vanilla-plain", TwoOutages, UseLinks(SlowTail));

        Assert.Equal([12, 12, 16, 16], CountUpdates(run));
        Assert.InRange(run.Run.World.Outages.Report!.CatchUp!.Seconds, ModelBits / 1e6, 1.2 * ModelBits / 1e6);
    }

    [Theory]
    [InlineData("blockfl-bft")]
    [InlineData("blockfl-pow")]
    public void Two_tasks_recover_from_short_outages_of_all_sites(string design)
    {
        const string Faults = "faults=[{kind: mec-down, nodes: [0, 1, 2, 3, 4, 5, 7], start: 1.5 s, stop: 1.8 s}, "
            + "{kind: mec-down, count: 8, start: 10.7 s, stop: 11 s}]";

        var run = SchemeRuns.Run(
            design, Faults, "environment=cross-silo", "network.mec-nodes=8", "network.devices-per-mec=1",
            "load.tasks=2", "load.task-cells=8", "episodes=9", "learning.parameters=25557032");

        Assert.All(run.Reports.Where(one => one.Episode > 3), report => Assert.Equal(8, report.Counts.Aggregated));
    }

    [Theory]
    [InlineData("kind: mec-down, nodes: [B]")]
    [InlineData("kind: link-down, between: [A, B]")]
    public void The_unreported_episodes_of_a_fast_task_start_no_outage(string fault)
    {
        string[] settings =
            [UseLinks(Ring), "load.tasks=2", "load.task-cells=4", "load.parameters=[10000, 1000000]"];

        Assert.Equal(
            Run("flchain", "", settings).Last.EndedAt,
            Run("flchain", $"{{{fault}, from-episode: 5}}", settings).Last.EndedAt);
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    public void Sites_do_not_vote_for_updates_that_they_have_missed(string design)
    {
        const string Faults = "{kind: mec-down, nodes: [A, B, C], start: 20 s, stop: 20.1 s}, "
            + "{kind: mec-down, nodes: [D], start: 21 s}";

        var run = Run(design, Faults, UseLinks(SlowTail), "consensus.early-broadcast=true");

        Assert.Equal([0, 12, 12, 12], CountUpdates(run));
    }

    [Fact]
    public void A_site_catches_up_from_another_source_if_its_first_fails()
    {
        const string Faults = "{kind: mec-down, nodes: [D], to-episode: 1}, {kind: mec-down, nodes: [C], start: 20 s}";

        Assert.Equal([12, 12, 12, 12], CountUpdates(Run("two-layer", Faults, UseLinks(SlowTail))));
    }

    [Fact]
    public void The_model_of_a_shard_is_not_merged_unless_it_arrives() => Assert.Equal(
        [8, 8, 8, 8],
        CountUpdates(Run(
            "two-layer", "{kind: mec-down, nodes: [C, D], start: 30 s}", UseLinks("A,B,1000,1\nB,C,1,1\nC,D,1000,1"),
            "load.tasks=1", "load.task-cells=0", "gmuc.shards=2", "gmuc.chains=area")));

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    public void A_cooperating_shard_fetches_the_merged_model_that_it_has_missed(string design)
    {
        var run = Run(
            design, "{kind: mec-down, nodes: [C, D], start: 30 s, stop: 35 s}",
            UseLinks("A,B,1000,1\nB,C,1,1\nC,D,1000,1"), "gmuc.shards=2", "gmuc.strategy=cooperation",
            "gmuc.exchange-interval=3", "episodes=5");

        Assert.Equal([8, 8, 8, 0, 8], run.Of(1).Select(report => report.Counts.Aggregated));
        Assert.InRange(run.Of(1).Last().Delay.Download.TotalSeconds, ModelBits / 1e6, 3 * ModelBits / 1e6);
    }

    [Fact]
    public void A_cooperating_shard_gets_no_model_from_a_dead_one()
    {
        const string Faults = "{kind: mec-down, nodes: [C, D], to-episode: 2}, "
            + "{kind: mec-down, nodes: [A, B], from-episode: 3}";

        var run = Run(
            "two-layer", Faults, UseLinks(Ring), "gmuc.shards=2", "gmuc.strategy=cooperation",
            "gmuc.exchange-interval=1", "episodes=6");

        Assert.Equal(2 * 8, CountUpdates(run).Sum());
    }

    [Theory]
    [InlineData("D", 12)]
    [InlineData("C, D", 0)]
    public void Only_a_quorum_of_devices_goes_on_without_those_that_are_cut_off(string sites, int updates)
    {
        var lasting = Run("blockfl-bft", $"{{kind: mec-down, nodes: [{sites}], from-episode: 2}}", UseLinks(Ring));

        Assert.Equal([16, updates, updates, updates], CountUpdates(lasting));
    }

    [Fact]
    public void Devices_without_a_quorum_wait_for_their_sites()
    {
        var run = Run("blockfl-bft", "{kind: mec-down, nodes: [C, D], start: 0.1 s, stop: 9000 s}", UseLinks(Ring));

        Assert.Equal([0, 16, 16, 16], CountUpdates(run));
        Assert.Equal(9000, run.First.EndedAt.TotalSeconds, 1e-6);
        Assert.Equal(8, run.Run.World.Outages.Report!.DevicesCutOff);
    }

    [Theory]
    [InlineData("D", "updates", true)]
    [InlineData("B, C, D", "updates", false)]
    [InlineData("B, C, D", "model", false)]
    public void Devices_that_an_outage_kept_from_the_updates_do_not_vote(string sites, string download, bool isDecided)
    {
        string[] settings = [UseLinks(Ring), $"blockfl.download={download}"];
        var intact = Run("blockfl-bft", "", settings).First.Delay;
        var exchange = SimTime.Zero + intact.Train + intact.Upload + Blink;

        var run = Run("blockfl-bft", Down(sites, exchange, exchange + intact.CrossChain), settings);

        Assert.Equal(isDecided, run.First.Counts.Aggregated > 0);
        Assert.Equal(16, run.Last.Counts.Aggregated);
    }

    [Theory]
    [InlineData("blockfl-bft")]
    [InlineData("flchain")]
    public void A_decision_without_a_quorum_waits_for_no_timeout_once_the_sites_are_back(string design)
    {
        var run = Run(
            design, "{kind: mec-down, nodes: [A, B], start: 0 s, stop: 0.1 s}", UseLinks(Ring),
            "consensus.view-timeout=5000 s");

        Assert.Equal([0, 16, 16, 16], CountUpdates(run));
        Assert.True(run.First.Delay.Total < run.Last.Delay.Total);
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    public void A_patient_chain_does_not_outlast_an_outage_that_began_in_its_episode(string design)
    {
        var run = Run(
            design, "{kind: mec-down, nodes: [A, B], start: 0.1 s, stop: 50 s}", UseLinks(Ring),
            "consensus.view-timeout=5000 s");

        Assert.InRange(run.First.EndedAt.TotalSeconds, 50, 52);
    }

    [Fact]
    public void Devices_vote_through_the_site_that_has_repeated_their_download()
    {
        var intact = Run("blockfl-bft", "").First;
        var download = intact.EndedAt - intact.Delay.GlobalChain - intact.Delay.CrossChain.Scale(0.1);

        var run = Run("blockfl-bft", $"{{kind: mec-down, nodes: [2, 3], start: {Format(download)}}}");

        Assert.Equal(16, run.First.Counts.Aggregated);
        Assert.True(run.First.EndedAt > intact.EndedAt);
    }

    [Fact]
    public void Devices_have_a_quorum_as_soon_as_one_site_can_serve_them_all()
    {
        var run = Run(
            "blockfl-bft",
            "{kind: mec-down, nodes: [0], start: 0.1 s, stop: 1000 s}, "
                + "{kind: mec-down, nodes: [1, 2, 3], start: 0.1 s, stop: 9000 s}");

        Assert.Equal([0, 16, 16, 16], CountUpdates(run));
        Assert.Equal(1000, run.First.EndedAt.TotalSeconds, 1e-6);
    }

    [Theory]
    [InlineData("collection.drop-out=0.5")]
    [InlineData("incentive=stackelberg", "stackelberg.pace=1 GHz", "budget=0.035")]
    public void Absent_devices_cost_no_quorum_beside_a_tolerated_outage(params string[] absence)
    {
        var run = Run(
            "blockfl-bft", "{kind: mec-down, nodes: [A], stop: 90000 s}", [UseLinks(Ring), "episodes=10", .. absence]);

        Assert.All(run.Reports, report => Assert.Equal(0, report.Counts.Lost));
        Assert.Contains(run.Reports, report => report.Counts.Aggregated is > 0 and < 8);
    }

    [Fact]
    public void A_stalled_task_waits_until_the_others_have_passed_the_outage()
    {
        var run = Run(
            "vanilla-plain", "{kind: mec-down, nodes: [0, 1, 2], from-episode: 3, to-episode: 3}",
            "network.mec-nodes=8", "load.tasks=2", "load.task-cells=3", "episodes=12");

        Assert.InRange(CountUpdates(run).Count(updates => updates == 0), 1, 2);
    }

    [Fact]
    public void A_model_that_nobody_can_supply_does_not_keep_a_site_from_other_tasks()
    {
        const string Lasting = "{kind: mec-down, nodes: [0, 1], from-episode: 4}";
        int CountLastUpdates(string faults) =>
            Run("vanilla-plain", faults, "network.mec-nodes=8", "load.tasks=4", "load.task-cells=3", "episodes=8")
                .Reports.Last(report => report.Task == 1).Counts.Aggregated;

        Assert.Equal(
            CountLastUpdates(Lasting),
            CountLastUpdates($"{Lasting}, {{kind: mec-down, nodes: [2], from-episode: 2, to-episode: 3}}"));
    }

    [Fact]
    public void Another_member_repeats_the_separate_transfer_of_a_leader_that_fails()
    {
        string[] settings = [UseLinks(SlowTail), "flchain.transfer=separate"];
        var outage = Run("flchain", "", settings).First.EndedAt - SimDuration.FromSeconds(20);

        var run = Run("flchain", $"{{kind: mec-down, nodes: [B], start: {Format(outage)}}}", settings);

        Assert.InRange((run.First.EndedAt - outage).TotalSeconds, ModelBits / 1e6, 2 * ModelBits / 1e6);
    }
}
