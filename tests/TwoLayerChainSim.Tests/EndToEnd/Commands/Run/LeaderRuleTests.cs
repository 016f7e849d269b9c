using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Each protocol leads as its real system does, and commands rank the time after the recovery.</summary>
[Trait("Category", "EndToEnd")]
public class LeaderRuleTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const double Timeout = 3.5;
    private const string Chain = "--designs flchain --replications 1";
    private const string Timed = $"{Chain} --set learning.mode=timing-only";
    private const string Small = "--set learning.model=softmax --set learning.samples-per-device=20 "
        + "--set learning.test-samples=100";

    [Theory]
    [InlineData("pbft", 0)]
    [InlineData("ibft", 4)]
    [InlineData("ibft --set consensus.leader=turns", 6)]
    public void Two_dead_neighbours_delay_as_many_blocks_as_in_the_real_protocol(string protocol, int slow)
    {
        // These are three rotations of seven sites, or four of the five that run.
        var run = Ask($"run --sites 7 --devices 7 --crashed 2 --consensus {protocol} --episodes 23 {Timed}");

        var count = ListDelays(run).Skip(2).Count(seconds => seconds > Timeout);

        Assert.Equal(slow, count);
    }

    [Theory]
    [InlineData("hotstuff-chained", 1)]
    [InlineData("hotstuff-two-chain", 2)]
    public void A_dead_site_costs_two_chain_a_second_timeout(string protocol, int timeouts)
    {
        var run = Ask($"run --sites 10 --devices 10 --crashed 1 --consensus {protocol} --episodes 12 {Timed}");

        Assert.Equal(timeouts, (int)(ListDelays(run).Max() / Timeout));
    }

    [Fact]
    public void One_dead_site_with_most_of_the_stake_stops_the_chain()
    {
        const string Stakes = "--sites 10 --consensus pos --set consensus.stake-skew=2";

        var run = Ask($"run {Stakes} --devices 10 --crashed 1 --episodes 4 {Timed}");

        Assert.Equal("1", run.ReadRows("blocks.csv").Max(row => row["episode"]));
        Assert.Contains("Votes weigh by stake", run.Text);
        var row = Ask($"plan {Stakes} --shards 1").ReadRows("shards.csv")[0];
        Assert.Equal(("1", "2"), (row["sites_to_halt"], row["sites_to_forge"]));
    }

    /// <summary>The short run trains, and ends before the turn of a dead site.</summary>
    [Theory]
    [InlineData("pbft", "run")]
    [InlineData("ibft", "compare")]
    [InlineData("hotstuff", "sweep")]
    [InlineData("hotstuff-two-chain", "run")]
    public void A_short_study_has_the_time_of_a_long_operation(string protocol, string command)
    {
        var deployment = $"--sites 8 --devices 16 --crashed 2 --consensus {protocol} {Small}";

        var brief = Ask($"{command} {deployment} --episodes 2 {Chain}");

        var lasting = ListDelays(Ask($"run {deployment} --episodes 50 {Timed}")).Skip(2).Average();
        Assert.InRange(brief.Measure("delay") / lasting, 0.95, 1.05);
        Assert.Equal(2, ListDelays(brief).Length);
        Assert.DoesNotContain("never had to lead", brief.Text);
    }

    [Theory]
    [InlineData("", "")]
    [InlineData(",from-episode:~2", "")]
    [InlineData("", " --transactions 20")]
    public void A_short_study_has_the_turn_of_a_crashed_device(string onset, string load)
    {
        var command = $"run --sites 4 --devices 48 --replications 1 --set learning.mode=timing-only{load} "
            + $"--set faults=[{{kind:~crash,on:~devices,nodes:~[9,10]{onset}}}]";

        var lasting = ListDelays(Ask($"{command} --episodes 26")).Skip(2).Average();

        Assert.InRange(Ask($"{command} --episodes 4").Measure("delay") / lasting, 0.95, 1.05);
    }

    [Theory]
    [InlineData("")]
    [InlineData(",stop:~1~h")]
    public void A_plan_has_the_turn_of_a_crashed_device(string end) => Assert.DoesNotContain(
        "1 shard meets your 2 s deadline",
        Ask("plan --sites 4 --devices 48 --shards 1 --deadline 2s --quick "
            + $"--set faults=[{{kind:~crash,on:~devices,nodes:~[10,11]{end}}}]").Text);

    [Theory]
    [InlineData(5)]
    [InlineData(7)]
    public void A_dead_delegate_has_one_turn_of_four(int sites) => Assert.InRange(
        Ask($"run --sites {sites} --devices 14 --consensus dpos --crashed 1 {Timed}").Measure("delay_gmuc") / Timeout,
        0.25, 0.28);

    [Fact]
    public void A_short_study_of_concurrent_tasks_has_the_time_of_a_long_one()
    {
        double Measure(int episodes) => Ask("run --sites 8 --devices 48 --tasks 3 --crashed 2 --consensus hotstuff "
            + $"--replications 1 --set learning.mode=timing-only --episodes {episodes}").Measure("delay");

        Assert.InRange(Measure(4) / Measure(50), 0.95, 1.05);
    }

    [Fact]
    public void An_election_is_stated_apart_and_decides_no_ranking()
    {
        var reply = Ask($"compare --sites 12 --devices 12 --crashed 2 --consensus pbft,raft {Timed}");

        double Measure(string protocol) => reply.Measure("delay", ("consensus", protocol));
        Assert.InRange(Measure("pbft") / Measure("raft"), 0.92, 1.08);
        Assert.Matches(@"Replacing the leader took [\d.]+ s to 10\.5 s more, once", reply.Text);
    }

    [Theory]
    [InlineData("pbft", 0)]
    [InlineData("hotstuff", 4)]
    public void A_plan_with_an_outage_counts_only_timeouts_that_recur(string protocol, int exitCode)
    {
        var plan = Ask($"plan --sites 4 --devices 4 --outages 1 --deadline 3s --consensus {protocol} "
            + "--designs flchain --model-size 4kB --set plan.runs=200");

        Assert.Equal(exitCode, plan.Result.ExitCode);
        Assert.Equal(exitCode == 0, plan.Text.Contains("at least 3.5 s more, once"));
    }

    [Theory]
    [InlineData("pbft", true)]
    [InlineData("ibft", false)]
    public void A_compromised_lasting_leader_is_called_the_worst_case(string protocol, bool isSaid)
    {
        var command = $"run --sites 4 --devices 8 --compromised 1 --consensus {protocol} --episodes 1 {Small} {Chain}";

        Assert.Equal(isSaid, CommandReply.AskVerbose(command, scratch.NewFolder()).Text.Contains("the worst case"));
    }

    [Theory]
    [InlineData("run", "0.243 s")]
    [InlineData("run", "0.3 s")]
    [InlineData("plan --deadline 2s --quick", "0.3 s")]
    public void The_election_after_a_timed_crash_is_no_lasting_time(string command, string start)
    {
        var reply = Ask($"{command} --sites 7 --devices 7 --model-size 4kB --set learning.mode=timing-only "
            + $"--set faults=[{{kind:~mec-down,nodes:~[0],start:~{start.Replace(' ', '~')}}}]");

        var delay = reply.Measure(command == "run" ? "delay" : "load_delay");
        Assert.InRange(delay, 0.1, 0.3);
    }

    [Theory]
    [InlineData("--sites 7 --consensus ibft", "partition,nodes:~[1,2,3,4,5,6]", 6)]
    [InlineData("--sites 14 --shards 2 --consensus ibft", "mec-down,nodes:~[0,7]", 6)]
    [InlineData("--sites 9 --shards 2 --consensus hotstuff", "mec-down,nodes:~[8]", 4)]
    public void A_rotation_is_that_of_the_chain_with_the_dead_site(string deployment, string fault, int rotation)
    {
        var command = $"run {deployment} --devices 14 --model-size 4kB {Timed} "
            + $"--set faults=[{{kind:~{fault},from-episode:~2}}]";

        var lasting = ListDelays(Ask($"{command} --episodes {2 + (10 * rotation)}")).Skip(2).Average();

        Assert.InRange(Ask($"{command} --episodes 8").Measure("delay") / lasting, 0.95, 1.05);
    }

    [Fact]
    public void The_time_to_a_target_counts_the_episodes_of_a_long_operation()
    {
        var reply = Ask($"compare --sites 12 --devices 24 --crashed 2 --consensus pbft,hotstuff {Small} {Chain} "
            + "--episodes 4 --target-accuracy 99%");

        double MeasureTimeouts(string protocol) => reply.Measure("time_to_accuracy", ("consensus", protocol))
            - reply.Measure("delay", ("consensus", protocol), ("episode", "1"))
            - (3 * reply.Measure("delay", ("consensus", protocol), ("episode", "4")));
        Assert.InRange(MeasureTimeouts("hotstuff") / (3 * 4 * Timeout / 12), 0.9, 1.1);
        Assert.InRange(MeasureTimeouts("pbft") / Timeout, -0.1, 0.1);
    }

    [Fact]
    public void The_answer_says_if_the_election_changes_the_soonest_design()
    {
        var reply = Ask("compare --sites 4 --devices 16 --crashed 1 --target-accuracy 80% --replications 1 "
            + "--designs flchain,blockfl-pow");

        double Measure(string metric) => reply.Measure(metric, ("scheme", "flchain"));
        Assert.InRange((Measure("time_to_accuracy_elapsed") - Measure("time_to_accuracy")) / Timeout, 0.9, 1.1);
        Assert.Matches(@"FLchain [a-z ]+ 0\.8 soonest.*; elapsed time favours BlockFL", reply.Text);
    }

    [Fact]
    public void Tasks_on_one_chain_miss_no_block_at_the_start() => Assert.InRange(
        Ask("run --sites 4 --devices 16 --tasks 4 --replications 1 --set consensus.block-period=5s "
            + "--set learning.mode=timing-only").Measure("delay", ("task", "0")),
        5, 5.2);

    [Fact]
    public void A_plan_offers_a_shorter_block_period() => Assert.Matches(
        @"a block period of (1(\.\d)?|0\.\d+) s",
        Ask("plan --devices 16 --sites 4 --deadline 1.5s --set consensus.block-period=2s --quick").Text);

    [Fact]
    public void The_time_to_a_target_has_a_slowdown_only_in_its_episodes()
    {
        double Measure(string protocol, int factor) => Ask(
            $"run --sites 7 --devices 28 --crashed 1 --consensus {protocol} {Small} {Chain} --target-accuracy 20% "
            + $"--set faults=[{{kind:~slow-device,fraction:~1,factor:~{factor},from-episode:~7}}]")
            .Measure("time_to_accuracy");

        Assert.InRange(Measure("hotstuff", 1000) / Measure("hotstuff", 1), 0.99, 1.01);
        Assert.True(Measure("pbft", 1000) < Measure("hotstuff", 1000));
    }

    [Theory]
    [InlineData("pbft", "", "0")]
    [InlineData("hotstuff", "", "0")]
    [InlineData("pbft", "--tasks 2", "")]
    [InlineData("pbft", "--transactions 100", "0")]
    public void The_energy_is_that_of_a_long_operation(string protocol, string load, string task)
    {
        var command = $"run --sites 12 --devices 24 --crashed 2 --model-size 4kB --consensus {protocol} {Timed} {load}";

        var lasting = Ask($"{command.Trim()} --episodes 50").ReadRows("metrics.csv")
            .Where(row => row["metric"] == "energy" && row["episode"] is not ("" or "1" or "2"))
            .Sum(row => double.Parse(row["value"])) / 48;

        var brief = Ask($"{command.Trim()} --episodes 4").Measure("energy", ("task", task));
        Assert.InRange(brief / lasting, 0.9, 1.1);
    }

    [Fact]
    public void The_slowdown_under_a_load_leaves_out_the_election()
    {
        var run = Ask("run --sites 8 --devices 8 --shards 2 --transactions 1000 --replications 1 "
            + "--set faults=[{kind:~partition,nodes:~[0],from-episode:~2}]");

        Assert.Contains("No episode stalls", run.Text);
        Assert.DoesNotContain("times as long", run.Text);
    }

    [Fact]
    public void A_named_site_with_little_stake_is_no_risk() => Assert.DoesNotContain(
        "too many faulty",
        Ask($"run --sites 10 --devices 10 --consensus pos --set consensus.stake-skew=1 {Timed} --verbose "
            + "--set faults=[{kind:~mec-down,nodes:~[9]}]").Text);

    /// <summary>A third of the pairs are neighbours, which delay one of five blocks by three timeouts.</summary>
    [Fact]
    public void A_plan_meets_the_dead_neighbours_of_IBFT_as_often_as_a_long_run()
    {
        var plan = Ask("plan --sites 7 --devices 7 --model-size 4kB --consensus ibft --outages 2 --deadline 8s "
            + "--designs flchain");

        Assert.Equal(4, plan.Result.ExitCode);
    }

    [Fact]
    public void Why_offers_to_remove_the_block_period() => Assert.Contains(
        "less without the block period",
        Ask($"why --sites 7 --devices 28 --set consensus.block-period=2s {Timed}").Text);

    [Theory]
    [InlineData("{kind:~mec-down,nodes:~[1,2,3],start:~0.1~s,stop:~60~s},{kind:~mec-down,nodes:~[6]}", 59, 70)]
    [InlineData("{kind:~mec-down,nodes:~[0],from-episode:~4},{kind:~link-down,between:~[4,5]}", 0.5, 2)]
    public void Only_episodes_with_the_lasting_faults_alone_count_with_their_mean(
        string faults, double least, double most)
    {
        var run = Ask($"run --sites 7 --devices 14 --consensus hotstuff --episodes 4 {Small} {Chain} "
            + $"--target-accuracy 99% --set faults=[{faults}]");

        Assert.InRange(run.Measure("time_to_accuracy"), least, most);
    }

    [Theory]
    [InlineData("start:~1~h}")]
    [InlineData("from-episode:~6}")]
    public void The_mean_is_that_of_the_lasting_faults_whenever_they_begin(string timing)
    {
        double Measure(string rest) => Ask($"run --sites 7 --devices 14 --consensus hotstuff {Timed} "
            + $"--set faults=[{{kind:~mec-down,nodes:~[0],{rest}]").Measure("delay");

        Assert.Equal(Measure("from-episode:~2}"), Measure(timing), tolerance: 0.01);
    }

    [Fact]
    public void The_latency_of_transactions_leaves_out_the_election()
    {
        var reply = Ask($"run --sites 12 --devices 12 --tasks 1 --crashed 2 {Timed} --set transactions.rate=100 "
            + "--set transactions.arrivals=even --set gmuc.batch-time=0.2s");

        Assert.InRange(reply.Measure("transaction_latency"), 0.05, 0.3);
    }

    [Theory]
    [InlineData("hotstuff", true)]
    [InlineData("pbft", false)]
    public void Why_explains_an_episode_behind_the_mean(string protocol, bool hasTimeout)
    {
        var reply = Ask($"why --sites 10 --devices 20 --crashed 2 --consensus {protocol} {Timed}");

        var seconds = double.Parse(Regex.Match(reply.Text, @"its warm-up, took ([\d.]+) s").Groups[1].Value);
        Assert.Equal(hasTimeout, seconds > Timeout);
    }

    [Fact]
    public void The_side_of_a_partition_with_most_of_the_stake_goes_on()
    {
        var run = Ask($"run --sites 10 --devices 20 --consensus pos --set consensus.stake-skew=2 {Timed} "
            + "--set faults=[{kind:~partition,nodes:~[0,1],from-episode:~2}]");

        Assert.Contains("8", run.ReadRows("blocks.csv").Select(row => row["episode"]));
    }

    [Fact]
    public void A_plan_names_the_assumed_limit_that_closes_blocks_within_a_period() => Assert.Contains(
        "one block of 500 transactions; try a larger gmuc.batch-count",
        Ask("plan --sites 4 --devices 4 --transactions 700 --set consensus.block-period=1s").Text);

    private static double[] ListDelays(CommandReply reply) =>
    [
        .. reply.ReadRows("metrics.csv").Where(row => row["metric"] == "delay" && row["episode"] != "")
            .DistinctBy(row => row["episode"]).Select(row => double.Parse(row["value"])),
    ];

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
