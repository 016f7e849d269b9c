using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Committed transactions and their latency by shards and load.</summary>
[Trait("Category", "EndToEnd")]
public class ThroughputByShardsTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Small = "--sites 8 --devices 8";
    private const string TwoRings = "A,B,1000\nB,C,1000\nC,D,1000\nD,A,1000\nE,F,1000\nF,G,1000\nG,H,1000\nH,E,1000";

    /// <summary>The values of an independent queue simulation for 32 sites. Overloaded rows have no latency.</summary>
    private static readonly (int Shards, int Offered, double Committed, double? Latency)[] WorkedValues =
    [
        (1, 2000, 2000, 0.29), (2, 2000, 2000, 0.34), (4, 2000, 2000, 0.33), (8, 2000, 2000, 0.29),
        (1, 8000, 2975, null), (2, 8000, 3967, null), (4, 8000, 6801, null), (8, 8000, 8000, 0.47),
    ];

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    [Trait("Category", "LongFindings")]
    public void The_rates_and_latencies_match_a_queue_simulation(int seed)
    {
        // That simulation has no updates that compete with the transactions.
        var reply = Ask($"compare --sites 32 --shards 1,2,4,8 --transactions 2000,8000 --seed {seed} --verbose "
            + "--set two-layer.cross-chain=aggregate");

        foreach (var (shards, offered, committed, latency) in WorkedValues)
        {
            double Measure(string metric, int load) =>
                reply.Measure(metric, ("shards", $"{shards}"), ("transactions", $"{load}"));
            Assert.InRange(Measure("transactions_committed", offered) / committed, 0.96, 1.04);
            Assert.Equal(latency is null ? 1 : 0, Measure("transactions_overloaded", offered));
            if (latency is { } seconds)
            {
                Assert.InRange(Measure("confirmation_latency", offered) / seconds, 0.8, 1.2);
                Assert.InRange(Measure("load_delay", offered) - Measure("load_delay", 0), 0.01, 0.6);
            }
        }

        Assert.Matches(@"8000 4 6\d{3} overloaded overloaded .*0\.33 ms.*equal loads", reply.Text);
        Assert.Empty(ResultFolderCheck.Problems(reply.Folder));
    }

    [Theory]
    [InlineData("--transactions 1000")]
    [InlineData($"{Small} --shards 2 --transactions 1400")]
    public void A_delay_under_a_load_is_explained(string question) =>
        Assert.Contains("a block waited for more transactions", Ask($"why {question} --verbose").Text);

    [Fact]
    public void Run_and_compare_time_the_same_episodes_after_an_election()
    {
        const string Question = $"{Small} --transactions 300 --crashed 1 --replications 1";

        var grid = Ask($"compare {Question}");

        var loaded = grid.Measure("load_delay", ("transactions", "300"));
        Assert.Equal(loaded, Ask($"run {Question}").Measure("delay"), 1e-9);
        Assert.InRange(loaded, grid.Measure("load_delay", ("transactions", "0")), 1);
    }

    [Theory]
    [InlineData("--crashed 1 --set consensus.leader=elected")]
    [InlineData("--episodes 4 --set faults=[{kind:~mec-down,nodes:~[0],from-episode:~2,to-episode:~4}]")]
    public void The_row_without_a_load_has_the_same_warm_up(string fault)
    {
        var grid = Ask($"compare {Small} --transactions 300 {fault}");

        Assert.InRange(grid.Measure("load_delay", ("transactions", "0")), 0.2, 0.5);
    }

    [Theory]
    [InlineData("compare --backhaul 10Mbit/s", "The limit is the leader's link")]
    [InlineData("plan --consensus ibft --set backbone.delay-mean=200ms --verbose", "The limit is the round trips")]
    [InlineData(
        "run --replications 1 --set gmuc.batch-count=0 --verbose", "512 B .* close at 2.* MB .gmuc.block-limit.")]
    [InlineData("plan --backhaul 10Mbit/s --set consensus.entry-processing=1ms --verbose",
        "only about 7.* the leader's link")]
    [InlineData("plan --consensus ibft --outages 1 --verbose", "with 1 site down.* a faulty site leads")]
    [InlineData(
        "compare --consensus ibft --set transactions.size=4kB --set backbone.delay-mean=100ms",
        "gmuc.batch-count and gmuc.block-limit")]
    public void An_answer_names_the_limit_that_binds(string question, string limit) =>
        Assert.Matches(limit, Ask($"{question} --sites 4 --devices 4 --transactions 2000").Text);

    [Fact]
    public void A_plan_names_the_limit_of_fewer_shards() => Assert.Matches(
        "Use 2 shards.*With 1 shard, the sites commit only about .* The limit is the leader's link",
        Ask("plan --sites 8 --devices 8 --backhaul 20Mbit/s --transactions 800 --verbose").Text);

    [Fact]
    public void Plan_and_compare_have_the_same_leader_and_name_the_slow_link()
    {
        var network = WriteLinks("A,B,1000\nA,C,1000\nB,C,1000\nC,D,1000\nD,E,2");
        var question = $"--network {network} --devices 5 --model-size 1kB --consensus raft";

        Assert.Contains("1 shard carries 200", Ask($"compare {question} --transactions 200").Text);
        Assert.Contains("Use 1 shard", Ask($"plan {question} --transactions 200 --quick").Text);
        Assert.Contains("The limit is the link D–E", Ask($"compare {question} --transactions 1000 --verbose").Text);
    }

    [Fact]
    public void Relays_do_not_pile_up_on_a_slow_link()
    {
        var network = WriteLinks($"{TwoRings}\nD,E,1");

        var reply = Ask($"compare --network {network} --devices 8 --shards 2 --model-size 1kB --transactions 1500");

        Assert.Contains("The limit is the link D–E", reply.Text);
    }

    [Fact]
    [Trait("Category", "LongFindings")]
    public void The_rate_behind_a_slow_link_is_that_of_a_longer_run()
    {
        var question = $"run --network {WriteLinks($"{TwoRings}\nD,E,2")} --devices 8 --shards 2 --transactions 800 "
            + "--replications 1";
        double Measure(int episodes) => Ask($"{question} --episodes {episodes}").Measure("transactions_committed");

        Assert.InRange(Measure(1) / Measure(2000), 0.9, 1.1);
    }

    [Fact]
    public void A_plan_accepts_a_load_whose_relays_a_link_just_carries()
    {
        var network = WriteLinks("A,B,1000\nA,C,1000\nA,D,1000\nE,F,1000\nE,G,1000\nE,H,1000\nA,E,5", lastDelay: 40);

        var reply = Ask($"plan --network {network} --devices 8 --shards 2 --transactions 1200 --quick");

        Assert.Matches("^Use 2 shards.*Little headroom", reply.Text);
    }

    [Fact]
    public void A_link_that_carries_only_models_is_not_the_limit()
    {
        var network = WriteLinks($"{TwoRings}\nD,E,0.5".Replace("1000", "20"));

        var reply = Ask($"run --network {network} --devices 8 --shards 2 --replications 1 --transactions 5000 "
            + "--consensus ibft --model-size 1MB --set transactions.cross-shard=0 --verbose");

        Assert.Matches("busiest link, D–E.* The limit is the (?!link D–E)", reply.Text);
    }

    [Theory]
    [InlineData(20, 20, 1, "1 site")]
    [InlineData(20, 100, 1, "1 site")]
    [InlineData(100, 20, 2, "up to 2 sites")]
    public void A_plan_tests_its_load_under_the_worst_successor(int usual, int ofThird, int outages, string down)
    {
        var star = WriteStar(site => site == 'C' ? ofThird : usual);

        var reply = Ask($"plan --network {star} --devices 7 --transactions 1500 --outages {outages}");

        Assert.Matches($@"commit only about [78]\d\d of 1,500 transactions/s with {down} down", reply.Text);
    }

    [Fact]
    public void None_of_several_full_links_is_named() => Assert.Contains(
        "The limit is the leader's link; try faster links",
        Ask($"run --network {WriteStar(_ => 5)} --devices 7 --transactions 2000 --replications 1").Text);

    [Fact]
    public void A_link_between_followers_is_not_the_limit()
    {
        var mesh = WriteLinks("A,B,1000\nA,C,1000\nA,D,1000\nB,D,1000\nC,D,1000\nB,C,1", delay: 40);

        var reply = Ask($"run --network {mesh} --devices 4 --transactions 2500 --replications 1 --model-size 4MB "
            + "--set gmuc.window=1 --set backbone.routes=lowest-delay --set consensus.leader=A --verbose");

        Assert.Matches("busiest link, B–C.* The limit is the round trips", reply.Text);
    }

    [Theory]
    [InlineData("run --replications 1")]
    [InlineData("plan --quick --verbose")]
    public void An_overload_that_ends_with_its_fault_is_none(string command) => Assert.Contains(
        "All 2,500 transactions/s are committed",
        Ask($"{command} --sites 4 --devices 4 --transactions 2500 --set consensus.leader=turns "
            + "--set faults=[{kind:~mec-down,nodes:~[1],start:~2s,stop:~400s}]").Text);

    [Fact]
    public void A_fault_just_after_the_reported_episodes_is_measured()
    {
        var reply = Ask($"run {Small} --shards 2 --transactions 2000 --replications 1 "
            + "--set faults=[{kind:~mec-down,nodes:~[0,1],start:~5s}] --verbose");

        Assert.InRange(reply.Measure("transactions_committed"), 475, 525);
        Assert.Matches(@"goes on at 1\d(\.\d)? s per episode.* A chain stalls in episodes 9 to", reply.Text);
    }

    [Fact]
    public void The_order_of_the_sites_does_not_decide_the_rate_of_relays()
    {
        var question = $"run --network {WriteLinks($"{TwoRings}\nD,E,5")} --devices 8 --shards 2 --transactions 2500 "
            + "--replications 1 --set backbone.sites=by-name --set backbone.site-names=";
        double Measure(string sites) => Ask($"{question}[{sites}]").Measure("transactions_committed");

        Assert.InRange(Measure("A,B,C,D,E,F,G,H") / Measure("B,A,C,D,E,F,G,H"), 0.9, 1.1);
    }

    [Fact]
    public void A_plan_finds_the_link_that_stops_a_loaded_shard() => Assert.Matches(
        "Worst link to lose: D–E, which .*stalls learning",
        Ask($"plan --network {WriteLinks($"{TwoRings}\nD,E,1000")} --devices 8 --shards 2 --transactions 100 --verbose")
            .Text);

    [Fact]
    public void A_plan_finds_the_link_whose_loss_overloads_the_chain()
    {
        var network = WriteLinks("A,B,1000\nB,C,1000\nC,D,1000\nD,A,2");

        var reply = Ask($"plan --network {network} --devices 4 --model-size 1kB --consensus raft --transactions 800");

        Assert.Matches(@"Worst link to lose: .–., which lets the chain commit only [1-4]\d\d trans", reply.Text);
    }

    [Fact]
    public void With_large_models_a_plan_gives_the_rate_under_its_load_and_no_capacity()
    {
        const string Question =
            "--sites 4 --devices 4 --consensus raft --backhaul 10Mbit/s --model-size 5MB --transactions 1000";

        Assert.Matches(@"the sites commit only about [45]\d\d of 1,000", Ask($"plan {Question}").Text);
        Assert.InRange(Ask($"run {Question} --replications 1").Measure("transactions_committed"), 450, 550);
    }

    [Fact]
    public void Throughputs_calibrate_the_cost_with_which_a_plan_then_works()
    {
        var measured = scratch.NewFolder() + ".csv";
        File.WriteAllText(measured, "metric,value,unit,transactions.rate\ntransaction_throughput,97,1/s,140\n");

        var fit = CommandReply.Ask(
            "calibrate", scratch.NewFolder(), measured, Path.Combine(SourceTree.Root, "examples/fabric/fabric.yaml"));
        var plan =
            CommandReply.Ask("plan --transactions 50 --verbose", scratch.NewFolder(), fit.GetPath("calibrated.yaml"));

        Assert.Matches(@"All 50 transactions/s are committed.* takes (9|10)(\.\d+)? ms", plan.Text);
    }

    [Fact]
    public void A_question_with_a_crash_keeps_its_episodes()
    {
        var reply = Ask($"compare {Small} --transactions 500 --crashed 0,1 --consensus ibft");

        double Measure(string crashed) => reply.Measure("confirmation_latency", ("crashed", crashed));
        Assert.True(Measure("1") > Measure("0"), reply.Text);
    }

    [Fact]
    public void The_stored_question_gives_the_same_files_with_other_threads()
    {
        var first = Ask($"compare {Small} --shards 1,2 --transactions 900,5000 --replications 2");
        var again = scratch.NewFolder();

        InProcessCli.RunAsTyped(["compare", first.GetPath("config.yaml"), "--threads", "3", "--output", again]);

        Assert.Equal(ResultFolderCheck.Hashes(first.Folder), ResultFolderCheck.Hashes(again));
    }

    [Fact]
    public void The_added_load_of_zero_has_neither_checking_nor_a_batch_time()
    {
        var plain = Ask($"run {Small} --shards 2 --model-size 100kB --episodes 9 --set learning.mode=timing-only "
            + "--set consensus.leader=first");

        var grid = Ask($"compare {Small} --shards 2 --model-size 100kB --transactions 500");

        Assert.Equal(plain.Measure("load_delay"), grid.Measure("load_delay", ("transactions", "0")));
    }

    [Theory]
    [InlineData("--shards 2 --set transactions.cross-shard=0", 6061)]
    [InlineData("--shards 2 --set transactions.cross-shard=100%", 3030)]
    [InlineData("--shards 2 --designs flchain", 4040)]
    [InlineData("--set consensus.workers=2 --set consensus.leader=turns", 3030)]
    [InlineData("--set consensus.workers=2", 6061)]
    public void An_overloaded_chain_commits_just_below_its_bound(string options, double bound)
    {
        var reply = Ask($"run {Small} --transactions 7000 --replications 1 {options}");

        Assert.InRange(reply.Measure("transactions_committed") / bound, 0.95, 1.001);
        Assert.Contains("is overloaded", reply.Text);
    }

    [Theory]
    [InlineData("--sites 32 --transactions 300 --backhaul 2Mbit/s")]
    [InlineData("--sites 8 --transactions 2000 --crashed 1 --set consensus.leader=turns")]
    public void An_overload_below_the_bound_is_found(string options) => Assert.Equal(
        1, Ask($"run --devices 32 --model-size 1kB --replications 1 {options}")
            .Measure("transactions_overloaded"));

    [Theory]
    [InlineData("--transactions 2,000", "allowed: 2000")]
    [InlineData("--transactions 0.5", "at least 1")]
    [InlineData("--transactions 90 --set transactions.rate=5", "only one of them")]
    [InlineData("--transactions 90 --set transactions.arrivals=batches", "even or poisson")]
    [InlineData("--transactions 90 --set gmuc.chains=task", "each task has its own chain")]
    [InlineData("--transactions 90 --designs blockfl", "has no shards")]
    [InlineData("--transactions 90 --designs flchain --tasks 2", "each task of FLchain")]
    public void A_load_that_the_shards_cannot_divide_is_refused(string options, string cause) =>
        Assert.Contains(cause, Ask($"compare {options}").Cause);

    [Theory]
    [InlineData("compare --metric throughput --designs flchain,two-layer", "--tasks 1")]
    [InlineData("sweep --shards 1,2 --metric transaction_throughput,delay", "--transactions 100")]
    [InlineData("run --metric confirmation_latency", "--transactions 100")]
    public void A_metric_that_was_not_measured_names_an_option_that_measures_it(string question, string option)
    {
        question += $" {Small} --model-size 100kB --episodes 1 --replications 1 --set learning.mode=timing-only";

        Assert.Matches($"did not measure .* It needs [^.]*{option.Split(' ')[0]}", Ask(question).Text);
        Assert.DoesNotContain("did not measure", Ask($"{question} {option}").Text);
    }

    [Fact]
    [Trait("Category", "LongFindings")]
    public void A_run_says_that_it_dropped_transactions() => Assert.Contains(
        "commits 20 of 400 transactions/s and drops the rest",
        Ask("run --sites 4 --devices 16 --tasks 1 --designs flchain --episodes 1 --set learning.mode=timing-only "
            + "--replications 1 --set transactions.rate=400 --set transactions.arrivals=even "
            + "--set consensus.entry-processing=50ms --parameters 1663370 --set learning.operations=12273152").Text);

    private string WriteStar(Func<char, int> getRate) =>
        WriteLinks(string.Join('\n', "BCDEFG".Select(site => $"A,{site},{getRate(site)}")));

    /// <summary>Writes a table of links, and returns its path as one word of a command.</summary>
    private string WriteLinks(string rows, int delay = 1, int lastDelay = 1)
    {
        var path = scratch.NewFolder() + ".csv";
        File.WriteAllText(path, $"from,to,rate_mbps,delay_ms\n{rows.Replace("\n", $",{delay}\n")},{lastDelay}\n");
        return path.Replace(' ', '~');
    }

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
