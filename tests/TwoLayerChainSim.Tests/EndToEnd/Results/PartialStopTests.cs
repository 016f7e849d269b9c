using TwoLayerChainSim.Answers.Formatting;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>What answers say if only some shards stop, checked against metrics.csv.</summary>
[Trait("Category", "EndToEnd")]
public class PartialStopTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Size = "--sites 12 --devices 24 --episodes 4 --replications 2";
    private const string Timed = $"{Size} --model-size 10kB --set learning.mode=timing-only";

    private const string Trained = $"{Size} --set learning.model=softmax --set learning.samples-per-device=50 "
        + "--set learning.learning-rate=0.3 --set learning.test-samples=200";

    [Theory]
    [InlineData("--shards 3", null)]
    [InlineData("--shards 3 --designs flchain", null)]
    [InlineData("--shards 3 --designs flchain --tasks 2", null)]
    [InlineData("--set gmuc.shards=3", "0")]
    public void A_run_gives_the_time_and_accuracy_of_the_other_shards(string options, string? stoppedTask)
    {
        var reply = Ask($"run --crashed 2 {options} {Trained}");
        var rows = reply.ReadRows("metrics.csv").Where(row => row["task"] != stoppedTask).ToArray();
        var wait = stoppedTask is null ? ", including the wait for a stopped shard" : "";

        Assert.Equal(3, reply.Result.ExitCode);
        Assert.Contains("stopped in 1 of 3 shards (shard 0): 2 of a shard's 4 sites are down", reply.Text);
        Assert.Contains(
            $"The other shards go on at {FormatMean(rows, "delay", firstEpisode: 2)} s per episode{wait}, "
                + $"with a final accuracy of {FormatMean(rows, "accuracy", firstEpisode: 4)}.",
            reply.Text);
        Assert.DoesNotMatch("The final accuracy|reaches an accuracy", reply.Text);
    }

    [Fact]
    public void A_comparison_gives_the_time_of_each_design()
    {
        var reply = Ask($"compare --designs two-layer,flchain --shards 3 --crashed 2 {Trained}");
        var rows = reply.ReadRows("metrics.csv")
            .Where(row => row["study"] == "accuracy").ToLookup(row => row["scheme"]);

        Assert.Contains($"{FormatMean(rows["two-layer"], "delay", firstEpisode: 2)} s (two-layer)", reply.Text);
        Assert.Contains($"{FormatMean(rows["flchain"], "delay", firstEpisode: 2)} s (FLchain)", reply.Text);
        Assert.All(reply.ReadRows("table.csv"), row => Assert.Contains("stopped", row.Values));
    }

    [Fact]
    public void Many_results_share_one_range() => Assert.Matches(
        @"stopped in some of shards 0 and 1: [^.]*\. The other shards go on at [\d.]+ s to [\d.]+ s per episode\.",
        Ask($"compare --designs two-layer,flchain --shards 3 --crashed 1,2,6 {Timed}").Text);

    [Theory]
    [InlineData(4, "Two-layer stopped in 1 of 3 shards (shard 0)")]
    [InlineData(6, "Two-layer stopped in 2 of 3 shards (shards 0 and 1)")]
    [InlineData(10, "Two-layer stopped: ")]
    public void Each_stopped_shard_is_named_unless_none_is_left(int crashed, string opening) =>
        Assert.StartsWith(opening, Ask($"run --shards 3 --crashed {crashed} {Timed}").Text);

    private static string FormatMean(IEnumerable<Dictionary<string, string>> rows, string metric, int firstEpisode)
    {
        var values =
            from row in rows
            where row["metric"] == metric && row["episode"] != "" && int.Parse(row["episode"]) >= firstEpisode
            select double.Parse(row["value"]);
        return EstimateText.Significant(values.Average(), digits: 3);
    }

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
