using static TwoLayerChainSim.Tests.EndToEnd.StatedOptions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The advice of plan is measured in the state that decides the deadline.</summary>
[Trait("Category", "EndToEnd")]
public class OutageAdviceTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    /// <summary>The devices of a failed site are far from the next, so the uplink then limits an episode.</summary>
    private const string Plan = $"plan --sites 4 --model-size 1MB --environment public-5g --outages 1 {SpreadCells}";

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
            + "--deadline 10s --quick --verbose");

        // Two leaders in a row cost three timeouts. The first validators of a single shard would cost two.
        Assert.Matches(@"^With 2 sites down, episodes miss your 10 s deadline", reply.Text);
        Assert.Matches(@"with 2 sites down, 1\d\.\d s", reply.Text);
    }

    [Fact]
    public void A_capacity_is_judged_without_the_first_validators_of_its_own_shards() => Assert.Matches(
        "^No number of devices was found to fit.* With 2 sites down, episodes miss your 10 s deadline",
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
            + $"--seed {seed} {NarrowRadio}");

        var delays = reply.ReadRows("metrics.csv")
            .Where(row => (row["variation"], row["metric"]) == ("outages", "load_delay"))
            .Select(row => double.Parse(row["value"])).ToArray();
        Assert.Equal((48, 3), (delays.Length, delays.Count(seconds => seconds > 2)));
        Assert.Matches(@"^With 1 site down, episodes miss .* as planned, 1 site down 4\.", reply.Text);
    }

    [Theory]
    [InlineData(
        "--sites 16 --devices 32 --deadline 20s --backhaul 20Mbit/s --shards 1,2,3,4", @"[234] \d+ s \d <- use")]
    [InlineData("--devices 60 --deadline 14s", @"1 site down \S+ s \d+ % \d+ \d+ sites \(estimated\)")]
    public void More_shards_or_sites_are_the_first_remedy_for_an_outage(string question, string remedy)
    {
        var reply = Ask($"plan {question} --model-size 2MB --outages 1 --quick {NarrowRadio} {SpreadCells} {Averaged}");

        Assert.Matches($"^With 1 site down, episodes miss .* {remedy}", reply.Text);
        Assert.DoesNotMatch(@" 1 17 s 6 <-", reply.Text);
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

    [Theory]
    [Trait("Category", "LongSearch")]
    [InlineData(1)]
    [InlineData(2)]
    public void More_sites_are_a_number_that_the_devices_fill_and_can_be_run(int seed)
    {
        var reply = Ask($"plan --devices 100 --deadline 10s --model-size 2MB --outages 1 --seed {seed}");

        Assert.Matches("mec-nodes: (25|34|50)\\b", File.ReadAllText(reply.GetPath("recommended.yaml")));
    }

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
