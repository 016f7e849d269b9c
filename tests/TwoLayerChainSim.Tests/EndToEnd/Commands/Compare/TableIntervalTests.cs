using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The intervals in table.tex of the comparisons that have a table of their own.</summary>
[Trait("Category", "EndToEnd")]
public class TableIntervalTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Size = "--sites 4 --devices 12 --episodes 2 --replications 4";

    [Theory]
    [InlineData("none,stackelberg,contract")]
    [InlineData("none,contract --designs flchain")]
    public void The_table_of_incentives_has_the_intervals_of_the_summary(string incentives)
    {
        var reply = Ask($"compare {Size} --set learning.mode=timing-only --incentive {incentives}");

        Assert.Contains("Left out", reply.Text);
        Assert.All(["delay", "energy"], metric => AssertInterval(reply, metric, "Contract"));
    }

    [Fact]
    public void The_table_of_cheating_has_the_intervals_of_pay_and_profit()
    {
        var reply = Ask($"compare {Size} --designs flchain --attackers 0.3 --incentive stackelberg,contract --quick");

        Assert.Contains("Poisoner", reply.Text);
        Assert.All(["delay", "payment_ratio"], metric => AssertInterval(reply, metric, "Contract"));
        Assert.Matches(@"(?m)^Contract & .*[0-9.]+ ± [0-9.]+; .*[0-9.]+ ± [0-9.]+", ReadTable(reply));
        Assert.Matches(@"(?m)^Stackelberg & 1\.00; 0 &", ReadTable(reply));
    }

    [Fact]
    public void The_table_of_a_trade_off_has_the_intervals_of_the_summary()
    {
        var file = Path.Combine(scratch.NewFolder(), "trade-off.yaml");
        File.WriteAllText(file, """
            learning.mode: timing-only
            compare:
              designs: []
              delay-replications: 1
              delay-devices: [3]
              what-if: {}
              trade-off: {Two-layer: {scheme: two-layer}, FLchain: {scheme: flchain}}
              studies:
                phones: {environment: public-5g, movement.churn: 0.3}
            """);

        var reply = CommandReply.Ask($"compare {Size}", scratch.NewFolder(), file);

        Assert.Contains("Time per episode with phones", File.ReadAllText(reply.GetPath("table.csv")));
        AssertInterval(reply, "delay", "FLchain");
        Assert.Matches(@"(?m)^FLchain & .* s & [0-9.]+ ± [0-9.]+ MB", ReadTable(reply));
    }

    private static string ReadTable(CommandReply reply) => File.ReadAllText(reply.GetPath("table.tex"));

    /// <summary>Checks that a row of the table has a mean and an interval that summary.csv gives a metric.</summary>
    private static void AssertInterval(CommandReply reply, string metric, string rowName)
    {
        var table = ReadTable(reply);
        var line = table.Split('\n').First(line => line.StartsWith(rowName));
        var matches =
            from row in reply.ReadRows("summary.csv")
            where row["metric"] == metric && row["ci95_high"] != ""
            let mean = double.Parse(row["mean"])
            let half = double.Parse(row["ci95_high"]) - mean
            from cell in Regex.Matches(line, "([0-9.]+) ± ([0-9.]+)")
            where Math.Abs(double.Parse(cell.Groups[1].Value) - mean) < 0.15 * half
                && Math.Abs(double.Parse(cell.Groups[2].Value) - half) < 0.15 * half
            select cell;
        Assert.True(matches.Any(), $"no interval of {metric} in {line}");
        Assert.Single(Regex.Matches(table, "intervals"));
    }

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
