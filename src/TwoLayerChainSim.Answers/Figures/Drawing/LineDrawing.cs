using TwoLayerChainSim.Model;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Answers.Figures.Drawing;

/// <summary>The renderer of line charts and bar charts, with their confidence intervals and curve labels.</summary>
/// <remarks>
/// Lengths are typographic points (1/72 inch). The legend of lines is above the plot. That of bars is to the right of
/// the plot, or below it if the labels are too wide.
/// </remarks>
internal sealed class LineDrawing
{
    /// <summary>The share of the distance between two x positions that the bars of one position fill.</summary>
    public const double BarGroupWidth = 0.8;

    /// <summary>The stroke width of a curve.</summary>
    public const double LineWidth = 1.25;

    /// <summary>The distance from the plot's right edge to the markers in the legend of bars.</summary>
    private const double LegendGap = 12;

    /// <summary>Maximum share of the figure's width for labels beside the plot.</summary>
    private const double MaximumLabelShare = 0.32;

    private const double LabelHeight = FigureText.Size + 2;
    private const int MaximumMarkers = 8;

    /// <summary>The base size of the dots that show single runs where there are too few for an interval.</summary>
    private const double RunRadius = 1;

    /// <summary>The size of the ring around a cost for which many honest devices were excluded.</summary>
    private const double RingRadius = 4.5;

    private readonly IFigureCanvas _canvas;
    private readonly IReadOnlyList<Curve> _curves;
    private readonly Figure _figure;
    private readonly PlotFrame _frame;

    /// <summary>The y coordinate of the legend of bars if it is below the plot; otherwise null.</summary>
    private readonly double? _legendTop;

    private LineDrawing(IFigureCanvas canvas, Figure figure)
    {
        _canvas = canvas;
        _curves = figure.Curves;
        _figure = figure;
        var width = figure.WidthPoints;
        var isNarrow = figure.WidthMillimetres == Figure.OneColumn;
        var height = isNarrow ? 0.66 * width : 0.48 * width; // The factors are the ratios of height to width.
        var labelWidth = _curves.Max(curve => FigureText.Width(curve.Style.Label));
        var samples = _curves.Where(curve => curve.Points.Count > 0)
            .Select(curve => curve with { HasLine = !curve.HasOnlyMarkers });
        var curveLegend = figure.Form == FigureForm.Lines ? new CurveLegend(samples, width) : null;
        var areLabelsBelow = curveLegend is null
            && (labelWidth > MaximumLabelShare * width || (isNarrow && figure.Form == FigureForm.Bars));
        var top = curveLegend?.Height ?? 0;
        height += top;
        var xTicks = FigureTicks.ChooseX(figure);

        // The last tick label is centred on the end of the axis, so half of it needs room beside the plot.
        var tickOverhang = curveLegend is not null || figure.X.HasUnitPrefixes
            ? FigureText.Width(figure.X.TextOf(xTicks.Major[^1])) / 2
            : 0;
        const double marginWithoutLabels = 2;
        const double edgePadding = 6;
        var labelMargin = areLabelsBelow || curveLegend is not null ? marginWithoutLabels : labelWidth + LegendGap;
        var rightMargin = Math.Max(tickOverhang, labelMargin) + edgePadding;
        _frame = new PlotFrame(
            (figure.X, xTicks),
            (figure.Y, FigureTicks.ChooseY(figure)),
            start: 0,
            right: width - rightMargin,
            bottom: height - PlotFrame.Below)
        {
            Top = top + FigureText.Size,
        };
        height += _frame.WrappedHeight;
        _legendTop = areLabelsBelow ? height + 2 : null;
        canvas.Begin(width, height + (areLabelsBelow ? (_curves.Count * LabelHeight) + 4 : 0));
        curveLegend?.Draw(canvas);
    }

    private LineDrawing(IFigureCanvas canvas, Figure figure, PlotFrame frame)
    {
        _canvas = canvas;
        _curves = figure.Curves;
        _figure = figure;
        _frame = frame;
    }

    /// <summary>The x coordinate of the markers that precede the curve labels.</summary>
    private double LabelMarkerX => _legendTop is null ? _frame.Right + LegendGap : _frame.Left;

    public static void Draw(Figure figure, IFigureCanvas canvas)
    {
        var drawing = new LineDrawing(canvas, figure);
        drawing._frame.Draw(canvas);
        if (figure.Form != FigureForm.Lines)
        {
            drawing.DrawBars(areStacked: figure.Form == FigureForm.Stacks);
            drawing.DrawTargets();
        }
        else
        {
            drawing.DrawLines();
        }
    }

    /// <summary>Draws a line chart without curve labels into a frame of a larger figure.</summary>
    public static void DrawSubplot(Figure figure, IFigureCanvas canvas, PlotFrame frame)
    {
        frame.Draw(canvas);
        new LineDrawing(canvas, figure, frame).DrawLines();
    }

    private void DrawLines()
    {
        DrawTargets();
        foreach (var curve in _curves.Reverse())
        {
            DrawBands(curve);
        }

        DrawVerticalMark();

        // The first curve is the most important and is drawn over the others.
        Curve[][] covered = [.. CoincidingCurves.Find(_figure).Where(group => group[0].Style.Dash is "")];
        for (var i = _curves.Count - 1; i >= 0; i--)
        {
            var curve = _curves[i];
            DrawCurve(curve, i, Array.Find(covered, group => group.Contains(curve)));
        }

        MarkExclusions();
    }

    /// <summary>Draws rings and their key, so that a copy of the figure needs no caption.</summary>
    private void MarkExclusions()
    {
        var rings = _curves.SelectMany(curve => curve.Points)
            .Where(point => point.Status == DesignStatus.ExcludesHonest)
            .Select(point => (X: _frame.X(point.X), Y: _frame.Y(point.Y))).ToList();
        if (rings.Count == 0 || _figure.Y.Unit != "s")
        {
            return;
        }

        var key = (X: _frame.Left + (2 * RingRadius), Y: _frame.Top + RingRadius);
        _canvas.CentredText(key.X + (1.6 * RingRadius), key.Y, "over 10 % of honest devices out", TextAnchor.Start);
        foreach (var (x, y) in rings.Append(key))
        {
            _canvas.Circle(x, y, RingRadius, SchemeStyle.Black, fill: null);
        }
    }

    /// <summary>
    /// Draws the bars of each position in legend order: from left to right, or stacked from the bottom up.
    /// </summary>
    private void DrawBars(bool areStacked)
    {
        var width = BarGroupWidth / (areStacked ? 1 : _curves.Count);
        var stackHeights = new Dictionary<double, double>();
        foreach (var (index, curve) in _curves.Index())
        {
            foreach (var point in curve.Points)
            {
                var start = point.X - (BarGroupWidth / 2) + (areStacked ? 0 : index * width);
                var left = _frame.X(start);
                var right = _frame.X(start + width);
                if (areStacked)
                {
                    var below = stackHeights.GetValueOrDefault(point.X);
                    stackHeights[point.X] = below + point.Y;
                    DrawSegment(curve.Style, left, right, top: _frame.Y(below + point.Y), bottom: _frame.Y(below));
                }
                else
                {
                    DrawBar(index, point, left, right);
                    DrawBarSpread(point, left, right);
                }
            }

            var legendRow = areStacked ? _curves.Count - 1 - index : index;
            DrawBarLabel(index, y: (_legendTop ?? _frame.Top) + ((legendRow + 0.5) * LabelHeight));
        }

        _canvas.Line(_frame.Left, _frame.Y(0), _frame.Right, _frame.Y(0), SchemeStyle.Black);
    }

    /// <summary>Draws one part of a stacked bar, with its label if the text fits inside it.</summary>
    private void DrawSegment(PlotStyle style, double left, double right, double top, double bottom)
    {
        // A segment has no outline, so that one of height 0 stays invisible.
        _canvas.Rectangle(left, top, right - left, bottom - top, style.Color);
        if (bottom - top > FigureText.Size && FigureText.Width(style.Label) < right - left)
        {
            var textColor = HeatMapDrawing.ChooseTextColor(style.Color);
            _canvas.CentredText((left + right) / 2, (top + bottom) / 2, style.Label, TextAnchor.Middle, textColor);
        }
    }

    private void DrawBar(int curveIndex, CurvePoint point, double left, double right)
    {
        var bottom = _frame.Y(0);
        var top = _frame.Y(point.Y);
        (double, double)[] outline = [(left, bottom), (left, top), (right, top), (right, bottom)];
        if (_figure.BarColors.IsEmpty)
        {
            var style = _curves[curveIndex].Style;
            _canvas.Shape(outline, style.Color, style.Fill, style.Dash);
        }
        else
        {
            // The x positions of the bars count from 1.
            _canvas.Area(outline, _figure.BarColors[(int)point.X - 1], _figure.GetBarOpacity(curveIndex));
        }
    }

    /// <summary>Draws the uncertainty of a bar: a whisker for its interval, or a dot for each run.</summary>
    private void DrawBarSpread(CurvePoint point, double left, double right)
    {
        var x = (left + right) / 2;
        foreach (var run in point.GetDrawnRuns())
        {
            _canvas.Circle(x, _frame.Y(run), 1.5 * RunRadius, SchemeStyle.Black, fill: SchemeStyle.White);
        }

        if (point.HasDrawnInterval())
        {
            var halfCap = Math.Min(3, (right - left) / 4);
            var low = _frame.Y(point.Estimate.Low!.Value);
            var high = _frame.Y(point.Estimate.High!.Value);
            _canvas.Line(x, low, x, high, SchemeStyle.Black);
            _canvas.Line(x - halfCap, low, x + halfCap, low, SchemeStyle.Black);
            _canvas.Line(x - halfCap, high, x + halfCap, high, SchemeStyle.Black);
        }
    }

    /// <summary>Draws the legend entry of a series of bars.</summary>
    private void DrawBarLabel(int curveIndex, double y)
    {
        var style = _curves[curveIndex].Style;
        if (_figure.BarColors.IsEmpty)
        {
            DrawLabel(y, style);
            return;
        }

        // The colours belong to the x positions, so the legend shows only the shade that tells several series apart.
        if (_curves.Count > 1)
        {
            const double side = 5;
            var opacity = _figure.GetBarOpacity(curveIndex);
            _canvas.Rectangle(LabelMarkerX - (side / 2), y - (side / 2), side, side, SchemeStyle.Black, opacity);
        }

        _canvas.CentredText(LabelMarkerX + 5, y, style.Label, TextAnchor.Start);
    }

    /// <summary>Draws a confidence band for each sequence of adjacent points that have an interval.</summary>
    private void DrawBands(Curve curve)
    {
        _canvas.BeginGroup(curve.Style.Label);
        var band = new List<CurvePoint>();
        foreach (var point in curve.Points)
        {
            if (point.HasDrawnInterval())
            {
                band.Add(point);
            }
            else
            {
                DrawBand(band, curve.Style.Color);
                band.Clear();
            }
        }

        DrawBand(band, curve.Style.Color);
    }

    private void DrawBand(List<CurvePoint> points, string color)
    {
        if (points.Count > 1)
        {
            var upper = points.Select(point => (_frame.X(point.X), _frame.Y(point.Estimate.High!.Value)));
            var lower = points.Select(point => (_frame.X(point.X), _frame.Y(point.Estimate.Low!.Value)));
            _canvas.Area(upper.Concat(lower.Reverse()), color, opacity: 0.18);
        }
    }

    /// <summary>Draws a dashed, labelled horizontal line at each y value that the figure names as a target.</summary>
    private void DrawTargets()
    {
        foreach (var target in _figure.Targets)
        {
            // The label is above the line, unless it would leave the plot.
            var y = _frame.Y(target);
            var baseline = y - _frame.Top > LabelHeight ? y - 2 : y + FigureText.Size;
            _canvas.Curve([(_frame.Left, y), (_frame.Right, y)], SchemeStyle.Black, strokeWidth: 0.75, dash: "4 2");
            var isAtRight = TargetLabel.IsAtRight(_figure, target);
            _canvas.Text(
                isAtRight ? _frame.Right - 3 : _frame.Left + 3, baseline, FigureText.FormatTarget(target, _figure.Y),
                isAtRight ? TextAnchor.End : TextAnchor.Start);
        }
    }

    /// <summary>Draws the labelled vertical line, with its label on the side that has more room.</summary>
    private void DrawVerticalMark()
    {
        if (_figure.Mark is { } mark)
        {
            var x = _frame.X(mark.X);
            var isLeft = x < (_frame.Left + _frame.Right) / 2;
            _canvas.Curve([(x, _frame.Top), (x, _frame.Bottom)], SchemeStyle.Black, strokeWidth: 0.75, dash: "2 2");
            var anchor = isLeft ? TextAnchor.Start : TextAnchor.End;

            // A target near the top has its label there.
            var top = _figure.Targets.Select(_frame.Y).Where(y => y - _frame.Top < 2 * LabelHeight)
                .Select(y => y + LabelHeight).Append(_frame.Top).Max();
            var isCrossed = _curves.Any(curve => curve.At(mark.X) is { } at && _frame.Y(at.Y) < top + LabelHeight);
            var baseline = isCrossed ? _frame.Bottom - 3 : top + FigureText.Size;
            _canvas.Text(x + (isLeft ? 3 : -3), baseline, mark.Name, anchor);
        }
    }

    /// <summary>Returns dashes that leave one stripe in view for each curve below this one.</summary>
    private static string ChooseStripes(Curve curve, Curve[] stack)
    {
        const int stripeLength = 7;
        var below = stack.Length - 1 - Array.IndexOf(stack, curve);
        return below == 0 ? "" : $"{(stack.Length - below) * stripeLength} {below * stripeLength}";
    }

    /// <param name="stack">A solid curve and those that it would hide, if this is one of them. They take turns.</param>
    private void DrawCurve(Curve curve, int index, Curve[]? stack)
    {
        _canvas.BeginGroup(curve.Style.Label);
        var points = curve.Points.Select(point => (X: _frame.X(point.X), Y: _frame.Y(point.Y))).ToArray();
        if (curve.HasLine)
        {
            var dash = stack is null ? curve.Style.Dash : ChooseStripes(curve, stack);
            _canvas.Curve(points, curve.Style.Color, LineWidth, dash);
        }

        if (curve.HasMarkers)
        {
            // On long curves only every step-th point has a marker. Each curve starts at another point, so that the
            // markers of different curves do not overlap.
            var step = curve.HasLine ? (points.Length + MaximumMarkers - 1) / MaximumMarkers : 1;
            var firstMarked = step * index / _curves.Count;
            if (stack?.Length > step)
            {
                (step, firstMarked) = (stack.Length, Array.IndexOf(stack, curve));
            }

            for (var i = firstMarked; i < points.Length; i += step)
            {
                _canvas.Marker(points[i].X, points[i].Y, curve.Style);
            }
        }

        foreach (var (point, position) in curve.Points.Zip(points))
        {
            foreach (var run in point.GetDrawnRuns())
            {
                _canvas.Circle(position.X, _frame.Y(run), RunRadius / 2, curve.Style.Color, fill: curve.Style.Color);
            }

            foreach (var arm in point.Status.HasFailed() ? [4.0, -4.0] : Array.Empty<double>())
            {
                var (left, right) = ((position.X - 4, position.Y - arm), (position.X + 4, position.Y + arm));
                _canvas.Curve([left, right], SchemeStyle.Black, LineWidth, dash: "");
            }

            var x = _figure.X.TextOf(point.X);
            var y = curve.IsExact ? EstimateText.Significant(point.Y, digits: 4) : EstimateText.Format(point.Estimate);
            _canvas.AddTooltip(position.X, position.Y, $"{curve.Style.Label}, {x}: {y}");
        }
    }

    private void DrawLabel(double y, PlotStyle style)
    {
        _canvas.Marker(LabelMarkerX, y, style);
        _canvas.CentredText(LabelMarkerX + 5, y, style.Label, TextAnchor.Start);
    }
}
