using System.Text.Json;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Studies.Tables;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The command plan names the links of a network file that limit it, and run repeats their upgrade.</summary>
[Trait("Category", "EndToEnd")]
public class LinkBottleneckTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Plan = "plan --devices 8 --model-size 3MB --verbose";
    private const string Slow = "5 Mbit/s,1 ms", Fast = "1 Gbit/s,1 ms", Far = "1 Gbit/s,3 s", Unrated = ",1 ms";

    private static readonly string[] Towns = ["Graz", "Linz", "St-Veit"];

    [Theory]
    [InlineData(Slow, Slow, Fast, "", "the links Graz–Hub and Hub–Linz; ten times the rate")]
    [InlineData(Slow, Slow, Fast, " --set backbone.port=shared", "the links Graz–Hub and Hub–Linz; ten times the rate")]
    [InlineData(Fast, Far, Far, "", "the links Hub–Linz and Hub–St-Veit; a tenth of the delay")]
    [InlineData(Unrated, Unrated, Slow, "", "the link Hub–St-Veit; ten times the rate")]
    [InlineData(Fast, Unrated, Fast, " --backhaul 5Mbit/s", "the link Hub–Linz; ten times the rate")]
    public void The_named_links_save_as_much_in_other_runs(
        string first, string second, string third, string options, string expected)
    {
        var (answer, folder) = Ask(Plan + options, "--network", WriteStar(first, second, third));

        var saving = Regex.Match(answer, $@"Bottleneck: {expected} saves (\d+) %");
        Assert.True(saving.Success, answer);
        var ratio = Time($"{folder}/upgraded.yaml") / Time($"{folder}/recommended.yaml");
        Assert.Equal(100 * (1 - ratio), int.Parse(saving.Groups[1].Value), tolerance: 3.0);
    }

    [Fact]
    public void The_best_single_link_is_that_of_upgrading_each_in_turn()
    {
        var (answer, folder) = Ask(Plan, "--network", WriteStar("10 Mbit/s,1 ms", Slow, Fast));

        var best = Towns.Zip([100, 50, 10_000]).MinBy(link =>
            Time($"{folder}/recommended.yaml", $"backbone.link-changes=[Hub-{link.First}={link.Second} Mbit/s]"));

        Assert.Matches($@"\S*{best.First}\S* alone saves", answer);
    }

    [Fact]
    public void The_order_of_the_file_changes_no_advice()
    {
        string[] links = [Slow, Slow, Slow];
        string Advise(string file) => Ask(Plan, "--network", file).Answer.Split(" Simulated:")[0];

        Assert.Equal(Advise(WriteStar(links)), Advise(WriteStar(links, isReversed: true)));
    }

    [Fact]
    public void A_remedy_raises_only_the_slow_links_and_meets_the_deadline()
    {
        var (answer, folder) = Ask($"{Plan} --deadline 15s --quick", "--network", WriteStar(Slow, Slow, Fast));

        // The settings contain commas and quotes, so their cell is quoted.
        var cell = Regex.Match(File.ReadAllText($"{folder}/changes.csv"), "\"(backbone.link-changes=.*?\\])\"");
        var settings = cell.Groups[1].Value.Replace("\"\"", "\"");

        Assert.Matches(@"way to meet it: Graz–Hub at \d\d Mbit/s and Hub–Linz at \d\d Mbit/s\.", answer);
        Assert.InRange(Time($"{folder}/closest.yaml", settings), 10, 15);
    }

    [Fact]
    public void A_faster_link_doubles_a_capacity()
    {
        var network = WriteStar(Slow, Fast, Fast);

        var (answer, _) =
            Ask("plan --designs flchain --model-size 3MB --deadline 60s --quick --verbose", "--network", network);

        Assert.Matches(@"Twice as many probably fit with Graz–Hub at [\d.]+ Mbit/s", answer);
        Assert.Contains("To confirm that, leave out --quick", answer);
    }

    [Theory]
    [InlineData("Hub-Gras=1 Gbit/s", "no link 'Hub-Gras'; the most similar is 'Hub-Graz'")]
    [InlineData("Graz-Linz=1 ms", "no link 'Graz-Linz'")]
    [InlineData("Hub-Graz=5", "two nodes and a rate or delay")]
    [InlineData("Hub-Graz=0 Mbit/s", "two nodes and a rate or delay")]
    [InlineData("Hub-Graz", "two nodes and a rate or delay")]
    public void An_invalid_change_is_refused(string item, string problem)
    {
        var result = InProcessCli.RunAsTyped(
            ["run", "--network", WriteStar(Fast, Fast, Fast), "--set", $"backbone.link-changes=[{item}]", "--dry-run"]);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(problem, Regex.Replace(result.Error, @"\s+", " "));
    }

    private string WriteStar(params string[] links) => WriteStar(links, isReversed: false);

    /// <param name="links">The rate and delay of the link from the hub to each town.</param>
    private string WriteStar(string[] links, bool isReversed)
    {
        var nodes = Towns.Append("Hub").Select(id => new { id });
        var edges = Towns.Zip(links.Select(link => link.Split(',')), (town, link) => new Dictionary<string, string>
        {
            ["source"] = isReversed ? town : "Hub",
            ["target"] = isReversed ? "Hub" : town,
            ["bandwidth"] = link[0],
            ["delay"] = link[1],
        }.Where(field => field.Value.Length > 0).ToDictionary());
        var path = Path.Combine(scratch.NewFolder(), "star.json");
        File.WriteAllText(path, JsonSerializer.Serialize(
            new { nodes = isReversed ? nodes.Reverse() : nodes, links = isReversed ? edges.Reverse() : edges }));
        return path;
    }

    private double Time(string scenario, params string[] settings)
    {
        var options = settings.SelectMany(setting => new[] { "--set", setting });
        var folder = Ask("run --seed 7 --replications 4", [scenario, .. options]).Folder;
        return ResultFolderCheck.Rows($"{folder}/metrics.csv").Where(row => row["metric"] == "delay")
            .Average(row => CsvNumbers.TryParse(row["value"])!.Value);
    }

    private (string Answer, string Folder) Ask(string command, params string[] more) => scratch.Ask(command, more);
}
