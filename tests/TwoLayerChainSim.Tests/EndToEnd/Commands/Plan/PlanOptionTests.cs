using System.Text.RegularExpressions;
using TwoLayerChainSim.Tests.Cli;
using static TwoLayerChainSim.Tests.EndToEnd.StatedOptions;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The design in the verdict of plan, and its options for tasks, the backhaul and a quick answer.</summary>
[Trait("Category", "EndToEnd")]
public class PlanOptionTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private static readonly string[] Small = ["--devices", "24", "--sites", "4"];

    [Fact]
    public void The_other_chain_is_named_in_the_verdict_and_its_runs_carry_its_name()
    {
        // FLchain sends every update to every site, which slow links cannot carry.
        var (result, answer, folder) = Plan(
        [
            .. Small, "--deadline", "8s", "--backhaul", "1Mbit/s", "--set", "scheme=flchain", "--quick",
            .. Averaged.Split(' '),
        ]);

        Assert.Equal(4, result.ExitCode);
        Assert.Matches(
            @"^FLchain misses your 8 s deadline \(likely, but not confirmed\)\. "
                + @"One likely way to meet it: two-layer averaged instead of FLchain\..* 10\d kB dense model",
            answer);
        Assert.InRange(result.Out.Split('\n').Length, 10, 30);
        var runs = ResultFolderCheck.Rows(Path.Combine(folder, "metrics.csv")).ToLookup(row => row["variation"]);
        Assert.Equal(["two-layer"], runs["scheme-two-layer"].Select(row => row["scheme"]).Distinct());
        Assert.Empty(ResultFolderCheck.Problems(folder));
    }

    [Fact]
    public void A_quick_answer_takes_few_runs_is_not_confirmed_and_repeats_from_its_config()
    {
        var (result, answer, folder) =
            Plan([.. Small, "--deadline", "10s", "--tasks", "3", "--quick", "--threads", "3", "--verbose"]);

        Assert.Equal(4, result.ExitCode);
        Assert.Matches(
            @"^Two-layer with 1 shard [^.]*\(likely, but not confirmed\).* 7 runs.* 3 tasks of 8 devices", answer);
        Assert.DoesNotContain("Inconclusive", answer, StringComparison.Ordinal);
        var again = Plan([Path.Combine(folder, "config.yaml"), "--threads", "1"]);
        Assert.Equal(
            File.ReadAllText(Path.Combine(folder, "metrics.csv")),
            File.ReadAllText(Path.Combine(again.Folder, "metrics.csv")));
    }

    [Theory]
    [InlineData("least", false)]
    [InlineData("100Gbit/s", true)]
    public void The_tcp_window_is_named_only_if_it_limits_the_advice(string backhaul, bool isNamed)
    {
        var (_, answer, _) = Plan(
            [.. Small, "--model-size", "10MB", "--deadline", "5min", "--backhaul", backhaul, "--quick", "--verbose"]);

        Assert.Contains("meets your", answer);
        Assert.Equal(isNamed, answer.Contains("TCP window"));
    }

    [Fact]
    public void The_least_backhaul_meets_the_deadline_and_the_next_slower_one_does_not()
    {
        var (_, answer, _) = Plan([.. Small, "--deadline", "2s", "--backhaul", "least", "--quick"]);

        var rates = Regex.Match(answer, @"and (\d+) Mbit/s between sites.* 100 % .* only (\d+) Mbit/s .* 0 %");
        Assert.True(rates.Success, answer);
        string AskWith(Group rate) => Plan(
            [.. Small, "--deadline", "2s", "--backhaul", $"{rate}Mbit/s", "--quick", "--set", "plan.runs=6"]).Answer;
        Assert.Contains("Two-layer with 1 shard meets", AskWith(rates.Groups[1]), StringComparison.Ordinal);
        Assert.Contains("Two-layer misses", AskWith(rates.Groups[2]), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--tasks: found '0'", "--tasks", "0")]
    [InlineData("at least 28 devices", "--tasks", "7")]
    [InlineData("at least 4000 devices", "--tasks", "1000")]
    [InlineData("allowed: least, or a rate", "--backhaul", "lowest")]
    [InlineData("keep one", "--backhaul", "least", "--set", "backbone.rate=1Gbit/s")]
    public void An_invalid_option_names_the_way_out(string message, params string[] options)
    {
        var (result, _, folder) = Plan([.. Small, "--deadline", "1s", .. options]);

        Assert.Equal(2, result.ExitCode);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(folder));
    }

    [Theory]
    [InlineData("--deadline 3s --model-size 1MB --backhaul 20Mbit/s --designs flchain")]
    [InlineData("--devices 24 --deadline 8s --backhaul 1Mbit/s --designs flchain --compromised 1")]
    [InlineData("--deadline 3s --model-size 1MB --set aggregation.check=reference")]
    [InlineData("--devices 4 --deadline 9s --designs central --outages 1")]
    public void Every_hint_can_be_added_to_its_command(string options)
    {
        var question = $"--sites 4 --quick --verbose {options}".Split(' ');

        var (result, answer, _) = Plan(question);

        Assert.Equal(4, result.ExitCode);
        Assert.All(
            Regex.Matches(answer, @"--(set|designs|voters|model-size) [^ ;)]*[^ ;).,]"),
            hint => Assert.Equal(0, Plan([.. question, .. hint.Value.Split(' '), "--dry-run"]).Result.ExitCode));
    }

    [Fact]
    public void A_late_design_without_a_chain_has_its_times_as_numbers()
    {
        var (_, answer, _) =
            Plan([.. Small, "--designs", "central", "--deadline", "0.1s", "--set", "plan.runs=12", "--verbose"]);

        Assert.Matches(@"Even the fastest episode takes 0\.\d+ s", answer);
        Assert.DoesNotContain("NaN", answer);
    }

    /// <summary>Runs the command. The answer is its output on one line.</summary>
    private (CliResult Result, string Answer, string Folder) Plan(string[] arguments)
    {
        var folder = Path.Combine(study.NewFolder(), "results");
        var result = InProcessCli.RunAsTyped(["plan", .. arguments, "--output", folder, "--progress", "off"]);
        return (result, Regex.Replace(result.Out, @"\s+", " "), folder);
    }
}
