using TwoLayerChainSim.Answers.Figures.Data;

namespace TwoLayerChainSim.Tests.Answers.Figures;

/// <summary>The CSV file of a figure has names, and its pictures have labels.</summary>
public class FigureNameTests
{
    [Theory]
    [InlineData("measured", "simulated")]
    [InlineData("α", "β")]
    public void Rewording_the_labels_changes_the_picture_and_not_the_table(string first, string second)
    {
        var figure = DrawBars(CreateCurve(first), CreateCurve(second));

        var reworded = figure with
        {
            X = figure.X with { Labels = ["Hub"] },
            Curves = [figure.Curves[0].WithLabel("Testbed"), figure.Curves[1].WithLabel("Model")],
        };

        Assert.Equal(figure.ToTable().ToCsv(), reworded.ToTable().ToCsv());
        Assert.Contains(">Hub<", reworded.ToSvg(), StringComparison.Ordinal);
        Assert.Contains(">Testbed<", reworded.ToSvg(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_design_has_its_id_in_the_table_and_its_label_in_the_picture()
    {
        var figure = DrawBars(CreateCurve("a"));

        Assert.Equal("scheme,a_y,a_y_ci95_low,a_y_ci95_high,position\nvanilla-plain,7,,,1\n", figure.ToTable().ToCsv());
        Assert.Contains("Central server", figure.ToTex(), StringComparison.Ordinal);
    }

    private static Curve CreateCurve(string name) => CurveChart.Curve(name, color: 0, CurveLine.Solid, [(1.0, 7.0)]);

    private static Figure DrawBars(params Curve[] curves) => CurveChart.WithBars(CurveChart.Create(
        "bars", "Bars", "Bars.", Legend.OfSchemes.CreateAxis("scheme", ["vanilla-plain"]), new("y", "Y", "1"), curves));
}
