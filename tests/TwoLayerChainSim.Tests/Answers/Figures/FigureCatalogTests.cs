using System.Text;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Answers.Figures.Formats;
using TwoLayerChainSim.Commands.Compare.Answer.Figures;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Tables;
using TwoLayerChainSim.Tests.Studies.Measurements;
using TwoLayerChainSim.Tests.Support;

namespace TwoLayerChainSim.Tests.Answers.Figures;

/// <summary>Figures are made from summary.csv alone.</summary>
public class FigureCatalogTests
{
    private static readonly IReadOnlyList<SummaryRow> Sample = Summary.Compute(SampleExperiment.Table);

    [Fact]
    public void Fig_5a_shows_the_accuracy_of_each_scheme_by_episode()
    {
        var figure = Assert.Single(ComparisonFigures.Accuracy.Draw(Sample));

        Assert.Equal("fig5a", figure.Id);
        Assert.Equal(["two-layer", "flchain"], figure.Curves.Select(curve => curve.Scheme));
        Assert.Equal([0, 1, 2, 3], figure.Curves[0].Points.Select(point => point.X));
        Assert.Equal(0.85, figure.Curves[0].Points[3].Y, 1e-12);
    }

    [Fact]
    public void Fig_5b_shows_the_delay_of_each_scheme_by_devices()
    {
        var figure = Assert.Single(ComparisonFigures.Delay.Draw(Sample));

        Assert.Equal("fig5b", figure.Id);
        Assert.Equal([2, 10, 50], figure.Curves[1].Points.Select(point => point.X));
        Assert.Equal(16.5, figure.Curves[1].Points[2].Y, 1e-12);
        Assert.Equal("Delay of an episode (s)", figure.Y.TitleWithUnit);
    }

    [Theory]
    [InlineData(19, false)]
    [InlineData(21, true)]
    public void The_delay_axis_is_logarithmic_when_delays_span_more_than_a_decade(double largest, bool isLogarithmic)
    {
        var figure =
            Assert.Single(
                ComparisonFigures.Delay.Draw([Row("two-layer", 1, ("", 2)), Row("flchain", largest, ("", 2))]));

        Assert.Equal(isLogarithmic, figure.Y.IsLogarithmic);
    }

    [Fact]
    public void Each_point_of_another_swept_key_has_a_figure_of_its_own()
    {
        var figures = ComparisonFigures.Delay.Draw(
            [Row("two-layer", 1, ("3", 2)), Row("two-layer", 2, ("30", 2)), Row("flchain", 3, ("30", 2))]);

        Assert.Equal(["fig5b-network.mec-nodes-3", "fig5b-network.mec-nodes-30"], figures.Select(figure => figure.Id));
        Assert.Equal("Delay by number of devices, network.mec-nodes = 30", figures[1].Title);
        Assert.Equal(2, figures[1].Curves.Count);
    }

    [Fact]
    public void The_delays_that_a_paper_states_come_before_all_delays()
    {
        var row = Row("two-layer", 1, ("", 2));
        SummaryRow[] rows =
            [
                .. new[] { "all", "stated" }.Select(
                    word => row with { Swept = [.. row.Swept, new("delays", word)], Task = "0" }),
            ];

        var figures = ComparisonFigures.DrawDelayModels(rows).ToArray();

        Assert.Equal(["fig5b", "fig5b-edge"], figures.Select(figure => figure.Id));
        Assert.Equal("Delay by number of devices, with all delays", figures[1].Title);
        Assert.NotEqual(figures[0].Words, figures[1].Words);
    }

    [Fact]
    public void A_figure_without_data_is_omitted()
    {
        Assert.Empty(SampleExperiment.DrawCurves([Row("two-layer", 1, ("", null))]));
    }

    [Fact]
    public void The_wide_table_and_the_LaTeX_source_are_written_as_in_the_golden_file()
    {
        var figure = Assert.Single(ComparisonFigures.Delay.Draw(
        [
            Row("two-layer", 1.5, ("", 2)), Row("two-layer", 2.5, ("", 10)), Row("flchain", 40, ("", 10)),
            Row("flchain", 50, ("", 50)),
        ]));

        GoldenFile.AssertEqual("figures/fig5b.csv", figure.ToTable().ToCsv());
        GoldenFile.AssertEqual("figures/fig5b.tex", figure.ToTex());
    }

    [Fact]
    public void The_LaTeX_source_reads_only_the_table_beside_it_and_only_its_columns()
    {
        foreach (var figure in SampleExperiment.DrawCurves(Sample))
        {
            var columns = Csv.Read(new MemoryStream(Encoding.UTF8.GetBytes(figure.ToTable().ToCsv()))).First();
            var reads = Regex.Matches(figure.ToTex(), @"table\[x=(\w+),y=(\w+)\]\{([^}]+)\}");

            Assert.Equal(figure.Curves.Count * 3, reads.Count);
            Assert.All(reads, read => Assert.Equal($"{figure.Id}.csv", read.Groups[3].Value));
            Assert.All(reads, read => Assert.Contains(read.Groups[1].Value, columns));
            Assert.All(reads, read => Assert.Contains(read.Groups[2].Value, columns));
        }
    }

    /// <summary>TeX fails between 8 000 and 20 000 points.</summary>
    [Theory]
    [InlineData(100, 1)]
    [InlineData(1000, 3)]
    public void Long_curves_are_thinned_for_TeX(int episodes, int every)
    {
        SummaryRow[] rows =
        [
            .. Enumerable.Range(0, episodes)
                .SelectMany(episode => new[] { "two-layer", "flchain" }.Select(scheme => new SummaryRow(
                    scheme, [], "", Metrics.Accuracy, episode, new Estimate(5, 0.5, 0.1, 0.4, 0.6), 5))),
        ];

        var tex = Assert.Single(ComparisonFigures.Accuracy.Draw(rows)).ToTex();

        var match = Regex.Match(tex, "each nth point=([0-9]+)");
        Assert.Equal(every, match.Success ? int.Parse(match.Groups[1].Value) : 1);
        Assert.True(2.0 * 3 * episodes / every <= Pgfplots.MaximumValues);
    }

    [Fact]
    public void Every_figure_of_the_sample_meets_journal_requirements()
    {
        var figures = SampleExperiment.DrawCurves(Sample);

        Assert.Equal(2, figures.Length);
        Assert.All(figures, figure => Assert.Equal(string.Empty, SvgRules.Violations(figure.ToSvg())));
    }

    private static SummaryRow Row(string scheme, double delay, (string MecNodes, int? Devices) at)
    {
        var swept = new List<SweptValue>();
        if (at.MecNodes.Length > 0)
        {
            swept.Add(new SweptValue("network.mec-nodes", at.MecNodes));
        }

        if (at.Devices is { } devices)
        {
            swept.Add(new SweptValue(ComparisonFigures.DevicesPerMec, CsvNumbers.Text(devices)));
        }

        var estimate = new Estimate(30, delay, 0.1 * delay, 0.9 * delay, 1.1 * delay);
        return new SummaryRow(scheme, swept, "", Metrics.Delay, null, estimate, 30);
    }
}
