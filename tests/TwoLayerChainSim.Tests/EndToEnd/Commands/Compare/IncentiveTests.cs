using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>Incentives from the command line to the folder.</summary>
[Trait("Category", "EndToEnd")]
public class IncentiveTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private static readonly string[] Both =
    [
        "--incentive", "none,stackelberg", "--set", "compare.accuracy-schemes=[two-layer, flchain]",
        "--set", "consensus.processing=0.01 t",

        // With less training, some options of the tiny study only guess, and cannot be recommended.
        "--set", "learning.learning-rate=0.3", "--episodes", "5",
    ];

    [Fact]
    public void Several_incentives_are_compared_in_one_figure_that_matches_the_golden_file()
    {
        var folder = study.Compare("incentives", Both);

        Assert.Empty(ResultFolderCheck.Problems(folder));
        Assert.Equal(
            "cheating earnings pareto reputation".Split(' ').SelectMany(ResultFolderCheck.FilesOf),
            Directory.GetFiles(Path.Combine(folder, "figures")).Select(Path.GetFileName).Order(StringComparer.Ordinal));
        GoldenFile.AssertEqual("figures/pareto.csv", File.ReadAllText(Path.Combine(folder, "figures", "pareto.csv")));
        GoldenFile.AssertEqual("figures/pareto.tex", File.ReadAllText(Path.Combine(folder, "figures", "pareto.tex")));
        var report = File.ReadAllText(Path.Combine(folder, "report.html"));
        Assert.Contains("Stackelberg against no incentive in two-layer: delay", report, StringComparison.Ordinal);
        Assert.Contains("With a plain deadline, which pays nothing", report, StringComparison.Ordinal);
        var rows = ResultFolderCheck.Rows(Path.Combine(folder, "metrics.csv"));
        Assert.Contains(
            rows, row => row["incentive"] == "stackelberg" && row["metric"] == "payment" && row["value"] != "0");
        Assert.All(
            rows.Where(row => row["incentive"] is "none" or "deadline" && row["metric"] == "payment"),
            row => Assert.Equal("0", row["value"]));
    }

    [Fact]
    [Trait("Category", "LongFindings")]
    public void The_stored_configuration_gives_the_same_bytes_on_any_number_of_threads()
    {
        var first = study.Compare("incentives-1", [.. Both, "--threads", "1"]);
        foreach (var threads in (string[])["2", "8"])
        {
            var again = study.Done(
                "compare", Path.Combine(first, "config.yaml"), $"incentives-{threads}", "--threads", threads);
            Assert.Equal(ResultFolderCheck.Hashes(first), ResultFolderCheck.Hashes(again));
        }
    }

    [Fact]
    public void A_single_incentive_keeps_the_usual_figures_and_names_the_command_with_a_baseline()
    {
        var folder = study.Compare("incentive", "--incentive", "stackelberg");

        Assert.Equal(
            [
                "accuracy-by-time.csv", "added-delay.csv", "delay-by-devices.csv", "earnings.csv", "fig5a.csv",
                "fig5b-stages.csv", "fig5b.csv", "pareto.csv", "reputation.csv", "stages.csv",
            ],
            Directory.GetFiles(Path.Combine(folder, "figures"), "*.csv").Select(Path.GetFileName)
                .Order(StringComparer.Ordinal));
        Assert.Contains(
            "Run compare with --incentive none,stackelberg to see",
            File.ReadAllText(Path.Combine(folder, "report.html")),
            StringComparison.Ordinal);
    }

    [Fact]
    public void Run_shows_what_was_paid_in_each_episode()
    {
        var result = InProcessCli.RunReal(
        [
            "run", study.Scenario, "--set", "incentive=stackelberg", "--format", "csv", "--progress", "off", "--output",
            study.NewFolder(),
        ]);

        Assert.Equal(0, result.ExitCode);
        var columns = result.Out.Split('\n')[0].Split(',');
        var payment = Array.IndexOf(columns, "payment_token");
        Assert.True(double.Parse(
            result.Out.Split('\n')[1].Split(',')[payment], System.Globalization.CultureInfo.InvariantCulture) > 0);
        Assert.All(
            (string[])["devices_abstaining", "devices_late", "training_frequency_GHz", "energy_J"],
            column => Assert.Contains(column, columns));
    }

    [Fact]
    public void Run_says_which_speed_classes_are_used_if_it_does_not_wait_for_all()
    {
        var result = InProcessCli.RunAsTyped(
        [
            "run", study.Scenario, "--scheme", "vanilla-ideal", "--set", "collection.share=0.33", "--set",
            "devices.cycles-per-operation=100000", "--output", study.NewFolder(),
        ]);

        Assert.Contains(
            "An episode uses 0 % of the slowest third of the devices, 0 % of the middle and 100 % of the fastest.",
            System.Text.RegularExpressions.Regex.Replace(result.Out, @"\s+", " "),
            StringComparison.Ordinal);
    }

    [Fact]
    public void Run_says_why_a_device_abstains()
    {
        var result = InProcessCli.RunReal(
        [
            "run", study.Scenario, "--set", "incentive=stackelberg", "--set", "stackelberg.pace=2.5 GHz", "--progress",
            "off",
            "--output", study.NewFolder(),
        ]);

        var words = result.Out.ReplaceLineEndings(" ");
        Assert.Matches(
            @"Replication 0, episode 1: [1-9][0-9]* abstain, 0 renegotiated; device [0-9]+: the rule has no prices",
            words);
    }

    [Theory]
    [InlineData("gold", "compare.incentives", "found 'gold'; allowed")]
    [InlineData("none,gold", "compare.incentives", "found 'gold'; allowed")]
    public void An_unknown_incentive_is_refused_with_the_known_ones(string words, string key, string problem)
    {
        var result =
            InProcessCli.RunReal("compare", study.Scenario, "--incentive", words, "--output", study.NewFolder());

        Assert.Equal(2, result.ExitCode);
        Assert.Contains($"--incentive: {key}: ", result.Error, StringComparison.Ordinal);
        Assert.Contains(problem, result.Error, StringComparison.Ordinal);
        Assert.Contains("stackelberg", result.Error, StringComparison.Ordinal);
    }
}
