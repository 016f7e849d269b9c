using TwoLayerChainSim.Answers.Figures.Charts;

namespace TwoLayerChainSim.Answers.Figures.Drawing;

/// <summary>The renderer of Pareto figures: scatter plots side by side above one legend.</summary>
/// <remarks>
/// Each <see cref="Curve"/> of the figure is one design and is drawn as a single marker. <c>design.Points[i]</c> is its
/// value of quantity i. Lengths are typographic points (1/72 inch).
/// </remarks>
internal static class ParetoDrawing
{
    private const double PanelHeight = 140;

    /// <summary>The radius of the ring that marks a design which no other design dominates in a panel.</summary>
    private const double RingRadius = 5;
    private const double LegendRowHeight = FigureText.Size + 5;
    private const double GapBetweenPanels = 8;

    /// <summary>The distance from the centre of a legend's marker to its text.</summary>
    private const double LegendTextOffset = 9;

    /// <summary>The distance from the left edge of a legend column to the centre of its markers.</summary>
    private const double LegendIndent = 12;

    public static void Draw(Figure figure, IFigureCanvas canvas)
    {
        // The first objective is the x axis of all panels, and each other one is the y axis of one panel.
        var objectives = figure.GetObjectives();
        var xQuantity = objectives[0];
        var yQuantities = objectives[1..];
        var legend = LayOutLegend(figure);

        // From the top: a margin, the panels, room for the labels and titles of the x axes, and the legend.
        var panelBottom = (0.75 * FigureText.Size) + PanelHeight;
        var legendTop = panelBottom + (4.4 * FigureText.Size);
        canvas.Begin(figure.WidthPoints, legendTop + ((legend.Max(entry => entry.Row) + 0.5) * LegendRowHeight));

        // The first design is drawn last, on top of the others.
        var width = figure.WidthPoints / yQuantities.Length;
        foreach (var (i, yQuantity) in yQuantities.Index())
        {
            var frame = new PlotFrame(
                FitAxis(figure, xQuantity), FitAxis(figure, yQuantity), start: i * width,
                right: ((i + 1) * width) - GapBetweenPanels, panelBottom);
            frame.Draw(canvas);
            foreach (var design in figure.Curves.Reverse())
            {
                DrawDesign(canvas, frame, figure, design, [xQuantity, yQuantity]);
            }
        }

        foreach (var (design, text, x, row) in legend)
        {
            var y = legendTop + (row * LegendRowHeight);
            if (design is null)
            {
                canvas.Circle(x, y, RingRadius, SchemeStyle.Black, fill: null);
            }
            else
            {
                canvas.Marker(x, y, design.Style);
            }

            canvas.CentredText(x + LegendTextOffset, y, text, TextAnchor.Start);
        }
    }

    /// <summary>Returns the axis of a quantity, with ticks that enclose all means and intervals.</summary>
    private static (FigureAxis Axis, Ticks Ticks) FitAxis(Figure figure, int quantity)
    {
        var axis = figure.Quantities[quantity];

        double[] ends =
        [
            .. figure.Curves.Select(design => design.Points[quantity])
                .SelectMany(value => new[] { value.Y, value.Estimate.Low ?? value.Y, value.Estimate.High ?? value.Y })
                .Select(end => Math.Clamp(end, axis.Lowest, axis.Highest)),
            .. axis.Includes,
        ];
        return (axis, Ticks.Linear(ends.Min(), ends.Max(), intervals: 4));
    }

    /// <summary>Arranges the legend in columns. The last entry has no design and explains the ring.</summary>
    private static List<(Curve? Design, string Text, double X, int Row)> LayOutLegend(Figure figure)
    {
        (Curve? Design, string Text)[] entries =
        [
            .. figure.Curves.Select(design => ((Curve?)design, design.Style.Label)),
            (null, "not dominated in the panel"),
        ];
        var columnWidth = (2 * LegendIndent) + entries.Max(entry => FigureText.Width(entry.Text));
        var columns = Math.Clamp((int)(figure.WidthPoints / columnWidth), 1, entries.Length);
        return
        [
            .. entries.Select((entry, i) =>
                (entry.Design, entry.Text, X: LegendIndent + (i % columns * columnWidth), Row: i / columns)),
        ];
    }

    /// <summary>
    /// Draws a design's marker with error bars in both directions. The marker gets a ring if no other design dominates
    /// it in the panel's two quantities.
    /// </summary>
    private static void DrawDesign(IFigureCanvas canvas, PlotFrame frame, Figure figure, Curve design, int[] quantities)
    {
        var style = design.Style;
        var xEstimate = design.Points[quantities[0]].Estimate;
        var yEstimate = design.Points[quantities[1]].Estimate;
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
        if (figure.IsNotDominated(design, quantities))
        {
            canvas.Circle(x, y, RingRadius, SchemeStyle.Black, fill: null);
        }
    }
}
