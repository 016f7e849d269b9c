namespace TwoLayerChainSim.Answers.Figures.Drawing;

/// <summary>
/// The axes of a plot. It maps data values to canvas coordinates, in points, and draws the grid and labels.
/// </summary>
internal sealed class PlotFrame
{
    /// <summary>The height reserved below the plot for the tick labels and the title of the x axis.</summary>
    public const double Below = 2.9 * FigureText.Size;

    private readonly (FigureAxis Axis, Ticks Ticks) _x;
    private readonly (FigureAxis Axis, Ticks Ticks) _y;
    private readonly double _start;

    /// <param name="start">The left edge of the frame, including the title and tick labels of the y axis.</param>
    /// <param name="right">The x coordinate of the right end of the x axis.</param>
    /// <param name="bottom">The y coordinate of the x axis.</param>
    public PlotFrame(
        (FigureAxis Axis, Ticks Ticks) x, (FigureAxis Axis, Ticks Ticks) y, double start, double right, double bottom)
    {
        _x = x;
        _y = y;
        _start = start;
        Right = right;
        Bottom = bottom;
        var tickLabelWidth = y.Ticks.Major.Max(tick => FigureText.Width(FigureText.FormatTick(tick)));
        var axisTitleWidth = 1.75 * FigureText.Size;

        // The tick labels end 5 points to the left of the y axis.
        Left = start + axisTitleWidth + 5 + tickLabelWidth;
    }

    /// <summary>The x coordinate of the y axis. The title and tick labels of that axis lie further left.</summary>
    public double Left { get; }

    public double Right { get; }

    public double Top { get; init; } = 0.75 * FigureText.Size;

    public double Bottom { get; }

    /// <summary>The height needed in addition to <see cref="Below"/> for tick labels of several lines.</summary>
    public double WrappedHeight =>
        _x.Ticks.Major.Select(tick => WrapLabel(tick).Count - 1).DefaultIfEmpty().Max() * FigureText.Size;

    /// <summary>Converts an x value to a canvas coordinate.</summary>
    public double X(double value) => Left + ((Right - Left) * Normalize(value, _x));

    /// <summary>Converts a y value to a canvas coordinate.</summary>
    public double Y(double value) => Bottom - ((Bottom - Top) * Normalize(value, _y));

    /// <summary>Draws the grid and both axes with their tick labels and titles.</summary>
    public void Draw(IFigureCanvas canvas)
    {
        // A major tick mark is 3 points long, a minor one 1.5. The x axis title keeps a bottom margin of 3 points.
        foreach (var tick in _y.Ticks.Major)
        {
            canvas.Line(Left, Y(tick), Right, Y(tick), SchemeStyle.Grid);
            canvas.Line(Left - 3, Y(tick), Left, Y(tick), SchemeStyle.Black);
            canvas.CentredText(Left - 5, Y(tick), FigureText.FormatTick(tick), TextAnchor.End);
        }

        foreach (var tick in _y.Ticks.Minor)
        {
            canvas.Line(Left - 1.5, Y(tick), Left, Y(tick), SchemeStyle.Black);
        }

        foreach (var tick in _x.Ticks.Major)
        {
            canvas.Line(X(tick), Bottom, X(tick), Bottom + 3, SchemeStyle.Black);
            foreach (var (row, line) in WrapLabel(tick).Index())
            {
                canvas.Text(X(tick), Bottom + 3 + ((row + 1) * FigureText.Size), line, TextAnchor.Middle);
            }
        }

        canvas.Line(Left, Top, Left, Bottom, SchemeStyle.Black);
        canvas.Line(Left, Bottom, Right, Bottom, SchemeStyle.Black);
        canvas.Text((Left + Right) / 2, Bottom + Below + WrappedHeight - 3, _x.Axis.TitleWithUnit, TextAnchor.Middle);
        canvas.Text(
            _start + FigureText.Size, (Top + Bottom) / 2, _y.Axis.TitleWithUnit, TextAnchor.Middle, isVertical: true);
    }

    /// <summary>Splits an x tick label into lines that fit between its neighbours. Numbers are never split.</summary>
    private List<string> WrapLabel(double tick)
    {
        var lines = new List<string>();

        // Keep 2 points between neighbouring labels.
        var availableWidth = ((Right - Left) / _x.Ticks.Major.Count) - 2;
        var isNumericAxis = _x.Axis.Names.IsEmpty;
        foreach (var word in _x.Axis.TextOf(tick).Split(' '))
        {
            if (lines.Count > 0 && (isNumericAxis || FigureText.Width($"{lines[^1]} {word}") <= availableWidth))
            {
                lines[^1] += $" {word}";
            }
            else if (word.Length > 1 && char.IsLetter(word[0]) && FigureText.Width(word) > availableWidth)
            {
                // The name of a variant may contain a key, which breaks after its section.
                var parts = word.Split('.', 2, StringSplitOptions.RemoveEmptyEntries);
                lines.AddRange(parts.Length == 2 && char.IsLetter(parts[1][0]) ? [$"{parts[0]}.", parts[1]] : [word]);
            }
            else
            {
                lines.Add(word);
            }
        }

        return lines;
    }

    /// <summary>Returns the relative position of a value on an axis, clamped to [0, 1].</summary>
    public static double Normalize(double value, (FigureAxis Axis, Ticks Ticks) scale)
    {
        var (low, high) = (scale.Ticks.Low, scale.Ticks.High);
        var clamped = Math.Clamp(value, low, high);
        if (scale.Axis.LinearLimit is { } limit)
        {
            // A symmetric-logarithmic axis is nearly linear within ±limit and logarithmic beyond.
            double Compress(double y) => Math.Sign(y) * Math.Log(1 + (Math.Abs(y) / limit));
            return (Compress(clamped) - Compress(low)) / (Compress(high) - Compress(low));
        }

        return scale.Axis.IsLogarithmic
            ? Math.Log(clamped / low) / Math.Log(high / low)
            : (clamped - low) / (high - low);
    }
}
