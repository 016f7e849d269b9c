using System.Text.RegularExpressions;
using TwoLayerChainSim.Engine;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The laws of the defaults, on the results of real commands. Each is also shown to find an error.</summary>
public class DefaultLawTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Small = "--set learning.model=softmax --set learning.samples-per-device=20 "
        + "--set learning.validation-samples=20 --set learning.test-samples=100 --replications 1";

    private const string Timed = "--set learning.mode=timing-only --replications 1 --episodes 1";

    private static readonly string[] Results = ["delay", "bytes_total", "accuracy"];

    public static TheoryData<int> Seeds => [1, 2, 3];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void A_design_has_the_same_numbers_in_every_command_and_beside_any_rival(int seed) =>
        Assert.Empty(ListDisagreements(seed, planted: ""));

    [Fact]
    public void A_check_that_only_compare_adds_would_be_noticed() =>
        Assert.Contains("compare: accuracy", ListDisagreements(seed: 0, planted: " --set compare.defence=same"));

    [Theory]
    [InlineData("", true)]
    [InlineData(" --set aggregation.reference-memory=0", false)]
    public void A_long_run_without_attackers_uses_most_updates(string planted, bool holds)
    {
        var run = Ask($"run --data {RandomData.Table} --label fault --sites 2 --devices 8 --episodes 100 "
            + $"--replications 1{planted}");

        var used = run.ReadRows("metrics.csv").Where(row => row["metric"] == "honest_used" && row["episode"] != "");

        Assert.Equal(holds, used.Average(row => double.Parse(row["value"])) > 0.8);
    }

    [Fact]
    public void Devices_that_relabel_a_class_of_a_large_table_do_not_inherit_their_first_verdict()
    {
        var run = Ask($"run --data {RandomData.FiveClasses} --label fault --sites 2 --devices 10 --episodes 8 "
            + "--replications 1 --attackers 30% --attack targeted");

        Assert.InRange(run.Measure("malicious_kept_out"), 0.5, 1);
    }

    [Fact]
    public void A_table_that_is_learned_at_once_keeps_its_devices_in()
    {
        var run = Ask($"run --data {RandomData.LargeTable} --label fault --sites 2 --devices 8 --episodes 20");

        var used = run.ReadRows("metrics.csv").Where(row => row["metric"] == "honest_used" && row["episode"] != "");

        Assert.All(
            used.GroupBy(row => row["replication"]),
            rows => Assert.InRange(rows.Average(row => double.Parse(row["value"])), 0.8, 1));
    }

    [Fact]
    public void Honest_updates_that_are_alike_are_no_copies()
    {
        var run = Ask($"run --data {RandomData.EasyTable} --label fault --sites 1 --devices 4 --episodes 1");

        Assert.Equal(1, run.Measure("honest_used"));
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void A_larger_model_is_never_faster(int seed) =>
        Assert.True(GrowsWithModel($"{Draw(seed).Options} --designs {Draw(seed).Design}", ofDefault: ""));

    [Fact]
    public void A_default_model_that_is_not_the_small_one_would_be_noticed() =>
        Assert.False(GrowsWithModel("--sites 4 --devices 8", ofDefault: " --set learning.operations=12273152"));

    [Theory]
    [InlineData("", true)]
    [InlineData(" --parameters 5000", false)]
    public void A_load_leaves_training_unchanged(string planted, bool holds)
    {
        var idle = Ask($"run --sites 4 --devices 8 {Timed}");
        var loaded = Ask($"run --sites 4 --devices 8 --transactions 50 --replications 1{planted}");

        Assert.Equal(holds, Math.Abs((loaded.Measure("delay_train") / idle.Measure("delay_train")) - 1) < 1e-9);
    }

    [Theory]
    [InlineData($"run --sites 4 --devices 40 --attackers 25% --episodes 3 {Small}")]
    [InlineData($"compare --sites 4 --devices 40 --attackers 25% --episodes 3 {Small}")]
    [InlineData($"sweep --sites 4,5 --devices 20 --episodes 2 {Small}")]
    [InlineData("plan --sites 8 --devices 24 --deadline 5s")]
    public void No_default_command_warns_in_favour_of_another_default(string command) =>
        Assert.Empty(ListAdvisedKeys(CommandReply.AskVerbose(command, scratch.NewFolder()).Accepted.Out));

    [Fact]
    public void Such_a_warning_would_be_noticed() => Assert.Equal(
        ["aggregation.reference-memory"],
        ListAdvisedKeys("! Honest updates were lost; try\n  --set aggregation.reference-memory=1.\nReport: x"));

    /// <summary>Lists the keys of the deployment to which a warning gives a value.</summary>
    private static string[] ListAdvisedKeys(string answer) =>
    [
        .. from warning in Regex.Matches(answer, @"(?m)^! .*(\n  .*)*")
           from advice in Regex.Matches(warning.Value, @"([a-z-]+\.[a-z-]+)=|(--as-published)")
           select advice.Value.TrimEnd('='),
    ];

    /// <summary>Draws a question. The seed 0 gives one in which an update check changes the accuracy.</summary>
    private static (string Options, string Design) Draw(int seed)
    {
        if (seed == 0)
        {
            return ("--sites 4 --devices 12 --attackers 40%", "flchain");
        }

        var random = new RandomStreams((ulong)seed, 0).Stream("defaults");
        string Pick(params string[] choices) => RandomQuestion.Pick(random, choices);
        var options = $"--sites {Pick("4", "5")} --devices 20 --seed {seed} --attackers {Pick("0", "1", "30%")} "
            + $"--environment {Pick("metro-5g", "public-5g", "wide-area", "feng2022")}";
        return (options, Pick("two-layer", "flchain", "two-layer-averaged", "flchain-checked", "vanilla-plain"));
    }

    private string[] ListDisagreements(int seed, string planted)
    {
        var (options, design) = Draw(seed);
        var question = $"{options} --episodes 3 {Small}";
        var run = Ask($"run {question} --designs {design}");
        var untimed = $"--set compare.delay-replications=0{planted}";
        (string Name, CommandReply Reply, (string, string)[] Cells)[] others =
        [
            ("config.yaml", CommandReply.Ask("run", scratch.NewFolder(), run.GetPath("config.yaml")), []),
            ("compare", Ask($"compare {question} --designs blockfl,{design} {untimed}"), [("scheme", design)]),
            ("sweep", Ask($"sweep {question} --designs {design},blockfl"), [("scheme", design)]),
        ];
        return
        [
            .. from other in others
               from metric in Results
               where other.Reply.Measure(metric, other.Cells) != run.Measure(metric)
               select $"{other.Name}: {metric}",
        ];
    }

    /// <param name="ofDefault">Further options for the run without a size.</param>
    private bool GrowsWithModel(string options, string ofDefault)
    {
        string[] sizes = [" --model-size 20kB", ofDefault, " --model-size 200kB", " --model-size 2MB"];
        var delays = sizes.Select(size => Ask($"run {options} {Timed}{size}").Measure("delay")).ToArray();
        return delays.Order().SequenceEqual(delays);
    }

    private CommandReply Ask(string command) => CommandReply.Ask(command, scratch.NewFolder());
}
