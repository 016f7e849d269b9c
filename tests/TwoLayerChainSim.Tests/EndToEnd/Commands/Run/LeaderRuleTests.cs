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
            + "--designs flchain --set plan.runs=200");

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

    private static double[] ListDelays(CommandReply reply) =>
    [
        .. reply.ReadRows("metrics.csv").Where(row => row["metric"] == "delay" && row["episode"] != "")
            .DistinctBy(row => row["episode"]).Select(row => double.Parse(row["value"])),
    ];

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
