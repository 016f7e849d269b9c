using TwoLayerChainSim.Model;

namespace TwoLayerChainSim.Answers.Figures.Drawing;

/// <summary>
/// The renderer of a map of winners: a grid with one cell for each combination of two settings' values. Each cell shows
/// the tint and the marker of the best design, and its lead over the second best. The title names the quantity and unit
/// of the lead. Borders separate regions with different winners.
/// </summary>
/// <remarks>
/// Each curve of the figure holds the cells that one design wins in one row: its <c>Place</c> is the row, and each of
/// its points has the column as X and the lead as Y. The tints differ in lightness and the markers in shape, so that
/// the map is readable in greyscale.
/// </remarks>
internal static class WinnerDrawing
{
    private const double MaximumOpacity = 0.5;
    private const double MinimumOpacity = 0.12;

    /// <summary>The width of a marker and the gap after it, in points.</summary>
    private const double MarkerWidth = 8;

    public static void Draw(Figure figure, IFigureCanvas canvas)
    {
        const double size = FigureText.Size;

        // Both axes have their names at the positions 1, 2 and so on.
        string[] rows = [.. figure.CurveAxis!.Names.Select((_, row) => figure.CurveAxis.TextOf(row + 1))];
        double[] columns = [.. Enumerable.Range(1, figure.X.Names.Length).Select(column => (double)column)];
        PlotStyle[] winners = [.. figure.Curves.Select(curve => curve.Style).Distinct()];

        // The title and the legend stand above the cells, at heights that are multiples of the font size.
        var frame = new CellFrame(figure, columns, rows, top: 3.6 * size);
        canvas.Begin(figure.WidthPoints, frame.Height);
        canvas.Text(frame.Middle, 1.3 * size, figure.Y.TitleWithUnit, TextAnchor.Middle);
        DrawLegend(canvas, frame, winners);

        // Returns the curve of the design that wins a cell. The arguments count from 0, but positions count from 1.
        Curve? FindWinner(int column, int row) =>
            figure.Curves.FirstOrDefault(curve => curve.Place == row + 1 && curve.At(column + 1) is not null);
        for (var i = 0; i < columns.Length; i++)
        {
            for (var j = 0; j < rows.Length; j++)
            {
                var curve = FindWinner(i, j);
                var winner = curve?.Style;
                if (winner is not null)
                {
                    frame.Fill(canvas, i, j, winner.Color, GetOpacity(winners, winner));

                    // Centre the marker and the number together. The marker fills the left half of MarkerWidth, so its
                    // centre is at a quarter.
                    var lead = EstimateText.Significant(curve!.At(i + 1)!.Value.Y, digits: 2);
                    var start = frame.X(i) - ((MarkerWidth + FigureText.Width(lead)) / 2);
                    canvas.Marker(start + (MarkerWidth / 4), frame.Y(j), winner);
                    canvas.CentredText(start + MarkerWidth, frame.Y(j), lead, TextAnchor.Start);
                }

                // Draw a border where the neighbour to the right or above has another winner.
                var right = frame.X(i) + (frame.CellWidth / 2);
                var top = frame.Y(j) - (frame.CellHeight / 2);
                if (i + 1 < columns.Length && FindWinner(i + 1, j)?.Style != winner)
                {
                    DrawBorder(canvas, (right, top), (right, top + frame.CellHeight));
                }

                if (j + 1 < rows.Length && FindWinner(i, j + 1)?.Style != winner)
                {
                    DrawBorder(canvas, (right - frame.CellWidth, top), (right, top));
                }
            }
        }

        frame.DrawOutline(canvas);
        frame.DrawLabels(canvas);
    }

    /// <summary>Returns the opacity of a winner's tint, which falls evenly from the first winner to the last.</summary>
    private static double GetOpacity(PlotStyle[] winners, PlotStyle winner)
    {
        var steps = Math.Max(1, winners.Length - 1);
        return MaximumOpacity - ((MaximumOpacity - MinimumOpacity) * Array.IndexOf(winners, winner) / steps);
    }

    /// <summary>Draws a border between two cells.</summary>
    private static void DrawBorder(IFigureCanvas canvas, params (double X, double Y)[] ends) =>
        canvas.Curve(ends, SchemeStyle.Black, strokeWidth: 1.5, dash: "");

    /// <summary>Draws the legend in one centred line above the cells.</summary>
    private static void DrawLegend(IFigureCanvas canvas, CellFrame frame, PlotStyle[] winners)
    {
        // An entry is a tinted rectangle (the swatch), a small gap, the label, and the gap to the next entry.
        const double size = FigureText.Size, gap = 14, swatch = 16, labelGap = 4;
        double MeasureEntry(PlotStyle winner) => swatch + labelGap + FigureText.Width(winner.Label) + gap;
        var x = frame.Middle - ((winners.Sum(MeasureEntry) - gap) / 2);
        var y = 2.6 * size;
        foreach (var winner in winners)
        {
            canvas.Rectangle(x, y - (size / 2), swatch, size, winner.Color, GetOpacity(winners, winner));
            canvas.Marker(x + (swatch / 2), y, winner);
            canvas.CentredText(x + swatch + labelGap, y, winner.Label, TextAnchor.Start);
            x += MeasureEntry(winner);
        }
    }
}
