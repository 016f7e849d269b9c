using System.Text.RegularExpressions;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The command plan says how many devices fit, and what limits them.</summary>
[Trait("Category", "EndToEnd")]
public class CapacityTests(TinyStudy scratch) : IClassFixture<TinyStudy>
{
    private const string Lte = "plan --sites 4 --model-size 2MB --environment public-lte";
    private const string Eight = "plan --sites 8 --devices 8";

    [Fact]
    [Trait("Category", "LongSearch")]
    public void The_most_devices_and_their_doubling_hold_in_other_runs()
    {
        var (exitCode, answer, folder) = Run($"{Lte} --deadline 80s");

        Assert.Equal(0, exitCode);
        Assert.Empty(ResultFolderCheck.Problems(folder));
        var devices = int.Parse(Regex.Match(answer, @"^Up to (\d+) devices meet").Groups[1].Value);
        Assert.Contains($"4 sites × {devices / 4} devices", answer);
        Assert.Contains("deadline 80 s", File.ReadAllText(Path.Combine(folder, "figures", "capacity.svg")));
        var change = ResultFolderCheck.Rows(Path.Combine(folder, "changes.csv"))
            .First(row => row["status"] == "confirmed");
        var upgrade = $" --devices {devices * 2} --set {change["settings"].Replace(" ", "")}";
        Assert.Contains("(95 % confidence)", Run($"{Lte} --deadline 80s{upgrade}") is (0, var text, _) ? text : "");
        Assert.InRange(CountLate(""), 0, 5);
        Assert.InRange(CountLate($" --devices {devices * 3 / 2}"), 6, 100);
        Assert.InRange(CountLate(upgrade), 0, 5);

        int CountLate(string options)
        {
            var runs = Run($"run --seed 7 --replications 100{options}", Path.Combine(folder, "recommended.yaml"));
            return ResultFolderCheck.Rows(Path.Combine(runs.Folder, "metrics.csv")).Count(row =>
                (row["metric"], row["episode"]) == ("delay", "1") && CsvNumbers.TryParse(row["value"]) > 80);
        }
    }

    /// <summary>FLchain is in time in eight runs with twice the devices, but too closely to pass the test.</summary>
    [Fact]
    [Trait("Category", "LongSearch")]
    public void A_doubling_that_leaves_no_room_is_not_offered() => Assert.DoesNotMatch(
        "Twice as many [^!]*FLchain",
        Run("plan --sites 12 --model-size 3MB --environment public-lte --deadline 90s").Answer);

    [Fact]
    [Trait("Category", "LongSearch")]
    public void Both_doublings_are_confirmed_and_their_estimates_stay()
    {
        var (_, answer, folder) = Run("plan --sites 4 --model-size 2MB --deadline 8s");

        var levers = ResultFolderCheck.Rows(Path.Combine(folder, "changes.csv"))
            .ToLookup(row => row["status"], row => row["lever"]);
        Assert.Matches("Twice as many fit with [^!]*, or with FLchain instead", answer);
        Assert.Equal(["downlink-spectrum", "other-chain"], levers["confirmed"]);
        Assert.Equal(["downlink-spectrum", "edge-averaging"], levers["estimated"]);
        Assert.DoesNotContain("other-chain", levers["insufficient"]);
        Assert.Empty(ResultFolderCheck.Problems(folder));
    }

    [Fact]
    public void The_stored_question_gives_the_same_files_with_other_threads()
    {
        var first = Run($"{Lte} --deadline 80s --quick --threads 1").Folder;

        var again = Run("plan --threads 3", Path.Combine(first, "config.yaml")).Folder;

        Assert.Equal(ResultFolderCheck.Hashes(first), ResultFolderCheck.Hashes(again));
    }

    [Theory]
    [InlineData($"{Lte} --deadline 80s --devices 80 --quick", 4, @"misses .* About [23]\d devices would fit")]
    [InlineData($"{Lte} --deadline 1s --quick", 4, @"^No capacity was found, .* devices \(4\)")]
    [InlineData($"{Lte} --deadline 80s --attackers 2", 2, "give a share")]
    [InlineData(Lte, 2, "or a deadline for which it finds the most")]
    [InlineData($"{Lte} --devices 80", 0, "Bottleneck: the downlink")]
    [InlineData($"{Eight} --backhaul 1Mbit/s", 0, "Bottleneck: the links .* With 10 Mbit/s between sites, 1 shard")]
    [InlineData($"{Eight} --set consensus.store=5s --verbose", 0,
        "Bottleneck: the storing of blocks.* all devices vote")]
    [InlineData("plan --sites 4 --devices 1600 --deadline 1h --set plan.runs=8", 0, "confidence rests on 5 runs")]
    public void The_answer_names_the_limit(string command, int exitCode, string expected)
    {
        var result = Run(command);

        Assert.Matches(expected, result.Answer);
        Assert.Equal(exitCode, result.ExitCode);
    }

    [Fact]
    [Trait("Category", "LongSearch")]
    public void The_throughput_of_concurrent_tasks_is_that_of_a_long_run()
    {
        const string Question = "plan --sites 4 --devices 48 --tasks 12 --backhaul 60Mbit/s --quick";
        double Measure(string options) => CsvNumbers.TryParse(ResultFolderCheck.Rows(
            Path.Combine(Run(Question + options).Folder, "shards.csv"))[0]["episodes_per_hour"])!.Value;

        var lasting = Measure(" --episodes 40");

        Assert.InRange(Measure("") / lasting, 0.97, 1.03);
        Assert.InRange(Measure(" --episodes 1") / lasting, 0, 0.9);
    }

    private (int ExitCode, string Answer, string Folder) Run(string command, params string[] file)
    {
        var folder = scratch.NewFolder();
        var result = InProcessCli.RunAsTyped([.. command.Split(' '), .. file, "--output", folder]);
        return (result.ExitCode, Regex.Replace(result.Out + result.Error, @"\s+", " "), folder);
    }
}
