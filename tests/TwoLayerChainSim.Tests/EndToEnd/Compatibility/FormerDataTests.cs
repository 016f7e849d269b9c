using System.Text.Json.Nodes;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Data for which release 0.7.0 broke the scripts of 0.6.0: unequal classes, and small dark images.</summary>
[Trait("Category", "EndToEnd")]
public class FormerDataTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Small = "--sites 4 --devices 8 --episodes 2 --replications 2 --designs flchain "
        + "--set learning.samples-per-device=30 --set learning.validation-samples=30";

    private static readonly string Unequal = $"{Small} --data {RandomData.UnequalImages} --format json";

    [Fact]
    public void The_figures_of_compare_have_both_scores()
    {
        var reply = Ask($"compare {Unequal}");

        var (plain, balanced) = (GetFinal(reply, "accuracy"), GetFinal(reply, "balanced_accuracy"));
        Assert.True(plain > balanced + 0.1);
        Assert.All(["fig5a", "accuracy-by-time"], figure =>
        {
            var last = reply.ReadRows($"figures/{figure}.csv")[^1];
            Assert.Equal("flchain_balanced_accuracy", last.Keys.ElementAt(1));
            Assert.Equal(balanced, double.Parse(last["flchain_balanced_accuracy"]), precision: 9);
            Assert.Equal(plain, double.Parse(last["flchain_accuracy"]), precision: 9);
        });
        var byQuantity = reply.ReadRows("figures/overview.csv").ToLookup(row => row["y_name"]);
        Assert.Equal(plain, double.Parse(byQuantity["accuracy"].Last()["mean"]), precision: 9);
        Assert.Equal(3, byQuantity.SelectMany(rows => rows).DistinctBy(row => row["series"]).Count());
        Assert.Empty(ResultFolderCheck.Problems(reply.Folder));
    }

    [Fact]
    public void The_json_of_stress_has_both_scores()
    {
        const string Brief = "--compromised 1 --set stress.trials=1 --set stress.malicious-devices=[0,50]";

        var reply = Ask($"stress {Unequal} {Brief}");

        var tables = JsonNode.Parse(reply.Accepted.Out)!["tables"]!;
        var cell = tables["map-accuracy"]![0]!;
        Assert.True((double)cell["accuracy"]! > (double)cell["balanced_accuracy"]! + 0.1);
        Assert.True((double)cell["accuracy_ci95_high"]! >= (double)cell["accuracy"]!);
        Assert.Contains("accuracy", tables["points"]!.AsArray().Select(point => (string?)point!["metric"]));
        Assert.Contains("flchain_accuracy", reply.ReadRows("figures/accuracy-by-malicious.csv")[0]);
    }

    [Fact]
    public void Dark_images_are_read_with_a_note() => Assert.Contains(
        "dark.csv is read as images of 5 × 5 pixels; if it is a table, name the column to predict with --label.",
        Ask($"run {Small} --data {RandomData.DarkImages}").Text);

    [Fact]
    public void Words_as_headings_mean_a_table_except_in_a_stored_study()
    {
        var stored = Ask($"run {Small} --data {RandomData.DarkImages}");
        var file = Path.Combine(scratch.NewFolder(), "dark.csv");
        File.WriteAllText(file, File.ReadAllText(RandomData.DarkImages).Replace("x0,", "corner,"));

        var again = CommandReply.Ask($"run --data {file}", scratch.NewFolder(), stored.GetPath("config.yaml"));

        Assert.Contains("this is a table, not images", Ask($"run {Small} --data {file}").Cause);
        Assert.Equal(stored.Measure("accuracy"), again.Measure("accuracy"));
    }

    private static double GetFinal(CommandReply reply, string metric) => reply.ReadRows("metrics.csv")
        .Where(row => (row["metric"], row["episode"]) == (metric, "2")).Average(row => double.Parse(row["value"]));

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
