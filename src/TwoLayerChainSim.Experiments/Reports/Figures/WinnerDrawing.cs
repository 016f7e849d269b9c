using TwoLayerChainSim.Model;

namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>
/// Draws a map of winners: a cell has the tint and the marker of who is best there and its lead; lines part the regions. Tints
/// are of unlike lightness and markers of unlike shape, so that it can be read in grey.
/// </summary>
internal static class WinnerDrawing
{
    private const double Darkest = 0.5;
    private const double Lightest = 0.12;

    /// <summary>Room of a marker with the gap behind it.</summary>
    private const double MarkerWidth = 8;

    public static void Draw(Figure figure, IFigureCanvas canvas)
    {
        const double size = FigureText.Size;
        string[] rows = [.. figure.CurveAxis!.Names.Select((_, row) => figure.CurveAxis.TextOf(row + 1))];
        double[] columns = [.. Enumerable.Range(1, figure.X.Names.Length).Select(column => (double)column)];
        PlotStyle[] winners = [.. figure.Curves.Select(curve => curve.Style).Distinct()];
        var frame = new CellFrame(figure, columns, rows, top: 3.6 * size);
        canvas.Begin(figure.WidthPoints, frame.Height);
        canvas.Text(frame.Middle, 1.3 * size, figure.Y.TitleWithUnit, TextAnchor.Middle);
        WriteLegend(canvas, frame, winners);

        Curve? At(int column, int row) =>
            figure.Curves.FirstOrDefault(curve => curve.Place == row + 1 && curve.At(column + 1) is not null);
        for (var i = 0; i < columns.Length; i++)
        {
            for (var j = 0; j < rows.Length; j++)
            {
                var winner = At(i, j)?.Style;
                if (winner is not null)
                {
                    frame.Fill(canvas, i, j, winner.Color, Opacity(winners, winner));
                    var lead = EstimateText.Significant(At(i, j)!.At(i + 1)!.Value.Y, 2);
                    var start = frame.X(i) - ((MarkerWidth + FigureText.Width(lead)) / 2);
                    canvas.Marker(start + (MarkerWidth / 4), frame.Y(j), winner);
                    canvas.CentredText(start + MarkerWidth, frame.Y(j), lead, TextAnchor.Start);
                }

                var (right, top) = (frame.X(i) + (frame.CellWidth / 2), frame.Y(j) - (frame.CellHeight / 2));
                if (i + 1 < columns.Length && At(i + 1, j)?.Style != winner)
                {
                    Border(canvas, (right, top), (right, top + frame.CellHeight));
                }

                if (j + 1 < rows.Length && At(i, j + 1)?.Style != winner)
                {
                    Border(canvas, (right - frame.CellWidth, top), (right, top));
                }
            }
        }

        frame.DrawOutline(canvas);
        frame.WriteNames(canvas);
    }

    /// <summary>The first winner is darkest.</summary>
    private static double Opacity(PlotStyle[] winners, PlotStyle winner) =>
        Darkest - ((Darkest - Lightest) * Array.IndexOf(winners, winner) / Math.Max(1, winners.Length - 1));

    private static void Border(IFigureCanvas canvas, params (double X, double Y)[] ends) =>
        canvas.Curve(ends, SchemeStyle.Black, 1.5, "");

    /// <summary>Names in one line above the cells.</summary>
    private static void WriteLegend(IFigureCanvas canvas, CellFrame frame, PlotStyle[] winners)
    {
        const double size = FigureText.Size, gap = 14, swatch = 16;
        double Width(PlotStyle winner) => swatch + 4 + FigureText.Width(winner.Label) + gap;
        var (x, y) = (frame.Middle - ((winners.Sum(Width) - gap) / 2), 2.6 * size);
        foreach (var winner in winners)
        {
            canvas.Rectangle(x, y - (size / 2), swatch, size, winner.Color, Opacity(winners, winner));
            canvas.Marker(x + (swatch / 2), y, winner);
            canvas.CentredText(x + swatch + 4, y, winner.Label, TextAnchor.Start);
            x += Width(winner);
        }
    }
}
