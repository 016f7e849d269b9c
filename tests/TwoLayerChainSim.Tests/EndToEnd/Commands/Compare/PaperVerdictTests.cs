using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The answer of a small copy of the scenario <c>paper</c> follows its settings.</summary>
[Trait("Category", "EndToEnd")]
public class PaperVerdictTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    [Theory]
    [InlineData("--seed 1", "^Under attack.* only two-layer checks.* radio limits", "not those of Fig. 5b")]
    [InlineData("--set compare.defence=same", "! [^!]*radio limits, vote processing", "two-layer checks")]
    [InlineData("--set two-layer.quality-check=none", "! [^!]*radio limits, vote processing", "two-layer checks")]
    [InlineData("--set compare.answer=paper", "with no attack and only the paper's delays", "Traffic")]
    [InlineData("--set compare.answer=deployment", "Design Episode Accuracy", "only the paper's delays")]
    [InlineData("--attackers 0", "^Without attackers.* episode with [^;]*malfunctioning site;", "Under attack")]
    [InlineData("--set delays=all", "not those of Fig. 5b", "devices per site")]
    [InlineData("--set flchain.transfer=block", "not those of Fig. 5b", "devices per site")]
    [InlineData("--as-published --attackers 20%", "devices per site", "not those of Fig. 5b")]
    [InlineData("--designs two-layer,flchain", "not those of Fig. 5b", "devices per site")]
    [InlineData("--attackers 0,20%", "20 % attack.* Accuracy by attackers.* Not like for like", "devices per site")]
    [InlineData("--attackers 0,20% --set compare.defence=same", "not those of Fig. 5b", "Not like for like")]
    public void It_says_only_what_was_simulated(string options, string expected, string unexpected)
    {
        var result = Compare(ReadSmallPaper().Replace("mec: 50", "mec: 2"), options);

        Assert.Matches(expected, Regex.Replace(result.Out + result.Error, @"\s+", " "));
        Assert.DoesNotContain(unexpected, Regex.Replace(result.Out, @"\s+", " "));
    }

    [Fact]
    public void The_study_with_all_delays_is_found_by_its_settings()
    {
        var renamed = ReadSmallPaper().Replace("all delays:", "real times:")
            .Replace("FLchain's model sent once:", "all delays:");

        var answer = Regex.Replace(Compare(renamed, "--replications 4 --verbose").Out, @"\s+", " ");

        Assert.Matches("! With radio limits, .* all other delays, FLchain beats two-layer at 50 devices", answer);
        Assert.DoesNotContain("with real times", answer);
    }

    private static string ReadSmallPaper() => File.ReadAllText(Path.Combine(SourceTree.Root, "topologies/paper.yaml"))
        .Replace("2,10,20,50", "2").Replace("=100", "=3");

    private CliResult Compare(string text, string options)
    {
        var file = scratch.NewFolder() + ".yaml";
        File.WriteAllText(file, Regex.Replace(text, @"replications: [1-9]\d*", "replications: 2"));

        return InProcessCli.RunAsTyped(
        [
            "compare", file, .. options.Split(' '), "--episodes", "2", "--set", "learning.model=softmax",
            "--output", scratch.NewFolder(),
        ]);
    }
}
