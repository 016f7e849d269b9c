using System.Text.RegularExpressions;
using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Scenarios;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>A user's variant in messages, tables and figures.</summary>
[Trait("Category", "EndToEnd")]
public class OwnVariantTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed = "--devices 16 --episodes 2 --replications 5 --set learning.mode=timing-only";
    private const string Mine = "--variant Mine:~scheme=two-layer,compression.bits=8";

    [Theory]
    [InlineData("compare --designs flchain", "scheme=two-layer,consensus=hotstuff", "^$")]
    [InlineData("compare --designs flchain", "scheme=central,consensus=raft", "'Mine': consensus: .*no effect")]
    [InlineData("run", "scheme=central,consensus=raft", "'Mine': consensus: .*no effect")]
    [InlineData("sweep --designs flchain", "attack=sign-flip", "'Mine': attack: .*without malicious")]
    [InlineData("compare", "consensus=none-such", "'Mine': consensus: .*found 'none-such'")]
    [InlineData("run", "shards=99", "'Mine': shards: .*found 99")]
    [InlineData("compare", "shards=1,2", "'Mine': shards: .*one value")]
    public void A_flag_inside_a_variant_is_not_reported_as_an_option(string command, string keys, string expected)
    {
        var error = Ask($"{command} --variant Mine:~{keys} --dry-run").Result.Error;

        Assert.Matches(expected, error);
        Assert.DoesNotMatch(@"--(consensus|attack|shards)\b", error);
    }

    [Fact]
    public void An_option_that_every_variant_replaces_is_still_reported() => Assert.Contains(
        "--consensus: warning: has no effect on gmuc.consensus",
        Ask("compare --consensus raft --variant Mine:~consensus=hotstuff --dry-run").Accepted.Error);

    [Theory]
    [InlineData("compare")]
    [InlineData("compare --backhaul 1Gbit/s,100Mbit/s --variant A~rather~long~name: --variant Another~long~one:")]
    public void The_table_for_a_paper_has_the_intervals_of_the_summary(string command)
    {
        var reply = Ask($"{command} {Timed} --designs flchain,blockfl,central,two-layer");

        var row = reply.ReadRows("summary.csv").First(row => row["scheme"] == "blockfl-pow" && row["metric"] == "delay"
            && row["episode"] == "" && row.GetValueOrDefault("network.devices-per-mec", "4") == "4");
        var (mean, high) = (double.Parse(row["mean"]), double.Parse(row["ci95_high"]));
        var cells = Regex.Matches(File.ReadAllText(reply.GetPath("table.tex")), "([0-9.]+) ± ([0-9.]+)");
        Assert.Contains(cells, cell => Math.Abs(double.Parse(cell.Groups[1].Value) - mean) < 0.02 * mean
            && Math.Abs((double.Parse(cell.Groups[2].Value) / (high - mean)) - 1) < 0.15);
    }

    [Theory]
    [InlineData("compare")]
    [InlineData("sweep")]
    public void The_report_gives_the_paired_difference_from_each_rival(string command)
    {
        var reply = Ask($"{command} {Timed} --designs flchain,central {Mine}");

        var report = File.ReadAllText(reply.GetPath("report.html"));
        double[] ListDelays(string design) =>
        [
            .. from row in reply.ReadRows("metrics.csv")
               where row["scheme"] == design && row["metric"] == "delay" && row["episode"] == ""
               where row.GetValueOrDefault("network.devices-per-mec", "4") == "4"
               select double.Parse(row["value"]),
        ];
        foreach (var (id, label) in new[] { ("flchain", "FLchain"), ("vanilla-plain", "Central server") })
        {
            var cell = Regex.Match(report, $@"Mine minus {label}</th>\s*<td>(\S+) \(95 % CI (\S+) to (\S+)\)");
            var numbers = cell.Groups.Values.Skip(1).Select(one => double.Parse(one.Value.Replace('−', '-'))).ToArray();
            double[] differences = [.. ListDelays("mine").Zip(ListDelays(id), (own, rival) => own - rival)];
            var mean = differences.Average();
            var error = Math.Sqrt(differences.Sum(one => Math.Pow(one - mean, 2)) / 4 / 5);

            // Student's t for 4 degrees of freedom and two intervals that hold together.
            Assert.Equal(mean, numbers[0], tolerance: error);
            Assert.Equal(3.495 * error, (numbers[2] - numbers[1]) / 2, tolerance: error / 2);
        }
    }

    [Fact]
    public void A_variant_has_the_colour_of_its_name_whatever_its_rivals_and_its_place()
    {
        static Legend Create(params string[] names) => new([.. names.Select(name => new Variant(name, name, []))]);
        string[] designs = ["Two-layer", "FLchain", "Central server", "BlockFL (PoW)", "Two-layer averaged"];
        string[] names = ["Mine", "Ours", "A", "B", "C", "D"];

        var all = Create([.. designs, .. names]);

        Assert.Distinct(designs.Concat(names).Select(id => all.Style(id).Color));
        Assert.Equal(Create("D").Style("D").Color, all.Style("D").Color);
        Assert.Equal(SchemeStyle.Get("flchain").Color, Create("Mine", "FLchain").Style("FLchain").Color);
        Assert.All(
            names, name => Assert.Equal(Create(name).Style(name).Color, Create([name, .. designs]).Style(name).Color));
    }

    [Theory]
    [InlineData("compare --designs flchain", "overview")]
    [InlineData("compare --ablation", "metric-delay-by-design")]
    [InlineData("sweep --designs central,two-layer", "delay-by-scheme")]
    public void Each_command_draws_it_in_that_colour(string command, string figure) => Assert.Contains(
        SchemeStyle.ListColorsOfVariant("Mine").First(),
        File.ReadAllText(Ask($"{command} {Timed} {Mine}").GetPath($"figures/{figure}.svg")));

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
