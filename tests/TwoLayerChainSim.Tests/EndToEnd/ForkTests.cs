namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The forks of BlockFL, and what they cost.</summary>
[Trait("Category", "EndToEnd")]
public class ForkTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed = "run --designs blockfl-pow --model-size 50kB --replications 1 "
        + "--set learning.mode=timing-only --set movement.churn=0";

    [Theory]
    [InlineData("stackelberg")]
    [InlineData("contract")]
    public void A_device_bears_the_cost_of_every_attempt(string incentive)
    {
        var reply = Ask($"--environment wide-area --sites 4 --devices 8 --episodes 20 --incentive {incentive} "
            + "--set blockfl.mining-rate=2Hz");

        var episodes = Enumerable.Range(1, 20).Select(episode => ("episode", $"{episode}")).ToArray();
        double[] attempts = [.. episodes.Select(episode => 1 + reply.Measure("forks", episode))];
        var costs = episodes.Select(one => reply.Measure("income_honest", one) - reply.Measure("utility_honest", one));
        double[] costsPerAttempt = [.. costs.Zip(attempts, (cost, count) => cost / count)];
        Assert.True(attempts.Min() < attempts.Max());
        Assert.InRange(costsPerAttempt.Max() / costsPerAttempt.Min(), 1, 1.01);
    }

    [Fact]
    public void The_name_of_a_remote_miner_does_not_change_the_tuned_rate()
    {
        double MeasureForks(string remote)
        {
            var file = scratch.PathOf($"{remote}.csv");
            var spokes = "BCDEFGHI".Select(leaf => $"Hub,{leaf},1000,1");
            File.WriteAllLines(file, ["from,to,rate (Mbit/s),delay (ms)", $"Hub,{remote},1000,300", .. spokes]);
            var reply = Ask("--environment campus --devices 10 --episodes 400 --network", file);
            return reply.ReadRows("metrics.csv")
                .Where(row => row["metric"] == "forks" && row["episode"].Length > 0)
                .Average(row => double.Parse(row["value"]));
        }

        Assert.InRange(MeasureForks("A") / MeasureForks("Z"), 0.67, 1.5);
    }

    [Fact]
    public void A_block_has_the_time_at_which_it_was_found()
    {
        var reply = Ask("--environment campus --sites 4 --devices 8 --episodes 3 --set backbone.delay-mean=200ms "
            + "--set backbone.delay-deviation=0s");

        var blocks = reply.ReadRows("blocks.csv");
        Assert.NotEmpty(blocks);
        Assert.All(blocks, block => Assert.True(long.Parse(block["decided_ns"]) - long.Parse(block["time_ns"]) > 2e8));
    }

    private CommandReply Ask(string options, params string[] more) =>
        CommandReply.Ask($"{Timed} {options}", scratch.NewFolder(), more);
}
