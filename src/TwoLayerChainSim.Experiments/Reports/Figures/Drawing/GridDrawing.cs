namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>
/// The renderer of a figure with <see cref="Figure.Subplots"/>: line charts in a grid, with one legend.
/// </summary>
/// <remarks>All lengths are in typographic points (1/72 inch).</remarks>
internal static class GridDrawing
{
    /// <summary>The number of subplots in a row.</summary>
    public const int Columns = 2;

    private const double RowHeight = 158;
    private const double TitleHeight = 2.2 * FigureText.Size;
    private const double RightMargin = 14;
    private const double LegendRowHeight = FigureText.Size + 5;

    // A legend entry is a short sample of the curve's line, followed by its label. SampleGap separates the sample from
    // the label. EntryGap separates two entries.
    private const double SampleLength = 22;
    private const double SampleGap = 3;
    private const double EntryGap = 8;

    public static void Draw(Figure figure, IFigureCanvas canvas)
    {
        var legend = LayOutLegend(figure);
        var gridTop = legend[^1].Y + FigureText.Size;
        var rows = (figure.Subplots.Length + Columns - 1) / Columns;
        canvas.Begin(figure.WidthPoints, gridTop + (rows * RowHeight));

        foreach (var (curve, x, y) in legend)
        {
            canvas.BeginGroup(curve.Style.Label);
            canvas.Curve([(x, y), (x + SampleLength, y)], curve.Style.Color, LineDrawing.LineWidth, curve.Style.Dash);
            canvas.Marker(x + (SampleLength / 2), y, curve.Style);
            canvas.CentredText(x + SampleLength + SampleGap, y, curve.Style.Label, TextAnchor.Start);
        }

        var width = figure.WidthPoints / Columns;
        foreach (var (index, subplot) in figure.Subplots.Index())
        {
            var left = index % Columns * width;
            var top = gridTop + (index / Columns * RowHeight);

            // End the previous curve's group, so that hiding that curve keeps the title and the axes.
            canvas.BeginGroup(string.Empty);

            canvas.Text(left + 2, top + (1.4 * FigureText.Size), subplot.Title, TextAnchor.Start);

            var frame = new PlotFrame(
                (subplot.X, FigureTicks.ChooseX(subplot)),
                (subplot.Y, FigureTicks.ChooseY(subplot)),
                start: left,
                right: left + width - RightMargin,
                bottom: top + RowHeight - PlotFrame.Below)
            {
                Top = top + TitleHeight,
            };
            LineDrawing.DrawSubplot(subplot, canvas, frame);
        }
    }

    /// <summary>Places the legend entries from left to right, wrapping at the figure's edge.</summary>
    private static List<(Curve Curve, double X, double Y)> LayOutLegend(Figure figure)
    {
        const double left = 2;
        var entries = new List<(Curve, double, double)>();
        var x = left;
        var y = FigureText.Size;
        foreach (var curve in figure.Curves)
        {
            var width = SampleLength + SampleGap + FigureText.Width(curve.Style.Label);
            if (x > left && x + width > figure.WidthPoints)
            {
                x = left;
                y += LegendRowHeight;
            }

            entries.Add((curve, x, y));
            x += width + EntryGap;
        }

        return entries;
    }
}
