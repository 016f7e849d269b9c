using System.Globalization;
using TwoLayerChainSim.Tests.Answers.Figures;
using TwoLayerChainSim.Tests.Cli;
using TwoLayerChainSim.Tests.Studies.Measurements;

namespace TwoLayerChainSim.Tests.EndToEnd;

/// <summary>The figures of the metrics that <c>--metric</c> names.</summary>
[Trait("Category", "EndToEnd")]
public class AskedFigureTests : ResultScratch
{
    private const string Small = "--sites 2 --episodes 2 --replications 2 --environment feng2022 ";
    private const string Compare = $"compare {Small}--designs two-layer,flchain ";
    private const string Timed = " --set learning.mode=timing-only";

    private string Folder => Path.Combine(Scratch, "out");

    [Theory]
    [InlineData(Compare + "--devices 4 --metric energy,disk" + Timed, "energy-total-by-design", "storage-by-design")]
    [InlineData(Compare + "--devices 4,8 --metric traffic,delay" + Timed, "bytes-total-by-devices", "delay-by-devices")]
    [InlineData(
        Compare + "--devices 4,8 --attackers 0,50% --metric traffic,loss", "bytes-total-by-attackers",
        "bytes-total-by-devices", "loss-by-attackers")]
    [InlineData(
        $"run {Small}--devices 4 --metric energy,setup_delay" + Timed, "energy-total-by-episode",
        "setup-delay-by-design")]
    public void Each_metric_has_a_figure_on_the_page(string command, params string[] figures)
    {
        Run(command);

        var files = Directory.GetFiles(Path.Combine(Folder, "figures"), "metric-*.svg").Order().ToArray();
        var page = File.ReadAllText(Path.Combine(Folder, "report.html"));
        Assert.Equal(figures.Select(name => $"metric-{name}.svg"), files.Select(Path.GetFileName));
        Assert.All(figures, name => Assert.Contains($"metric-{name}-title", page));
        Assert.All(files, file => Assert.Equal(string.Empty, SvgRules.Violations(File.ReadAllText(file))));
    }

    [Fact]
    public void The_bars_open_the_page_and_are_the_means_of_the_trained_runs()
    {
        Run(Compare + "--devices 4 --metric traffic");

        var means = ResultFolderCheck.Rows(Path.Combine(Folder, "summary.csv"))
            .Where(row => row["metric"] == "bytes_total" && row["study"] == "accuracy" && row["episode"].Length > 0)
            .GroupBy(row => row["scheme"], (_, rows) => rows.Average(row => Parse(row["mean"])));
        var bars = ResultFolderCheck.Rows(Path.Combine(Folder, "figures", "metric-bytes-total-by-design.csv"));
        Assert.All(
            means.Order().Zip(bars.Select(bar => Parse(bar["mean_bytes_total_MB"])).Order()),
            pair => Assert.Equal(pair.First / 1e6, pair.Second, precision: 9));
        Assert.Equal(means.Count(), bars.Count);
        var page = File.ReadAllText(Path.Combine(Folder, "report.html"));
        Assert.Contains("metric-bytes-total-by-design-title", page.Split("<figure")[1]);
        Assert.Empty(ResultFolderCheck.Problems(Folder));
    }

    [Fact]
    public void A_grid_draws_each_metric_as_a_sweep_does()
    {
        Run(Compare + "--devices 4,8 --backhaul 10Mbit/s,1Gbit/s --metric energy,disk" + Timed);

        string[] names = ["energy-total-by-*.svg", "storage-by-*.svg"];
        Assert.All(names, name => Assert.Single(Directory.GetFiles(Path.Combine(Folder, "figures"), name)));
    }

    private static double Parse(string cell) => double.Parse(cell, CultureInfo.InvariantCulture);

    private void Run(string command)
    {
        var result = InProcessCli.RunAsTyped([.. command.Split(' '), "--output", Folder]);
        Assert.True(result.ExitCode == 0, result.Error);
    }
}
