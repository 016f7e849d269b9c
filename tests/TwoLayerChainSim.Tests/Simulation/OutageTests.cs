using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>Outages within an episode, cut links, and the return of a site.</summary>
public sealed partial class OutageTests : IDisposable
{
    private const double ModelBits = 32e6;

    /// <summary>A ring whose routes avoid the slow link between C and D.</summary>
    private const string Ring = "A,B,1000,1\nB,C,1000,1\nC,D,10,20\nD,A,1000,1";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    public static TheoryData<string> Designs =>
        ["two-layer", "flchain", "flchain-edge", "vanilla-plain", "blockfl-pow", "blockfl-bft", "blade-fl"];

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [MemberData(nameof(Designs))]
    public void A_site_that_goes_down_during_the_uploads_loses_its_updates(string design)
    {
        var intact = Run(design, "");
        var delay = intact.Reports[1].Delay;
        var uploads = intact.First.EndedAt + delay.Train;

        var run = Run(design, Down("1", intact.First.EndedAt + SimDuration.FromSeconds(1e-6), uploads + Blink));

        Assert.Equal([16, 12, 16, 16], CountUpdates(run));
        Assert.Equal(4, run.Run.World.Outages.Report!.UpdatesLost);
        Assert.Equal(0, run.Run.World.Outages.Report.DevicesMoved);
    }

    [Theory]
    [MemberData(nameof(Designs))]
    public void An_outage_that_ends_before_any_upload_changes_nothing(string design)
    {
        var intact = Run(design, "");

        var run = Run(design, Down("0, 1, 2, 3", intact.First.EndedAt + Blink, intact.First.EndedAt + (Blink * 2)));

        Assert.Equal(intact.Reports.Select(one => one.EndedAt), run.Reports.Select(one => one.EndedAt));
        Assert.Equal(CountUpdates(intact), CountUpdates(run));
    }

    [Fact]
    public void An_outage_within_an_episode_costs_the_updates_of_its_site()
    {
        var intact = Run("flchain", "");
        var fault = Down("1", intact.First.EndedAt + Blink, intact.Reports[1].EndedAt - Blink);

        Assert.Equal([16, 12, 16, 16], CountUpdates(Run("flchain", fault)));
    }

    [Fact]
    public void Sites_that_go_down_after_the_uploads_crash_in_their_committee()
    {
        var second = Run("flchain", "").Reports[1];
        var voteStart = second.EndedAt - second.Delay.Download - second.Delay.GlobalChain;

        var run = Run("flchain", $"{{kind: mec-down, nodes: [0, 1], start: {Format(voteStart + Blink)}}}");

        Assert.Equal([0, 1, 1, 1], run.Reports.Select(report => report.Counts.Lost));
    }

    [Fact]
    public void A_stall_ends_soon_after_the_outage_that_caused_it()
    {
        var stop = SimTime.Zero + SimDuration.FromSeconds(100);

        var run = Run("flchain", Down("0, 1", SimTime.Zero, stop), "consensus.patience=0");

        Assert.Equal([1, 0, 0, 0], run.Reports.Select(report => report.Counts.Lost));
        Assert.InRange((run.First.EndedAt - stop).TotalSeconds, 0, run.Last.Delay.Total.TotalSeconds);
    }

    [Fact]
    public void Devices_whose_site_goes_down_during_the_download_repeat_it_elsewhere()
    {
        var second = Run("flchain", "").Reports[1];
        var start = second.EndedAt - second.Delay.Download + Blink;

        var run = Run("flchain", $"{{kind: mec-down, nodes: [1], start: {Format(start)}}}");

        Assert.True(run.Reports[1].Delay.Recovery > SimDuration.Zero);

        // The aborted download adds only what its site sent in the moment before the outage.
        var intactBits = second.Effort.DownlinkBits;
        Assert.InRange(run.Reports[1].Effort.DownlinkBits, intactBits + 1, intactBits * 101 / 100);
    }

    [Theory]
    [MemberData(nameof(Designs))]
    public void No_episode_begins_while_all_sites_are_down(string design)
    {
        var start = Run(design, "").First.EndedAt + Blink;
        var stop = start + SimDuration.FromSeconds(10_000);

        var run = Run(design, Down("0, 1, 2, 3", start, stop));

        Assert.Equal([16, 0, 16, 16], CountUpdates(run));
        Assert.Equal(stop, run.Reports[1].EndedAt);
    }

    [Theory]
    [InlineData("flchain", 4)]
    [InlineData("two-layer", 1)]
    public void Messages_take_the_next_best_route_while_a_link_is_cut(string design, int updatesPerSite)
    {
        const string Cut = "{kind: link-down, between: [A, B], from-episode: 2, to-episode: 3}";

        var run = Run(design, Cut, UseLinks(Ring), "consensus.early-broadcast=true");

        // B and C send their updates, or their mean, to D and to A over the link of 10 Mbit/s.
        var expected = 2 * 2 * updatesPerSite * ModelBits / (0.9 * 10e6);
        double[] seconds = [.. run.Reports.Select(report => report.Delay.CrossChain.TotalSeconds)];
        Assert.All(seconds[1..3], cut => Assert.InRange(cut / expected, 0.95, 1.05));
        Assert.All([seconds[0], seconds[3]], intact => Assert.InRange(intact, 0, 1));
        Assert.Equal([16, 16, 16, 16], CountUpdates(run));
    }

    [Theory]
    [InlineData("flchain", "1 (B)", "2 (C)")]
    [InlineData("vanilla-plain", "1 (B)", "2 (C)")]
    public void Of_two_equal_parts_the_one_with_the_first_site_stays_up(string design, params string[] cutOff)
    {
        var run = Run(design, "{kind: link-down, between: [A, B]}, {kind: link-down, between: [C, D]}", UseLinks(Ring));

        Assert.Equal(cutOff, run.Run.World.Outages.Report!.SitesCutOff);
    }

    [Theory]
    [InlineData("flchain", "0 (A)")]
    [InlineData("vanilla-plain", "1 (B)", "2 (C)", "3 (D)")]
    public void Sites_that_lose_the_largest_part_or_the_server_are_down(string design, params string[] cutOff)
    {
        var line = UseLinks("A,B,1000,1\nB,C,1000,1\nC,D,1000,1");

        var run = Run(design, "{kind: link-down, between: [A, B], from-episode: 2}", line);

        Assert.Equal(cutOff, run.Run.World.Outages.Report!.SitesCutOff);
        Assert.Equal(4 * cutOff.Length, run.Run.World.Outages.Report.DevicesCutOff);
        Assert.Equal(16 - (4 * cutOff.Length), run.Last.Counts.Aggregated);
    }

    [Fact]
    public void A_timed_cut_that_isolates_a_site_acts_like_its_outage()
    {
        var line = UseLinks("A,B,1000,1\nB,C,1000,1\nC,D,1000,1");
        var start = Format(Run("flchain", "", line).First.EndedAt + Blink);

        var cut = Run("flchain", $"{{kind: link-down, between: [C, D], start: {start}}}", line);
        var down = Run("flchain", $"{{kind: mec-down, nodes: [D], start: {start}}}", line);

        Assert.Equal([16, 12, 12, 12], CountUpdates(cut));
        Assert.Equal(
            down.Reports.Select(one => one.Counts.ViewChanges), cut.Reports.Select(one => one.Counts.ViewChanges));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_site_that_returns_fetches_the_missed_blocks_and_the_model_over_its_link(bool hasDigests)
    {
        var line = UseLinks("A,B,1000,1\nB,C,1000,1\nC,D,100,1");
        string[] settings = [line, $"consensus.early-broadcast={(hasDigests ? "true" : "false")}"];

        var run = Run("flchain", "{kind: mec-down, nodes: [D], from-episode: 2, to-episode: 3}", settings);

        var catchUp = run.Run.World.Outages.Report!.CatchUp!;
        var blockBits = run.Reports[1].Effort.LedgerBits + run.Reports[2].Effort.LedgerBits;
        Assert.Equal(("3 (D)", 2, 1), (catchUp.Site, catchUp.Blocks, catchUp.Models));
        Assert.Equal(blockBits + ModelBits, catchUp.FetchedBits);
        Assert.Equal(hasDigests ? 24 : 0, catchUp.SkippedBits / ModelBits, tolerance: 0.01);

        // Full blocks take so long that the model queues behind the next episode's block and model.
        var queuedBits = hasDigests ? 0 : 2 * 17 * ModelBits;
        var seconds = catchUp.FetchedBits / (0.9 * 100e6);
        Assert.InRange(catchUp.Seconds, seconds, seconds + (queuedBits / 100e6) + 0.01);
    }

    [Fact]
    public void A_site_does_not_lead_before_it_has_caught_up()
    {
        // Site D has missed 6 blocks with all updates, and leads in episode 7.
        string[] settings = [UseLinks("A,B,1000,1\nB,C,1000,1\nC,D,50,1"), "episodes=7"];

        var run = Run("flchain", "{kind: mec-down, nodes: [D], to-episode: 6}", settings);

        Assert.Equal((1, 16), (run.Last.Counts.ViewChanges, run.Last.Counts.Aggregated));
    }

    [Fact]
    public void A_committee_waits_for_the_sites_that_its_quorum_needs()
    {
        const string Faults =
            "{kind: mec-down, nodes: [D], to-episode: 6}, {kind: mec-down, nodes: [A], from-episode: 7}";

        var run = Run("flchain", Faults, UseLinks("A,B,1000,1\nB,C,1000,1\nC,D,50,1"), "episodes=7");

        Assert.Equal((0, 12), (run.Last.Counts.Lost, run.Last.Counts.Aggregated));
        Assert.True(run.Last.Delay.Total.TotalSeconds > 6 * 12 * ModelBits / 50e6);
    }

    private static SimDuration Blink => SimDuration.FromSeconds(0.001);

    private static IEnumerable<int> CountUpdates(FinishedRun run) =>
        run.Reports.Select(report => report.Counts.Aggregated);

    private static string Format(SimTime time) =>
        FormattableString.Invariant($"{time.Nanoseconds / 1e9:0.#########} s");

    private static string Down(string sites, SimTime start, SimTime stop) =>
        $"{{kind: mec-down, nodes: [{sites}], start: {Format(start)}, stop: {Format(stop)}}}";

    private static string[] Describe(string faults) =>
    [
        .. SchemeRuns.Constant, "network.mec-nodes=4", "episodes=4", "learning.parameters=1000000",
        $"faults=[{faults}]",
    ];

    private static FinishedRun Run(string design, string faults, params string[] settings) =>
        SchemeRuns.Run(design, [.. Describe(faults), .. settings]);

    private string UseLinks(string rows)
    {
        var path = Path.Combine(_folder.FullName, "links.csv");
        File.WriteAllText(path, $"from,to,rate (Mbit/s),delay (ms)\n{rows}\n");
        return $"backbone.file={path}";
    }
}
