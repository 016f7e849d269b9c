using TwoLayerChainSim.Tests.Cli;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The answer that commands print without --verbose.</summary>
[Trait("Category", "EndToEnd")]
public class ShortAnswerTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    [Theory]
    [InlineData("^All blockchains are too close to rank in accuracy", "compare")]
    [InlineData(
        @"^a and b reach the same accuracy\. a and b are equally fast to within 1 %", "compare",
        "--variant", "a:", "--variant", "b:")]
    [InlineData("^In two-layer, poisoning", "compare", "--incentive", "none,stackelberg")]
    [InlineData(@"^Two-layer reaches an accuracy of 0\.\d\d after \d+ episodes?\.", "run")]
    [InlineData("^An episode .* with 12 devices instead of 8", "sweep", "--axis", "network.devices-per-mec=2,3")]
    [InlineData(
        @"^FLchain and the central server hold up to \d+ % malicious devices", "stress",
        "--set", "stress.trials=3", "--set", "stress.replications=1")]
    [InlineData(
        "^Use ", "plan", "--set", "plan.vary=['network.devices-per-mec=2,3']",
        "--set", "plan.targets=['delay p50 <= 100 s']")]
    public void The_verdict_comes_first_and_the_answer_fits_one_screen(
        string verdict, string command, params string[] options)
    {
        var folder = study.PathOf($"short-{command}-{options.Length}");

        var result = InProcessCli.RunAsTyped([command, study.Scenario, "--output", folder, .. options]);

        AssertFitsOneScreen(verdict, result);
        Assert.Matches(@"\nReport: .*report\.html\n$", result.Out);
        Assert.Equal(folder, result.Error.TrimEnd().Split('\n')[^1]);
    }

    [Theory]
    [InlineData(@"^Episode 2 of two-layer took [\d.]+ s", "why", "faults-example", "--episode", "2")]
    [InlineData("^Episode 1 of two-layer", "why", "faults-example", "--episode", "1", "--beside", "flchain")]
    [InlineData("^No protocol failed in 100 scenarios", "campaign", "--scenarios", "100")]
    public void A_command_without_a_report_has_the_same_shape(string verdict, params string[] arguments) =>
        AssertFitsOneScreen(verdict, InProcessCli.RunAsTyped(arguments));

    [Fact]
    public void Reproduce_begins_with_the_number_of_confirmed_claims()
    {
        var folder = study.PathOf("short-reproduce");

        var result = InProcessCli.RunAsTyped("reproduce", "wang2022/fig5", "--quick", "--output", folder);

        AssertFitsOneScreen(@"^\d+ of \d+ checks confirm", result);
    }

    [Fact]
    public void The_table_of_a_long_plan_contains_the_chosen_candidate()
    {
        // Only the last and most expensive of the candidates is fast enough.
        var rates = Enumerable.Range(1, 7).Select(rate => $"{rate}kbit/s").Append("1Gbit/s");

        var result = InProcessCli.RunAsTyped(
            "plan", study.Scenario, "--output", study.PathOf("short-long-plan"),
            "--set", "learning.mode=timing-only",
            "--set", $"plan.vary=['backbone.rate={string.Join(',', rates)}']",
            "--set", "plan.targets=['delay p50 <= 10 s']");

        AssertFitsOneScreen("^Use ", result);
        Assert.Contains("Candidates 4 to 8 of 8", result.Out, StringComparison.Ordinal);
        Assert.Matches(@"\d.* <- use ", result.Out);
    }

    [Theory]
    [InlineData("[]", false)]
    [InlineData("[{kind: crash, on: mec-nodes, nodes: [1]}]", true)]
    public void The_three_nodes_of_the_main_job_cause_a_warning_only_with_faults(string faults, bool warns)
    {
        var result = InProcessCli.RunAsTyped("compare", "feng2022", "--dry-run", "--set", $"faults={faults}");

        Assert.Equal(0, result.ExitCode);
        Assert.Equal(warns, result.Error.Contains("warning", StringComparison.Ordinal));
        Assert.Equal(warns, result.Error.Contains("f = 0", StringComparison.Ordinal));
    }

    private static void AssertFitsOneScreen(string verdict, CliResult result)
    {
        var lines = result.Out.TrimEnd().Split('\n');
        Assert.Matches(verdict, lines[0]);
        Assert.InRange(lines.Length, 5, 28);
        Assert.All(
            lines.Where(line => line.Split(':')[0] is not ("Report" or "Try it")),
            line => Assert.InRange(line.Length, 0, 80));
        Assert.Contains(lines, line => line.StartsWith("Simulated: ", StringComparison.Ordinal));
    }
}
