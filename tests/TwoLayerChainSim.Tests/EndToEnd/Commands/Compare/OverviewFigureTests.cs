using System.Globalization;
using TwoLayerChainSim.Answers.Figures.Charts;
using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Tests.Answers.Figures;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Model.Schemes;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The four-panel figure of <c>compare</c> and the figures of its panels.</summary>
[Trait("Category", "EndToEnd")]
public class OverviewFigureTests(TinyStudy study) : IClassFixture<TinyStudy>
{
    private static readonly string[] FourPanels =
    [
        "environment=metro-5g", "compare.stated-delays=true", "compare.paper-episodes=5", "compare.defence=same",
        "compare.designs=[]",
        "compare.partition=dirichlet", "compare.accuracy-schemes=[two-layer, flchain, vanilla-ideal]",
        "compare.delay-schemes=[two-layer, flchain, vanilla-ideal]", "learning.parameters=1000000",
    ];

    [Fact]
    public void The_report_opens_with_four_panels_of_the_same_designs()
    {
        var folder = study.Compare("overview", [.. FourPanels.SelectMany(setting => new[] { "--set", setting })]);
        var page = File.ReadAllText(Path.Combine(folder, "report.html"));
        var svg = File.ReadAllText(Path.Combine(folder, "figures", "overview.svg"));
        var rows = ReadFigure(folder, "overview");

        Assert.Equal(
            ["a episode accuracy", "b devices_per_mec delay_s", "c time_s accuracy", "d devices_per_mec added_delay_s"],
            rows.Select(row => $"{row["panel"]} {row["x_name"]} {row["y_name"]}").Distinct());

        // Panel d subtracts the plain design, which therefore has no curve there.
        Assert.Equal(
            ["two-layer", "flchain"], rows.Where(row => row["panel"] == "d").Select(row => row["scheme"]).Distinct());
        Assert.All(rows.GroupBy(row => row["panel"]).Take(3), panel =>
            Assert.Equal(
                ["flchain", "two-layer", "vanilla-ideal"], panel.Select(row => row["scheme"]).Distinct().Order()));
        Assert.Equal(string.Empty, SvgRules.Violations(svg));
        Assert.Contains("a smaller model stands in", svg, StringComparison.Ordinal);
        Assert.Contains(">target 0.85<", svg, StringComparison.Ordinal);
        Assert.Contains("overview-title", page.Split("<figure")[1], StringComparison.Ordinal);
        Assert.Empty(ResultFolderCheck.Problems(folder));

        var delays = ReadFigure(folder, "fig5b-edge").Last();
        Assert.Equal(
            Parse(delays["flchain_delay_s"]) - Parse(delays["vanilla_ideal_delay_s"]),
            Parse(ReadFigure(folder, "added-delay").Last()["flchain_added_delay_s"]),
            tolerance: 1e-6);
    }

    [Fact]
    public void The_panel_of_the_city_has_the_points_of_a_far_slower_design()
    {
        var y = new FigureAxis("delay", "Delay", "s");
        var city = CurveChart.Create(
            "city", "City", "", new FigureAxis(CityStudy.DevicesColumn, "Devices", "1"), y,
            CurveChart.Curve("fast", 0, CurveLine.Solid, [(10, 1.0), (20, 1.5)]),
            CurveChart.Curve("slow", 1, CurveLine.Solid, [(10, 2.0), (20, 9.0)]));

        var overview = OverviewFigure.Build(
            city, city, city, city, ResolvedScenario.Default.Settings, LearningScore.Plain);

        Assert.Equal(city.Curves, overview.Subplots[3].Curves);
    }

    [Fact]
    public void Accuracy_by_time_is_drawn_at_the_sum_of_the_episode_delays()
    {
        var summary = ResultFolderCheck.Rows(Path.Combine(study.Baseline, "summary.csv"))
            .Where(row => row["scheme"] == "flchain" && row["study"] == "accuracy" && row["episode"].Length > 0)
            .ToLookup(row => row["metric"], row => Parse(row["mean"]));
        var last = ReadFigure(study.Baseline, "accuracy-by-time").Last(row => row["flchain_accuracy"].Length > 0);
        var svg = File.ReadAllText(Path.Combine(study.Baseline, "figures", "accuracy-by-time.svg"));

        Assert.Equal(summary["delay"].Sum(), Parse(last["time_s"]), tolerance: 1e-6);
        Assert.Equal(summary["accuracy"].Last(), Parse(last["flchain_accuracy"]), tolerance: 1e-9);
        Assert.DoesNotContain("stands in", svg, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_the_accuracy_panel_of_the_paper_has_IID_data_and_own_defences()
    {
        var runs = Comparison.Create(SchemeRuns.Scenario([SchemeRuns.Training, .. FourPanels])).Runs;
        var conditions = runs.Where(run => run.ReportsScores && run.Key.Scheme == "flchain")
            .Select(run => (IsWhatIf: run.Purpose.IsAside, run.Scenario.Settings))
            .Select(run => (run.IsWhatIf, run.Settings.Environment, run.Settings.World.Learning.Partition,
                run.Settings.World.Aggregation.Check));

        Assert.Equal(
            [
                (false, "metro-5g", PartitionKind.Dirichlet, QualityCheck.Reference),
                (true, "feng2022", PartitionKind.Iid, QualityCheck.None),
            ],
            conditions.Distinct());
    }

    [Fact]
    public void Zero_delay_replications_switch_the_delay_study_off()
    {
        var folder = study.Compare(
            "no-delay", "--set", "compare.delay-replications=0", "--set",
            "compare.what-if={x: {backbone.rate: 2 Gbit/s}}");

        var summary = ResultFolderCheck.Rows(Path.Combine(folder, "summary.csv"));
        Assert.Equal(["accuracy"], summary.Select(row => row["study"]).Distinct());
        Assert.True(File.Exists(Path.Combine(folder, "figures", "accuracy-by-time.svg")));
        Assert.Empty(ResultFolderCheck.Problems(folder));
    }

    [Fact]
    public void A_comparison_without_training_needs_the_delay_study()
    {
        var result = InProcessCli.RunReal(
            "compare", study.Scenario, "--dry-run", "--set", "compare.delay-replications=0",
            "--set", "learning.mode=timing-only");

        Assert.NotEqual(0, result.ExitCode);
        Assert.Contains("nothing to compare without training", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void An_explicit_IID_partition_that_the_comparison_replaces_gives_a_warning()
    {
        string[] command = ["compare", study.Scenario, "--dry-run", "--set", "compare.partition=dirichlet"];

        var silent = InProcessCli.RunReal(command);
        var warned = InProcessCli.RunReal([.. command, "--set", "learning.partition=iid"]);

        Assert.DoesNotContain("replaces iid", silent.Error, StringComparison.Ordinal);
        Assert.Contains("replaces iid", warned.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_sweep_draws_a_design_in_its_own_colour_and_rates_with_their_unit()
    {
        var folder = study.PathOf("sweep-colours");
        InProcessCli.RunReal(
            "sweep", study.Scenario, "--set", "learning.mode=timing-only", "--axis", "network.devices-per-mec=2,3",
            "--axis", "scheme=flchain,vanilla-ideal", "--axis", "backbone.rate=20 Mbit/s,1 Gbit/s", "--output", folder);
        var svg = File.ReadAllText(Path.Combine(folder, "figures", "delay-by-devices-per-mec.svg"));

        Assert.Contains(">FLchain, backhaul 1 Gbit/s<", svg, StringComparison.Ordinal);
        Assert.Contains(SchemeStyle.Get("flchain").Color, svg, StringComparison.Ordinal);
        Assert.DoesNotContain(SchemeStyle.Get("two-layer").Color, svg, StringComparison.Ordinal);
        Assert.Contains("flchain_rate_1000000000_delay_s", ReadFigure(folder, "delay-by-devices-per-mec").First().Keys);
    }

    [Fact]
    public void Stages_have_their_own_colours_and_seconds_that_add_up_to_the_delay()
    {
        var twoLayer = ReadFigure(study.Baseline, "fig5b-stages").First();
        var seconds = twoLayer.Where(cell => cell.Key.EndsWith("_time_s", StringComparison.Ordinal));
        var delay = Parse(ReadFigure(study.Baseline, "fig5b").Last()["two_layer_delay_s"]);

        Assert.Equal(delay, seconds.Sum(cell => Parse(cell.Value)), tolerance: 0.01 * delay);
        Assert.Contains("Copying to voters", File.ReadAllText($"{study.Baseline}/figures/fig5b-stages.svg"));
        Assert.Empty(StageFigures.Colors.Intersect(SchemeStyle.Colors));
    }

    [Fact]
    public void The_radio_download_of_BlockFL_has_its_own_stage_label()
    {
        var bars = ReadFigure(study.Baseline, "fig5b-stages").ToLookup(row => row["scheme"] == "blockfl-bft");

        Assert.True(Parse(bars[true].Single()["download_all_time_s"]) > 0);
        Assert.Equal(0, Parse(bars[true].Single()["delay_cross_chain_time_s"]));
        Assert.All(bars[false], bar => Assert.Equal(0, Parse(bar["download_all_time_s"])));
    }

    private static IEnumerable<IReadOnlyDictionary<string, string>> ReadFigure(string folder, string id) =>
        ResultFolderCheck.Rows(Path.Combine(folder, "figures", $"{id}.csv"));

    private static double Parse(string cell) => double.Parse(cell, CultureInfo.InvariantCulture);
}
