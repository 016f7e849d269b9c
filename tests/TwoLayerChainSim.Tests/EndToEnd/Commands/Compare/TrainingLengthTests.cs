using System.Text.Json.Nodes;
using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Tests.Architecture;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The default length of a comparison with baselines, and the caveat on unfinished training.</summary>
[Trait("Category", "EndToEnd")]
public class TrainingLengthTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Untimed = "--environment metro-5g --set compare.delay-replications=0";

    private const string Digits = "--sites 4 --devices 8 --replications 2 --set learning.model=softmax "
        + "--set learning.samples-per-device=60 --set learning.test-samples=300";

    private const string Rates = "learning.learning-rate=0.03,0.3";

    private static readonly string Example = Path.Combine(SourceTree.Root, "examples", "sensors", "my-table.yaml");

    private static readonly string Table = $"--data {RandomData.Table} --label fault";

    [Theory]
    [InlineData("TABLE", 100)]
    [InlineData("TABLE --episodes 8", 8)]
    [InlineData("TABLE --set episodes=8", 8)]
    [InlineData("TABLE --incentive none,contract", 8)]
    [InlineData("TABLE --set learning.mode=timing-only", 8)]
    [InlineData("TABLE --set learning.local-epochs=50", 70)]
    [InlineData("--designs central,two-layer", 8)]
    [InlineData("--designs central,local", 50)]
    [InlineData("--designs central,pooled --devices 8", 100)]
    [InlineData("--designs central,local --devices 400", 8)]
    [InlineData("--designs central,local --set learning.hidden-units=512", 8)]
    [InlineData("--variant Alone:scheme=local --variant Server:scheme=central", 50)]
    public void A_comparison_with_baselines_is_as_long_as_it_can_afford(string options, int episodes)
    {
        // The command "new" writes the scenario of "compare" into the working directory.
        var name = $"length-{Path.GetFileName(scratch.NewFolder())}";
        var result = InProcessCli.RunAsTyped(CommandReply.Split($"new {name} {options.Replace("TABLE", Table)}"));
        Assert.True(result.ExitCode == 0, result.Error);
        File.Move($"{name}.yaml", scratch.PathOf($"{name}.yaml"));

        var question = new Question { File = scratch.PathOf($"{name}.yaml") };
        Assert.Equal(episodes, QuestionResolver.Resolve(question, CommandTerms.Compare).Scenario!.Settings.Episodes);
    }

    [Fact]
    public void Only_a_comparison_lengthens_a_file_without_episodes()
    {
        var question = new Question { File = Example };
        static int Count(Question asked, CommandTerms terms) =>
            QuestionResolver.Resolve(asked, terms).Scenario!.Settings.Episodes;

        Assert.Equal(100, Count(question, CommandTerms.Compare));
        Assert.Equal(100, Count(question with { IsQuick = true }, CommandTerms.Compare));
        Assert.Equal(8, Count(question, CommandTerms.Run));
    }

    [Fact]
    public void A_stored_run_leaves_its_open_length_to_a_comparison()
    {
        var stored = Ask("run --designs central --replications 1", Example).GetPath("config.yaml");

        var question = new Question { File = stored, Keys = [DataOfExample] };
        var read = QuestionResolver.Resolve(question, CommandTerms.Compare);

        Assert.Equal(100, read.Scenario!.Settings.Episodes);
    }

    [Fact]
    [Trait("Category", "LongFindings")]
    public void The_example_settles_by_default_and_warns_after_8_episodes()
    {
        const string Command = $"compare --designs central {Untimed} --verbose";

        var (settled, brief) = (Ask(Command, Example), Ask($"{Command} --episodes 8", Example));

        Assert.Matches(@"federating is better: a balanced accuracy of 0\.9[45]", settled.Text);
        Assert.Matches(@"Pooled data give 0\.9[0-3]\d \(0\.94\d earlier in its run\)", settled.Text);
        Assert.DoesNotMatch("alone (wins|leads)|--episodes", settled.Text);
        Assert.Contains(
            "! The accuracy on a site's own data still rises with the central server, which is catching up with "
                + "Sites alone; try --episodes 30.",
            brief.Text);
        Assert.DoesNotContain("earlier in its run", brief.Text);
    }

    [Theory]
    [InlineData("", 100)]
    [InlineData(" --set attacks.suspected=0.01", 8)]
    public void An_assumed_length_is_repeated_and_spares_only_curves_that_cannot_train(string rate, int timed)
    {
        var first = Ask($"compare {Table} --sites 2 --devices 4 --designs central --replications 1{rate}");

        var again = Ask($"compare --data {RandomData.Table}", first.GetPath("config.yaml"));

        var lengths = first.ReadRows("summary.csv").Where(row => row["episode"] != "")
            .ToLookup(row => row["study"], row => int.Parse(row["episode"]));
        Assert.Equal((100, timed), (lengths["accuracy"].Max(), lengths["delay"].Max()));
        Assert.Equal(File.ReadAllText(first.GetPath("summary.csv")), File.ReadAllText(again.GetPath("summary.csv")));
    }

    [Theory]
    [InlineData(
        $"compare {Untimed} --variant Slow:learning.learning-rate=0.03 --variant Fast:learning.learning-rate=0.3",
        "The accuracy still rises with Slow, which is catching up with Fast")]
    [InlineData(
        $"sweep --designs central --axis {Rates}",
        "The accuracy still rises with learning rate 0.03, which is catching up with learning rate 0.3")]
    [InlineData(
        $"map --x backbone.rate=1Gbit/s --y environment=campus --between {Rates} --by accuracy",
        "At some points, the accuracy still rises with learning-rate 0.03, which is catching up with "
            + "learning-rate 0.3")]
    public void Each_command_names_training_that_has_not_finished(string command, string caveat) =>
        Assert.Contains($"{caveat}; try --episodes 36.", ListCaveats($"{command} {Digits} --episodes 12"));

    [Theory]
    [InlineData($"compare {Untimed} --designs flchain,central --episodes 6")]
    [InlineData($"sweep --designs central --axis {Rates} --metric delay --episodes 12")]
    [InlineData($"sweep --designs central --axis {Rates} --axis episodes=6,12")]
    [InlineData("run --designs central --episodes 12")]
    public void An_answer_is_silent_if_no_gap_closes_or_it_does_not_judge_one_length(string command) =>
        Assert.DoesNotContain(ListCaveats($"{command} {Digits}"), caveat => caveat.Contains("--episodes"));

    private static ScenarioOverride DataOfExample =>
        new("learning.data-directory", Path.Combine(Path.GetDirectoryName(Example)!, "sensors.csv"));

    private string[] ListCaveats(string command) =>
    [
        .. JsonNode.Parse(Ask($"{command} --format json").Accepted.Out)!["caveats"]!.AsArray().Select(one => $"{one}"),
    ];

    private CommandReply Ask(string command, params string[] file) =>
        CommandReply.Ask(command, scratch.NewFolder(), file);
}
