using System.Globalization;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Commands;
using TwoLayerChainSim.Commands.Stress.Limits;
using TwoLayerChainSim.Scenarios.Environments;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>What answers say about the environment's model if they assume a small one.</summary>
[Trait("Category", "EndToEnd")]
public class AssumedModelTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private const string Options = "--parameters 1663370 --set learning.operations=12273152";

    [Theory]
    [InlineData("")]
    [InlineData("--deadline 1h --quick")]
    public void Plan_times_its_advice_with_the_model_of_compare(string options)
    {
        var timed = Ask("run --set learning.mode=timing-only --verbose");
        var expected = ReadNumber(timed, @"two-layer takes ([\d.]+) s");

        var answer = Ask($"plan {options}");

        var seconds = ReadNumber(answer, @"With compare's model of 6\.65 MB, an episode takes about ([\d.]+) s\.");
        Assert.InRange(seconds, 0.85 * expected, 1.15 * expected);
    }

    [Theory]
    [InlineData("plan --model-size 100kB")]
    [InlineData("plan --environment metro-5g")]
    [InlineData("run --transactions 1 --model-size 100kB")]
    [InlineData("run --transactions 1 --environment feng2022")]
    public void Nothing_is_said_if_no_model_was_replaced(string command) =>
        Assert.DoesNotMatch("compare's model|environment's model", Ask(command));

    [Fact]
    public void The_small_model_of_stress_replaces_no_times()
    {
        var question = new Question().With(Flag.ModelSize, "50kB").With(Flag.Transactions, "1");
        var deployment = QuestionResolver.Resolve(question, CommandTerms.Stress).Scenario!;

        Assert.Null(EnvironmentModel.FindReplaced(SmallModel.Apply(deployment)));
    }

    [Fact]
    public void A_plan_without_a_run_to_spare_names_the_options() =>
        Assert.Contains($"({Options}), it takes far longer.", Ask("plan --set plan.runs=1"));

    [Theory]
    [InlineData("plan")]
    [InlineData("run")]
    [InlineData("compare")]
    public void Under_a_load_the_named_options_restore_the_model(string command)
    {
        var answer = Ask($"{command} --transactions 1");
        var options = Regex.Match(answer, @"For the environment's model, add (.*?\d)\. ").Groups[1].Value;

        var restored = Ask($"{command} --transactions 1 {options} --verbose");

        Assert.Equal(Options, options);
        Assert.DoesNotContain("compare's model", answer);
        Assert.Contains("times for a convolutional model of 6.65 MB", restored);
        Assert.DoesNotContain("environment's model", restored);
    }

    private static double ReadNumber(string answer, string pattern)
    {
        Assert.Matches(pattern, answer);
        return double.Parse(Regex.Match(answer, pattern).Groups[1].Value, CultureInfo.InvariantCulture);
    }

    /// <summary>Returns the short answer on one line.</summary>
    private string Ask(string command)
    {
        var words = $"{command} --sites 4 --devices 16".Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var result = InProcessCli.RunAsTyped([.. words, "--output", Path.Combine(study.NewFolder(), "results")]);
        Assert.Contains("Simulated:", result.Out);
        return Regex.Replace(result.Out, @"\s+", " ");
    }
}
