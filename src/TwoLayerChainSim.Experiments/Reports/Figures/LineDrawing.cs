using TwoLayerChainSim.Model;

namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>Draws curves: bands, dashed lines and markers, or bars, and the names of the curves.</summary>
internal sealed class LineDrawing
{
    /// <summary>Share of the distance between two positions that their bars take.</summary>
    public const double BarsOfAPosition = 0.8;

    /// <summary>Distance from the plot to the markers of the names.</summary>
    private const double LeaderLength = 12;

    /// <summary>Names that need more than this share of the width go below the plot.</summary>
    private const double WidestNames = 0.32;

    private const double LineWidth = 1.25;
    private const double NameHeight = FigureText.Size + 2;
    private const int MostMarkers = 8;

    private readonly IFigureCanvas _canvas;
    private readonly IReadOnlyList<Curve> _curves;
    private readonly FigureMark? _mark;
    private readonly PlotFrame _frame;
    private readonly double? _legendTop;

    private LineDrawing(IFigureCanvas canvas, Figure figure)
    {
        (_canvas, _curves, _mark) = (canvas, figure.Curves, figure.Mark);
        var width = figure.WidthPoints;
        var height = figure.WidthMillimetres == Figure.OneColumn ? 0.66 * width : 0.48 * width;
        var names = _curves.Max(curve => FigureText.Width(curve.Style.Label));
        var areNamesBelow = names > WidestNames * width || figure is { Form: FigureForm.Bars, WidthMillimetres: Figure.OneColumn };
        _frame = new(
            (figure.X, FigureTicks.OfX(figure)), (figure.Y, FigureTicks.OfY(figure)),
            start: 0, width - (areNamesBelow ? 2 : names + LeaderLength) - 6, height - PlotFrame.Below);
        height += _frame.WrappedHeight;
        _legendTop = areNamesBelow ? height + 2 : null;
        canvas.Begin(width, height + (areNamesBelow ? (_curves.Count * NameHeight) + 4 : 0));
    }

    public static void Draw(Figure figure, IFigureCanvas canvas)
    {
        var drawing = new LineDrawing(canvas, figure);
        drawing._frame.Draw(canvas);
        if (figure.Form != FigureForm.Lines)
        {
            drawing.DrawBars(figure.Form == FigureForm.Stacks);
        }
        else
        {
            drawing.DrawLines();
        }
    }

    private void DrawLines()
    {
        foreach (var curve in _curves.Reverse())
        {
            DrawBands(curve);
        }

        DrawMark();
        DrawNamesAtEnds();

        // The first curve is the most important and is drawn over the others.
        for (var i = _curves.Count - 1; i >= 0; i--)
        {
            DrawCurve(_curves[i], i);
        }
    }

    /// <summary>Bars at each position in the order of the names, from left to right or from the bottom up.</summary>
    private void DrawBars(bool areStacked)
    {
        var width = BarsOfAPosition / (areStacked ? 1 : _curves.Count);
        var tops = new Dictionary<double, double>();
        for (var i = 0; i < _curves.Count; i++)
        {
            var style = _curves[i].Style;
            foreach (var point in _curves[i].Points)
            {
                var start = point.X - (BarsOfAPosition / 2) + (areStacked ? 0 : i * width);
                var below = areStacked ? tops.GetValueOrDefault(point.X) : 0;
                tops[point.X] = below + point.Y;
                var (foot, end) = (_frame.Y(below), _frame.Y(below + point.Y));
                var (left, right) = (_frame.X(start), _frame.X(start + width));
                _canvas.Shape([(left, foot), (left, end), (right, end), (right, foot)], style.Color, style.Fill, style.Dash);
                if (point.Estimate is { Low: { } low, High: { } high })
                {
                    DrawWhisker((left + right) / 2, Math.Min(3, (right - left) / 4), _frame.Y(low), _frame.Y(high));
                }

                if (areStacked && foot - end > FigureText.Size && FigureText.Width(style.Label) < right - left)
                {
                    _canvas.CentredText(
                        (left + right) / 2, (foot + end) / 2, style.Label, TextAnchor.Middle,
                        style.IsOpen ? SchemeStyle.Black : HeatMapDrawing.InkOn(style.Color));
                }
            }

            var row = areStacked ? _curves.Count - 1 - i : i;
            DrawName((_legendTop ?? _frame.Top) + ((row + 0.5) * NameHeight), style);
        }

        _canvas.Line(_frame.Left, _frame.Y(0), _frame.Right, _frame.Y(0), SchemeStyle.Black);
    }

    private void DrawWhisker(double x, double cap, double low, double high)
    {
        _canvas.Line(x, low, x, high, SchemeStyle.Black);
        _canvas.Line(x - cap, low, x + cap, low, SchemeStyle.Black);
        _canvas.Line(x - cap, high, x + cap, high, SchemeStyle.Black);
    }

    /// <summary>One band for each run of neighbouring points that have an interval.</summary>
    private void DrawBands(Curve curve)
    {
        _canvas.Part(curve.Style.Label);
        var run = new List<CurvePoint>();
        foreach (var point in curve.Points.Append(default))
        {
            if (point.Estimate.HalfWidth is not null)
            {
                run.Add(point);
                continue;
            }

            if (run.Count > 1)
            {
                var upper = run.Select(p => (_frame.X(p.X), _frame.Y(p.Estimate.High!.Value)));
                var lower = run.AsEnumerable().Reverse().Select(p => (_frame.X(p.X), _frame.Y(p.Estimate.Low!.Value)));
                _canvas.Area(upper.Concat(lower), curve.Style.Color, opacity: 0.18);
            }

            run.Clear();
        }
    }

    private void DrawMark()
    {
        if (_mark is { } mark)
        {
            var (x, isLeft) = (_frame.X(mark.X), _frame.X(mark.X) < (_frame.Left + _frame.Right) / 2);
            _canvas.Curve([(x, _frame.Top), (x, _frame.Bottom)], SchemeStyle.Black, 0.75, "2 2");
            _canvas.Text(x + (isLeft ? 3 : -3), _frame.Top + FigureText.Size, mark.Name, isLeft ? TextAnchor.Start : TextAnchor.End);
        }
    }

    private void DrawCurve(Curve curve, int index)
    {
        _canvas.Part(curve.Style.Label);
        var points = curve.Points.Select(point => (X: _frame.X(point.X), Y: _frame.Y(point.Y))).ToArray();
        if (curve.HasLine)
        {
            _canvas.Curve(points, curve.Style.Color, LineWidth, curve.Style.Dash);
        }

        // Many points: every k-th has a marker, and each curve starts elsewhere so that markers do not hide each other.
        var step = curve.HasLine ? (points.Length + MostMarkers - 1) / MostMarkers : 1;
        for (var i = step * index / _curves.Count; curve.HasMarkers && i < points.Length; i += step)
        {
            _canvas.Marker(points[i].X, points[i].Y, curve.Style);
        }

        foreach (var (point, place) in curve.Points.Zip(points))
        {
            _canvas.Note(place.X, place.Y, $"{curve.Style.Label}, {FigureText.OfTick(point.X)}: {EstimateText.Of(point.Estimate)}");
        }
    }

    private void DrawNamesAtEnds()
    {
        var ends = _curves.Where(curve => curve.Points.Count > 0).ToArray();
        var wanted = ends.Select(curve => _frame.Y(curve.Points[^1].Y)).ToArray();
        var places = LabelPlaces.Spread(wanted, NameHeight, _frame.Top, _frame.Bottom);
        for (var i = 0; i < ends.Length; i++)
        {
            _canvas.Part(ends[i].Style.Label);
            if (_legendTop + ((i + 0.5) * NameHeight) is { } y)
            {
                _canvas.Curve([(_frame.Left - 20, y), (_frame.Left, y)], ends[i].Style.Color, LineWidth, ends[i].Style.Dash);
                DrawName(y, ends[i].Style);
                continue;
            }

            if (ends[i].HasLine)
            {
                _canvas.Line(_frame.X(ends[i].Points[^1].X), wanted[i], _frame.Right + LeaderLength, places[i], ends[i].Style.Color);
            }

            DrawName(places[i], ends[i].Style);
        }
    }

    private void DrawName(double y, PlotStyle style)
    {
        var marker = _legendTop is null ? _frame.Right + LeaderLength : _frame.Left;
        _canvas.Marker(marker, y, style);
        _canvas.CentredText(marker + 5, y, style.Label, TextAnchor.Start);
    }
}

/// <summary>Finds places for labels that want to stand at given heights without covering each other.</summary>
internal static class LabelPlaces
{
    /// <summary>Moves labels as little as needed: touching ones form a block that is centred on what its members want.</summary>
    /// <param name="high">Largest allowed height; exceeded only when the labels need more room than there is.</param>
    /// <returns>Heights in the same order.</returns>
    public static double[] Spread(IReadOnlyList<double> wanted, double gap, double low, double high)
    {
        int[] order = [.. Enumerable.Range(0, wanted.Count).OrderBy(i => wanted[i]).ThenBy(i => i)];
        var blocks = new List<(double Centre, int Count)>();
        foreach (var i in order)
        {
            blocks.Add((Clamp(wanted[i], 1, gap, low, high), 1));
            while (blocks.Count > 1 && Bottom(blocks[^1], gap) < Top(blocks[^2], gap) + gap)
            {
                var (first, second) = (blocks[^2], blocks[^1]);
                var count = first.Count + second.Count;
                var centre = ((first.Centre * first.Count) + (second.Centre * second.Count)) / count;
                blocks.RemoveRange(blocks.Count - 2, 2);
                blocks.Add((Clamp(centre, count, gap, low, high), count));
            }
        }

        var places = new double[wanted.Count];
        var next = 0;
        foreach (var block in blocks)
        {
            for (var i = 0; i < block.Count; i++)
            {
                places[order[next++]] = Bottom(block, gap) + (i * gap);
            }
        }

        return places;
    }

    private static double Bottom((double Centre, int Count) block, double gap) => block.Centre - ((block.Count - 1) * gap / 2);

    private static double Top((double Centre, int Count) block, double gap) => block.Centre + ((block.Count - 1) * gap / 2);

    private static double Clamp(double centre, int count, double gap, double low, double high)
    {
        var half = (count - 1) * gap / 2;
        return low + half > high - half ? (low + high) / 2 : Math.Clamp(centre, low + half, high - half);
    }
}
