using System.Globalization;
using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Answers under a load cover the episodes that its measurement adds.</summary>
[Trait("Category", "EndToEnd")]
public class SteadyAnswerTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Load = "--sites 4 --devices 4 --transactions 1000 --replications 1";

    [Fact]
    public void Why_explains_an_episode_of_the_steady_state()
    {
        var text = Ask($"why {Load} --set consensus.leader=turns {Down("1", "start:~6s")}").Text;

        var (mean, took) = (Read(text, "takes # s on average"), Read(text, "warm-up, took # s"));
        Assert.InRange(took, mean, 2 * mean);
        var intact = Ask($"run {Load} --set consensus.leader=turns").Measure("delay");
        Assert.Equal(took - intact, Read(text, "# s less without the fault"), 0.2);
    }

    [Theory]
    [InlineData("two-layer")]
    [InlineData("flchain")]
    public void Arrivals_do_not_hide_the_training(string design) => Assert.Matches(
        @"Its longest step \([0-9.]+ s\): device \d trained",
        Ask($"why {Load} --designs {design} --model-size 1MB").Text);

    [Theory]
    [InlineData("start:~6s,stop:~30s", "stalls in episodes? 1[4-6].*, and recovers")]
    [InlineData("from-episode:~3,to-episode:~20", "stalls in episodes 3 to 20, .* outage in episodes 3 to 20")]
    public void A_stall_in_the_added_episodes_is_reported_and_not_averaged(string period, string sentence)
    {
        var reply = Ask($"run {Load} {Down("0,1", period)} --verbose");

        Assert.Matches(sentence, reply.Text);
        Assert.InRange(reply.Measure("delay") / Ask($"run {Load}").Measure("delay"), 0.95, 1.05);
    }

    [Fact]
    public void A_queue_at_a_port_is_no_latency()
    {
        var text = Ask($"why {Load} --backhaul 10Mbit/s").Text;

        Assert.Matches(@"sent to others|went to transfers between sites", text);
        var fast = Ask($"run {Load} --backhaul 1000Gbit/s").Measure("delay");
        Assert.Equal(fast, Read(text, "with instant backbone transfers +# s"), 0.2);
    }

    /// <summary>
    /// Losses leave 0.9 % of the blocks without a quorum, which stops the chain for 3.5 s every 25 s. A queue with such
    /// breakdowns adds 0.04 × 3.5² / 2 / (1 − 0.66 − 0.14) = 1.2 s to 0.27 s. Repeated timeouts add a little more.
    /// </summary>
    [Fact]
    public void The_latency_includes_the_timeouts_after_lost_messages()
    {
        var reply = Ask("run --sites 5 --devices 8 --transactions 2000 --replications 1 "
            + "--set faults=[{kind:~loss,fraction:~1,probability:~0.01,layer:~global}]");

        Assert.InRange(reply.Measure("confirmation_latency"), 1.3, 2);
    }

    [Fact]
    public void No_election_is_advised_where_leaders_are_drawn()
    {
        var text = Ask($"run {Load} --crashed 1 --consensus pos").Text;

        Assert.Contains("try a shorter consensus.view-timeout", text);
        Assert.DoesNotContain("elected", text);
    }

    [Theory]
    [InlineData("at most # ms", "consensus.entry-processing={0}ms")]
    [InlineData("at most # % may cross", "transactions.cross-shard={0}%")]
    public void The_remedies_of_a_plan_carry_its_load(string remedy, string setting)
    {
        const string Plan = "plan --sites 12 --devices 12 --transactions 6000 --consensus hotstuff --quick --verbose";

        var change = string.Format(CultureInfo.InvariantCulture, setting, Read(Ask(Plan).Text, remedy));

        Assert.Contains("All 6,000 transactions/s are committed", Ask($"{Plan} --set {change}").Text);
    }

    [Fact]
    public void A_plan_names_the_limit_that_faster_checks_would_meet() => Assert.Matches(
        "checks of 0.18 ms, they still commit only about 3,.* the leader's link",
        Ask("plan --sites 7 --devices 7 --transactions 5000 --backhaul 100Mbit/s --verbose").Text);

    [Theory]
    [InlineData("--transactions 1500 --consensus dpos")]
    [InlineData("--transactions 2500 --set consensus.leader=first")]
    [InlineData("--transactions 2000 --consensus hotstuff-chained")]
    public void An_outage_of_the_site_that_matters_overloads_a_plan(string question) => Assert.Equal(
        4, Ask($"plan --sites 12 --devices 12 --shards 1 --outages 1 --quick {question}").Result.ExitCode);

    [Fact]
    public void Fewer_validators_are_no_remedy_for_a_dead_one() => Assert.DoesNotContain(
        "validators (tolerating",
        Ask("plan --sites 12 --devices 120 --transactions 1500 --consensus hotstuff --outages 1 --deadline 10s --quick")
            .Text);

    [Theory]
    [InlineData("--sites 8", true)]
    [InlineData("--sites 4", false)]
    [InlineData("--sites 8 --set backbone.port=pair", false)]
    public void Fewer_validators_are_advised_only_where_they_help(string sites, bool isAdvised)
    {
        var text = Ask($"run {sites} --devices 8 --transactions 2000 --backhaul 5Mbit/s --replications 1").Text;

        Assert.Contains("The limit is the leader's link", text);
        Assert.Equal(isAdvised, text.Contains("fewer --validators"));
    }

    [Theory]
    [InlineData("run --backhaul 20Mbit/s", true)]
    [InlineData("compare --backhaul 20Mbit/s", true)]
    [InlineData("run", false)]
    public void A_latency_behind_full_links_is_said_to_drift(string question, bool drifts) => Assert.Equal(
        drifts,
        Ask($"{question} --sites 16 --devices 16 --shards 4 --transactions 2000 --replications 1").Text
            .Contains("drifts"));

    [Fact]
    public void A_plan_for_the_least_backhaul_describes_its_fastest_candidate() => Assert.Matches(
        "about 3,0.. of 3,500 .* a check must take at most",
        Ask("plan --sites 8 --devices 8 --transactions 3500 --deadline 10s --backhaul least --shards 1 --verbose")
            .Text);

    [Fact]
    public void The_row_without_a_load_leaves_out_the_joint_start_of_tasks()
    {
        double MeasureAlone(string length) => Ask($"compare --sites 8 --tasks 4 --shards 2 --transactions 100{length}")
            .Measure("load_delay", ("transactions", "0"));

        Assert.InRange(MeasureAlone("") / MeasureAlone(" --episodes 40"), 0.9, 1.1);
    }

    [Theory]
    [InlineData("400,400", "800,1200")]
    [InlineData("800,1200", "400,400")]
    public void Calibrate_fits_the_saturated_row_wherever_it_stands(params string[] rows)
    {
        var (measured, scenario) = (scratch.NewFolder() + ".csv", Ask($"run {Load}").GetPath("config.yaml"));
        File.WriteAllLines(
            measured,
            ["metric,unit,value,transactions.total", .. rows.Select(row => $"transaction_throughput,1/s,{row}")]);

        var reply = CommandReply.Ask("calibrate", scratch.NewFolder(), measured, scenario);

        Assert.Equal(1e3 / 800, Read(reply.Text, "# ms per"), 0.03);
        Assert.Equal(800, Read(reply.Text, "it commits # of"), tolerance: 20);
    }

    [Theory]
    [InlineData("--sites 4 --devices 4 --consensus ibft --episode 3")]
    [InlineData("--sites 7 --consensus hotstuff")]
    public void Why_blames_a_dead_leader_for_its_timeouts(string question) => Assert.Contains(
        "s less without the fault crashed", Ask($"why {question} --transactions 200 --crashed 1").Text);

    [Fact]
    [Trait("Category", "LongSearch")]
    public void A_plan_skips_no_small_number_of_shards() => Assert.StartsWith(
        "Use 7 shards",
        Ask("plan --sites 32 --devices 32 --transactions 1400 --backhaul 50Mbit/s --set transactions.size=3kB --quick")
            .Text);

    [Fact]
    public void The_strongest_number_of_shards_need_not_have_the_highest_bound()
    {
        var links =
            from one in Enumerable.Range(0, 12)
            from other in Enumerable.Range(one + 1, 11 - one)
            select $"s{one:00},s{other:00},1000,{(one / 6 == other / 6 ? 1 : 60)}";
        var path = scratch.NewFolder() + ".csv";
        File.WriteAllLines(path, links.Prepend("from,to,rate (Mbit/s),delay (ms)"));

        var reply = Ask($"plan --network {path.Replace(' ', '~')} --transactions 4500 --consensus hotstuff");

        Assert.Contains("At best, with 2 shards", reply.Text);
    }

    [Fact]
    public void A_chained_protocol_keeps_its_latency_behind_a_slow_link_in_a_long_run()
    {
        var path = scratch.NewFolder() + ".csv";
        File.WriteAllText(path, "from,to,rate (Mbit/s),delay (ms)\nA,H,1000,1\nB,H,1000,1\nC,H,1000,1\nD,H,2,1\n");
        var question = $"run --network {path.Replace(' ', '~')} --devices 10 --transactions 200 --replications 1 "
            + "--consensus hotstuff-chained";

        var longer = Read(Ask($"{question} --episodes 130").Text, "committed, after # s");

        Assert.Equal(1, Read(Ask(question).Text, "committed, after # s") / longer, tolerance: 0.05);
    }

    [Fact]
    public void Why_names_the_timeout_after_a_fault_that_has_just_ended() => Assert.Matches(
        "(timer|timeouts).* s less without the fault",
        Ask("why --sites 8 --devices 16 --shards 2 --transactions 1000 --backhaul 20Mbit/s --episode 4 "
            + "--designs two-layer-averaged " + Down("0", "start:~3s,stop:~3.05s")).Text);

    [Fact]
    public void A_plan_keeps_the_leaders_with_which_a_cost_was_fitted()
    {
        var (measured, scenario) = (scratch.NewFolder() + ".csv", scratch.NewFolder() + ".yaml");
        File.WriteAllText(measured, "metric,value,unit,transactions.rate\ntransaction_throughput,700,1/s,1500\n");
        File.WriteAllText(scenario, """
            scheme: flchain
            episodes: 2
            replications: 1
            load: {tasks: 1, task-cells: 1}
            transactions: {rate: 100, arrivals: even}
            gmuc: {batch-time: 0.5 s, batch-count: 500}
            consensus: {store: 8 ms, entry-processing: 0.5 ms, processing: 0 ms, leader: auto, workers: 4}
            network: {mec-nodes: 4, devices-per-mec: 1}
            backbone: {delay-mean: 0 ms, delay-deviation: 0 ms, rate: 100 Gbit/s}
            learning: {mode: timing-only}
            devices: {cpu-min: 1 GHz, cpu-max: 1 GHz, cycles-per-operation: 100}
            """);
        var calibrated = CommandReply.Ask("calibrate", scratch.NewFolder(), measured, scenario);

        var plan = CommandReply.Ask(
            "plan --transactions 2000", scratch.NewFolder(), calibrated.GetPath("calibrated.yaml"));

        Assert.Equal(700, Read(plan.Text, "carry only about # of"), tolerance: 35);
    }

    [Fact]
    public void Rare_timeouts_give_the_latency_an_uncertainty()
    {
        const string Loss = "--set faults=[{kind:~loss,fraction:~1,probability:~0.02,layer:~global}]";
        const string Question = "run --sites 4 --devices 4 --transactions 100 --replications 1";

        Assert.InRange(Read(Ask($"{Question} {Loss}").Text, "uncertain by # %"), 15, 80);
        Assert.DoesNotContain("uncertain", Ask(Question).Text);
    }

    [Fact]
    public void Timeouts_behind_delayed_messages_call_for_a_longer_timeout()
    {
        const string Question = $"run {Load} --consensus hotstuff "
            + "--set faults=[{kind:~delay-spike,delay:~3s,fraction:~1,layer:~global}]";

        var (usual, patient) = (Ask(Question).Text, Ask($"{Question} --set consensus.view-timeout=60s").Text);

        Assert.Contains("try a longer consensus.view-timeout", usual);
        Assert.InRange(Read(patient, "it commits # of") / Read(usual, "it commits # of"), 2, 10);
    }

    [Fact]
    public void A_leader_that_is_replaced_at_once_costs_no_timeout()
    {
        var reply = Ask("run --sites 5 --devices 5 --transactions 100 --replications 1 --consensus hotstuff "
            + "--set faults=[{kind:~wrong-aggregate,on:~mec-nodes,nodes:~[2],layer:~global}]");

        Assert.Contains("transactions/s are committed", reply.Text);
        Assert.DoesNotContain("costs a timeout", reply.Text);
    }

    [Fact]
    public void An_axis_takes_faults_with_lists_of_sites() => Assert.Contains(
        "outage (nodes 1, from episode 2)",
        Ask("sweep --sites 4 --devices 4 --episodes 2 --quick --set learning.mode=timing-only "
            + "--axis faults=[],[{kind:~mec-down,nodes:~[1],from-episode:~2}]").Text);

    [Fact]
    public void A_fault_of_messages_is_listed_for_all_episodes_of_a_chained_run()
    {
        var reply = Ask($"run {Load} --consensus hotstuff-chained "
            + "--set faults=[{kind:~delay-spike,delay:~500ms,fraction:~1,layer:~global}]");

        Assert.Matches(@"1 to \d+ +delay", reply.Text);
        Assert.DoesNotMatch(@"\d +none ", reply.Text);
    }

    [Fact]
    public void The_row_without_a_load_also_follows_a_temporary_fault()
    {
        const string Question =
            "compare --sites 4 --devices 4 --transactions 50 --consensus ibft --episodes 6 --verbose";

        var (intact, faulty) = (Ask(Question), Ask($"{Question} {Down("1", "from-episode:~2,to-episode:~60")}"));

        Assert.Equal(Read(intact.Text, "and # s without"), Read(faulty.Text, "and # s without"), tolerance: 0.03);
    }

    [Fact]
    public void A_slow_design_does_not_outlast_a_long_outage_that_a_fast_one_is_measured_in()
    {
        var question = "run --sites 4 --devices 4 --transactions 50 --consensus ibft --replications 1 --verbose "
            + $"{Down("1", "start:~1s,stop:~20min")} {StatedOptions.NarrowRadio}";

        string[] answers = [Ask(question).Text, Ask($"{question} --set consensus.leader=elected").Text];

        Assert.All(answers, text => Assert.Contains("measured during a fault that ends later", text));
        Assert.InRange(Read(answers[0], "takes # s,") / Read(answers[1], "takes # s,"), 3, 20);
    }

    [Fact]
    public void Short_episodes_outlast_a_fault_of_two_minutes()
    {
        const string Question = "compare --sites 4 --devices 4 --environment cross-silo --transactions 20 "
            + "--set faults=[{kind:~delay-spike,fraction:~1,layer:~global,delay:~10ms,start:~1s,stop:~#s}]";

        double Measure(string stop) => Read(Ask($"{Question.Replace("#", stop)} --verbose").Text, "and # s without");

        Assert.Equal(Measure("2"), Measure("119"), tolerance: 0.005);
    }

    [Fact]
    public void An_answer_names_the_loads_that_ended_during_a_long_fault() => Assert.Contains(
        "Runs at 200 transactions/s ended during a fault, but other runs outlasted it",
        Ask("compare --sites 4 --devices 4 --transactions 200,1500 --set gmuc.window=2 "
            + "--set faults=[{kind:~delay-spike,fraction:~1,layer:~global,delay:~200ms,start:~2s,stop:~150s}]").Text);

    [Theory]
    [InlineData(5)]
    [InlineData(16)]
    public void The_row_without_a_load_covers_whole_rotations_of_the_leaders(int sites)
    {
        var question = $"compare --sites {sites} --devices {sites} --crashed 1 --consensus ibft --transactions 50";

        var (usual, longer) =
            (Ask($"{question} --verbose").Text, Ask($"{question} --verbose --episodes 100").Text);

        Assert.Equal(1, Read(usual, "and # s without") / Read(longer, "and # s without"), tolerance: 0.08);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void A_plan_tests_its_load_with_dead_leaders_in_a_row(int seed)
    {
        var question = $"--sites 16 --devices 16 --transactions 600 --consensus ibft --shards 1 --seed {seed}";

        var planned = Read(Ask($"plan {question} --outages 2").Text, "only about # of 600");

        var committed = Ask($"run {question} --crashed 2 --replications 1").Measure("transactions_committed");
        Assert.Equal(1, planned / committed, tolerance: 0.1);
    }

    [Fact]
    public void A_plan_states_the_load_that_its_slowest_shard_allows()
    {
        const string Question = "--sites 8 --devices 8 --consensus ibft --shards 2 --set gmuc.batch-count=200";

        var rate = Read(Ask($"plan {Question} --outages 1 --transactions 2000").Text, "carry only about # of");

        string Run(double load) =>
            Ask($"run {Question} --crashed 1 --replications 1 --transactions {load:0} --verbose").Text;
        Assert.Contains("transactions/s are committed", Run(0.85 * rate));
        Assert.Contains("is overloaded", Run(1.15 * rate));
    }

    private static string Down(string sites, string period) =>
        $"--set faults=[{{kind:~mec-down,nodes:~[{sites}],{period}}}]";

    /// <summary>Reads the number at the place of '#'.</summary>
    private static double Read(string text, string phrase) => double.Parse(
        Regex.Match(text, phrase.Replace("#", "([0-9.]+)")).Groups[1].Value, CultureInfo.InvariantCulture);

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
