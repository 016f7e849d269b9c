using System.Text.RegularExpressions;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Studies.Tables;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The short answer of <c>run</c> has what was asked, with the numbers of metrics.csv.</summary>
[Trait("Category", "EndToEnd")]
public class RunHeadlineTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private const string Small = "run --devices 12 --episodes 3 --replications 1";
    private const string Trained = "--set learning.model=softmax --set learning.test-samples=300";
    private const string Timed = "--set learning.mode=timing-only";

    [Theory]
    [InlineData("--seed 1", "of it training")]
    [InlineData("--seed 2 --model-size 5MB --backhaul 1Mbit/s", "of it for the exchange of updates")]
    public void A_plain_run_gives_its_accuracy_its_episode_and_the_longest_stage(string options, string stage)
    {
        var (headline, _, read) = Ask($"{Trained} --designs flchain {options}");

        Assert.StartsWith(
            $"FLchain reaches an accuracy of {read("accuracy")[^1]:0.00} after 3 episodes. "
            + $"An episode takes {EstimateText.Seconds(read("delay").Average())}, ", headline);
        Assert.EndsWith($"{stage}.", headline);
    }

    [Fact]
    public void A_targeted_attack_has_the_recall_of_its_class()
    {
        var (headline, _, read) = Ask(
            $"{Trained} --designs flchain --attackers 25% --set attacks.label-attack=targeted "
            + "--set attacks.target-from=4");

        Assert.Contains($"The attacked class 4 has a recall of {read("recall_4")[^1]:0.00}.", headline);
    }

    [Fact]
    public void Results_that_were_asked_for_but_do_not_fit_the_headline_stay_in_the_short_answer()
    {
        var (_, text, _) = Ask(
            $"{Timed} --metric disk,traffic,energy,forks --attackers 25% --crashed 1 --incentive stackelberg");

        Assert.All(
            ["Storage", "Traffic", "energy", "Forks per episode", "stalls", "earn", "shut out"],
            word => Assert.Contains(word, text));
    }

    [Theory]
    [InlineData("--metric delay,energy")]
    [InlineData("--metric delay --attackers 25%")]
    [InlineData("--metric delay --incentive stackelberg")]
    public void An_asked_delay_is_in_the_headline_beside_any_other_result(string options)
    {
        var (headline, _, read) = Ask($"{Trained} {options}");

        Assert.Contains($"An episode of two-layer takes {EstimateText.Seconds(read("delay").Average())}", headline);
    }

    [Fact]
    public void An_asked_accuracy_is_given_once()
    {
        var (headline, _, read) = Ask($"{Trained} --metric accuracy");

        Assert.StartsWith($"Final accuracy: {read("accuracy")[^1]:0.000}. An episode of two-layer takes", headline);
    }

    [Theory]
    [InlineData("two-layer", true)]
    [InlineData("central", false)]
    public void The_setting_has_shards_only_for_a_design_with_shards(string design, bool hasShards) =>
        Assert.Equal(hasShards, Ask($"{Timed} --designs {design} --shards 2").Text.Contains("in 2 shards"));

    [Fact]
    public void A_table_with_more_episodes_than_the_setting_says_why() => Assert.Matches(
        @"2 to (?!3 )\d+ outage .* Runs go on after episode 3 to measure the load\.",
        CommandReply.Ask($"{Small} --transactions 1000 --crashed 1 --as-published", study.NewFolder()).Text);

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public void Attackers_that_compromised_sites_raise_are_named(int attackers, bool isRaised) => Assert.Equal(
        isRaised,
        CommandReply.Ask($"{Small} {Timed} --compromised 2 --attackers {attackers}", study.NewFolder())
            .Result.Error.Contains("--attackers: warning: raised to one malicious device"));

    /// <summary>Also checks the size of the headline. The function reads a metric's value in each episode.</summary>
    private (string Headline, string Text, Func<string, double[]> Read) Ask(string options)
    {
        var folder = study.NewFolder();
        var result = InProcessCli.RunAsTyped([.. $"{Small} {options}".Split(' '), "--output", folder]);
        Assert.True(result.ExitCode == 0, result.Error);
        var lines = result.Out.ReplaceLineEndings("\n").Split('\n').TakeWhile(line => line.Length > 0).ToArray();
        var headline = string.Join(' ', lines);
        Assert.InRange(lines.Length, 1, 2);
        Assert.InRange(Regex.Count(headline, @"\d[\d.,]*"), 0, 3);
        double[] Read(string metric) =>
        [
            .. from row in ResultFolderCheck.Rows(Path.Combine(folder, "metrics.csv"))
               where row["metric"] == metric && row["episode"].Length > 0
               select CsvNumbers.TryParse(row["value"])!.Value,
        ];
        return (headline, Regex.Replace(result.Out, @"\s+", " "), Read);
    }
}
