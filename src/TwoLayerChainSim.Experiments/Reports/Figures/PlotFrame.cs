namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>A plot with two axes of numbers: where it is in its figure, in points, and where a value stands in it.</summary>
internal sealed class PlotFrame
{
    /// <summary>Room below a plot for the numbers and the title of its horizontal axis.</summary>
    public const double Below = 2.9 * FigureText.Size;

    private readonly (FigureAxis Axis, Ticks Ticks) _x;
    private readonly (FigureAxis Axis, Ticks Ticks) _y;
    private readonly double _start;

    /// <summary>A plot.</summary>
    /// <param name="y">Vertical axis; its numbers and its title are within the plot's width.</param>
    /// <param name="start">Left end of the title of the vertical axis.</param>
    /// <param name="right">Right end of the horizontal axis.</param>
    public PlotFrame((FigureAxis Axis, Ticks Ticks) x, (FigureAxis Axis, Ticks Ticks) y, double start, double right, double bottom)
    {
        (_x, _y, _start, Right, Bottom) = (x, y, start, right, bottom);
        Left = start + (1.75 * FigureText.Size) + 5 + y.Ticks.Major.Max(tick => FigureText.Width(FigureText.OfTick(tick)));
    }

    public double Left { get; }

    public double Right { get; }

    public double Top { get; } = 0.75 * FigureText.Size;

    public double Bottom { get; }

    /// <summary>Room beyond <see cref="Below"/> for names that take several lines.</summary>
    public double WrappedHeight => _x.Ticks.Major.Select(tick => LinesOf(tick).Count - 1).DefaultIfEmpty().Max() * FigureText.Size;

    public double X(double value) => Left + ((Right - Left) * Share(value, _x));

    public double Y(double value) => Bottom - ((Bottom - Top) * Share(value, _y));

    /// <summary>Draws the grid and the axes with their numbers and titles.</summary>
    public void Draw(IFigureCanvas canvas)
    {
        foreach (var tick in _y.Ticks.Major)
        {
            canvas.Line(Left, Y(tick), Right, Y(tick), SchemeStyle.Grid);
            canvas.Line(Left - 3, Y(tick), Left, Y(tick), SchemeStyle.Black);
            canvas.CentredText(Left - 5, Y(tick), FigureText.OfTick(tick), TextAnchor.End);
        }

        foreach (var tick in _y.Ticks.Minor)
        {
            canvas.Line(Left - 1.5, Y(tick), Left, Y(tick), SchemeStyle.Black);
        }

        foreach (var tick in _x.Ticks.Major)
        {
            canvas.Line(X(tick), Bottom, X(tick), Bottom + 3, SchemeStyle.Black);
            foreach (var (row, line) in LinesOf(tick).Index())
            {
                canvas.Text(X(tick), Bottom + 3 + ((row + 1) * FigureText.Size), line, TextAnchor.Middle);
            }
        }

        canvas.Line(Left, Top, Left, Bottom, SchemeStyle.Black);
        canvas.Line(Left, Bottom, Right, Bottom, SchemeStyle.Black);
        canvas.Text((Left + Right) / 2, Bottom + Below + WrappedHeight - 3, _x.Axis.TitleWithUnit, TextAnchor.Middle);
        canvas.Text(_start + FigureText.Size, (Top + Bottom) / 2, _y.Axis.TitleWithUnit, TextAnchor.Middle, isVertical: true);
    }

    /// <summary>The text of a tick, broken between words to fit beside its neighbours.</summary>
    private List<string> LinesOf(double tick)
    {
        var (lines, room) = (new List<string>(), ((Right - Left) / _x.Ticks.Major.Count) - 2);
        foreach (var word in _x.Axis.TextOf(tick).Split(' '))
        {
            if (lines.Count > 0 && (_x.Axis.Names.IsEmpty || FigureText.Width($"{lines[^1]} {word}") <= room))
            {
                lines[^1] += $" {word}";
            }
            else
            {
                lines.Add(word);
            }
        }

        return lines;
    }

    /// <summary>Position in [0, 1]; what lies beyond the axis is cut at its end.</summary>
    private static double Share(double value, (FigureAxis Axis, Ticks Ticks) on)
    {
        var (low, high) = (on.Ticks.Low, on.Ticks.High);
        var inside = Math.Clamp(value, low, high);
        return on.Axis.IsLogarithmic ? Math.Log(inside / low) / Math.Log(high / low) : (inside - low) / (high - low);
    }
}
