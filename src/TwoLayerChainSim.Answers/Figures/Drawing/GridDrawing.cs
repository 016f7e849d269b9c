namespace TwoLayerChainSim.Answers.Figures.Drawing;

/// <summary>
/// The renderer of a figure with <see cref="Figure.Subplots"/>: line charts in a grid, under one legend or title.
/// </summary>
/// <remarks>All lengths are in typographic points (1/72 inch).</remarks>
internal static class GridDrawing
{
    /// <summary>The number of subplots in a row.</summary>
    public const int Columns = 2;

    private const double RowHeight = 158;
    private const double TitleHeight = 2.2 * FigureText.Size;
    private const double RightMargin = 14;

    public static void Draw(Figure figure, IFigureCanvas canvas)
    {
        var legend = new CurveLegend(figure.Curves, figure.WidthPoints);
        var rows = (figure.Subplots.Length + Columns - 1) / Columns;
        canvas.Begin(figure.WidthPoints, legend.Height + (rows * RowHeight));
        legend.Draw(canvas);
        if (figure.Curves.Count == 0)
        {
            canvas.Text(figure.WidthPoints / 2, 1.2 * FigureText.Size, figure.Title, TextAnchor.Middle);
        }

        var width = figure.WidthPoints / Columns;
        foreach (var (index, subplot) in figure.Subplots.Index())
        {
            var left = index % Columns * width;
            var top = legend.Height + (index / Columns * RowHeight);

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
}
