using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The answers on tasks that differ or follow each other.</summary>
[Trait("Category", "EndToEnd")]
public class TaskTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private const string Small = "--sites 4 --devices 16 --tasks 2";
    private const string Unequal = $"{Small} --model-size 100kB,1MB";

    [Theory]
    [InlineData("plan", "shards.csv")]
    [InlineData("run --set learning.mode=timing-only", "metrics.csv")]
    public void Equal_sizes_give_the_file_of_a_single_size(string command, string file) => Assert.Equal(
        File.ReadAllText(Path.Combine(Execute($"{command} {Small} --model-size 1MB").Folder, file)),
        File.ReadAllText(Path.Combine(Execute($"{command} {Small} --model-size 1MB,1MB").Folder, file)));

    [Fact]
    public void Plan_run_and_why_give_each_task_the_same_delay()
    {
        // Longer runs have a warm-up, which only plan leaves out.
        var (plan, folder) = Execute($"plan {Unequal} --episodes 4 --verbose");
        var times = Regex.Match(plan, @"100 kB 1 MB .*? (\S+ s) (\S+ s) \d+ use").Groups;
        var advice = Path.Combine(folder, "recommended.yaml");

        Assert.Contains($"Two-layer {times[1]} {times[2]}", Execute("run", advice).Text);
        Assert.Contains($"task 0 (100 kB) in two-layer takes {times[1]}", Ask("why", advice));
        Assert.Contains($"task 1 (1 MB) in two-layer takes {times[2]}", Ask("why", advice, "--task", "1"));
        Assert.Equal(
            ["one chain for all", "a chain per task"],
            ResultFolderCheck.Rows(Path.Combine(folder, "layouts.csv")).Select(row => row["layout"]).Distinct());
        Assert.Empty(ResultFolderCheck.Problems(folder));
    }

    [Fact]
    public void A_run_of_the_advice_comes_close_to_the_settled_delay()
    {
        var (plan, folder) = Execute($"plan {Small} --model-size 1MB --backhaul 20Mbit/s");
        var run = Execute("run", Path.Combine(folder, "recommended.yaml")).Text;

        static double Read(string text) => double.Parse(Regex.Match(text, @"takes (\S+) s").Groups[1].Value);
        Assert.InRange(Read(run) / Read(plan), 0.95, 1.05);
    }

    [Theory]
    [InlineData("1s,60s", 0, "every task meets its deadline. The runs confirm this with 95 % confidence")]
    [InlineData("60s,1s", 4, "miss 'task 1 delay p95 <= 1s'")]
    [InlineData("1s", 4, "miss 'task 1 delay p95 <= 1 s'")]
    [Trait("Category", "LongFindings")]
    public void A_deadline_must_hold_for_each_task(string deadlines, int exitCode, string words) =>
        Assert.Contains(words, Execute($"plan {Unequal} --deadline {deadlines} --verbose", exitCode: exitCode).Text);

    [Fact]
    public void Compare_gives_each_design_a_time_per_task()
    {
        var text = Execute($"compare {Unequal} --designs two-layer,blockfl --set learning.mode=timing-only").Text;

        Assert.Matches(@"Design 100 kB 1 MB ─+ Two-layer 0\.\d+ s \d\.\d+ s", text);
        Assert.DoesNotContain("Left out", text);
    }

    [Fact]
    public void Why_names_the_link_at_which_a_small_task_waited() => Assert.Matches(
        @"It waited \d+\.\d+ s for other tasks, mainly (at the (link|port) (from|of) site|on the global chain)",
        Ask($"why {Small} --model-size 100kB,5MB --backhaul 20Mbit/s --replications 1 --episodes 1".Split(' ')));

    [Theory]
    [InlineData("run --model-size 1MB,2MB", "add --tasks 2")]
    [InlineData($"plan {Unequal} --deadline 1s,2s,3s", "add --tasks 3")]
    [InlineData("run --tasks 2 --set load.task-episodes=2", "the run has concurrent tasks")]
    public void Lists_and_turns_that_do_not_fit_the_tasks_are_refused(string command, string words)
    {
        var result = InProcessCli.RunAsTyped(command.Split(' '));

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(words, result.Error);
    }

    private static string Ask(params string[] arguments) =>
        Regex.Replace(InProcessCli.RunAsTyped(arguments).Out, @"\s+", " ");

    private (string Text, string Folder) Execute(string command, string? file = null, int exitCode = 0)
    {
        var folder = study.NewFolder();
        var result = InProcessCli.RunAsTyped(
            [.. command.Split(' '), .. file is null ? [] : new[] { file }, "--progress", "off", "--output", folder]);
        Assert.Equal(exitCode, result.ExitCode);
        return (Regex.Replace(result.Out, @"\s+", " "), folder);
    }
}
