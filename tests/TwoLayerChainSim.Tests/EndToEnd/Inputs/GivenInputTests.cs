using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>What faults, privacy, targets and lists of designs do to the runs and to the answer.</summary>
[Trait("Category", "EndToEnd")]
public class GivenInputTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Timed =
        "--sites 4 --devices 8 --episodes 4 --set replications=2 --set learning.mode=timing-only";

    private const string Trained = "--sites 4 --devices 8 --episodes 3 --replications 2 --set learning.model=softmax "
        + "--set learning.samples-per-device=60 --set learning.learning-rate=0.3 --set learning.test-samples=200";

    private static readonly string Table = $"--data {RandomData.Table} --label fault";

    [Theory]
    [InlineData("run", "mec-down, nodes: [3], start: 1 h, stop: 25 h", "it begins after the last episode has ended")]
    [InlineData("why", "mec-down, nodes: [3], start: 1 h, stop: 2 h", "it begins after the last episode has ended")]
    [InlineData("run", "mec-down, count: 1, from-episode: 5, to-episode: 6",
        "it begins in episode 5, after the last one")]
    [InlineData("run", "mec-down, count: 1, start: 1 s, stop: 2 s", "in its period, its sites hold no update")]
    [InlineData("run", "slow-device, count: 1, factor: 9, start: 1 s, stop: 2 s", "it lasts whole episodes, and none")]
    [InlineData("run", "slow-device, fraction: 0.01, factor: 9", "its fraction rounds to no victim")]
    [InlineData("run", "crash, count: 1, start: 1 s, stop: 2 s", "it acts on votes, and met no voter")]
    [InlineData("compare", "loss, fraction: 1, probability: 1e-9", "it acts on votes, and met no voter or message")]
    [InlineData("plan --deadline 1h", "slow-device, fraction: 0.01, factor: 9", "its fraction rounds to no victim")]
    public void A_fault_that_hits_nothing_is_named_with_its_cause(string command, string fault, string cause)
    {
        var text = Ask($"{command} {Timed} {OptionSets.LargeModel} --designs flchain {Inject(fault)}").Text;

        Assert.Contains($"The fault {fault.Split(',')[0]} never acted in FLchain: {cause}", text);
        Assert.DoesNotMatch("No episode stalls|Faults:", text);
    }

    /// <summary>An episode takes about 85 s, so the outage begins in the second and ends in the third.</summary>
    [Fact]
    public void The_table_of_episodes_has_a_fault_only_where_it_hit()
    {
        var outage = Inject("mec-down, count: 1, start: 100 s, stop: 200 s");

        var text = Ask($"run {Timed} --designs flchain {OptionSets.LargeModel} {outage}").Text;

        Assert.Matches(@"No episode stalls under the faults\..* 1 none .* 2 to 3 outage .* 4 none ", text);
        Assert.DoesNotContain("never acted", text);
    }

    /// <summary>The devices of the site that is down move to a neighbour, which then copies far more updates.</summary>
    [Fact]
    public void The_headline_says_that_an_outage_slows_the_episodes_down()
    {
        var reply = Ask("run --sites 10 --devices 200 --model-size 5MB --episodes 3 --replications 1 "
            + $"--set learning.mode=timing-only {Inject("mec-down, nodes: [3], from-episode: 2")}");

        var factor = Regex.Match(reply.Text, @"^No episode stalls .*, but episodes take ([\d.]+) times as long\.");
        double[] times = [.. ReplyRules.ReadTable(reply).Take(2).Select(row => double.Parse(row[2].Split(' ')[0]))];
        Assert.True(factor.Success, reply.Text);
        Assert.Equal(times[1] / times[0], double.Parse(factor.Groups[1].Value), tolerance: 0.06);
    }

    /// <summary>With churn, devices attach anew before the download, which begins after about 90 s.</summary>
    [Fact]
    public void An_outage_that_only_reroutes_a_download_has_acted()
    {
        const string Command =
            $"run --sites 4 --devices 8 --episodes 1 --set learning.mode=timing-only {OptionSets.LargeModel}";

        var (up, down) = (Ask(Command), Ask($"{Command} {Inject("mec-down, count: 1, start: 1 s, stop: 1 h")}"));

        Assert.NotEqual(up.Measure("delay"), down.Measure("delay"));
        Assert.DoesNotContain("never acted", down.Text);
    }

    [Fact]
    public void An_outage_from_the_episode_after_the_last_leaves_the_last_download_alone()
    {
        const string Command =
            $"run --sites 4 --devices 8 --episodes 1 --set learning.mode=timing-only {OptionSets.LargeModel}";

        var (up, down) = (Ask(Command), Ask($"{Command} {Inject("mec-down, count: 1, from-episode: 2")}"));

        Assert.Equal(up.Measure("delay", ("episode", "1")), down.Measure("delay", ("episode", "1")));
        Assert.Contains("begins after the last episode of two-layer, so only the long operation has it", down.Text);
    }

    [Fact]
    public void A_study_that_ends_before_a_fault_is_named()
    {
        const string Studies = "--set compare.studies={Short:~{designs:~[flchain],~episodes:~1}}";
        var outage = Inject("mec-down, count: 1, from-episode: 3, to-episode: 4");

        var text = Ask($"compare {Timed} --designs flchain {Studies} {outage}");

        Assert.Contains("The fault mec-down never acted in 'Short': it begins in episode 3", text.Text);
        Assert.Contains("Faults: outage in episodes 3 to 4.", text.Text);
    }

    [Fact]
    public void Pooled_data_train_by_dp_sgd_within_the_smallest_budget()
    {
        var command = $"run --designs pooled {Table} --episodes 2 --replications 1 --save-model";

        var (plain, noisy) = (Ask(command), Ask($"{command} --set privacy.noise=dp-sgd --set privacy.budgets=[8,1]"));

        Assert.Equal(1, noisy.Measure("epsilon"), tolerance: 1e-3);
        Assert.NotEqual(File.ReadAllBytes(plain.GetPath("model.npz")), File.ReadAllBytes(noisy.GetPath("model.npz")));
        Assert.DoesNotMatch("never acted|not private", noisy.Text);
    }

    [Theory]
    [InlineData("pooled", "gaussian")]
    [InlineData("crowdsensing", "laplace")]
    public void A_model_without_the_asked_noise_is_called_not_private(string design, string noise) => Assert.Contains(
        "It was trained without noise, and is not private.",
        Ask($"run {Trained} --designs {design} --save-model --set privacy.noise={noise}").Text);

    [Fact]
    public void A_comparison_says_which_baseline_has_no_noise()
    {
        var reply = Ask($"compare {Table} --designs central --episodes 2 --replications 1 --set privacy.noise=dp-sgd");

        Assert.Matches("learns alone without noise. Pooled data give [0-9.]+ with noise", reply.Text);
        Assert.Contains("(dp-sgd) never acted in Sites alone: a site shares nothing, so it needs none.", reply.Text);
        Assert.True(reply.Measure("epsilon", ("scheme", "pooled")) > 0);
        Assert.DoesNotContain("warning", reply.Result.Error);
    }

    [Fact]
    public void Devices_take_their_budgets_in_the_given_order()
    {
        const string Budgets = "--set privacy.noise=dp-sgd --set privacy.budgets=[8,1,8] --set movement.churn=0";

        var reply = Ask($"run {Trained} --designs central {Budgets}");

        var spent = reply.ReadRows("devices.csv").Where(row => (row["episode"], row["replication"]) == ("3", "0"));
        Assert.Equal([8, 1, 8, 8], spent.Take(4).Select(row => Math.Round(double.Parse(row["epsilon"]))));
    }

    [Theory]
    [InlineData("compare --designs central,flchain", "^The central server seems to reach an accuracy of 0.5 soonest")]
    [InlineData("run --designs central", "Time to an accuracy of 0.5 \\(median\\): the central server [0-9.]+ s")]
    [InlineData("run --set learning.local-epochs=1 --non-iid --attackers 100%", "0 of 2 runs reach an accuracy of 0.5")]
    [InlineData("run --tasks 2", "Time to an accuracy of 0.5 \\(median of the slowest task\\): two-layer")]
    public void The_time_to_a_given_target_is_in_the_answer(string command, string sentence) =>
        Assert.Matches(sentence, Ask($"{command} {Trained} --set compare.target-accuracy=50%").Text);

    [Theory]
    [InlineData("0", 0)]
    [InlineData("0.25", 4)]
    public void A_model_with_a_backdoor_meets_no_target_of_accuracy(string attackers, int exitCode)
    {
        var file = Path.Combine(scratch.NewFolder(), "plan.yaml");
        File.WriteAllText(file, $$"""
            episodes: 6
            scheme: vanilla-plain
            network: {mec-nodes: 4, devices-per-mec: 2}
            learning: {model: softmax, samples-per-device: 100, learning-rate: 0.3, test-samples: 200}
            attacks: {malicious-fraction: {{attackers}}, label-attack: backdoor, malfunctioning-mec-nodes: 0}
            plan: {vary: ['backbone.rate=1 Gbit/s'], targets: ['accuracy >= 50%'], runs: 40}
            """);

        var reply = CommandReply.Ask("plan", scratch.NewFolder(), file);

        Assert.True(reply.Measure("accuracy") > 0.5);
        Assert.Equal((exitCode, exitCode > 0), (reply.Result.ExitCode, reply.Text.Contains("attackers' backdoor")));
    }

    [Theory]
    [InlineData("compare")]
    [InlineData("sweep")]
    [InlineData("map --x sites=4 --y episodes=1")]
    [InlineData("stress")]
    [InlineData("stress attack-suite")]
    public void Designs_are_compared_with_variants(string command)
    {
        const string Designs = "--designs central,flchain-robust --variant Mine:scheme=flchain,compression.bits=8";

        var runs = ListRuns($"{command} {Designs}");

        var ids = runs.Select(row => ((string)row!["scheme"]!).Replace("limit-", ""));
        Assert.Equal(["flchain-robust", "mine", "vanilla-plain"], ids.Distinct().Order());
    }

    [Theory]
    [InlineData("compare --designs flchain --variant Mine:compression.bits=8", "'Mine' names no scheme")]
    [InlineData("compare --designs flchian --variant Mine:compression.bits=8", "did you mean 'flchain'")]
    [InlineData("compare leakage --designs flchain", "write --set scheme=flchain instead")]
    [InlineData("run --designs flchain --variant Mine:", "this command takes one design")]
    [InlineData("run --designs flchain-robust --set compression.bits=4", "has no effect, because --designs sets 8")]
    public void A_doubtful_choice_of_designs_gets_a_message(string command, string message) =>
        Assert.Contains(message, Ask($"{command} --dry-run").Result.Error);

    [Theory]
    [InlineData("plan --deadline 1s")]
    [InlineData("compare leakage")]
    [InlineData("compare hospitals")]
    public void A_command_does_not_blame_its_own_values(string command)
    {
        var result = Ask($"{command} {Table} --device-column machine --dry-run").Result;

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
    }

    [Theory]
    [InlineData("feng2022", "study-one-bad-site")]
    [InlineData("overview", "study-public-5g")]
    public void Every_row_of_a_table_takes_the_given_replications(string scenario, string study)
    {
        var rows = ListRuns($"compare {scenario} --replications 6");

        Assert.Equal(Enumerable.Repeat(6, 6), rows.Where(row => (string?)row!["study"] == study).Select(CountRuns));
        Assert.All(rows.Where(row => $"{row!["study"]}".StartsWith("study-")), row => Assert.True(CountRuns(row) >= 6));

        static int CountRuns(JsonNode? row) => (int)row!["runs"]!;
    }

    private static string Inject(string fault) => $"--set faults=[{{kind:~{fault.Replace(' ', '~')}}}]";

    private JsonArray ListRuns(string command) =>
        JsonNode.Parse(Ask($"{command} --dry-run --format json").Accepted.Out)!.AsArray();

    private CommandReply Ask(string command) => CommandReply.AskVerbose(command, scratch.NewFolder());
}
