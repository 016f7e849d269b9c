using System.Xml.Linq;
using TwoLayerChainSim.Answers.Figures.Data;
using TwoLayerChainSim.Answers.Figures.Drawing;
using TwoLayerChainSim.Answers.Figures.Formats;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Tests.Answers.Figures;

/// <summary>
/// The conventions that all figures share: colours, targets, units, shades and the display of few runs.
/// </summary>
public class FigureConventionTests
{
    [Fact]
    public void Two_runs_are_drawn_as_dots_in_place_of_a_band()
    {
        var point = new CurvePoint(1, Estimate.OfMean([0.62, 0.78]), Censored: 0);
        var figure = CreateFigure(point, point with { X = 2 });
        var ticks = FigureTicks.ChooseY(figure);

        Assert.Equal([0.62, 0.78], point.GetDrawnRuns().Select(run => Math.Round(run, 9)));
        Assert.Equal((0.55, 0.8), (ticks.Low, ticks.High));
        Assert.DoesNotContain("fill-opacity", figure.ToSvg(), StringComparison.Ordinal);
        Assert.Contains("dots show the runs", figure.ToSvg(), StringComparison.Ordinal);
        Assert.DoesNotContain("fill between", figure.ToTex(), StringComparison.Ordinal);
        Assert.Equal(4, figure.ToTex().Split('\n').Count(line => line.Contains("circle[", StringComparison.Ordinal)));
    }

    [Fact]
    public void The_axis_includes_a_target_beyond_the_data()
    {
        var figure = LineDrawingTests.SmallFigure() with { Targets = [2] };

        Assert.Equal(2, FigureTicks.ChooseY(figure).High);
        Assert.Contains(">target 2<", figure.ToSvg(), StringComparison.Ordinal);
        Assert.Contains("{target 2}", figure.ToTex(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Rates_on_the_x_axis_have_a_unit_prefix(bool isLogarithmic)
    {
        var figure = CreateFigure(CreatePoint(2e7, 1), CreatePoint(1e9, 2)) with
        {
            X = new FigureAxis("rate", "Rate", "bit/s", isLogarithmic),
            WidthMillimetres = Figure.TwoColumns,
        };

        Assert.Equal("1 Gbit/s", figure.X.TextOf(1e9));
        Assert.Contains("00 Mbit/s</text>", figure.ToSvg(), StringComparison.Ordinal);
        Assert.Contains("00 Mbit/s}", figure.ToTex(), StringComparison.Ordinal);
        Assert.Equal(string.Empty, SvgRules.Violations(figure.ToSvg()));
    }

    [Fact]
    public void Bars_take_the_colours_of_their_designs_in_every_format()
    {
        var figure = CurveChart.WithBars(CreateFigure(CreatePoint(1, 3), CreatePoint(2, 4))) with
        {
            X = new FigureAxis("scheme", "Scheme", "1") { Names = ["FLchain", "BlockFL"] },
            BarColors = [PlotStyle.Vermillion, PlotStyle.Green],
        };

        Assert.DoesNotContain(PlotStyle.Blue, figure.ToSvg(), StringComparison.Ordinal);
        Assert.All(figure.BarColors, color =>
        {
            Assert.Contains(color, figure.ToSvg(), StringComparison.Ordinal);
            Assert.Contains($"fill={Pgfplots.WriteColor(color)}", figure.ToTex(), StringComparison.Ordinal);
        });
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public void The_worst_cell_of_a_heat_map_is_the_darkest(bool isMoreBetter, int worstCell)
    {
        var figure = CreateFigure(CreatePoint(1, 0), CreatePoint(2, 1)) with
        {
            Form = FigureForm.Cells,
            CurveAxis = new FigureAxis("row", "Row", "1"),
            Y = new FigureAxis("share", "Share", "1") { IsBetterMore = isMoreBetter },
        };
        var darkest = HeatMapDrawing.GetCellColors(1).Shade;
        var lightest = HeatMapDrawing.GetCellColors(0).Shade;
        var shades = XDocument.Parse(figure.ToSvg()).Descendants().Attributes("fill").Select(fill => fill.Value)
            .Where(color => color == darkest || color == lightest);

        Assert.Equal(worstCell, shades.ToList().IndexOf(darkest));
    }

    [Theory]
    [InlineData(-1.5, 270, -2, 500, new[] { -1.0, 0, 1, 10, 100 })]
    [InlineData(0.3, 100, 0, 100, new[] { 0.0, 1, 10, 100 })]
    [InlineData(-30, -0.2, -50, 0, new[] { -10.0, -1, 0 })]
    public void A_symmetric_logarithmic_axis_covers_zero_and_both_signs(
        double low, double high, double axisLow, double axisHigh, double[] labelled)
    {
        var ticks = Ticks.SymmetricLogarithmic(low, high, linearLimit: 1);

        Assert.Equal((axisLow, axisHigh), (ticks.Low, ticks.High));
        Assert.Equal(labelled, ticks.Major);
    }

    private static Figure CreateFigure(params CurvePoint[] points) =>
        LineDrawingTests.SmallFigure() with { Curves = [new Curve("two-layer", points)] };

    private static CurvePoint CreatePoint(double x, double y) => new(x, Estimate.OfMean([y]), Censored: 0);
}
