using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>What the commands say about the site of a server, and about its loss.</summary>
[Trait("Category", "EndToEnd")]
public class ServerAnswerTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed = "--model-size 100kB --episodes 3 --replications 1 --set learning.mode=timing-only";

    /// <summary>A line whose links get slower from A to F.</summary>
    private string Line
    {
        get
        {
            var file = scratch.PathOf("line.csv");
            File.WriteAllText(
                file, "from,to,rate (Mbit/s),delay (ms)\nA,B,50,3\nB,C,30,6\nC,D,20,10\nD,E,10,4\nE,F,5,8\n");
            return file;
        }
    }

    [Theory]
    [InlineData("1", "The central server stopped: the server's site is down.", "at 1 site in episodes 2 to 3")]
    [InlineData("50%", "FLchain stopped: 2 of the global chain's 4 sites are down", "at 2 sites in episodes 2 to 3")]
    public void Crashed_sites_stop_a_server_before_they_stop_a_chain(string crashed, string stop, string fault)
    {
        var answer = Ask($"compare --sites 4 --devices 8 {Timed} --designs flchain,central --crashed {crashed}").Text;

        Assert.Contains(stop, answer);
        Assert.Contains($"Faults: outage {fault}.", answer);
        Assert.Equal(crashed != "1", answer.Contains("FLchain stopped", StringComparison.Ordinal));
    }

    [Fact]
    public void Crashed_sites_begin_with_the_named_server_and_join_the_other_faults()
    {
        var reply = Ask(
            $"run --devices 12 {Timed} --designs central --crashed 2 --set backbone.server-site=F "
                + "--set faults=[{kind:~slow-device,count:~1,factor:~2}] --set backbone.sites=spread "
                + "--verbose --network",
            Line);

        Assert.Contains("Nothing is aggregated without the server at site 5 (F).", reply.Text);
        Assert.Contains("Faults: slow devices throughout; outage at A and F in episodes 2 to 3.", reply.Text);
    }

    [Fact]
    public void A_share_of_crashed_sites_holds_for_each_size_of_a_sweep()
    {
        var answer = Ask($"sweep --devices 8 {Timed} --designs blockfl --crashed 25% --axis sites=4,8").Text;

        Assert.Contains("Faults: outage at 1 to 2 sites", answer);
    }

    [Theory]
    [InlineData("--network~", "", "D")]
    [InlineData("--network~", " --set backbone.server-site=C", "C")]
    [InlineData("--set~backbone.file=", " --sites 6", "D")]
    [InlineData("--set~backbone.file=", " --sites 6 --set backbone.server-site=A", "A")]
    public void Run_and_plan_put_the_server_at_the_same_site(string network, string options, string site)
    {
        var file = $"{network}{Line}".Split('~');
        string[] commands = [$"run {Timed}", "plan --model-size 100kB --deadline 30s --quick"];

        Assert.All(commands, command =>
        {
            var reply = Ask($"{command} --devices 12 --designs central{options} --verbose", file);
            Assert.Equal(site, reply.ReadRows("site-loads.csv").MaxBy(row => double.Parse(row["sent_bytes"]))!["name"]);
            Assert.Contains($"the server at {site} (backbone.server-site)", reply.Text);
        });
    }

    [Fact]
    public void One_fast_side_link_does_not_draw_the_server_from_the_hub()
    {
        var file = scratch.PathOf("star.csv");
        var spokes = "ABCDEFGH".Select(leaf => $"Hub,{leaf},100");
        File.WriteAllLines(file, ["from,to,rate (Mbit/s)", .. spokes, "A,B,1000"]);

        Assert.Contains("the server at Hub,", Ask($"run --devices 9 {Timed} --designs central --network", file).Text);
    }

    [Theory]
    [InlineData(1000)]
    [InlineData(1100)]
    public void No_site_serves_a_small_model_faster_than_the_chosen_one(int rateAtLondon)
    {
        var file = scratch.PathOf($"world-{rateAtLondon}.csv");
        (string, string, int)[] delays =
        [
            ("London", "Sydney", 135), ("London", "Paris", 4), ("London", "Virginia", 38), ("Paris", "Sydney", 138),
            ("Paris", "Virginia", 40), ("Virginia", "Sydney", 100), ("London", "Bonn", 7), ("Paris", "Bonn", 5),
            ("Bonn", "Virginia", 45), ("Bonn", "Sydney", 140),
        ];
        var links = delays.Select(
            link => $"{link.Item1},{link.Item2},{(link.Item1 == "London" ? rateAtLondon : 1000)},{link.Item3}");
        File.WriteAllLines(file, ["from,to,rate (Mbit/s),delay (ms)", .. links]);
        double MeasureDelay(string site) =>
            Ask($"run --devices 5 {Timed} --designs central --set backbone.server-site={site} --network", file)
                .Measure("delay", ("episode", "1"));

        string[] sites = ["London", "Paris", "Bonn", "Virginia", "Sydney"];
        Assert.Equal(sites.Min(MeasureDelay), MeasureDelay("best-connected"));
    }

    [Theory]
    [InlineData("--crashed 2", "mec3")]
    [InlineData("--crashed 2", "mec7")]
    [InlineData("--compromised 2", "mec3")]
    [InlineData("--compromised 2 --set attacks.placement=spare-server", "mec5")]
    public void The_site_of_the_server_does_not_split_faulty_sites_between_shards(string fault, string server)
    {
        var reply = Ask(
            $"run --sites 8 --devices 16 --shards 2 {Timed} --designs two-layer {fault} "
                + $"--set backbone.server-site={server}");

        Assert.StartsWith("Two-layer stopped", reply.Text);
    }

    [Fact]
    public void A_crash_does_not_hide_the_error_of_more_shards_than_sites()
    {
        var result = InProcessCli.RunAsTyped("run --sites 2 --set gmuc.shards=4 --crashed 1 --dry-run".Split(' '));

        Assert.Contains("gmuc.shards: found 4", result.Error);
    }

    [Fact]
    public void Changed_links_do_not_move_the_server()
    {
        var file = scratch.PathOf("triangle.csv");
        File.WriteAllText(file, "from,to,rate (Mbit/s)\nA,B,100\nA,C,100\nB,C,10\n");
        const string Upgrade = "--set backbone.link-changes=[A-B=1Gbit/s,B-C=1Gbit/s]";

        var reply = Ask($"run --devices 3 {Timed} --designs central {Upgrade} --network", file);

        Assert.Contains("the server at A,", reply.Text);
        Assert.Equal("A", reply.ReadRows("site-loads.csv").MaxBy(row => double.Parse(row["sent_bytes"]))!["name"]);
    }

    [Fact]
    public void No_single_site_is_named_for_the_servers_of_tasks_with_different_sites()
    {
        var command = $"run --devices 12 {Timed} --designs central --tasks 2 --set load.task-cells=3 --network";

        Assert.DoesNotContain("the server at", Ask(command, Line).Text);
    }

    [Theory]
    [InlineData("Alm")]
    [InlineData("Zell")]
    public void The_name_of_a_remote_site_does_not_move_the_server(string remote)
    {
        var file = scratch.PathOf($"{remote}.csv");
        File.WriteAllText(
            file, $"from,to,rate (Mbit/s)\nGraz,Wien,1000\nWien,Linz,1000\nLinz,Graz,1000\nLinz,{remote},2\n");

        Assert.Contains("the server at Linz,", Ask($"run --devices 8 {Timed} --designs central --network", file).Text);
    }

    [Fact]
    public void An_unknown_site_of_the_server_is_refused() => Assert.Matches(
        "backbone.server-site: found 'G', but no backbone node has that name; the nearest names",
        Ask($"run --devices 12 {Timed} --designs central --set backbone.server-site=G --network", Line).Cause);

    [Fact]
    public void No_plan_for_a_server_survives_an_outage_without_a_standby()
    {
        const string Stop = "Learning stops if the server's site is down, so no plan survives 1 site down.";
        const string Plan = "plan --sites 20 --model-size 1kB --designs central --outages 1 --deadline 1s --quick";

        Assert.Contains(Stop, Ask($"{Plan} --devices 20").Text);
        Assert.Contains(Stop, Ask($"{Plan} --set plan.runs=60").Text);
        Assert.DoesNotContain(Stop, Ask($"{Plan} --devices 20 --set network.servers-fail=false").Text);
    }

    [Fact]
    public void A_comparison_names_the_standby_that_keeps_a_server_running()
    {
        const string Standby = "--set network.servers-fail=false";
        var compare = $"compare --sites 4 --devices 12 {Timed} --designs central,flchain --crashed 1";

        Assert.Contains($"add {Standby}.", Ask(compare, "--verbose").Text);
        Assert.DoesNotContain("stopped", Ask($"{compare} {Standby}").Text);
    }

    [Fact]
    public void A_plan_that_stopped_is_never_on_time()
    {
        var answer = Ask("plan --sites 4 --devices 4 --designs central --crashed 1 --deadline 30s").Text;

        Assert.Matches("^The central server stopped: the server's site is down.*as planned stopped 0 %", answer);
        Assert.DoesNotContain("can be met", answer);
    }

    [Fact]
    public void A_server_can_keep_running_while_its_site_is_down()
    {
        var command = $"run --sites 4 --devices 8 {Timed} --designs central --crashed 1";

        var failing = Ask(command);
        var running = Ask($"{command} --set network.servers-fail=false --verbose");

        Assert.Equal(0, failing.Measure("updates_aggregated", ("episode", "3")));
        Assert.Equal(8, running.Measure("updates_aggregated", ("episode", "3")));
        Assert.Contains("The server keeps running if its site is down.", running.Text);
    }

    private CommandReply Ask(string command, params string[] more) =>
        CommandReply.Ask(command, scratch.NewFolder(), more);
}
