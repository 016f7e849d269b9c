using TwoLayerChainSim.Answers.Figures.Formats;
using static System.FormattableString;

namespace TwoLayerChainSim.Answers.Figures.Drawing;

/// <summary>One bar of a tornado chart: the range of a result over the alternatives to one setting.</summary>
/// <param name="Low">The lowest result.</param>
/// <param name="LowValue">The setting's value that gives the lowest result; empty if the baseline gives it.</param>
/// <param name="High">The highest result.</param>
/// <param name="HighValue">The setting's value that gives the highest result; empty if the baseline gives it.</param>
internal sealed record TornadoBar(string Setting, double Low, string LowValue, double High, string HighValue)
{
    public double Length => High - Low;
}

/// <summary>
/// A tornado chart: horizontal bars that extend from a baseline. The plotted result is a difference between two
/// designs, so a line at 0 marks a tie.
/// </summary>
/// <param name="Baseline">The result with all settings unchanged.</param>
/// <param name="Bars">The bars from top to bottom.</param>
internal sealed record TornadoChart(double Baseline, ImmutableArray<TornadoBar> Bars)
{
    // Lengths are in points.
    private const double RowHeight = FigureText.Size + 5;
    private const double Gap = 6;
    private const double Top = 2 * FigureText.Size;

    /// <summary>Creates the figure. Its data table lists the low end and the high end of each bar.</summary>
    /// <param name="result">The axis of the result.</param>
    public Figure ToFigure(string id, string title, string description, FigureAxis result)
    {
        // The chart is stored as two curves over the row numbers, from 1.
        var settings = new FigureAxis("setting", "Setting", Unit: "1") { Names = [.. Bars.Select(bar => bar.Setting)] };
        var lowEnds = Bars.Select((bar, row) => (row + 1.0, bar.Low));
        var highEnds = Bars.Select((bar, row) => (row + 1.0, bar.High));
        var lows = CurveChart.Curve("lowest", color: 1, CurveLine.Solid, lowEnds);
        var highs = CurveChart.Curve("highest", color: 0, CurveLine.Solid, highEnds);
        return CurveChart.WithBars(CurveChart.Create(id, title, description, settings, result, lows, highs)) with
        {
            Tornado = this,
            HasSummaryTable = false,
        };
    }

    /// <summary>Draws four columns: the setting, its low-end value, the bar, and its high-end value.</summary>
    public void Draw(Figure figure, IFigureCanvas canvas)
    {
        var ticks = Ticks.Linear(
            Math.Min(0, Bars.Min(bar => bar.Low)), Math.Max(0, Bars.Max(bar => bar.High)), intervals: 4);
        var left = Bars.Max(bar => FigureText.Width(bar.Setting)) + Bars.Max(bar => FigureText.Width(bar.LowValue))
            + (3 * Gap);
        var right = figure.WidthPoints - Bars.Max(bar => FigureText.Width(bar.HighValue)) - (2 * Gap);
        var bottom = Top + (Bars.Length * RowHeight);
        double ToX(double value) => left + ((right - left) * (value - ticks.Low) / (ticks.High - ticks.Low));

        canvas.Begin(figure.WidthPoints, bottom + (3.2 * FigureText.Size));
        foreach (var tick in ticks.Major)
        {
            canvas.Line(ToX(tick), Top, ToX(tick), bottom + 3, SchemeStyle.Grid);
            canvas.Text(ToX(tick), bottom + 3 + FigureText.Size, FigureText.FormatTick(tick), TextAnchor.Middle);
        }

        foreach (var (row, bar) in Bars.Index())
        {
            var y = Top + ((row + 0.5) * RowHeight);
            canvas.CentredText(Gap, y, bar.Setting, TextAnchor.Start);
            DrawHalf(y, bar.Low, Baseline, figure.Curves[0]);
            DrawHalf(y, Baseline, bar.High, figure.Curves[1]);
            DrawValue(left - Gap, y, bar.LowValue, TextAnchor.End);
            DrawValue(right + Gap, y, bar.HighValue, TextAnchor.Start);
        }

        canvas.Curve([(ToX(0), Top), (ToX(0), bottom)], SchemeStyle.Black, strokeWidth: 1, dash: "3 2");
        canvas.Text(ToX(0), Top - 3, "tie", TextAnchor.End);
        canvas.Line(ToX(Baseline), Top, ToX(Baseline), bottom, SchemeStyle.Black);
        canvas.Text(ToX(Baseline) + 2, Top - 3, "baseline", TextAnchor.Start);

        // The figure stores the result's axis as Y, although this chart draws it horizontally.
        var titleY = bottom + (2.8 * FigureText.Size);
        canvas.Text(figure.WidthPoints - Gap, titleY, figure.Y.TitleWithUnit, TextAnchor.End);

        void DrawHalf(double y, double from, double to, Curve curve) => canvas.Rectangle(
            ToX(from), y - (FigureText.Size / 2), ToX(to) - ToX(from), FigureText.Size, curve.Style.Color);

        void DrawValue(double x, double y, string value, TextAnchor anchor)
        {
            if (value.Length > 0)
            {
                canvas.CentredText(x, y, value, anchor);
            }
        }
    }

    /// <summary>Writes the chart as pgfplots source that reads the figure's table.</summary>
    public string WriteTex(Figure figure)
    {
        var labels = Bars.Select(bar =>
        {
            var values = string.Join(" to ", new[] { bar.LowValue, bar.HighValue }.Where(value => value.Length > 0));
            return $"{{{Pgfplots.Escape($"{bar.Setting} ({values})")}}}";
        });
        string[] options =
        [
            Invariant($"scale only axis,width=90mm,height={5 * (Bars.Length + 1)}mm,{Pgfplots.TableOptions}"),
            Invariant($"y dir=reverse,ymin=0,ymax={Bars.Length + 1}"),
            "extra x ticks={0},extra x tick style={grid=major}",
            $"ytick={{{string.Join(',', Enumerable.Range(1, Bars.Length))}}}",
            $"yticklabels={{{string.Join(',', labels)}}}",
            $"xlabel={{{Pgfplots.Escape(figure.Y.TitleWithUnit)}}},label style={{font=\\small}}",
            "tick label style={font=\\small}",
        ];

        // Each half of a bar is a thick error bar from the baseline.
        var halves = figure.Curves.Select(curve =>
            $"\\addplot[only marks,mark=none,color={Pgfplots.WriteColor(curve.Style.Color)},error bars/.cd,x dir=plus,"
            + "x explicit,error mark=none,error bar style={line width=3mm}]"
            + Invariant($" table[x expr={Baseline:0.###},y={FigureTable.GetPositionColumn(figure)},")
            + Invariant($"x error expr=\\thisrow{{{FigureTable.GetMeanColumn(figure, curve)}}}-{Baseline:0.###}]")
            + $"{{{figure.Id}.csv}};\n");
        return Pgfplots.WritePicture("", "axis", options, halves);
    }
}
