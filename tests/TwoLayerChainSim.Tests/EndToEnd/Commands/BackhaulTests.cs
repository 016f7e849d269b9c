using System.Text.RegularExpressions;
using TwoLayerChainSim.Studies.Tables;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The commands on a user's network with spare, parallel and unequal links.</summary>
[Trait("Category", "EndToEnd")]
public class BackhaulTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Silos = "--environment cross-silo --model-size 5MB";
    private const string Timed = $"{Silos} --episodes 1 --set learning.mode=timing-only";
    private const string Server = $"run --designs central {Timed}";
    private const string ServerAtA = "--set backbone.server-site=A";
    private const string Others = "A,C,1000,2 A,D,1000,2";
    private const string TwoLines = $"A,B,10,1 A,B,30,2 {Others}";

    /// <summary>The megabits of the ten updates of a site, with the overhead of TCP.</summary>
    private const double Updates = 10 * 40 / 0.9;

    [Theory]
    [InlineData(TwoLines, "seed=1", 40)]
    [InlineData(TwoLines, "backbone.routes=lowest-delay", 10)]
    [InlineData(TwoLines, "backbone.link-changes=[A-B (no. 0)=50 Mbit/s]", 80)]
    [InlineData(TwoLines, "backbone.usable-share=0.45", 20)]
    [InlineData(TwoLines, "backbone.transfer=store-and-forward", 40 / 0.9)]
    [InlineData(TwoLines, "faults=[{kind: link-down, between: [A, B], parallel: 0}]", 30)]
    [InlineData(TwoLines, "faults=[{kind: link-down, between: [A, B], parallel: 1}]", 10)]
    [InlineData($"{TwoLines} B,C,5,1", "faults=[{kind: link-down, between: [A, B]}]", 5)]
    [InlineData($"A,B,2,1 B,C,50,5 {Others}", "seed=1", 50)]
    [InlineData($"A,B,100,1 B,A,20,1 {Others}", "seed=1", 20)]
    [InlineData($"A,B,100,1 {Others}", "backbone.link-changes=[B>A=20 Mbit/s]", 20)]
    [InlineData($"A,B,20,1 {Others}", "backbone.link-changes=[A>B=100 Mbit/s]", 20)]
    public void Updates_reach_the_server_at_the_rate_of_their_route(string links, string setting, double megabits)
    {
        var (_, folder) = Ask(Server, "--network", Write(links), "--set", setting);

        Assert.Equal(1, ReadExchange(folder) / (Updates / megabits), tolerance: 0.01);
    }

    /// <remarks>On the detour, B's updates share the link A–C with those of C, and get 50 Mbit/s.</remarks>
    [Theory]
    [InlineData(100)]
    [InlineData(400)]
    public void A_faster_direct_link_shortens_the_exchange_without_a_jump(double megabitsOfOtherLink)
    {
        foreach (var megabits in new[] { 10, 49, 51, 62, 63, 99, 101 })
        {
            var links = Write($"A,B,{megabits},1 A,C,100,1 B,C,{megabitsOfOtherLink},1");

            var (_, folder) = Ask(Server, "--network", links, "--set", "backbone.server-site=A");

            Assert.Equal(1, ReadExchange(folder) / (Updates / Math.Clamp(megabits, 50, 100)), tolerance: 0.01);
        }
    }

    /// <remarks>The server is at A, and B's updates need 11.1 s at 40 Mbit/s, or four times as long at 10.</remarks>
    [Theory]
    [InlineData(TwoLines, "parallel: 1, start: 1 s, stop: 5 s", 3)]
    [InlineData(TwoLines, "parallel: 1, start: 1 ms, stop: 1 s", 0.75)]
    [InlineData($"A,B,40,1 B,C,10,1 {Others}", "start: 1 s, stop: 5 s", 3)]
    public void A_timed_cut_slows_the_running_transfers_until_it_ends(string links, string cut, double lostSeconds)
    {
        var (_, folder) = Ask(
            Server, "--network", Write(links), "--set", $"faults=[{{kind: link-down, between: [A, B], {cut}}}]");

        Assert.Equal((Updates / 40) + lostSeconds, ReadExchange(folder), tolerance: 0.1);
    }

    [Theory]
    [InlineData("faults=[{kind: link-down, between: [A, B], parallel: 2}]", "0 (10 Mbit/s), 1 (30 Mbit/s)")]
    [InlineData("backbone.link-changes=[A-B (no. 2)=2 ms]", "0 (10 Mbit/s), 1 (30 Mbit/s)")]
    [InlineData("backbone.link-changes=[A>B=2 ms]", "one delay for both directions")]
    public void A_line_or_direction_that_does_not_exist_is_refused(string setting, string message)
    {
        var result = InProcessCli.RunAsTyped(["run", "--network", Write(TwoLines), "--set", setting, "--dry-run"]);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(message, Regex.Replace(result.Error, @"\s+", " "));
    }

    [Theory]
    [InlineData($"A,B,1000,1 B,A,20,1 {Others}", @"it: B→A at \d+ Mbit/s\..* the link B→A; ten times")]
    [InlineData(TwoLines, @"it: A–B at \d+ Mbit/s in total\..* the link A–B; ten times")]
    public void A_plan_upgrades_one_direction_or_all_lines(string links, string advice)
    {
        var (answer, folder) = Ask($"plan {Silos} --devices 16 --deadline 2s --verbose", "--network", Write(links));

        double Time(string scenario) => ReadExchange(Ask("run", $"{folder}/{scenario}.yaml").Folder);
        Assert.Matches(advice, answer);
        Assert.Equal(10, Time("closest") / Time("upgraded"), tolerance: 1.5);
    }

    [Theory]
    [InlineData("3.6s", "An episode would then take 3.9")]
    [InlineData("4.2s", "An episode with a model of 1,400,000 parameters would then take 4.3")]
    public void A_plan_warns_of_a_margin_within_the_error_of_flows(string deadline, string warning)
    {
        // B sends three copies of 40 Mbit at 36 Mbit/s, which takes 3.3 s.
        var (answer, folder) = Ask(
            $"plan {Silos} --devices 4 --designs flchain --deadline {deadline}", "--network", Write(TwoLines));

        Assert.Contains($"Leave a margin: real TCP can take 15 % longer between sites. {warning}", answer);
        Assert.Matches(
            @"\(no\. 0\)=100 Mbit/s.+\(no\. 1\)=300 Mbit/s", File.ReadAllText($"{folder}/upgraded.yaml"));
    }

    [Fact]
    public void A_plan_needs_no_margin_if_the_links_take_little_time()
    {
        var (answer, _) = Ask(
            "plan --devices 12 --model-size 100kB --deadline 10min --quick", "--network", Write(Others));

        Assert.Contains("meets your", answer);
        Assert.DoesNotContain("Leave a margin", answer);
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(2, false)]
    public void Only_designs_that_worked_may_be_faster_with_real_TCP(int compromised, bool haveWorked)
    {
        var (answer, _) = Ask(
            $"sweep --designs central,flchain {Timed} --set aggregation.at-edge=true --compromised {compromised}",
            "--axis", "backbone.slow-start=true,false", "--network", Write("A,B,10,1 A,C,10,1"), "--verbose");

        Assert.Equal(haveWorked, answer.Contains("With real TCP, either"));
    }

    [Theory]
    [InlineData("seed=1")]
    [InlineData("backbone.transfer=store-and-forward")]
    [InlineData("backbone.link-changes=[B>A=1 Mbit/s]")]
    public void Under_the_stated_delays_a_link_has_only_its_delay(string setting)
    {
        var (_, folder) = Ask($"{Server} --set delays=stated", "--network", Write("A,B,10,20"), "--set", setting);

        Assert.Equal(0.02, ReadExchange(folder), tolerance: 0.001);
    }

    [Fact]
    public void Why_names_the_slow_link_in_the_middle_of_a_route()
    {
        var network = Write("A,B,1000,1 B,C,20,1 C,D,1000,1");

        var result = InProcessCli.RunAsTyped(
            [.. $"why --designs central {Timed} {ServerAtA} --verbose --network".Split(' '), network]);

        var answer = Regex.Replace(result.Out, @"\s+", " ");
        Assert.Matches(
            @"44\.4\d+ s site \d \(C\) sent to site \d \(B\).{0,15} 22\.2\d+ s .{20,25} the link", answer);
    }

    [Fact]
    public void Why_names_the_cut_line_and_does_not_blame_its_loss_on_other_traffic()
    {
        const string Cut = "faults=[{kind: link-down, between: [A, B], parallel: 1, start: 0.5 s, stop: 2 s}]";

        var result = InProcessCli.RunAsTyped(
        [
            .. $"why --designs central {Timed} {ServerAtA} --devices 2 --verbose --network".Split(' '),
            Write("A,B,10,1 A,B,30,2"), "--set", Cut,
        ]);

        // Of the 40 Mbit, 18 leave before the cut and 13.5 during it. The rest takes 0.24 s.
        var answer = Regex.Replace(result.Out, @"\s+", " ");
        Assert.Matches(@"2\.2\d+ s site \d \(B\) sent to site \d \(A\)", answer);
        Assert.DoesNotContain("due to others on the link", answer);
        Assert.Contains("between A and B (only no. 1 with 30 Mbit/s)", answer);
    }

    [Theory]
    [InlineData("A,B,10,1 A,C,10,1", true)]
    [InlineData("A,B,10,1 A,C,10,1 A,D,10,1", false)]
    public void A_server_and_a_blockchain_are_not_ranked_within_the_error_of_flows(string links, bool isClose)
    {
        var (answer, _) = Ask(
            $"compare --designs central,flchain {Timed} --set aggregation.at-edge=true", "--network", Write(links));

        Assert.Equal(isClose, answer.Contains("too close to rank"));
        Assert.Equal(isClose, answer.Contains("With real TCP, either"));
        Assert.Equal(!isClose, answer.StartsWith("FLchain takes "));
    }

    [Fact]
    public void A_graph_without_delays_names_the_assumed_one()
    {
        var path = Path.Combine(scratch.NewFolder(), "net.gml");
        File.WriteAllText(path, "graph [ node [ id 0 ] node [ id 1 ] edge [ source 0 target 1 distance 12000 ] ]");

        Assert.Contains("0.79 ms assumed for 1 link without a delay", Ask(Server, "--network", path).Answer);
    }

    [Fact]
    public void Many_flows_give_the_same_bytes_for_any_number_of_threads()
    {
        var tree = Write(string.Join(' ', Enumerable.Range(1, 23).Select(node => $"s{node / 3},s{node},100,1")));
        string Run(int threads) => File.ReadAllText(Path.Combine(
            Ask($"run --designs flchain {Timed} --replications 2 --threads {threads}", "--network", tree).Folder,
            "metrics.csv"));

        Assert.Equal(Run(1), Run(4));
    }

    private static double ReadExchange(string folder) => ResultFolderCheck.Rows($"{folder}/metrics.csv")
        .Where(row => row["metric"] == "delay_cross_chain").Average(row => CsvNumbers.TryParse(row["value"])!.Value);

    private string Write(string links)
    {
        var path = Path.Combine(scratch.NewFolder(), "links.csv");
        File.WriteAllLines(path, ["from,to,rate (Mbit/s),delay (ms)", .. links.Split(' ')]);
        return path;
    }

    private (string Answer, string Folder) Ask(string command, params string[] more) => scratch.Ask(command, more);
}
