using static TwoLayerChainSim.Tests.EndToEnd.StatedOptions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The advice of plan is measured in the state that decides the deadline.</summary>
[Trait("Category", "EndToEnd")]
public class OutageAdviceTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    /// <summary>The devices of a failed site are far from the next, so the uplink then limits an episode.</summary>
    private const string Plan = $"plan --sites 4 --model-size 1MB --environment public-5g --outages 1 {SpreadCells}";

    /// <summary>From 12 sites on, every pair is a close call, so their tests could use up all runs.</summary>
    [Fact]
    [Trait("Category", "LongRandom")]
    public void Many_close_calls_leave_the_runs_to_confirm_a_pair()
    {
        var reply = Ask("plan --devices 40 --deadline 2.5s --outages 1");

        Assert.Matches(@"^Use \d+ sites in 1 shard: ", reply.Text);
        Assert.DoesNotContain("way to meet it", reply.Text);
    }

    [Fact]
    public void The_advised_total_can_be_swept_over_other_sites()
    {
        var advice = Ask("plan --sites 7 --devices 24 --deadline 1min --outages 1 --quick").GetPath("recommended.yaml");

        var sweep = CommandReply.Ask("sweep --axis sites=4,5 --replications 1", scratch.NewFolder(), advice);

        Assert.Equal(0, sweep.Accepted.ExitCode);
        Assert.Contains("24 devices", sweep.Text);
    }

    [Fact]
    public void Assumptions_are_changed_with_the_sites_down()
    {
        var reply = Ask($"{Plan} --devices 32 --deadline 28s --set plan.runs=340 --verbose");

        var uplink = reply.ReadRows("assumptions.csv").Single(row => row["variation"] == "uplink");
        Assert.Equal("none", uplink["answer"]);
    }

    [Theory]
    [InlineData("--devices 56 --deadline 15s", "")] // Only the outage misses the deadline.
    [InlineData("--devices 56 --deadline 3s", "")]
    [InlineData("--deadline 30s", @"\d+ devices and ")]
    public void The_bottleneck_is_that_with_the_sites_down(string question, string devices) => Assert.Matches(
        $@"Bottleneck: the uplink; ten times the spectrum saves \d+ % of an episode with {devices}1 site down",
        Ask($"{Plan} {question} --quick --verbose").Text);

    [Fact]
    public void The_sites_that_are_down_are_the_first_validators_of_the_chosen_shards()
    {
        var reply = Ask(
            "plan --sites 20 --devices 20 --model-size 1MB --validators 7 --shards 2,3 --outages 2 --compromised 0 "
            + $"--deadline 10s --quick --verbose {LeadersInTurn}");

        // Two leaders in a row cost three timeouts. The first validators of a single shard would cost two.
        Assert.Matches(@"^With 2 sites down, .*miss", reply.Text);
        Assert.Matches(@"2 sites down; .*─ 2 1\d\.\d", reply.Text);
    }

    [Fact]
    public void A_capacity_is_judged_without_the_first_validators_of_its_own_shards() => Assert.Matches(
        "^No number of devices was found to fit.* With 2 sites down, .*miss",
        Ask("plan --sites 20 --model-size 1MB --validators 7 --shards 2,3 --outages 2 --compromised 0 "
            + "--deadline 10s --quick").Text);

    /// <summary>Only the leader's outage is slow. It is one of 16, and so decides the 95th percentile.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Each_site_fails_equally_often(int seed)
    {
        var reply = Ask(
            "plan --sites 16 --devices 16 --model-size 200kB --shards 1 --outages 1 --deadline 2s --quick "
            + $"--seed {seed} {NarrowRadio} {LeadersInTurn}");

        var delays = reply.ReadRows("metrics.csv")
            .Where(row => (row["variation"], row["metric"]) == ("", "load_delay"))
            .Select(row => double.Parse(row["value"])).ToArray();
        // The third outage of the leader, in the third round, ends the runs.
        Assert.Equal(3, delays.Count(seconds => seconds > 2));
        Assert.InRange(delays.Length, 33, 48);
        Assert.Matches(@"^With 1 site down, .* way to meet it: a leader timeout .* 1 site down 4\.", reply.Text);
        Assert.DoesNotContain("never had to lead", reply.Text);
    }

    [Fact]
    public void The_search_takes_the_shards_that_meet_the_deadline_with_the_sites_down()
    {
        string Plan(int outages) => Ask(
            "plan --sites 16 --devices 32 --deadline 20s --backhaul 20Mbit/s --shards 1,2,3,4 --model-size 2MB "
            + $"--outages {outages} --quick {NarrowRadio} {SpreadCells} {Averaged}").Text;

        Assert.StartsWith("Two-layer averaged with 1 shard meets", Plan(outages: 0));
        Assert.Matches("^Two-layer averaged with [234] shards meets .* despite the outage", Plan(outages: 1));
    }

    /// <summary>The sites have no neighbours, so an outage relieves the slow links of updates.</summary>
    [Fact]
    public void An_outage_that_cuts_devices_off_hides_no_missed_deadline()
    {
        const string Deployment =
            "--environment cross-silo --sites 4 --devices 8 --model-size 10MB --backhaul 10Mbit/s";
        double Time(string option) => double.Parse(
            Ask($"plan {Deployment} --shards 1 {option}").ReadRows("shards.csv")[0]["delay_s"]);

        var (up, down) = (Time("--outages 0"), Time("--outages 1"));
        var reply = Ask($"plan {Deployment} --outages 1 --deadline {0.97 * up:0.0}s --quick --verbose");

        Assert.InRange(down / up, 0, 0.9);
        Assert.False(File.Exists(reply.GetPath("recommended.yaml")), reply.Text);
        Assert.Contains("The outage costs 25 % of the updates", reply.Text);
    }

    [Fact]
    public void A_survey_has_the_turn_of_the_site_that_is_down()
    {
        double Time(string option) => double.Parse(
            Ask($"plan --sites 8 --devices 8 --shards 1 {option} {LeadersInTurn}")
                .ReadRows("shards.csv")[0]["delay_s"]);

        // One of eight episodes waits for the timeout of 3.5 s.
        Assert.InRange(Time("--outages 1") - Time("--outages 0"), 0.35, 1);
    }

    [Fact]
    public void Every_size_has_enough_runs_for_the_outages_of_leaders()
    {
        var rows = Ask("plan --sites 16 --deadline 20s --model-size 2MB --backhaul 20Mbit/s --outages 1 --quick "
            + $"--seed 3 {NarrowRadio} {SpreadCells} {Averaged}").ReadRows("capacity.csv");

        Assert.All(rows, row => Assert.InRange(int.Parse(row["runs"]), 40, 200));
    }

    [Fact]
    public void Crashed_sites_use_up_the_tolerance_in_the_table() => Assert.Equal(
        "4",
        Ask("plan --sites 16 --devices 16 --shards 1 --crashed 2 --quick")
            .ReadRows("shards.csv")[0]["sites_to_break_one"]);

    [Theory]
    [InlineData("--devices 40 --deadline 30s --crashed 2", "^Two-layer with 5 sites ")]
    [InlineData("--sites 5 --devices 40 --deadline 30s --outages 2", "^Two-layer with 1 shard meets")]
    [InlineData("--sites 12 --devices 12 --outages 2 --transactions 3500", "^Use 2 shards")]
    public void Raft_needs_only_a_majority_of_the_sites(string question, string expected) =>
        Assert.Matches(expected, Ask($"plan {question} --consensus raft --quick").Text);

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
