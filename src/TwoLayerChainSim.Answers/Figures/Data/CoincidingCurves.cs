namespace TwoLayerChainSim.Answers.Figures.Data;

/// <summary>The curves of a line chart that lie on top of each other.</summary>
internal static class CoincidingCurves
{
    /// <summary>The largest gap, as a share of the value and of the chart's range: about a line's width.</summary>
    private const double MaxGap = 0.015;

    /// <summary>Returns the groups of two or more curves, each in the order of the legend.</summary>
    public static Curve[][] Find(Figure chart)
    {
        Curve[] lines = [.. chart.Curves.Where(curve => curve.HasLine && curve.Points.Count > 1)];
        if (chart.Form != FigureForm.Lines || lines is [])
        {
            return [];
        }

        double[] values = [.. lines.SelectMany(curve => curve.Points, (_, point) => point.Y)];
        var range = values.Max() - values.Min();
        bool AreClose(CurvePoint one, CurvePoint other) =>
            one.X == other.X && Math.Abs(one.Y - other.Y) <= MaxGap * Math.Min(range, Math.Abs(one.Y));
        bool Covers(Curve one, Curve other) =>
            one.Points.Count == other.Points.Count && !one.Points.Zip(other.Points, AreClose).Contains(false);
        return
        [
            .. lines.GroupBy(curve => Array.Find(lines, top => Covers(top, curve)) ?? curve)
                .Select(group => group.ToArray())
                .Where(group => group.Length > 1),
        ];
    }
}
