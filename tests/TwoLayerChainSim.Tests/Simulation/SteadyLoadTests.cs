using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.Chains;
using TwoLayerChainSim.Model.Schemes.World.Transactions;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>A load of transactions is measured in its steady state, under leaders like real ones.</summary>
public class SteadyLoadTests
{
    private const string Crash = "faults=[{kind:~mec-down,nodes:~[0],from-episode:~2}]";
    private const string SlowLeader = "faults=[{kind:~delayed-leader,count:~1,delay:~1.5s,layer:~global}]";
    private const string SlowFirstLeader = "faults=[{kind:~delayed-leader,nodes:~[0],delay:~1s,layer:~global}]";
    private const string Loss = "faults=[{kind:~loss,fraction:~1,probability:~0.01,layer:~global}]";
    private const string LateMessages = "faults=[{kind:~delay-spike,delay:~500ms,fraction:~1,layer:~global}]";
    private const string TwoCrashes = "faults=[{kind:~mec-down,nodes:~[0,1],from-episode:~2}]";

    /// <summary>What the option --transactions assumes.</summary>
    private const string Assumed = "environment=metro-5g episodes=1 network.mec-nodes=7 network.devices-per-mec=1 "
        + "load.tasks=1 load.task-cells=0 gmuc.chains=area gmuc.shared-sending=true learning.parameters=25000 "
        + "consensus.leader=auto consensus.entry-processing=0.33ms gmuc.batch-count=500 gmuc.batch-time=0.2s "
        + "transactions.arrivals=even";

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 40)];

    [Theory]
    [MemberData(nameof(Seeds))]
    [Trait("Category", "LongRandom")]
    public void A_run_ten_times_longer_gives_the_same_answer(int seed)
    {
        var question = DrawQuestion(seed);
        var capacity = Measure(question, 20_000).Capacity!.Value;

        var lower = AssertSameWhenLonger(question, capacity * (seed % 3 == 0 ? 0.5 : 0.89));
        var higher = AssertSameWhenLonger(question, capacity * 1.11);

        // A longer queue makes the exchanges of large models rarer, and so raises the capacity.
        var hasLargeModel = question.Contains("learning.parameters", StringComparison.Ordinal);
        Assert.False(lower.IsOverloaded, question);
        Assert.True(higher.IsOverloaded || hasLargeModel, question);
    }

    [Theory]
    [InlineData($"gmuc.consensus=ibft {TwoCrashes}", 50)]
    [InlineData($"gmuc.consensus=raft {Crash}", 300)]
    [InlineData("gmuc.consensus=raft backbone.rate=6Mbit/s transactions.size=4kB learning.parameters=25", 16)]
    [InlineData("backbone.rate=20Mbit/s learning.parameters=500000 network.mec-nodes=4 transactions.size=4kB", 100)]
    [InlineData("gmuc.consensus=raft backbone.rate=10Mbit/s learning.parameters=1250000 network.mec-nodes=4", 100)]
    public void A_queue_that_rises_only_for_a_while_is_no_overload(string question, double load) =>
        Assert.InRange(AssertSameWhenLonger(question, load).Committed / load, 0.98, 1.02);

    [Theory]
    [InlineData("backbone.rate=100Mbit/s learning.parameters=5000000 network.mec-nodes=8", 1600)]
    [InlineData("gmuc.consensus=raft backbone.rate=10Mbit/s learning.parameters=1250000 network.mec-nodes=4", 450)]
    public void A_backlog_behind_large_models_is_no_overload(string question, double load) =>
        Assert.False(Measure($"{question} episodes=12", load).IsOverloaded);

    [Fact]
    public void The_short_episodes_after_a_burst_do_not_make_a_backlog_look_growing() => Assert.False(Measure(
        "seed=5 gmuc.consensus=raft network.mec-nodes=4 backbone.rate=10Mbit/s backbone.delay-mean=40ms "
            + "learning.parameters=1250000 transactions.arrivals=poisson",
        614).IsOverloaded);

    [Theory]
    [InlineData("Checking", "consensus.entry-processing=1ms", "consensus.entry-processing=0.5ms")]
    [InlineData("LeadersLink", "backbone.rate=20Mbit/s", "backbone.rate=40Mbit/s")]
    [InlineData("LeadersLink", "gmuc.consensus=ibft backbone.rate=10Mbit/s", "backbone.rate=20Mbit/s")]
    [InlineData("RoundTrips", "gmuc.consensus=ibft backbone.delay-mean=200ms", "backbone.delay-mean=50ms")]
    [InlineData("RoundTrips", "gmuc.consensus=raft backbone.delay-mean=200ms gmuc.batch-count=99", "gmuc.window=10")]
    [InlineData("BlockSize", "consensus.store=500ms", "gmuc.batch-count=1000")]
    [InlineData("FailedLeaders", $"gmuc.consensus=ibft {Crash}", "consensus.leader=elected")]
    [InlineData("DisturbedVotes", $"gmuc.consensus=hotstuff {SlowLeader}", "gmuc.batch-count=2000")]
    [InlineData(
        "DisturbedVotes", $"gmuc.consensus=hotstuff consensus.leader=elected network.mec-nodes=4 {SlowFirstLeader}",
        "consensus.view-timeout=0.5s")]
    [InlineData("RoundTrips", $"gmuc.consensus=hotstuff {LateMessages}", "gmuc.window=4")]
    [InlineData("RoundTrips", "environment=wide-area backbone.tcp-window=64kB", "backbone.tcp-window=1MB")]
    public void Relieving_the_named_limit_raises_the_capacity(string limit, string question, string relief)
    {
        var overloaded = Measure(question, 2900);

        Assert.Equal(limit, $"{overloaded.Bottleneck}");
        Assert.InRange(Measure($"{question} {relief}", 2900).Committed / overloaded.Committed, 1.4, 10);
    }

    [Theory]
    [InlineData("gmuc.consensus=raft", 0, 1)]
    [InlineData("gmuc.consensus=pbft", 0, 1)]
    [InlineData("gmuc.consensus=pbft", 100, 1)]
    [InlineData("gmuc.consensus=pbft consensus.leader=by-protocol", 0, 1)]
    [InlineData("gmuc.consensus=ibft", 100, 7)]
    [InlineData("gmuc.consensus=raft consensus.leader=turns", 100, 7)]
    public void The_protocol_decides_whether_leaders_stay(string question, double load, int leaders) =>
        Assert.Equal(leaders, ListProposers(Run($"{question} episodes=7", load)).Distinct().Count());

    [Theory]
    [InlineData("raft", Crash)]
    [InlineData("raft", "faults=[{kind:~mec-down,nodes:~[0],start:~2s}]")]
    [InlineData("raft", "faults=[{kind:~crash,nodes:~[0],start:~2s}]")]
    [InlineData("pbft", "faults=[{kind:~crash,nodes:~[0],start:~2s}]")]
    public void A_chain_elects_one_successor(string protocol, string fault)
    {
        var run = Run($"gmuc.consensus={protocol} {fault}", 500);

        var proposers = ListProposers(run);
        Assert.Single(proposers.Zip(proposers.Skip(1)), pair => pair.First != pair.Second);
        Assert.Equal(1, run.World.MecChains.OfType<Chain>().Single().Leaders.Failures);
        Assert.InRange(run.Load!.TotalLoad!.LatencySeconds!.Value, 0.1, 0.3);
    }

    [Fact]
    public void The_link_of_a_lasting_leader_bounds_the_rate() =>
        Assert.InRange(Measure("backbone.rate=20Mbit/s", 2000).Committed / (20e6 / 6 / 4096), 0.8, 1);

    [Fact]
    public void Relays_do_not_pile_up_at_a_stopped_shard() =>
        Assert.InRange(Run($"network.mec-nodes=8 gmuc.shards=2 {TwoCrashes}", 1000).Load!.DelaySeconds(1), 7, 30);

    [Fact]
    public void Beside_a_stopped_shard_only_local_transactions_are_committed() => Assert.InRange(
        Measure($"network.mec-nodes=8 gmuc.shards=2 {TwoCrashes}", 1000).Committed, 240, 260);

    [Theory]
    [InlineData("hotstuff-chained")]
    [InlineData("mysticeti")]
    [InlineData("sailfish")]
    public void An_elected_leader_avoids_a_dead_member_that_would_lead_after_it(string protocol)
    {
        var question = $"gmuc.consensus={protocol} consensus.leader=elected";

        Assert.All([0, 1, 2, 3], site => Assert.InRange(
            Measure($"{question} {Crash.Replace("[0]", $"[{site}]")}", 2000).LatencySeconds!.Value, 0.2, 0.35));
    }

    [Fact]
    public void A_site_leads_again_once_it_has_caught_up()
    {
        const string Question = "gmuc.consensus=mysticeti network.mec-nodes=4 backbone.rate=20Mbit/s";

        var run = Run($"{Question} faults=[{{kind:~mec-down,nodes:~[1],from-episode:~3,to-episode:~3}}]", 800);

        var end = run.Load!.TimedEpisodes[3].EndedAt;
        var start = end - run.Load.TimedEpisodes[3].Delay.Total;
        var blocks = run.World.MecChains.OfType<Chain>().Single().Certified.Chain.Blocks;
        Assert.Contains(blocks, block => block.Header is { Proposer: 1, Time: var time } && time > start && time < end);
    }

    [Theory]
    [InlineData("raft")]
    [InlineData("pbft")]
    public void A_quorum_does_not_wait_for_a_member_that_has_lost_a_message(string protocol)
    {
        var lossy = Measure($"gmuc.consensus={protocol} {Loss}", 1000);

        var intact = Measure($"gmuc.consensus={protocol}", 1000);
        Assert.InRange(lossy.LatencySeconds / intact.LatencySeconds ?? 0, 0.95, 1.2);
    }

    [Theory]
    [InlineData("ibft")]
    [InlineData("dpos")]
    [InlineData("hotstuff")]
    [InlineData("hotstuff-chained")]
    [InlineData("mysticeti")]
    public void A_site_that_loses_all_messages_costs_as_much_as_one_that_is_cut_off(string protocol)
    {
        const string Site = "nodes:~[6],layer:~global";

        var lossy = Measure(
            $"gmuc.consensus={protocol} faults=[{{kind:~loss,probability:~1,on:~mec-nodes,{Site}}}]", 200);

        var cutOff = Measure($"gmuc.consensus={protocol} faults=[{{kind:~partition,{Site}}}]", 200);
        Assert.False(lossy.IsOverloaded);
        Assert.Equal(1, lossy.LatencySeconds!.Value / cutOff.LatencySeconds!.Value, tolerance: 0.05);
    }

    [Theory]
    [InlineData("raft", "0.15")]
    [InlineData("hotstuff", "0.03")]
    [Trait("Category", "LongRandom")]
    public void Lost_messages_give_a_rate_under_overload_within_a_tenth_for_every_seed(string protocol, string share)
    {
        var question = $"gmuc.consensus={protocol} consensus.leader=turns network.mec-nodes=5 gmuc.batch-count=50 "
            + Loss.Replace("0.01", share);

        double[] rates = [.. Enumerable.Range(1, 4).Select(seed => Measure($"{question} seed={seed}", 300).Committed)];

        Assert.InRange(rates.Average(), 50, 200);
        Assert.All(rates, rate => Assert.InRange(rate / rates.Average(), 0.9, 1.1));
    }

    [Fact]
    public void Each_block_of_an_episode_loses_its_own_messages()
    {
        var loss = Loss.Replace("0.01", "0.03");

        var run = Run($"gmuc.consensus=hotstuff network.mec-nodes=5 gmuc.batch-count=50 {loss}", 300);

        // An episode behind a full queue has 200 blocks, of which about an eighth lose their quorum.
        var blocks = run.World.MecChains.OfType<Chain>().Single().Certified.Chain.Blocks;
        Assert.All(blocks.Skip(200).Chunk(100).SkipLast(1), chunk => Assert.InRange(
            (chunk[^1].Header.Time - chunk[0].Header.Time).TotalSeconds, 10, 250));
        Assert.InRange(blocks.Count, 1000, 10_000);
    }

    [Fact]
    public void Elections_after_lost_messages_do_not_prolong_the_warm_up()
    {
        var load = Run($"network.mec-nodes=4 {Loss.Replace("0.01", "0.02")}", 100).Load!;

        Assert.InRange((double)load.WarmUpEpisodes / load.TimedEpisodes.Count, 0.3, 0.4);
        Assert.InRange(load.DelaySeconds(1), 3.5, 60);
    }

    [Theory]
    [InlineData("pbft", "[1],start:~5s,stop:~6s},{kind:~mec-down,nodes:~[2],start:~15s,stop:~30s")]
    [InlineData("hotstuff-chained", "[1],start:~5s,stop:~6s},{kind:~mec-down,nodes:~[2],start:~15s,stop:~30s")]
    [InlineData("pbft", "[2,3],start:~5s,stop:~6s")]
    public void A_site_votes_again_in_the_episode_of_a_short_outage(string protocol, string outages)
    {
        // All outages fall into the training of the first episode.
        var question = $"gmuc.consensus={protocol} network.mec-nodes=4 devices.cpu-min=1MHz devices.cpu-max=1MHz "
            + "learning.parameters=250000";

        var run = Run($"{question} faults=[{{kind:~mec-down,nodes:~{outages}}}]", 20);

        var blocks = run.World.MecChains.OfType<Chain>().Single().Certified.Chain.Blocks;
        Assert.InRange(run.Load!.TimedEpisodes[0].Delay.Train.TotalSeconds, 30, 1000);
        Assert.Contains(blocks, block => block.Header.Time.TotalSeconds is > 20 and < 28);
        Assert.False(run.Load.TotalLoad!.HasDropped);
    }

    [Fact]
    public void An_outage_that_relieves_a_link_is_not_the_steady_state()
    {
        const string Question = "network.mec-nodes=4 backbone.rate=20Mbit/s";

        var report = Measure($"{Question} faults=[{{kind:~mec-down,nodes:~[3],start:~1s,stop:~30s}}]", 1750);

        Assert.True(report.IsOverloaded);
        Assert.Equal(1, report.Committed / Measure(Question, 1750).Committed, tolerance: 0.05);
    }

    [Fact]
    public void A_member_that_lags_costs_a_chained_protocol_no_block()
    {
        var question = $"gmuc.consensus=hotstuff-chained network.mec-nodes=4 {Loss.Replace("0.01", "0.02")}";

        var report = Measure($"{question} consensus.view-timeout=0.5s", 1000);

        Assert.Equal((false, false), (report.IsOverloaded, report.HasDropped));
    }

    [Fact]
    public void A_chained_protocol_notices_that_one_network_fault_has_replaced_another()
    {
        const string Delay = "kind:~delay-spike,fraction:~1,layer:~global,delay:~";
        const string Question = "gmuc.consensus=hotstuff-chained network.mec-nodes=4 episodes=12";

        var replaced =
            Measure($"{Question} faults=[{{{Delay}200ms,to-episode:~2}},{{{Delay}50ms,from-episode:~3}}]", 500);

        var expected = Measure($"{Question} faults=[{{{Delay}50ms}}]", 500);
        Assert.Equal(1, replaced.LatencySeconds!.Value / expected.LatencySeconds!.Value, tolerance: 0.05);
    }

    [Theory]
    [InlineData("hotstuff-chained", "20ms")]
    [InlineData("hotstuff-two-chain", "5ms")]
    public void A_chained_protocol_fills_larger_blocks_if_its_store_is_behind(string protocol, string batchTime)
    {
        var report = Measure($"gmuc.consensus={protocol} network.mec-nodes=4 gmuc.batch-time={batchTime}", 500);

        Assert.InRange(report.LatencySeconds ?? double.NaN, 0.05, 0.6);
    }

    [Theory]
    [InlineData(4)]
    [InlineData(16)]
    public void An_elected_leader_of_a_chained_protocol_stays_beside_a_dead_member(int sites)
    {
        var question = $"gmuc.consensus=hotstuff-chained consensus.leader=elected network.mec-nodes={sites} "
            + $"backbone.rate=100Mbit/s {Crash}";

        Assert.InRange(AssertSameWhenLonger(question, 500).LatencySeconds!.Value, 0.1, 0.4);
    }

    [Theory]
    [InlineData("hotstuff-chained")]
    [InlineData("hotstuff-two-chain")]
    public void A_chained_protocol_pays_for_an_election_once(string protocol)
    {
        var run = Run($"gmuc.consensus={protocol} consensus.leader=elected {Crash}", 500);

        Assert.InRange(run.Load!.TimedEpisodes.Max(episode => episode.Delay.Total.TotalSeconds), 3.5, 5);
    }

    /// <summary>The leader's link carries the blocks of about 625 transactions per second.</summary>
    [Theory]
    [Trait("Category", "LongRandom")]
    [InlineData(600, false)]
    [InlineData(622, true)]
    [InlineData(628, true)]
    [InlineData(634, true)]
    public void A_load_that_fills_the_link_is_an_overload_however_slowly_its_backlog_grows(double load, bool isOver) =>
        Assert.Equal(
            isOver,
            Measure("network.mec-nodes=8 backbone.rate=20Mbit/s learning.parameters=400000", load).IsOverloaded);

    private static string DrawQuestion(int seed)
    {
        var random = new Random(seed);
        string Draw(params string[] choices) => choices[random.Next(choices.Length)];
        return string.Join(
            ' ', $"seed={seed}", "gmuc.consensus=" + Draw("pbft", "pbft", "raft", "raft", "ibft", "hotstuff-chained"),
            Draw("network.mec-nodes=4", "network.mec-nodes=7", "network.mec-nodes=8 gmuc.shards=2"),
            Draw("", "", Crash), Draw("", "backbone.rate=10Mbit/s", "backbone.rate=50Mbit/s"),
            Draw("", "backbone.delay-mean=40ms", "backbone.delay-mean=40ms backbone.transfer=flows"),
            Draw("", "", "learning.parameters=1250000"), Draw("", "", "transactions.size=4kB"),
            Draw("", "", "", "consensus.leader=turns", "transactions.arrivals=poisson"));
    }

    private static TransactionReport AssertSameWhenLonger(string question, double load)
    {
        var run = Run(question, load).Load!;
        var longer = $"{question} episodes={10 * run.TimedEpisodes.Count}";
        var (usual, expected) = (run.TotalLoad!, Measure(longer, load));
        var message = $"{longer}\n{usual}\n{expected}";
        if (usual.IsOverloaded != expected.IsOverloaded)
        {
            var isNearCapacity = Measure(longer, load * 1.1).IsOverloaded && !Measure(longer, load / 1.1).IsOverloaded;
            Assert.True(isNearCapacity, message);
        }
        else if (!usual.IsOverloaded)
        {
            Assert.True(usual.LatencySeconds / expected.LatencySeconds is > 0.85 and < 1.15, message);
        }

        return usual;
    }

    private static int[] ListProposers(SchemeRun run) =>
        [.. run.World.MecChains.OfType<Chain>().Single().Certified.Chain.Blocks.Select(block => block.Header.Proposer)];

    private static TransactionReport Measure(string question, double load) => Run(question, load).Load!.TotalLoad!;

    /// <param name="question">Settings between spaces. A tilde stands for a space within one.</param>
    private static SchemeRun Run(string question, double load) => SchemeRuns.Run(
        "two-layer",
        $"{Assumed} {question} transactions.total={Math.Round(load)}".Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(setting => setting.Replace('~', ' '))).Run;
}
