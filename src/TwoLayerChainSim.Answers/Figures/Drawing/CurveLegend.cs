namespace TwoLayerChainSim.Answers.Figures.Drawing;

/// <summary>The legend of a line chart: a short sample of each curve and its label, in rows outside the plot.</summary>
/// <remarks>No line leads from a curve to its label, because a reader would take it for data.</remarks>
internal sealed class CurveLegend
{
    private const double Left = 2;
    private const double RowHeight = FigureText.Size + 5;
    private const double SampleLength = 22;
    private const double GapAfterSample = 3;
    private const double GapAfterLabel = 8;

    private readonly List<(Curve Curve, double X, double Y)> _entries = [];

    /// <summary>Places the entries from left to right, wrapping at the figure's edge.</summary>
    public CurveLegend(IEnumerable<Curve> curves, double figureWidth)
    {
        var x = Left;
        var y = FigureText.Size;
        foreach (var curve in curves)
        {
            var width = SampleLength + GapAfterSample + FigureText.Width(curve.Style.Label);
            if (x > Left && x + width > figureWidth)
            {
                x = Left;
                y += RowHeight;
            }

            _entries.Add((curve, x, y));
            x += width + GapAfterLabel;
        }

        Height = y + FigureText.Size;
    }

    public double Height { get; }

    /// <summary>Draws the legend at the top of the figure.</summary>
    public void Draw(IFigureCanvas canvas)
    {
        foreach (var (curve, x, y) in _entries)
        {
            var style = curve.Style;
            canvas.BeginGroup(style.Label);
            if (curve.HasLine)
            {
                canvas.Curve([(x, y), (x + SampleLength, y)], style.Color, LineDrawing.LineWidth, style.Dash);
            }

            if (curve.HasMarkers)
            {
                canvas.Marker(x + (SampleLength / 2), y, style);
            }

            canvas.CentredText(x + SampleLength + GapAfterSample, y, style.Label, TextAnchor.Start);
        }

        // End the last group, so that hiding its curve keeps what is drawn next.
        canvas.BeginGroup(string.Empty);
    }
}
