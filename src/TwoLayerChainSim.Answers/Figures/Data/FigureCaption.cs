using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Answers.Figures.Data;

/// <summary>The description of a figure, with notes on what its drawing could hide.</summary>
internal static class FigureCaption
{
    public static string Write(Figure figure)
    {
        Figure[] charts = [figure, .. figure.Subplots];
        var points = charts.SelectMany(chart => chart.Curves).SelectMany(curve => curve.Points);
        var hasDots = figure.Form is FigureForm.Lines or FigureForm.Bars
            && points.Any(point => point.GetDrawnRuns().Length > 0);
        var failed = Phrases.JoinFirst(
            from chart in charts
            from curve in chart.Curves
            from point in curve.Points
            where point.Status.HasFailed()
            select $"{NamePoint(chart, curve, point)} ({point.Status.ToWords()})");
        var excluding = Phrases.JoinFirst(
            from chart in charts
            from curve in chart.Curves
            from point in curve.Points
            where point.Status == DesignStatus.ExcludesHonest
            select NamePoint(chart, curve, point));
        var equal = charts.SelectMany(CoincidingCurves.Find).FirstOrDefault()?.Select(curve => curve.Style.Label);
        return figure.Description
            + (hasDots ? " With only two runs, dots show the runs instead." : "")
            + (equal is null ? "" : $" Curves of {Phrases.JoinFirst(equal, limit: 5)} coincide.")
            + (excluding is "" ? "" : $" Over a tenth of the honest devices are excluded in {excluding}.")
            + (failed is "" ? "" : $" Not working{(figure.Form == FigureForm.Lines ? " at a cross" : "")}: {failed}.");
    }

    private static string NamePoint(Figure chart, Curve curve, CurvePoint point) =>
        chart.X.Names.IsEmpty ? curve.Style.Label : chart.X.TextOf(point.X);
}
