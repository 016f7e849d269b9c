using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Commands.Compare.Answer.Figures;

/// <summary>The figure of each design's final accuracy against the listed shares of attackers.</summary>
internal static class AttackerFigure
{
    public const string Id = "accuracy-by-attackers";

    public static FigureAxis Axis { get; } = new("attackers_percent", "Malicious devices (%)", Unit: "1");

    /// <summary>Joins the ends of the curves by episode; none without a list, or with several tasks.</summary>
    /// <param name="byShare">The accuracy by episode for each share and task.</param>
    public static Figure[] Draw(ComparisonResult results, Figure[] byShare)
    {
        if (byShare.Length < 2 || byShare.Length != results.Shares.Length)
        {
            return [];
        }

        var percentages = results.Shares
            .Select(share => share.Result.Points[0].Settings.World.Attacks.MaliciousFraction)
            .Select(fraction => (double)(100 * Rounding.ToDecimal(fraction)));
        var curves =
            from share in byShare.Zip(percentages, (figure, percent) => (figure.Curves, Percent: percent))
            from curve in share.Curves
            where curve.Points.Count > 0
            group (Curve: curve, End: curve.Points[^1] with { X = share.Percent }) by curve.Scheme into design
            select design.First().Curve with { Points = [.. design.Select(one => one.End)] };
        var figure = CurveChart.Create(
            Id, $"{results.Score.Heading} by attackers",
            $"{results.Score.Heading} after the last episode, one curve per design. {ComparisonFigures.Bands}",
            Axis, byShare[0].Y, curves);
        return [figure with { WidthMillimetres = Figure.OneColumn, HasSummaryTable = false }];
    }
}
