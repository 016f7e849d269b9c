using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>All commands and designs agree on the long operation with a scenario's lasting faults.</summary>
[Trait("Category", "EndToEnd")]
public class LongOperationTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const double Timeout = 3.5;
    private const string Untrained = "--set learning.mode=timing-only";
    private const string Timed = $"--designs flchain --replications 1 {Untrained}";
    private const string Slow = "kind:~slow-device,fraction:~0.2,factor:~20";

    [Theory]
    [InlineData("run --designs flchain", "[0,1,2]", "FLchain stopped: 3 of")]
    [InlineData("why --designs flchain", "[0,1,2]", "FLchain stopped: 3 of")]
    [InlineData("compare --designs flchain,vanilla-plain", "[0]", "The central server stopped")]
    public void A_lasting_fault_after_the_last_episode_stops_a_design(string command, string sites, string verdict)
    {
        var reply = Ask($"{command} --sites 7 --devices 14 --replications 2 --set learning.mode=timing-only "
            + $"--set faults=[{{kind:~mec-down,nodes:~{sites},start:~1~h}}]");

        Assert.Contains(verdict, reply.Text);
        Assert.DoesNotContain("never acted", reply.Text);
    }

    [Fact]
    public void Why_explains_the_stall_that_is_in_the_mean()
    {
        var reply = Ask($"why --sites 7 --devices 14 --consensus hotstuff {Timed} --set faults=[{{kind:~mec-down,"
            + "nodes:~[0],from-episode:~2},{kind:~mec-down,nodes:~[1,2],start:~0.5~s,stop:~60~s}]");

        Assert.InRange(double.Parse(Regex.Match(reply.Text, @"took ([\d.]+) s").Groups[1].Value), 59, 70);
    }

    [Theory]
    [InlineData("pbft", "{kind:~loss,fraction:~1,probability:~0.01,layer:~global,from-episode:~2}")]
    [InlineData("pbft", "{kind:~mec-down,nodes:~[6],from-episode:~2}")]
    [InlineData("hotstuff", "{kind:~mec-down,nodes:~[6],start:~30~s}")]
    [InlineData("ibft", "{kind:~slow-device,fraction:~1,factor:~10,start:~30~s}")]
    public void An_outage_that_ends_costs_as_much_with_a_lasting_fault_as_without(string protocol, string lasting)
    {
        const string Outage = "{kind:~mec-down,nodes:~[0,1,2],start:~1~s,stop:~60~s}";
        double Measure(string faults) =>
            Ask($"run --sites 7 --devices 28 --consensus {protocol} {Timed} --set faults=[{faults}]").Measure("delay");

        var cost = Measure($"{Outage},{lasting}") - Measure(lasting);

        Assert.InRange(cost / (Measure(Outage) - Measure("")), 0.9, 1.1);
    }

    [Fact]
    public void The_cost_of_an_outage_that_ends_has_no_timeout_of_a_lasting_one()
    {
        double Measure(int site) => Ask($"run --sites 10 --devices 20 --consensus ibft {Timed} --set faults=["
            + $"{{kind:~crash,on:~mec-nodes,nodes:~[{site}],from-episode:~2}},"
            + "{kind:~crash,on:~mec-nodes,nodes:~[2],from-episode:~2,to-episode:~4}]").Measure("delay");

        Assert.InRange(Measure(9) / Measure(5), 0.95, 1.05);
    }

    [Theory]
    [InlineData(
        "--sites 4", "{kind:~mec-down,nodes:~[2],start:~20~s,stop:~5~min},{kind:~mec-down,nodes:~[3],start:~1~min}")]
    [InlineData("--sites 10 --consensus ibft", "{kind:~crash,on:~mec-nodes,nodes:~[9],start:~1~min,stop:~11~min}")]
    [InlineData(
        "--sites 4 --episodes 40", "{kind:~slow-device,fraction:~0.5,factor:~30,from-episode:~40,to-episode:~200}")]
    public void A_plan_tests_the_worst_part_of_a_fault_that_ends(string deployment, string faults)
    {
        var plan = Ask($"plan {deployment} --devices 20 --shards 1 --deadline 3.5s --quick --set faults=[{faults}]");

        Assert.Contains("misses your 3.5 s deadline", plan.Text);
    }

    [Fact]
    public void A_stall_is_spread_over_all_episodes_of_a_fast_task()
    {
        const string Outage = "{kind:~mec-down,nodes:~[0,1,2],start:~1~s,stop:~60~s}";
        const string Lasting = "{kind:~crash,on:~mec-nodes,nodes:~[6],from-episode:~2}";
        double Measure(string faults) => double.Parse(Ask(
            $"run --sites 7 --devices 28 --tasks 2 --model-size 100kB,2MB --consensus hotstuff {Timed} "
            + $"--set faults=[{faults}]").ReadRows("metrics.csv")
            .Single(row => (row["metric"], row["task"], row["episode"]) == ("delay", "0", ""))["value"]);

        Assert.InRange(Measure($"{Outage},{Lasting}") - Measure(Lasting), 0.1, 0.6 * 59 / 8);
    }

    [Fact]
    public void A_crash_does_not_shorten_the_mean_with_a_stall()
    {
        double Measure(int crashed) => Ask($"run --sites 7 --devices 28 --crashed {crashed} {Timed} "
            + "--set faults=[{kind:~mec-down,nodes:~[0,1,2],start:~1~s,stop:~60~s}]").Measure("delay");

        Assert.InRange(Measure(1) - Measure(0), 0, 1);
    }

    [Theory]
    [InlineData("start:~5~s,stop:~60~s")]
    [InlineData("start:~1~h,stop:~2~h")]
    public void No_remedy_escapes_an_outage_by_ending_before_it(string period)
    {
        var plan = Ask("plan --sites 7 --devices 28 --deadline 3s --quick --crashed 1 "
            + $"--set faults=[{{kind:~mec-down,nodes:~[2,3],{period}}}]");

        Assert.Contains("misses your 3 s deadline", plan.Text);
        Assert.DoesNotContain("parameters", plan.Text);
    }

    /// <summary>The stakes are 1, 1/4, 1/9 and so on, or 1, 1/2, 1/3 and so on.</summary>
    [Theory]
    [InlineData("--sites 7 --set consensus.stake-skew=2", "partition,nodes:~[0,1]", "1", "2")]
    [InlineData("--sites 20 --set consensus.stake-skew=1", "mec-down,nodes:~[18,19]", "2", "6")]
    [InlineData("--sites 20 --set consensus.stake-skew=1", "mec-down,nodes:~[0]", "1", "16")]
    public void A_plan_counts_named_sites_with_their_own_stake(string sites, string fault, string halt, string forge)
    {
        var plan = Ask($"plan {sites} --devices 20 --shards 1 --consensus pos --designs flchain --model-size 4kB "
            + $"--set faults=[{{kind:~{fault},from-episode:~2}}]");

        var row = plan.ReadRows("shards.csv")[0];
        Assert.Equal((halt, halt, forge), (row["sites_to_break_one"], row["sites_to_halt"], row["sites_to_forge"]));
    }

    [Fact]
    public void A_plan_counts_the_sites_behind_a_lasting_cut()
    {
        var network = scratch.NewFolder() + ".csv";
        File.WriteAllText(network, "from,to,rate,latency\n" + string.Concat(
            "A,B B,C C,D D,E E,A E,F F,G".Split(' ').Select(link => $"{link},1 Gbit/s,1 ms\n")));

        var plan = Ask(
            $"plan --network {network} --compromised 1 --shards 1 --set faults=[{{kind:~link-down,between:~[E,F]}}]");

        var row = plan.ReadRows("shards.csv")[0];
        Assert.Equal(("1", "1"), (row["sites_to_halt"], row["capture_risk"]));
    }

    [Theory]
    [InlineData("plan --deadline 4s --backhaul least")]
    [InlineData("sweep --backhaul 1Mbit/s,10Mbit/s")]
    public void No_search_varies_a_rate_that_no_link_takes(string command)
    {
        var network = scratch.NewFolder() + ".csv";
        File.WriteAllText(network, "from,to,rate,latency\nA,B,1 Gbit/s,1 ms\nB,C,1 Gbit/s,1 ms\nC,D,1 Gbit/s,1 ms\n");

        Assert.Contains("--backhaul has no effect", Ask($"{command} --network {network} --devices 8").Result.Error);
    }

    [Fact]
    public void No_scenario_is_written_for_an_invalid_network()
    {
        using var cli = new CliRunner();
        var network = scratch.NewFolder() + ".csv";
        File.WriteAllText(network, "from,to,rate (Mbit/s)\nA,B,fast\nB,C,10\n");

        var result = cli.Run("new", "mine", "--network", network);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(":2: rate (Mbit/s) is 'fast'", result.Error);
    }

    [Fact]
    public void A_plan_for_a_server_has_a_late_outage_in_every_episode()
    {
        double Measure(int first) => Ask("plan --sites 4 --devices 40 --model-size 2MB --designs central --quick "
            + $"--deadline 500s --set faults=[{{kind:~mec-down,nodes:~[2],from-episode:~{first}}}]")
            .Measure("load_delay");

        Assert.Equal(Measure(1), Measure(8));
    }

    [Theory]
    [InlineData("start:~2~h", "")]
    [InlineData("from-episode:~5", "")]
    [InlineData("start:~4~s", ",{kind:~mec-down,nodes:~[0],from-episode:~2}")]
    public void A_slowdown_that_never_ends_is_in_the_whole_mean(string onset, string outage)
    {
        CommandReply Run(string fault) =>
            Ask($"run --sites 8 --devices 16 {Timed} --set faults=[{{{fault}}}{outage}]");

        var late = Run($"{Slow},{onset}");

        Assert.InRange(late.Measure("delay") / Run(Slow).Measure("delay"), 0.97, 1.03);
        Assert.DoesNotContain("never acted", late.Text);
    }

    [Fact]
    public void A_slowdown_after_the_target_does_not_delay_it()
    {
        double Measure(string other) => Ask("run --sites 4 --devices 16 --replications 1 --target-accuracy 50% "
            + $"--set faults=[{{kind:~mec-down,nodes:~[0],from-episode:~2}}{other}]").Measure("time_to_accuracy");

        Assert.InRange(Measure($",{{{Slow},from-episode:~8}}") / Measure(""), 0.9, 1.1);
    }

    [Theory]
    [InlineData("to-episode:~1", "")]
    [InlineData("to-episode:~2", ",{kind:~mec-down,nodes:~[3],from-episode:~2}")]
    [InlineData("from-episode:~2,to-episode:~2", ",{kind:~mec-down,nodes:~[0],from-episode:~2}")]
    [InlineData("from-episode:~40,to-episode:~41", "")]
    [InlineData("stop:~1~s", ",{kind:~mec-down,nodes:~[3],start:~10~min}")]
    public void A_deadline_must_hold_during_a_slowdown_that_ends(string period, string outage)
    {
        string Plan(string factor) => Ask("plan --sites 8 --devices 16 --shards 1 --deadline 3s --quick "
            + $"--set faults=[{{kind:~slow-device,fraction:~0.5,factor:~{factor},{period}}}{outage}]").Text;

        Assert.Contains("1 shard meets your 3 s deadline", Plan("2"));
        Assert.Contains("misses your 3 s deadline", Plan("30"));
    }

    [Theory]
    [InlineData("10~min", true)]
    [InlineData("0.5~s", false)]
    public void A_plan_stops_only_for_outages_that_overlap(string start, bool meets)
    {
        var plan = Ask("plan --sites 4 --devices 16 --deadline 8s --quick --set faults=[{kind:~mec-down,nodes:~[2],"
            + $"start:~1~s,stop:~60~s}},{{kind:~mec-down,nodes:~[3],start:~{start}}}]");

        Assert.Equal(meets, plan.Text.Contains("1 shard meets your 8 s deadline"));
        Assert.DoesNotContain("outage (in", plan.Text);
    }

    [Theory]
    [InlineData("pbft", "stop:~24~h")]
    [InlineData("ibft", "stop:~10~min")]
    [InlineData("ibft", "to-episode:~8")]
    public void A_fault_that_outlasts_the_run_stays_in_the_mean(string protocol, string end)
    {
        double Measure(string fault) => Ask($"run --sites 8 --devices 40 --crashed 1 --consensus {protocol} {Timed} "
            + $"--set faults=[{{{fault}}}]").Measure("delay");

        Assert.Equal(Measure(Slow), Measure($"{Slow},{end}"));
    }

    [Fact]
    public void A_slowdown_that_ends_does_not_reward_the_slower_design()
    {
        var reply = Ask($"compare --sites 8 --devices 40 --replications 1 {Untrained} --designs flchain,two-layer "
            + $"--set faults=[{{kind:~mec-down,nodes:~[3]}},{{{Slow},stop:~30~s}}]");

        double Measure(string design) => reply.Measure("delay", ("scheme", design));
        Assert.InRange(Measure("two-layer") / Measure("flchain"), 1, 1.2);
    }

    [Fact]
    public void Outages_that_never_overlap_stop_no_chain()
    {
        var run = Ask($"run --sites 7 --devices 28 {Timed} "
            + "--set faults=[{kind:~mec-down,nodes:~[1,2],stop:~10~min},{kind:~mec-down,nodes:~[3],start:~1~h}]");

        Assert.DoesNotContain("stopped", run.Text);
        Assert.Contains("What the faults that end cost your episodes is added.", run.Text);
    }

    [Fact]
    public void A_later_slowdown_does_not_hide_the_election() => Assert.Matches(
        @"Replacing the leader took 3\.\d+ s more",
        Ask($"run --sites 8 --devices 40 --crashed 1 {Timed} --set faults=[{{{Slow},from-episode:~5}}]").Text);

    [Fact]
    public void The_further_run_trains_if_the_exclusions_depend_on_it()
    {
        double Measure(int episodes) => Ask("run --sites 4 --devices 40 --model-size 2MB --replications 1 "
            + "--set learning.model=softmax --set learning.samples-per-device=40 --set learning.test-samples=100 "
            + $"--set learning.partition=label-shards --attackers 40% --consensus ibft --episodes {episodes} "
            + "--set faults=[{kind:~mec-down,nodes:~[3],from-episode:~2}]").Measure("energy");

        // Both means are over the episodes 3 to 5, which the shorter study takes from its further run.
        Assert.Equal(1, Measure(3) / Measure(5), tolerance: 1e-6);
    }

    [Theory]
    [InlineData("--crashed 1", "", "from-episode:~2,to-episode:~4", 3)]
    [InlineData("", ",{kind:~mec-down,nodes:~[0],from-episode:~6}", "from-episode:~7,to-episode:~9", 2)]
    public void A_slowdown_costs_each_protocol_its_share_of_the_episodes(
        string crashed, string outage, string period, int episodesHit)
    {
        double MeasureCost(string protocol, string timing)
        {
            double Measure(string factor) => Ask($"run --sites 10 --devices 20 --consensus {protocol} {Timed} "
                + $"--set faults=[{{kind:~slow-device,fraction:~1,factor:~{factor}{timing}}}{outage}] {crashed}".Trim())
                .Measure("delay");
            return Measure("100") - Measure("1");
        }

        var expected = MeasureCost("pbft", "") * episodesHit / 8;
        foreach (var protocol in new[] { "pbft", "hotstuff", "ibft" })
        {
            Assert.InRange(MeasureCost(protocol, $",{period}") / expected, 0.95, 1.05);
        }
    }

    [Fact]
    public void An_election_does_not_move_a_timed_slowdown()
    {
        double Measure(string protocol) => Ask($"run --sites 16 --devices 32 --consensus {protocol} {Timed} "
            + "--set faults=[{kind:~mec-down,nodes:~[0],from-episode:~2},"
            + "{kind:~slow-device,fraction:~1,factor:~20,start:~1.5~s,stop:~1~h}]").Measure("delay");

        Assert.InRange(Measure("hotstuff") - Measure("pbft"), 0, 2 * Timeout / 16);
    }

    [Fact]
    public void All_protocols_meet_the_same_part_of_the_traces()
    {
        var hotStuff = RunWithTraces("hotstuff", "0,0.5,5", "40,20,100", "3600,20,100");
        var pbft = RunWithTraces("pbft", "0,0.5,5", "40,20,100", "3600,20,100");

        Assert.InRange(hotStuff.Measure("delay") / pbft.Measure("delay"), 1, 1.35);
    }

    [Fact]
    public void An_election_does_not_move_the_episodes_to_slower_traces()
    {
        var steady = RunWithTraces("pbft", "0,20,100", "3600,20,100");
        var slowerLater = RunWithTraces("pbft", "0,20,100", "5,1,100", "3600,1,100");

        Assert.Equal(steady.Measure("delay"), slowerLater.Measure("delay"), tolerance: 0.01);
    }

    [Theory]
    [InlineData("delay")]
    [InlineData("energy")]
    public void The_mean_along_steady_traces_is_that_of_a_whole_rotation(string metric)
    {
        string[] steady = ["0,20,100", "3600,20,100"];

        var rotation = RunWithTraces("hotstuff --episodes 18", steady).ReadRows("metrics.csv")
            .Where(row => row["metric"] == metric && row["episode"] is not ("" or "1" or "2"))
            .Average(row => double.Parse(row["value"]));

        Assert.InRange(RunWithTraces("hotstuff", steady).Measure(metric) / rotation, 0.97, 1.03);
    }

    [Fact]
    public void Why_names_a_slowdown_that_is_in_the_mean() => Assert.Contains(
        "without the fault slow-device",
        Ask($"why --sites 4 --devices 16 --crashed 1 --consensus hotstuff {Timed} "
            + "--set faults=[{kind:~slow-device,fraction:~0.5,factor:~100,from-episode:~2,to-episode:~3}]").Text);

    [Theory]
    [InlineData(8, "0.1", false)]
    [InlineData(16, "0.1", false)]
    [InlineData(8, "0.9", true)]
    public void A_block_that_is_lost_by_chance_is_no_stop(int episodes, string loss, bool stops)
    {
        var run = Ask($"run --sites 7 --devices 14 --crashed 1 --consensus hotstuff --replications 2 {Untrained} "
            + $"--episodes {episodes} --set faults=[{{kind:~loss,probability:~{loss},fraction:~1,layer:~global}}]");

        Assert.Equal(stops, run.Text.Contains("Two-layer stopped"));
    }

    /// <param name="rows">The time, the uplink and the downlink of each site.</param>
    private CommandReply RunWithTraces(string protocol, params string[] rows)
    {
        var (network, traces) = (scratch.NewFolder() + ".csv", scratch.NewFolder() + ".csv");
        var sites = Enumerable.Range(10, 16).ToArray();
        File.WriteAllLines(network, ["name,lat,lon", .. sites.Select(site => $"Site{site},48.2,16.{site}")]);
        File.WriteAllLines(traces,
        [
            "device_id,time (s),uplink (Mbit/s),downlink (Mbit/s)",
            .. sites.SelectMany(_ => rows, (site, row) => $"Site{site},{row}"),
        ]);
        return Ask(
            $"run --network {network} --traces {traces} --devices 32 --crashed 1 {Timed} --consensus {protocol}");
    }

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
