namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>The placement of the label of a horizontal target line.</summary>
internal static class TargetLabel
{
    /// <summary>
    /// Returns whether the label belongs at the right end of the line, because the curves leave more room there.
    /// </summary>
    public static bool IsAtRight(Figure figure, double target)
    {
        // All positions and distances are shares of the plot's width and height.
        var x = (figure.X, FigureTicks.ChooseX(figure));
        var y = (figure.Y, FigureTicks.ChooseY(figure));
        var height = PlotFrame.Normalize(target, y);
        var points = figure.Curves.SelectMany(curve => curve.Points)
            .Select(point => (X: PlotFrame.Normalize(point.X, x), Y: PlotFrame.Normalize(point.Y, y)))
            .ToArray();

        // The label's centre is about this share of the width away from the end of the line.
        const double inset = 0.1;
        return MeasureRoom(1 - inset) > MeasureRoom(inset);

        double MeasureRoom(double labelX) => points.Min(point => double.Hypot(point.X - labelX, point.Y - height));
    }
}
