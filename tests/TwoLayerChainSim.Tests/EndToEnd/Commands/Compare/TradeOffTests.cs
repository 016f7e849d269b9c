using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The verdict of a trade-off follows its runs.</summary>
[Trait("Category", "EndToEnd")]
public class TradeOffTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string RobustRow = "FLchain robust: {scheme: flchain-robust}";

    private static readonly string[] Town =
    [
        "compare.city-sites=[6]", "compare.delay-devices=[2]", "compare.what-if={}", "compare.delay-replications=1",
    ];

    [Theory]
    [InlineData("1Gbit/s", "is slower with public 5G and about as fast with multicast.")]
    [InlineData("5Mbit/s", "is faster.")]
    [Trait("Category", "LongFindings")]
    public void The_links_between_the_sites_decide_the_verdict(string rate, string expected) => Assert.Matches(
        $"Compared with FLchain, two-layer (needs less traffic between sites, but more radio. It )?{expected}",
        Ask($"backbone.rate={rate}", "learning.mode=timing-only", "replications=6", "--verbose"));

    [Fact]
    public void One_bad_site_separates_the_plain_designs_from_the_robust_ones()
    {
        var answer = Ask("episodes=1", "replications=1", "compare.city-devices=4");

        var blocks = answer.Split("\n\n").Select(block => block.ReplaceLineEndings(" ")).ToArray();
        Assert.Equal(5, blocks.Length);
        Assert.Matches(@"^Does the paper hold\? .* Our runs .* its claims", blocks[0]);
        Assert.Matches(@"^What does a blockchain cost\? \(6 sites × 4 devices.* sends [\d.]+ times as much", blocks[1]);
        Assert.Matches(
            @"^What does it buy\? \(7 sites .* The robust blockchains keep an accuracy of 0\.[67]\d.* ruined \(0\.1",
            blocks[2]);
        Assert.StartsWith("! The accuracies rest on our setup", blocks[3], StringComparison.Ordinal);
        Assert.InRange(answer.Count('\n'), 20, 30);
        Assert.Contains("\n Central robust ", answer);
        Assert.DoesNotContain("Central server", answer);
        Assert.DoesNotContain("tuned", answer, StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [InlineData($"Two-layer robust: {{scheme: two-layer-robust}}, {RobustRow}")]
    [InlineData("Two-layer tuned: {scheme: two-layer-tuned}, FLchain tuned: {scheme: flchain-tuned}")]
    public void Blockchains_without_their_server_are_compared_with_each_other(string rows) => Assert.Matches(
        @"Which design is faster\? .* What happens with one bad site\? .* All designs keep an accuracy of 0\.[678]",
        Ask($"compare.trade-off={{{rows}}}", "episodes=1", "replications=1", "compare.city-devices=4")
            .ReplaceLineEndings(" "));

    [Fact]
    public void The_figures_have_the_rows_of_the_table()
    {
        var folder = scratch.NewFolder();

        AskInto(folder, "learning.mode=timing-only", "replications=1", "compare.city-devices=4");

        string[] designs = [.. ResultFolderCheck.Rows($"{folder}/figures/trade-off.csv").Select(row => row["design"])];
        Assert.Equal(["two-layer", "flchain", "two-layer-robust", "flchain-robust"], designs[..4]);
        Assert.Equal(designs, ResultFolderCheck.Rows($"{folder}/figures/stages.csv").Select(row => row["scheme"]));
    }

    [Theory]
    [InlineData("environment=campus")]
    [InlineData("radio.fading=ergodic")]
    [InlineData("network.mec-nodes=4")]
    [InlineData("compare.delay-schemes=[two-layer, flchain]")]
    [Trait("Category", "LongFindings")]
    public void Another_question_on_the_command_line_replaces_the_table(string setting)
    {
        Assert.Contains("two-layer-robust", InProcessCli.RunAsTyped("compare", "feng2022", "--dry-run").Out);
        var other = InProcessCli.RunAsTyped("compare", "feng2022", "--dry-run", "--set", setting);

        Assert.Equal(0, other.ExitCode);
        Assert.DoesNotContain("study-", other.Out);
    }

    [Fact]
    [Trait("Category", "LongFindings")]
    public void The_claim_on_delay_has_more_runs_and_names_an_option_that_it_ignores()
    {
        var folder = scratch.NewFolder();

        var answer = AskInto(folder, "delays=all").ReplaceLineEndings(" ");

        Assert.Contains("These times ignore your --set delays.", answer);
        var stated = ResultFolderCheck.Rows($"{folder}/metrics.csv").Where(row => row["delays"] == "stated");
        Assert.Equal(10, stated.DistinctBy(row => row["replication"]).Count());
    }

    private string Ask(params string[] settings) => AskInto(scratch.NewFolder(), settings);

    private static string AskInto(string folder, params string[] settings)
    {
        var options = Town.Concat(settings).SelectMany(one => one[0] == '-' ? [one] : new[] { "--set", one });
        var result = InProcessCli.RunAsTyped(["compare", "feng2022", "--output", folder, .. options]);
        Assert.True(result.ExitCode == 0, result.Out + result.Error);
        return result.Out;
    }
}
