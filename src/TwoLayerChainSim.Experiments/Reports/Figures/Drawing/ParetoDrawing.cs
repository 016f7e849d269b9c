namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>The renderer of Pareto figures: scatter plots side by side above one legend.</summary>
/// <remarks>
/// Each curve of the figure is one design, drawn as a marker. All panels share the first objective as their x axis. A
/// ring marks a design that no other one dominates in that panel. Lengths are points.
/// </remarks>
internal static class ParetoDrawing
{
    private const double PanelHeight = 140;
    private const double RingRadius = 5;
    private const double LegendRow = FigureText.Size + 5;

    public static void Draw(Figure figure, IFigureCanvas canvas)
    {
        var objectives = figure.GetObjectives();
        var xQuantity = objectives[0];
        var yQuantities = objectives[1..];
        var legend = LayOutLegend(figure);
        var bottom = (0.75 * FigureText.Size) + PanelHeight;
        var legendTop = bottom + (4.4 * FigureText.Size);
        canvas.Begin(figure.WidthPoints, legendTop + ((legend.Max(entry => entry.Row) + 0.5) * LegendRow));

        // Draw the panels. The first design is drawn last, on top of the others.
        var width = figure.WidthPoints / yQuantities.Length;
        foreach (var (i, yQuantity) in yQuantities.Index())
        {
            var frame = new PlotFrame(
                FitAxis(figure, xQuantity), FitAxis(figure, yQuantity), start: i * width, right: ((i + 1) * width) - 8,
                bottom);
            frame.Draw(canvas);
            foreach (var point in figure.Curves.Reverse())
            {
                DrawPoint(canvas, frame, figure, point, [xQuantity, yQuantity]);
            }
        }

        // Draw the legend.
        foreach (var (point, text, x, row) in legend)
        {
            var y = legendTop + (row * LegendRow);
            if (point is null)
            {
                canvas.Circle(x, y, RingRadius, SchemeStyle.Black, fill: null);
            }
            else
            {
                canvas.Marker(x, y, point.Style);
            }

            canvas.CentredText(x + 9, y, text, TextAnchor.Start);
        }
    }

    /// <summary>Returns the axis of a quantity, with ticks that enclose all means and intervals.</summary>
    private static (FigureAxis Axis, Ticks Ticks) FitAxis(Figure figure, int quantity)
    {
        var axis = figure.Quantities[quantity];
        double[] ends =
        [
            .. figure.Curves.Select(point => point.Points[quantity])
                .SelectMany(value => new[] { value.Y, value.Estimate.Low ?? value.Y, value.Estimate.High ?? value.Y })
                .Select(end => Math.Clamp(end, axis.Lowest, axis.Highest)),
        ];
        return (axis, Ticks.Linear(ends.Min(), ends.Max(), intervals: 4));
    }

    /// <summary>Arranges the legend in columns. The last entry has no design and explains the ring.</summary>
    private static List<(Curve? Point, string Text, double X, int Row)> LayOutLegend(Figure figure)
    {
        (Curve? Point, string Text)[] entries =
        [
            .. figure.Curves.Select(point => ((Curve?)point, point.Style.Label)),
            (null, "not dominated in the panel"),
        ];
        var columnWidth = 24 + entries.Max(entry => FigureText.Width(entry.Text));
        var columns = Math.Clamp((int)(figure.WidthPoints / columnWidth), 1, entries.Length);
        return
        [
            .. entries.Select((entry, i) => (entry.Point, entry.Text, 12 + (i % columns * columnWidth), i / columns)),
        ];
    }

    /// <summary>Draws a design's marker with error bars in both directions.</summary>
    private static void DrawPoint(IFigureCanvas canvas, PlotFrame frame, Figure figure, Curve point, int[] quantities)
    {
        var style = point.Style;
        var xEstimate = point.Points[quantities[0]].Estimate;
        var yEstimate = point.Points[quantities[1]].Estimate;
        var x = frame.X(xEstimate.Mean!.Value);
        var y = frame.Y(yEstimate.Mean!.Value);
        if (xEstimate is { Low: { } left, High: { } right })
        {
            canvas.Line(frame.X(left), y, frame.X(right), y, style.Color);
        }

        if (yEstimate is { Low: { } low, High: { } high })
        {
            canvas.Line(x, frame.Y(low), x, frame.Y(high), style.Color);
        }

        canvas.Marker(x, y, style);
        if (figure.IsNotDominated(point, quantities))
        {
            canvas.Circle(x, y, RingRadius, SchemeStyle.Black, fill: null);
        }
    }
}
