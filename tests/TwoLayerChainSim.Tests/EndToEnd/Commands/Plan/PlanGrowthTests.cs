namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A list of sites or devices gives each size the advice of its own plan.</summary>
[Trait("Category", "EndToEnd")]
public class PlanGrowthTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string SlowChain = "--devices 16 --set consensus.processing=100ms";

    [Fact]
    public void Each_row_is_the_plan_of_its_size_also_in_a_rerun()
    {
        var growth = Ask($"--sites 16,4 {SlowChain}");

        var rows = growth.ReadRows("growth.csv");
        Assert.Equal(0, growth.Result.ExitCode);
        Assert.Equal(["4", "16"], rows.Select(row => row["sites"]));
        Assert.Matches("^As the network grows, go from 1 shard to [2-4] shards", growth.Text);
        foreach (var row in rows)
        {
            var alone = Ask($"--sites {row["sites"]} {SlowChain}");
            var advice = alone.ReadRows("shards.csv").Single(one => one["advice"] == "use");
            Assert.Equal((advice["shards"], advice["delay_s"]), (row["shards"], row["measured"]));
            Assert.Equal(
                File.ReadAllText(alone.GetPath("recommended.yaml")), File.ReadAllText(growth.GetPath(row["scenario"])));
        }

        Assert.Equal(rows, Ask("--verbose", growth.GetPath("config.yaml")).ReadRows("growth.csv"));
        Assert.StartsWith("Use 1 shard:", Ask("--sites 4", growth.GetPath("config.yaml")).Text);
        Assert.Empty(ResultFolderCheck.Problems(growth.Folder));
    }

    [Fact]
    public void A_size_that_is_late_has_no_file()
    {
        var growth = Ask("--sites 4 --devices 4,40 --model-size 1MB --backhaul 20Mbit/s --deadline 8s --quick");

        Assert.Matches("^There is no advice for 40 devices.* 4 1 shard .* 40 none: late", growth.Text);
        Assert.Equal(
            ["recommended-devices-4.yaml"], Directory.GetFiles(growth.Folder, "recommended*").Select(Path.GetFileName));
    }

    [Theory]
    [InlineData("--sites 4,5 --deadline 3s --model-size 1MB", @" 5 up to \d+ devices with 1 shard")]
    [InlineData("--sites 4,8 --devices 8 --outages 1", "Advice by size, with 1 site down")]
    public void Searches_that_change_their_runs_get_rows_too(string options, string expected) =>
        Assert.Matches(expected, Ask($"{options} --quick").Text);

    [Theory]
    [InlineData("--sites 4,8 --devices 4", "--devices: found 4")]
    [InlineData("--sites 4 --set plan.growth=[tasks=2]", "plan.growth: found 'tasks=2'; allowed: one list of sites")]
    [InlineData("--sites 4,8 --set plan.growth=[sites=4]", "keep one")]
    public void An_invalid_list_is_refused(string options, string cause) => Assert.Contains(cause, Ask(options).Cause);

    private CommandReply Ask(string options, params string[] file) =>
        CommandReply.Ask($"plan {options}", scratch.NewFolder(), file);
}
