using System.CommandLine.Parsing;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.EndToEnd;
using TwoLayerChainSim.Tests.EndToEnd.Programs;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Manual;

/// <summary>The recipes and the README's answer, each in an empty folder as a reader would try them.</summary>
[Trait("Category", "Soak")]
public class RecipeTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private static readonly string[] Recipes = Read("docs/recipes.md").Split("\n## ")[1..];

    /// <summary>The values that replace those of the recipes, so that each takes seconds.</summary>
    private static readonly Dictionary<string, string> SmallValues = new()
    {
        ["--sites"] = "8",
        ["--devices"] = "32",
        ["--tasks"] = "2",
    };

    [Theory]
    [InlineData("What can others learn", "DP-SGD")]
    [InlineData("What do several rounds", @"^An episode .* shortens .* 0\.88 5\.8\d .* 0\.88 2\.[34]\d ")]
    public void A_recipe_answers_its_question(string heading, string expected) => AssertAnswers(heading, expected);

    [Theory]
    [Trait("Category", "LongManual")]
    [InlineData("How does the delay grow", @"Episode \(s\) by devices .* FLchain \(5 shards\) [\d.]+ [\d.]+ ")]
    [InlineData("How many malicious devices", "One malicious device or one compromised site breaks")]
    [InlineData("What does a blockchain cost", "a server with the same protections.* server, breaks central robust")]
    [InlineData("How many of my sites", "With 8 validators instead of 4, .* Tolerated .* Use 1 shard")]
    [InlineData("How many shards do I need", "^Use .* An episode of two-layer takes .* It would take")]
    [InlineData("How many transactions", "carry 8,000 transactions/s.* overloaded.* that carries 5,000")]
    [InlineData("How much disk", "of storage, .* of traffic and .* Per 1,000 episodes.* catches up .* episodes 2")]
    [InlineData("Which sites of my backhaul", @"shard.* site \d \(Graz\) catches up in")]
    [InlineData("How do I get curves", "Two-layer FLchain BlockFL .* Accuracy 40 % .* non-IID")]
    [InlineData("Is federated learning worth it", "Balanced accuracy .* Sites alone .* Pooled data")]
    [InlineData("What does each device", "compute faster earn more.* A budget of 1 hires .* unlimited budget hires")]
    [InlineData("When do reputations", "shut out .* with reputation threshold 0 instead")]
    [InlineData("How do I keep free riders", "^In two-layer, poisoning .* Poisoner Free rider")]
    [InlineData("How long is an episode with ResNet", @"44\.7 MB model")]
    [InlineData("How does the delay depend", "130 km/h")]
    public void Every_other_recipe_answers_its_question(string heading, string expected) =>
        A_recipe_answers_its_question(heading, expected);

    /// <summary>It runs at its full size, because a smaller study would not reach the target.</summary>
    [Fact]
    [Trait("Category", "LongManual")]
    public void The_recipe_with_traces_gives_each_design_a_time_to_the_target()
    {
        using var cli = new CliRunner();

        var answer = ListCommands("How long do the designs take with my phones")
            .Select(command => CommandPage.RunInFolder(cli, command)).ToArray()[^1];

        Assert.Equal(0, answer.ExitCode);
        Assert.Matches(
            @"reach an accuracy of 0.8 soonest, after \d+ s.* Two-layer \d+ .* traces of phones.csv",
            Regex.Replace(answer.Out, @"\s+", " "));
    }

    [PythonTheory]
    [Trait("Category", "LongManual")]
    [InlineData("Does my rule for the devices", "Mine .* Stackelberg game .* Episode Energy")]
    [InlineData("How many devices does my own attack", "Your attack .* FLchain with my rule")]
    [InlineData("Is my reputation formula", "Mine .*Built-in.* Report: .* Your reward")]
    public void A_recipe_with_own_rules_answers_its_question(string heading, string expected) =>
        AssertAnswers(heading, expected);

    /// <summary>The guides' own tests run these studies, and <c>ExplorePresetTests</c> the page.</summary>
    [Fact]
    [Trait("Category", "LongManual")]
    public void The_other_examples_are_valid()
    {
        using var cli = new CliRunner();
        Assert.Equal(24, Recipes.Length);
        foreach (var command in ListCommands("Other questions"))
        {
            var result = command[0] is "compare" or "plan" or "sweep" or "map"
                ? InProcessCli.RunReal([.. command, "--dry-run"])
                : cli.Run(command);
            Assert.True(result.ExitCode == 0, $"{string.Join(' ', command)}: {result.Error}");
        }
    }

    [Fact]
    [Trait("Category", "LongManual")]
    public void The_stress_test_of_the_README_has_the_breaks_that_it_tells()
    {
        using var cli = new CliRunner();
        var section = Regex.Match(Read("README.md"), @"twolayerchain (stress [^#]*?) +#[^#]*");
        var rows = Regex.Matches(section.Value, @"(?m)^\| (.+) \| (\d.*) \| (\d+) \|$").Select(row => row.Groups);

        var answer = CommandPage.RunInFolder(cli, section.Groups[1].Value.Split(' ')).Out;

        Assert.StartsWith(
            "Choose FLchain robust. One malicious device or one compromised site breaks two-layer, FLchain and "
                + "BlockFL (PoW).",
            Regex.Replace(answer, @"\s+", " "));
        Assert.Equal(4, rows.Count());
        Assert.All(rows, row => Assert.Matches($@"(?m)^ {row[1]}  +{row[2]}[?*]* +[a-z ]+{row[3]} ", answer));
        Assert.Matches("(?s)Two-layer +1 +overstated samples.* Two-layer robust +[\\d to?]+double votes", answer);
    }

    private static string Read(string page) => File.ReadAllText(Path.Combine(SourceTree.Root, page));

    private static string[][] ListCommands(string heading) =>
    [
        .. Regex.Matches(Recipes.Single(text => text.StartsWith(heading)), "(?m)(?:^|`)twolayerchain ([^`\n]+)")
            .Select(command => CommandLineParser.SplitCommandLine(command.Groups[1].Value).ToArray()),
    ];

    /// <summary>The overview has three answers, and the table of <c>stress</c> has a tall heading and a note.</summary>
    private static void AssertFitsScreen(string[] command, string answer)
    {
        var lines = answer.TrimEnd().ReplaceLineEndings("\n").Split('\n');
        var rows = lines.SkipWhile(line => !line.StartsWith('─')).Skip(1).TakeWhile(line => line.StartsWith(' '));
        if (command is ["compare" or "sweep" or "plan" or "run", not "overview", ..] && rows.Count() <= 6)
        {
            Assert.True(lines.Length <= 24, answer);
        }
    }

    private void AssertAnswers(string heading, string expected)
    {
        using var cli = new CliRunner();
        cli.Environment["TWOLAYERCHAIN_PYTHON"] = Python.WithNumpy ?? "";

        CliResult[] results =
            [.. ListCommands(heading).Select(command => CommandPage.RunInFolder(cli, Shrink(command)))];

        Assert.All(results, result => Assert.True(result.ExitCode == 0, result.Error));
        Assert.All(ListCommands(heading).Zip(results), pair => AssertFitsScreen(pair.First, pair.Second.Out));
        var answers = string.Concat(results.Select(result => result.Out));
        Assert.Matches(expected, Regex.Replace(answers, @"\s+", " "));
        var figures = Directory.GetFiles(cli.Folder, "*.png", SearchOption.AllDirectories).Select(Path.GetFileName);
        Assert.All(
            Regex.Matches(Recipes.Single(text => text.StartsWith(heading)), @"figures/([\w.-]+)"),
            figure => Assert.Contains(figure.Groups[1].Value, figures));
    }

    /// <summary>Stated sizes would turn the answer for one deployment into that for a list.</summary>
    private static string[] KeptSizes => ["compare.delay-devices="];

    /// <summary>A question with a load, a table or these thresholds is short; other sizes would change it.</summary>
    private static string[] KeptWhole => ["--transactions", "--label", "two-layer.selection-threshold=0.5,0"];

    private string[] Shrink(string[] command) => command.Intersect(KeptWhole).Any() ? command :
    [
        .. command.Zip(command.Prepend(""), (word, option) => word == "mnist" ? study.MakeImages()
            : option == "--devices" && word.Contains(',') ? "8,16"
            : SmallValues.GetValueOrDefault(option, word)),
        .. command is ["compare" or "stress" or "sweep", not ("overview" or "hierarchical"), ..]
            ? TinyStudy.Small([.. command, .. command.Contains("my-clocks.yaml") ? KeptSizes : []])
            : [],
    ];
}
