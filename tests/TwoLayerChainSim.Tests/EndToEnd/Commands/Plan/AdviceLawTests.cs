using System.Text.RegularExpressions;
using static TwoLayerChainSim.Tests.EndToEnd.StatedOptions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The headline of plan is its recommended.yaml, and that deployment meets every target.</summary>
[Trait("Category", "EndToEnd")]
public class AdviceLawTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const int Runs = 80;

    /// <summary>If 5 % of all runs are late, more than these are with a probability of 0.2 %.</summary>
    private const int MaxLateRuns = 10;

    private const string Cells = $"{NarrowRadio} {SpreadCells} --set radio.fading=ergodic";
    private const string SlowLinks = "--model-size 1MB --backhaul 20Mbit/s";

    [Theory]
    [InlineData($"--sites 8 --devices 16 {SlowLinks}", 7, 0, 1)]
    [InlineData($"--sites 8 --devices 16 {SlowLinks} --quick", 18, 1, 2)]
    [InlineData("--sites 8 --devices 8 --model-size 1MB --backhaul least --quick", 12, 0, 3)]
    [InlineData("--sites 4 --devices 4 --model-size 1MB --backhaul least --quick", 20, 1, 4)]
    [InlineData($"--devices 24 --model-size 1MB {Averaged} --quick", 3.2, 0, 5)]
    [InlineData("--sites 4 --model-size 2MB --quick", 6, 0, 6)]
    public void The_headline_is_the_file_and_meets_the_deadline(string question, double deadline, int outages, int seed)
    {
        var plan = Ask($"plan {question} {Cells} --deadline {deadline}s --outages {outages} --seed {seed}");

        var file = plan.GetPath("recommended.yaml");
        var down = outages > 0 ? $" --set faults=[{{kind:~mec-down,count:~{outages}}}]" : "";
        var run = Ask($"run --replications {Runs} --seed 1000{down}", file);
        var headline = string.Join(' ', plan.Result.Out.ReplaceLineEndings("\n").Split("\n\n")[0].Split('\n'));
        var yaml = File.ReadAllText(file);
        var sites = Read(yaml, @"mec-nodes: (\d+)");
        (double? Said, double? Written)[] values =
        [
            (Read(headline, @"(\d+) sites"), sites),
            (Read(headline, @"(\d+) shard"), Read(yaml, @"shards: (\d+)")),
            (Read(headline, @"(\d+) Mbit/s"), Read(yaml, @"rate: (\d+) ?Mbit/s")),
            (Read(headline, @"(\d+) devices"),
                Read(yaml, @"total-devices: (\d+)") ?? sites * Read(yaml, @"devices-per-mec: (\d+)")),
        ];
        Assert.Contains(values, value => value.Said is not null);
        Assert.All(values.Where(value => value.Said is not null), value => Assert.Equal(value.Said, value.Written));
        var delays = run.ReadRows("metrics.csv").Where(row => row["metric"] == "delay" && row["episode"] == "1")
            .Select(row => double.Parse(row["value"])).ToArray();
        Assert.Equal(Runs, delays.Length);
        Assert.InRange(delays.Count(seconds => seconds > deadline), 0, MaxLateRuns);
    }

    [Theory]
    [Trait("Category", "LongSearch")]
    [InlineData($"--devices 120 --model-size 2MB {Averaged} --quick", 11, 1, 1)]
    [InlineData($"--devices 40 --model-size 1MB {Averaged}", 8, 1, 2)]
    [InlineData("--sites 8 --model-size 1MB --quick", 20, 1, 3)]
    public void The_law_holds_for_larger_searches(string question, double deadline, int outages, int seed) =>
        The_headline_is_the_file_and_meets_the_deadline(question, deadline, outages, seed);

    [Theory]
    [InlineData("--deadline 0.2s")]
    [InlineData("--deadline 2s --outages 1")]
    public void No_file_calls_a_late_setup_the_advice(string question)
    {
        var plan = Ask($"plan --sites 4 --devices 4 {question} --quick");

        Assert.Equal(4, plan.Result.ExitCode);
        Assert.False(File.Exists(plan.GetPath("recommended.yaml")));
        Assert.DoesNotContain("advice", File.ReadAllText(plan.GetPath("closest.yaml")));
    }

    [Fact]
    public void The_least_backhaul_has_the_shards_that_need_it() => Assert.Matches(
        "^Two-layer with 3 shards and 100 Mbit/s between sites meets",
        Ask("plan --sites 12 --devices 120 --deadline 15s --model-size 2MB --backhaul least --quick").Text);

    [Fact]
    [Trait("Category", "LongSearch")]
    public void A_close_call_gets_the_fewest_sites_that_the_runs_confirm()
    {
        var plan = Ask(
            $"plan --devices 40 --deadline 3s --model-size 1MB {Cells} {Averaged} --set movement.churn=0.08");

        Assert.Equal(0, plan.Result.ExitCode);
        Assert.Matches(@"^Use .* clearly meet your 3 s deadline\. A smaller number is too close to tell", plan.Text);
    }

    /// <summary>Only the leader's outage is slow, and it is one of 20. A shorter timeout makes it harmless.</summary>
    [Fact]
    public void A_close_call_gets_the_next_option_that_the_runs_confirm()
    {
        var plan = Ask($"plan --sites 20 --devices 20 --outages 1 --deadline 3s {Cells} --designs flchain "
            + $"--set plan.vary=['consensus.view-timeout=5s,1s'] --set plan.runs=400 {StatedOptions.LeadersInTurn}");

        Assert.Equal(0, plan.Result.ExitCode);
        Assert.Matches(@"^Use .*1 ?s: the cheapest .* clearly .* A cheaper one is too close to tell", plan.Text);
        Assert.DoesNotContain("Inconclusive", plan.Text);
    }

    /// <summary>Dozens of pairs are close calls, and the best is on time in about 98 % of the runs.</summary>
    [Theory]
    [Trait("Category", "LongSearch")]
    [InlineData(1)]
    [InlineData(2)]
    public void Many_close_calls_leave_the_runs_for_a_confirmed_number_of_sites(int seed)
    {
        var plan = Ask($"plan --devices 40 --deadline 3s --model-size 1MB --seed {seed}");

        Assert.Equal(0, plan.Result.ExitCode);
        Assert.Matches(@"^Use .* clearly meet your 3 s deadline\. A smaller number is too close to tell", plan.Text);
        var rows = plan.ReadRows("plan.csv").Where(row => row["runs"] != "0");
        Assert.Distinct(rows.Select(row => (row["network.mec-nodes"], row["gmuc.shards"])));
    }

    /// <summary>Two runs of few sites can both spare the leader, and then look the fastest.</summary>
    [Fact]
    [Trait("Category", "LongSearch")]
    public void The_closest_setup_with_an_outage_does_not_rest_on_two_runs()
    {
        var plan = Ask("plan --devices 50 --deadline 0.52s --outages 1 --set plan.runs=300");

        Assert.InRange(Read(File.ReadAllText(plan.GetPath("closest.yaml")), @"mec-nodes: (\d+)")!.Value, 25, 50);
    }

    [Fact]
    public void An_advice_without_training_states_no_samples() => Assert.DoesNotContain(
        "train-samples", File.ReadAllText(Ask("plan --sites 4 --devices 60 --quick").GetPath("recommended.yaml")));

    /// <summary>Both numbers of shards are on time in about 98 % of the runs, so either takes hundreds.</summary>
    [Fact]
    [Trait("Category", "LongSearch")]
    public void Two_close_calls_still_give_an_advice()
    {
        var plan = Ask("plan --sites 8 --devices 12 --model-size 1MB --deadline 3s --voters 4");

        Assert.Equal(0, plan.Result.ExitCode);
        Assert.StartsWith("Use two-layer with ", plan.Text);
    }

    private static double? Read(string text, string pattern) =>
        Regex.Match(text, pattern) is { Success: true } match ? double.Parse(match.Groups[1].Value) : null;

    private CommandReply Ask(string command, params string[] file) =>
        CommandReply.Ask(command, scratch.NewFolder(), file);
}
