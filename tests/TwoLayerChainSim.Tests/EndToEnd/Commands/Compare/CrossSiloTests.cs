using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The answers for the environment <c>cross-silo</c> and for the scenario <c>hospitals</c>.</summary>
[Trait("Category", "EndToEnd")]
public partial class CrossSiloTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Silos = """
        environment: cross-silo
        episodes: 2
        replications: 2
        learning: {mode: timing-only}
        network: {mec-nodes: 4, devices-per-mec: 2}
        compare: {delay-devices: [1, 2], delay-replications: 2}
        stress: {malicious-devices: [0], byzantine-mec-nodes: [0, 1], trials: 2}
        """;

    [Theory]
    [InlineData("run")] // Its long form has the names of metrics as headings.
    [InlineData("compare --verbose")]
    [InlineData("sweep --axis network.devices-per-mec=1,2 --verbose")]
    [InlineData("stress --set compare.designs=[] --verbose")]
    [InlineData("plan --devices 8 --sites 4 --deadline 1min --quick --verbose")]
    [InlineData("why --verbose")]
    public void No_answer_has_a_word_of_mobile_networks(string command)
    {
        var file = Path.Combine(scratch.NewFolder(), "silos.yaml");
        File.WriteAllText(file, Silos);
        var folder = scratch.NewFolder();
        var words = command.Split(' ');
        string[] output = words[0] == "why" ? ["--play", Path.Combine(folder, "episode.html")] : ["--output", folder];

        var result = InProcessCli.RunAsTyped([.. words, file, .. output]);

        string[] pages =
        [
            .. Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories)
                .Where(path => Path.GetExtension(path) is ".html" or ".svg")
                .Select(path => Markup().Replace(File.ReadAllText(path), "\n")),
        ];
        Assert.True(pages.Length > 0, result.Error);
        Assert.Contains("site", result.Out, StringComparison.Ordinal);
        string[] texts = [result.Out, result.Error, .. pages];
        Assert.DoesNotContain(texts.SelectMany(text => text.Split('\n')), MobileWord().IsMatch);
    }

    [Fact]
    public void The_page_shows_the_answer_for_hospitals()
    {
        var page = File.ReadAllText(Path.Combine(SourceTree.Root, "docs", "guides", "hospitals.md"));
        var shown = page.Split("```text\n")[1].Split("```")[0];

        var answer = InProcessCli.RunAsTyped(["compare", "hospitals", "--output", scratch.NewFolder()]).Out;

        Assert.StartsWith(shown, answer, StringComparison.Ordinal);

        // The chain sends 8 × 7 copies of 4 bytes per parameter between sites, and a server 2 × 7.
        var gigabytesPerCopy = 4 * 25_557_032L / 1e9;
        var traffic = FormattableString.Invariant(
            $@"chain .* {56 * gigabytesPerCopy:0.0} GB\s+Central server .* {14 * gigabytesPerCopy:0.0} GB");
        Assert.Matches(traffic, answer);
    }

    [Theory]
    [InlineData("compare.malicious-validators=2", "7 voters tolerate 2 .* failed among 6 .* none failed among 7")]
    [InlineData("network.mec-nodes=3", "4 voters tolerate 1 malicious member, but the chain has only 3")]
    [InlineData("compare.variants={R: {scheme: flchain, flchain.consensus: raft}}", "With raft, no number of")]
    [InlineData("compare.variants={P: {scheme: blockfl-pow}}", "No design has a committee of sites")]
    public void The_number_of_validators_follows_the_protocol_and_the_attackers(string setting, string expected)
    {
        string[] settings = [setting, "stress.trials=8", "compare.delay-replications=1", "compare.delay-episodes=1"];

        var result = InProcessCli.RunReal(
        [
            "compare", "hospitals", "--output", scratch.NewFolder(),
            .. settings.SelectMany(change => (string[])["--set", change]),
        ]);

        Assert.Matches(expected, result.Out.ReplaceLineEndings(" "));
    }

    /// <summary>Matches a word that is not part of a key, a metric or a path.</summary>
    [GeneratedRegex(
        @"(?<![\w./-])(phones?|cells?|cellular|base stations?|MEC|radio|D2D|devices?|mobile)(?![\w/]|[.-]\w)",
        RegexOptions.IgnoreCase)]
    private static partial Regex MobileWord();

    [GeneratedRegex(@"<(script|style|pre)\b.*?</\1>|<[^>]*>", RegexOptions.Singleline)]
    private static partial Regex Markup();
}
