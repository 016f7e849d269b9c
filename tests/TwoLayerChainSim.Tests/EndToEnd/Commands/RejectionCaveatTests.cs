using System.Globalization;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The answers of studies in which an update check rejects most honest updates.</summary>
[Trait("Category", "EndToEnd")]
public class RejectionCaveatTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private const string Small = "--episodes 2 --set learning.model=softmax --set learning.test-samples=200";
    private const string Sized = "--sites 4 --devices 12 --replications 1";
    private const string Tight = "--set aggregation.norm-bound=0.1";
    private const string Cause = "! The update check distorts";

    [Theory]
    [InlineData($"run {Sized}")]
    [InlineData($"compare {Sized} --designs two-layer,central,flchain")]
    [InlineData($"sweep {Sized} --axis learning.local-epochs=1,2")]
    public void Every_command_names_the_check_first(string command) => AssertCheckIsFirst(command, ", or use");

    /// <summary>Without the check, the attackers would do more harm.</summary>
    [Fact]
    public void An_attacked_study_names_the_check_first_but_does_not_offer_to_turn_it_off() =>
        AssertCheckIsFirst("stress --sites 4 --devices 12 --designs two-layer --attackers 25%", @"\.");

    [Theory]
    [Trait("Category", "LongSearch")]
    [InlineData("plan --sites 4 --devices 12 --deadline 1h --designs two-layer --set learning.mode=real")]
    public void A_search_with_training_names_the_check_first(string command) =>
        Every_command_names_the_check_first(command);

    [Theory]
    [InlineData($"compare --designs central,local --set compare.defence=same {Tight}", "as too long")]
    [InlineData($"run --designs two-layer-robust {Tight}", "as too long")]
    [InlineData("run --set aggregation.reference-threshold=0.99", "for their direction")]
    [InlineData("run --set two-layer.quality-check=roni --set learning.partition=label-shards", "Replace roni")]
    [InlineData(
        "run --designs central --set aggregation.check=cosine --set aggregation.cosine-threshold=1",
        "Lower aggregation.cosine-threshold")]
    public void The_named_option_ends_the_rejections(string command, string reason)
    {
        var text = Execute($"{command} {Sized}");
        var advice = Regex.Match(text, $@"{Cause} .*{reason}.*?, or use (--as-published|--set \S+=none)\.");
        Assert.True(advice.Success, text);

        var rest = Regex.Replace(command, @" --set (aggregation.check|\S+quality-check|compare.defence)=\w+", "");
        Assert.DoesNotContain(Cause, Execute($"{rest} {Sized} {advice.Groups[1]}"));
    }

    [Fact]
    public void More_clean_samples_end_the_rejections_that_a_poor_reference_causes()
    {
        const string Skewed = $"run {Sized} --seed 2 --set learning.partition=label-shards --verbose";
        static double ReadAccuracy(string text) => double.Parse(
            Regex.Match(text, @"final accuracy is (\d\.\d+)").Groups[1].Value, CultureInfo.InvariantCulture);

        var few = Execute($"{Skewed} --set learning.validation-samples=1");
        var many = Execute($"{Skewed} --set learning.validation-samples=100");

        Assert.Matches($"{Cause} [^!]* for their direction. Raise learning.validation-samples, or use", few);
        Assert.DoesNotContain(Cause, many);
        Assert.InRange(ReadAccuracy(many) - ReadAccuracy(few), 0.1, 1);
    }

    [Fact]
    public void A_sweep_names_the_value_at_which_the_check_fails() => Assert.Matches(
        $@"{Cause} two-layer \(with [^)]* 0.1\)", Execute($"sweep {Sized} --axis aggregation.norm-bound=0.1,2"));

    [Fact]
    public void Designs_with_the_added_check_learn_under_DP_SGD()
    {
        var text = Execute(
            $"compare {Sized} --designs two-layer,central --set privacy.noise=dp-sgd --set privacy.epsilon=4 "
            + "--set aggregation.check=reference");

        Assert.Contains("Central server", text);
        Assert.DoesNotMatch($"{Cause}|no update|learned nothing|stopped", text);
    }

    /// <param name="end">The pattern of what follows the remedy.</param>
    private void AssertCheckIsFirst(string command, string end) => Assert.Matches(
        $"^[^!]*{Cause} [^!]* it rejects 100 % of honest updates as too long. Raise aggregation.norm-bound{end}",
        Regex.Replace(Execute($"{command} {Tight}"), "! [^!]*exit code 3.*?(?=! )", ""));

    private string Execute(string command)
    {
        var result = InProcessCli.RunReal(
            [.. $"{command} {Small}".Split(' '), "--progress", "off", "--output", study.NewFolder()]);
        Assert.True(result.ExitCode != 2, result.Error);
        return Regex.Replace(result.Out, @"\s+", " ");
    }
}
