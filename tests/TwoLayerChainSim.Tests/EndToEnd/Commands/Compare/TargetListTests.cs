using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The time to a target accuracy beside lists of values.</summary>
[Trait("Category", "EndToEnd")]
public class TargetListTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Small = "--episodes 4 --set learning.model=softmax --set learning.samples-per-device=50 "
        + "--set learning.test-samples=500";

    private const string Once = $"{Small} --replications 1 --environment metro-5g";
    private const string Asked = $"{Once} --target-accuracy 40%";

    [Theory]
    [InlineData("compare", "devices", "8,16", "")]
    [InlineData("compare", "devices", "16,8", "--attackers 2")]
    [InlineData("compare", "devices", "8,16", "--metric time_to_accuracy")]
    [InlineData("compare", "attackers", "0,25%", "--devices 8")]
    [InlineData("compare", "shards", "1,2", "--devices 8")]
    [InlineData("compare", "sites", "4,8", "--devices 16 --metric delay")]
    [InlineData("compare", "transactions", "100", "--devices 8 --set learning.mode=real")]
    [InlineData("compare", "budget", "8,enough", "--devices 8 --incentive joint")]
    [InlineData("compare", "incentive", "none,joint", "--devices 8")]
    [InlineData("sweep", "devices", "8,16", "--metric time_to_accuracy")]
    [InlineData("sweep", "validators", "4,all", "--sites 8 --devices 8")]
    public void Each_value_has_the_time_of_a_single_run(string command, string name, string list, string others)
    {
        var common = $"--designs two-layer {Asked} {others}".TrimEnd();

        var reply = Ask($"{command} --{name} {list} {common}");

        Assert.Matches(@"^Two-layer([^.]* reach(es)?|'s time to) an accuracy of 0\.4", reply.Text);
        Assert.DoesNotMatch("no effect|leaves out", reply.Accepted.Error);
        foreach (var value in list.Split(','))
        {
            var single = Ask($"run --{name} {value} {common}");
            Assert.Equal(0, single.Measure("time_to_accuracy_censored"));
            Assert.Contains($" {Format(single.Measure("time_to_accuracy"))} ", reply.Text);
        }
    }

    [Theory]
    [InlineData("compare --devices 8,16 --metric delay")]
    [InlineData("compare --devices 8,16 --shards 1,2")]
    [InlineData("compare --devices 8,16 --attackers 0,25%")]
    [InlineData("compare --devices 16 --sites 4,8 --attackers 25%")]
    [InlineData("sweep --devices 8 --axis learning.local-epochs=1,2,3 --metric delay")]
    public void The_table_has_the_time_of_every_design_and_target(string command)
    {
        var reply = Ask($"{command} --designs central,flchain {Once} --target-accuracy 30%,40%");

        var cells = ListTargetCells(reply).Select(cell => cell.TrimStart('>', ' ').Split(' ')[0]);
        var times = reply.ReadRows("metrics.csv")
            .Where(row => row["metric"] is "time_to_accuracy" or "time_to_accuracy_2")
            .Select(row => Format(double.Parse(row["value"])));
        Assert.InRange(times.Count(), 8, 24);
        Assert.Equal(times.Order(), cells.Order());
    }

    [Fact]
    public void A_variant_with_its_own_sites_trains_at_each_total()
    {
        const string Variants = "--variant A:scheme=flchain --variant B:scheme=flchain,sites=8";

        var reply = Ask($"compare --devices 8,16 {Variants} {Asked}");

        var single = Ask($"run --devices 16 --sites 8 --designs flchain {Asked}");
        Assert.Equal(4, ListTargetCells(reply).Length);
        Assert.Equal(Format(single.Measure("time_to_accuracy")), ListTargetCells(reply)[^1]);
    }

    [Fact]
    public void A_target_that_some_runs_miss_is_marked()
    {
        const string Common = $"--designs central {Small} --replications 3";
        var finals = Ask($"run --devices 8 {Common}").ReadRows("metrics.csv")
            .Where(row => row["metric"] == "accuracy" && row["episode"] != "")
            .GroupBy(row => row["replication"], (_, rows) => rows.Max(row => double.Parse(row["value"])))
            .Order().ToArray();

        var reply = Ask($"sweep --devices 8,4 {Common} --target-accuracy {finals[1]},{finals[2]},1");

        var cells = string.Join('|', ListTargetCells(reply)[..3]);
        Assert.Matches(@"^[\d.]+ \(2 of 3\)\|> [\d.]+ \(1 of 3\)\|> [\d.]+$", cells);
        Assert.Contains("No design reaches an accuracy of 1 in most runs", reply.Text);
    }

    [Theory]
    [InlineData("compare")]
    [InlineData("sweep")]
    public void A_table_with_unequal_classes_gets_the_time_to_balanced_accuracy(string command)
    {
        var file = scratch.NewFolder() + ".csv";
        var rows =
            from row in Enumerable.Range(0, 600)
            let isIll = row % 6 == 0
            select $"{(isIll ? 5 : 0) + (row % 7)},{row % 5},{isIll}";
        File.WriteAllLines(file, rows.Prepend("x,y,ill"));
        string[] data = ["--data", file, "--label", "ill"];
        const string Common = "--designs central --episodes 6 --replications 1 --target-accuracy 60%";

        var reply = CommandReply.AskVerbose($"{command} --devices 8,16 {Common}", scratch.NewFolder(), data);

        var single = CommandReply.AskVerbose($"run --devices 16 {Common}", scratch.NewFolder(), data);
        Assert.Contains("seems to reach a balanced accuracy of 0.6", reply.Text);
        Assert.Equal(Format(single.Measure("time_to_balanced_accuracy")), ListTargetCells(reply)[^1]);
    }

    [Theory]
    [InlineData("--devices 8,16")]
    [InlineData("--devices 8 --attackers 0,25%")]
    [InlineData("--devices 16 --sites 4,8")]
    public void Options_the_saved_file_and_the_stored_one_give_one_table(string lists)
    {
        var options = $"{lists} --designs central,flchain {Asked}";
        using var cli = new CliRunner();
        cli.Run(["new", "question", .. CommandReply.Split(options)]);
        var file = Path.Combine(cli.Folder, "question.yaml");

        var typed = Ask($"compare {options}");
        var saved = CommandReply.AskVerbose("compare", scratch.NewFolder(), file);
        var stored = CommandReply.AskVerbose("compare", scratch.NewFolder(), typed.GetPath("config.yaml"));

        Assert.NotEmpty(ListTargetCells(typed));
        Assert.All([saved, stored], reply => Assert.Equal(ReplyRules.ReadTable(typed), ReplyRules.ReadTable(reply)));
    }

    [Theory]
    [InlineData("compare --transactions 100 --devices 8 --set learning.mode=timing-only")]
    [InlineData("compare --devices 8,16 --set learning.mode=timing-only")]
    [InlineData("sweep --devices 8,16 --set learning.mode=timing-only")]
    public void Without_training_the_answer_says_what_to_add(string command) =>
        Assert.Contains("It needs --set learning.mode=real", Ask($"{command} {Asked}").Text);

    [Fact]
    public void A_file_without_designs_names_the_command_that_trains_each_size() => Assert.Contains(
        "For the other sizes, use sweep",
        Ask($"compare feng2022 --devices 6,12 --designs central {Asked} --set compare.delay-replications=1").Text);

    [Fact]
    public void Without_a_target_only_the_first_size_trains() => Assert.Single(
        Ask($"compare --devices 8,16 --designs central {Once}").ReadRows("metrics.csv"),
        row => row["metric"] == "time_to_accuracy");

    [Theory]
    [InlineData("compare")]
    [InlineData("sweep --devices 8,16")]
    public void The_metric_needs_a_target(string command) =>
        Assert.Contains("add --target-accuracy", Ask($"{command} --metric time_to_accuracy --dry-run").Cause);

    private static string Format(double seconds) => EstimateText.Significant(seconds, digits: 3);

    /// <summary>Lists the cells of table.csv whose row or column is about a target, row by row.</summary>
    private static string[] ListTargetCells(CommandReply reply) =>
    [
        .. from row in reply.ReadRows("table.csv")
           let isTargetRow = row.GetValueOrDefault("Result", "").StartsWith("Time to", StringComparison.Ordinal)
           from cell in row
           where isTargetRow
               ? cell.Key is not ("Result" or "Devices" or "Sites" or "Shards" or "Attackers" or "Local epochs")
               : cell.Key.StartsWith("Time to", StringComparison.Ordinal)
           where cell.Value.Any(char.IsDigit)
           select cell.Value,
    ];

    private CommandReply Ask(string command) => CommandReply.AskVerbose(command, scratch.NewFolder());
}
