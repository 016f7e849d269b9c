using System.Text.RegularExpressions;
using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Studies.Tables;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The command plan says how many devices fit, and what limits them.</summary>
[Trait("Category", "EndToEnd")]
public class CapacityTests(TinyStudy scratch, ITestOutputHelper output) : IClassFixture<TinyStudy>
{
    private const string Lte = "plan --sites 4 --model-size 2MB --environment public-lte";
    private const string Budget = "--model-size 5MB --incentive stackelberg --budget 0.1";
    private const string Eight = "plan --sites 8 --devices 8";
    private const string Cells = $"{StatedOptions.NarrowRadio} {StatedOptions.SpreadCells} {StatedOptions.Averaged} "
        + "--set radio.fading=ergodic";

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
        var doubled = Run($"{Lte} --deadline 80s{upgrade} --verbose");
        Assert.Equal((0, true), (doubled.ExitCode, doubled.Answer.Contains("confirm this with 95 % confidence")));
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

    [Fact]
    public void A_warning_is_about_the_remedy_in_the_table()
    {
        const string Question = "plan --sites 6 --model-size 2MB --environment public-lte --deadline 1min";

        var (brief, whole) = (Run(Question).Answer, Run($"{Question} --verbose").Answer);

        Assert.Contains("FLchain was timed without a check", whole);
        Assert.DoesNotContain("FLchain", brief);
    }

    [Fact]
    public void The_most_devices_need_not_fill_the_sites_equally()
    {
        var plan = Run("plan --sites 8 --model-size 1MB --deadline 3s --voters 4 --shards 1 --set plan.runs=300");

        var devices = int.Parse(Regex.Match(plan.Answer, @"^Up to (\d+) devices meet").Groups[1].Value);
        Assert.InRange(devices, 9, 15);
        Assert.Contains($"total-devices: {devices} ", File.ReadAllText(Path.Combine(plan.Folder, "recommended.yaml")));
        Assert.Contains("More are too close to tell.", plan.Answer);
    }

    /// <summary>In long runs, 28 devices are on time in 98 % of the episodes, and 35 in under 95 %.</summary>
    [Theory]
    [Trait("Category", "LongSearch")]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Two_unlucky_runs_do_not_halve_the_most_devices(int seed)
    {
        var plan = Run($"plan --sites 4 --deadline 3s --model-size 1MB --designs flchain --seed {seed}");

        Assert.InRange(int.Parse(Regex.Match(plan.Answer, @"^Up to (\d+) devices meet").Groups[1].Value), 24, 32);
    }

    [Fact]
    public void A_few_more_devices_are_late() => More_devices_are_late_with_any_shards(4, "1.5", seed: 1);

    /// <summary>The next step may only be too close to confirm, so it is the one after it that must be late.</summary>
    [Theory]
    [Trait("Category", "LongSearch")]
    [InlineData(4, "2.2", 1)]
    [InlineData(4, "4", 2)]
    [InlineData(8, "3", 3)]
    [InlineData(8, "2", 4)]
    public void More_devices_are_late_with_any_shards(int sites, string seconds, int seed)
    {
        var plan = Run($"plan --sites {sites} --model-size 500kB --deadline {seconds}s --seed {seed}");
        var devices = int.Parse(Regex.Match(plan.Answer, @"Up to (\d+) devices meet").Groups[1].Value);
        var steps = LeverCatalog.ListWholeNumbers(start: 1, end: 1000).Select(perSite => sites * (int)perSite)
            .Where(count => count > devices).ToArray();

        Assert.InRange(MeasureShare(devices, shards: ""), 0, 1);
        foreach (var shards in Enumerable.Range(1, sites / 4).Select(count => $" --shards {count}"))
        {
            Assert.InRange(MeasureShare(steps[0], shards), 0.95, 2);
            Assert.InRange(MeasureShare(steps[1], shards), 1, 2);
        }

        double MeasureShare(int count, string shards)
        {
            var runs = Run(
                $"run --seed 99 --replications 100 --devices {count}{shards}",
                Path.Combine(plan.Folder, "recommended.yaml"));
            var delays = ResultFolderCheck.Rows(Path.Combine(runs.Folder, "metrics.csv"))
                .Where(row => (row["metric"], row["episode"]) == ("delay", "1"))
                .Select(row => double.Parse(row["value"]));
            var share = delays.Order().ElementAt(94) / double.Parse(seconds);
            output.WriteLine($"{count} devices{shards}, deadline {seconds}: {share:0.000}");
            return share;
        }
    }

    [Theory]
    [InlineData($"--sites 4 --devices 40 --deadline 2min {Budget}", @"! The budget hires only \d of the 40 devices")]
    [InlineData($"--devices 40 --deadline 2min {Budget}", @"! The budget hires only \d of the 40 devices")]
    [InlineData($"--sites 8 --devices 40 {Budget}", @"! The budget hires only \d of the 40 devices")]
    [InlineData("--sites 4 --deadline 2s --set collection.sample=0.25", @"^A pool of at least.*! Only \d+ of the")]
    [InlineData("--sites 4 --devices 80 --tasks 2 --set collection.sample=0.5",
        @"! Only [34]\d of the 80 devices work")]
    [InlineData("--sites 4 --devices 40 --incentive stackelberg --budget enough", "^Use 1 shard(?!.* hires only)")]
    [InlineData("--sites 4 --devices 40 --deadline 1h --designs pooled", @"^[^.]* meets [^.]*\(likely(?!.*Only)")]
    [InlineData(
        "--sites 4 --devices 40 --attackers 20% --attack sybils --set collection.sample=0.5",
        @"! Only \d\d of the 40 ")]
    public void A_warning_says_how_many_devices_work(string question, string expected) =>
        Assert.Matches(expected, Run($"plan {question} --quick").Answer);

    [Fact]
    public void No_deadline_can_be_met_if_nobody_is_hired() => Assert.DoesNotContain(
        "can be met",
        Run("plan --sites 4 --devices 8 --deadline 2min --incentive stackelberg --budget 1e-6 --verbose").Answer);

    /// <summary>FLchain is in time in eight runs with twice the devices, but too closely to pass the test.</summary>
    [Fact]
    [Trait("Category", "LongSearch")]
    public void A_doubling_that_leaves_no_room_is_not_offered() => Assert.DoesNotMatch(
        "Twice as many [^!]*FLchain",
        Run("plan --sites 12 --model-size 3MB --environment public-lte --deadline 90s --verbose").Answer);

    [Fact]
    [Trait("Category", "LongSearch")]
    public void Both_doublings_are_confirmed_and_their_estimates_stay()
    {
        var (_, answer, folder) =
            Run($"plan --sites 4 --model-size 2MB --deadline 8s {Cells} --set movement.churn=0.08 --verbose");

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
    [InlineData($"{Lte} --deadline 80s --devices 80 --quick", 4, @"misses .* only [23]\d devices \(estimated\)")]
    [InlineData($"{Lte} --deadline 1s --quick", 4, @"^No number of devices was found to fit, .* only 4\.")]
    [InlineData($"{Lte} --deadline 80s --attackers 2", 2, "give a share")]
    [InlineData(Lte, 0, "^Use 1 shard")]
    [InlineData($"{Lte} --devices 80 --verbose", 0, "Bottleneck: the downlink")]
    [InlineData($"{Eight} --backhaul 1Mbit/s --verbose", 0,
        "Bottleneck: the links .* With 10 Mbit/s between sites, 1 shard")]
    [InlineData($"{Eight} --set consensus.store=5s --verbose", 0,
        "Bottleneck: the storing of blocks.* all devices vote")]
    [InlineData("plan --sites 4 --devices 1600 --deadline 1h --set plan.runs=8 --verbose", 0,
        "confidence rests on 5 runs")]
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
        const string Question = $"plan --sites 4 --devices 48 --tasks 12 --backhaul 60Mbit/s {Cells} --quick";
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
