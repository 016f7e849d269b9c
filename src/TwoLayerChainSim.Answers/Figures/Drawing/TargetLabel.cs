namespace TwoLayerChainSim.Answers.Figures.Drawing;

/// <summary>The placement of the label of a horizontal target line.</summary>
internal static class TargetLabel
{
    /// <summary>Returns the free room for labels to the right of named bars, as a share of the bars' width.</summary>
    public static double GetMargin(Figure figure) =>
        figure is { Form: FigureForm.Bars, Targets.IsEmpty: false, X.Names.IsEmpty: false } ? 0.12 : 0;

    /// <summary>
    /// Returns whether the label belongs at the right end of the line, because the curves leave more room there.
    /// </summary>
    public static bool IsAtRight(Figure figure, double target)
    {
        if (GetMargin(figure) > 0)
        {
            return true;
        }

        if (figure.Form == FigureForm.Stacks)
        {
            // Each curve is one layer of all bars. The label goes to the right if the last bar is shorter than the
            // first.
            return figure.Curves.Sum(curve => curve.Points[^1].Y) < figure.Curves.Sum(curve => curve.Points[0].Y);
        }

        // All positions and distances are shares of the plot's width and height.
        var xScale = (figure.X, FigureTicks.ChooseX(figure));
        var yScale = (figure.Y, FigureTicks.ChooseY(figure));
        var labelY = PlotFrame.Normalize(target, yScale);
        var points = figure.Curves.SelectMany(curve => curve.Points)
            .Select(point => (X: PlotFrame.Normalize(point.X, xScale), Y: PlotFrame.Normalize(point.Y, yScale)))
            .ToArray();

        // The label's centre is about this share of the width away from the end of the line.
        const double inset = 0.1;
        return DistanceToNearestPoint(1 - inset) > DistanceToNearestPoint(inset);

        double DistanceToNearestPoint(double labelX) =>
            points.Min(point => double.Hypot(point.X - labelX, point.Y - labelY));
    }
}
