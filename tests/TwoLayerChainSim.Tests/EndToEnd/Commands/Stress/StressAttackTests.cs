using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The attacks that a plain <c>stress</c> tries beyond those of the suite.</summary>
[Trait("Category", "EndToEnd")]
public class StressAttackTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    [Fact]
    [Trait("Category", "LongSearch")]
    public void Hiding_a_rare_class_breaks_a_robust_design_and_no_figure_has_the_threshold_of_a_backdoor()
    {
        var table = Path.Combine(SourceTree.Root, "examples", "sensors", "sensors.csv");

        var (text, folder) = Stress(
            "--data", table, "--label", "fault", "--ignore", "machine,plant", "--sites", "7", "--devices", "35");

        Assert.Matches("FLchain robust +([1-7] to )?[1-7]\\??: hidden relabelling", text);
        var figure = File.ReadAllText(Path.Combine(folder, "figures", "limits.svg"));
        Assert.Contains("accuracy limit 0.05", figure);
        Assert.DoesNotContain("backdoor", figure);
    }

    [Fact]
    [Trait("Category", "LongFindings")]
    public void Free_riders_slow_a_median_down_and_the_answer_says_so_only_of_them()
    {
        var (text, folder) = Stress("--sites", "5", "--devices", "30", "--attackers", "3");

        Assert.Contains("3?: free riders", text);
        Assert.Contains("Under free riders, FLchain robust only learned more slowly.", text);
        var figure = File.ReadAllText(Path.Combine(folder, "figures", "limits.svg"));
        Assert.All(["accuracy limit 0.05", "backdoor limit 0.2"], label => Assert.Contains(label, figure));
    }

    [Fact]
    [Trait("Category", "LongSearch")]
    public void The_longer_search_that_slower_learning_calls_for_revises_the_limit()
    {
        string[] question = ["--sites", "4", "--devices", "20", "--quick"];

        var text = Regex.Replace(Stress(question).Text, @"\s+", " ");

        Assert.Contains(" 2: free riders ", text);
        Assert.Contains("Each number rests on one run.", text);
        var advice = Regex.Match(text, @"Under free riders, [^!]* may do lasting harm; [^!]* add --episodes (\d+)\.");
        Assert.True(advice.Success, text);
        var longer = Stress([.. question, "--episodes", advice.Groups[1].Value]).Text;
        Assert.StartsWith("FLchain robust holds against 2 malicious devices", longer);
    }

    /// <summary>Of 20 devices, 2 and 4 are tried. Three break this design too.</summary>
    [Fact]
    [Trait("Category", "LongSearch")]
    public void A_limit_includes_the_counts_that_the_steps_skip() => Assert.Contains(
        " 3 to 4: ", Stress("--sites", "5", "--devices", "20", "--seed", "3", "--quick").Text);

    [Theory]
    [InlineData("--set attacks.label-attack=flip", "attacks.label-attack")]
    [InlineData("--set attacks.update-attack=noise", "attacks.update-attack")]
    [InlineData("--set attacks.mec-attack=lie", "attacks.mec-attack")]
    [InlineData("--set attacks.alie-z=1 --set attacks.update-strength=3", null)]
    [InlineData("--compromised 1", null)]
    public void Only_a_key_that_names_an_attack_is_said_to_have_no_effect(string options, string? key)
    {
        var result = InProcessCli.RunAsTyped(
            ["stress", "--sites", "4", "--devices", "12", "--designs", "flchain", "--dry-run", .. options.Split(' ')]);

        string[] expected = key is null ? [] : [$"{key}: has no effect on the limits"];
        Assert.Equal(expected, Regex.Matches(result.Error, @"attacks\.\S+: [^,]*").Select(match => match.Value));
    }

    [Fact]
    [Trait("Category", "LongManual")]
    public void The_guide_shows_the_verdicts_and_tables_of_its_commands()
    {
        var page = File.ReadAllText(Path.Combine(SourceTree.Root, "docs", "guides", "stress.md"));

        CommandPage.AssertTranscriptIsTrue("guides/stress.md", arguments =>
        {
            var isShown = page.Contains($"$ twolayerchain {string.Join(' ', arguments)}");
            var result = InProcessCli.RunAsTyped(isShown ? [.. arguments, "--output", study.NewFolder()] : ["list"]);
            return result with { Out = string.Join("\n\n", result.Out.Split("\n\n").Take(2)) };
        });
    }

    private (string Text, string Folder) Stress(params string[] options)
    {
        var folder = study.NewFolder();
        var result = InProcessCli.RunReal(["stress", "--designs", "flchain-robust", "--output", folder, .. options]);
        Assert.True(result.ExitCode == 0, result.Error);
        return (result.Out.ReplaceLineEndings(" "), folder);
    }
}
