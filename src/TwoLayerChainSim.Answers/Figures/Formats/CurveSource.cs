using TwoLayerChainSim.Answers.Figures.Drawing;

namespace TwoLayerChainSim.Answers.Figures.Formats;

/// <summary>The LaTeX (pgfplots) commands that draw the curves, bars and targets inside the axes of a chart.</summary>
internal static class CurveSource
{
    /// <summary>
    /// The maximum number of a curve's points that get dots for their individual runs. A longer curve gets them only at
    /// evenly spaced points, because TeX has little memory.
    /// </summary>
    private const int MaximumPointsWithRuns = 50;

    /// <summary>Writes the commands for one curve, which read the figure's CSV file.</summary>
    /// <param name="index">The position of the curve in the figure.</param>
    public static string Write(Figure figure, int index)
    {
        var plots = figure.BarColors.IsEmpty ? WritePlot(figure, figure.Curves[index]) : WriteBars(figure, index);
        return WriteBand(figure, index) + plots + WriteRuns(figure, index);
    }

    /// <summary>Writes a labelled horizontal line for each target.</summary>
    public static string WriteTargets(Figure figure) => string.Concat(figure.Targets.Select(target =>
    {
        // The label is attached to the end of the line, so the line is drawn towards the label's side.
        var x = FigureTicks.ChooseX(figure);
        var isAtRight = TargetLabel.IsAtRight(figure, target);
        var (start, end) = isAtRight ? (x.Low, x.High) : (x.High, x.Low);
        var line = FormattableString.Invariant($"(axis cs:{start},{target}) -- (axis cs:{end},{target})");
        var label = Pgfplots.Escape(FigureText.FormatTarget(target, figure.Y));

        // Nothing outside the axes is visible, so the label of a line at the upper edge goes below it.
        var isAtTop = target >= FigureTicks.ChooseY(figure).High;
        var anchor = (isAtTop ? "north " : "south ") + (isAtRight ? "east" : "west");
        return $"\\draw[dashed] {line} node[anchor={anchor},font=\\footnotesize]{{{label}}};\n";
    }));

    /// <summary>Writes a dot for each run of the points that have too few runs for an interval.</summary>
    public static string WriteRuns(Figure figure, int index)
    {
        if (figure.Form == FigureForm.Stacks)
        {
            return string.Empty;
        }

        var curve = figure.Curves[index];
        var areBars = figure.Form == FigureForm.Bars;
        var shift = areBars ? GetBarShift(figure, index) : 0;
        var command = areBars ? "\\filldraw[fill=white]" : $"\\fill[color={Pgfplots.WriteColor(curve.Style.Color)}]";
        var step = (curve.Points.Count / MaximumPointsWithRuns) + 1;
        var dots =
            from point in curve.Points.Where((_, i) => i % step == 0)
            from runValue in point.GetDrawnRuns()
            where runValue > 0 || !figure.Y.IsLogarithmic
            select FormattableString.Invariant(
                $"{command} (axis cs:{point.X + shift},{runValue}) circle[radius=1pt];\n");
        return string.Concat(dots);
    }

    /// <summary>Writes the confidence band of a curve; empty for bars or with fewer than two intervals.</summary>
    private static string WriteBand(Figure figure, int index)
    {
        var curve = figure.Curves[index];
        if (figure.Form != FigureForm.Lines || curve.Points.Count(point => point.HasDrawnInterval()) < 2)
        {
            return string.Empty;
        }

        var x = FigureTable.GetPositionColumn(figure);
        var mean = FigureTable.GetMeanColumn(figure, curve);
        return WriteEdge("low") + WriteEdge("high")
            + $"\\addplot[color={Pgfplots.WriteColor(curve.Style.Color)},opacity=0.18,forget plot] "
            + $"fill between[of=low{index} and high{index}];\n";

        string WriteEdge(string end) => $"\\addplot[name path={end}{index},draw=none,forget plot] "
            + $"table[x={x},y={mean}_ci95_{end}]{{{figure.Id}.csv}};\n";
    }

    /// <summary>Writes a line, or a series of bars of one colour, with its legend entry.</summary>
    private static string WritePlot(Figure figure, Curve curve)
    {
        var style = curve.Style;
        var look = WriteFillOrMarkers(figure, curve);
        var options = $"color={Pgfplots.WriteColor(style.Color)},{Pgfplots.WriteDash(style)}{look}";
        return $"{WriteTablePlot(figure, curve, options)} \\addlegendentry{{{Pgfplots.Escape(style.Label)}}}\n";
    }

    private static string WriteFillOrMarkers(Figure figure, Curve curve)
    {
        if (figure.Form != FigureForm.Lines)
        {
            return $"fill={Pgfplots.WriteColor(curve.Style.Fill)}";
        }

        if (!curve.HasMarkers)
        {
            return "no marks";
        }

        var marker = Pgfplots.WriteMark(curve.Style);
        return curve.HasOnlyMarkers ? $"only marks,mark repeat=1,{marker}" : marker;
    }

    /// <summary>
    /// Writes a series of bars whose colour depends on the x position. A plot has one colour, so each bar is a plot.
    /// </summary>
    private static string WriteBars(Figure figure, int index)
    {
        var curve = figure.Curves[index];
        var opacity = FormattableString.Invariant($"fill opacity={figure.GetBarOpacity(index):0.##}");
        var shift = FormattableString.Invariant($"bar shift={GetBarShift(figure, index):0.####}");
        var bars = curve.Points.Select(point =>
        {
            // Bars stand at x = 1, 2 and so on.
            var color = Pgfplots.WriteColor(figure.BarColors[(int)point.X - 1]);
            var onlyThisBar = FormattableString.Invariant($"restrict x to domain={point.X}:{point.X}");
            var options = $"draw={color},fill={color},{opacity},{shift},{onlyThisBar},forget plot";
            return WriteTablePlot(figure, curve, options) + "\n";
        });

        // A single series needs no colour sample, because the x axis names its bars.
        var sample = figure.Curves.Count == 1 ? "empty legend" : $"area legend,fill=black,{opacity}";
        return string.Concat(bars)
            + $"\\addlegendimage{{{sample}}} \\addlegendentry{{{Pgfplots.Escape(curve.Style.Label)}}}\n";
    }

    /// <summary>Writes an <c>\addplot</c> command for a curve's means. Grouped bars also get whiskers.</summary>
    private static string WriteTablePlot(Figure figure, Curve curve, string options)
    {
        var mean = FigureTable.GetMeanColumn(figure, curve);
        var columns =
            figure.Form == FigureForm.Stacks ? "x expr=\\coordindex+1" : $"x={FigureTable.GetPositionColumn(figure)}";
        var hasWhiskers = figure.Form == FigureForm.Bars && curve.Points.All(point => point.HasDrawnInterval());
        if (hasWhiskers)
        {
            options += ",error bars/.cd,y dir=both,y explicit,error bar style={black,solid,thin}";

            // The table cells of a missing bar are empty, which is no valid number. Each \thisrow{column} therefore
            // becomes (\thisrow{column}+0).
            columns += "," + Pgfplots.WriteErrorBars("y", mean)
                .Replace("\\thisrow", "(\\thisrow", StringComparison.Ordinal)
                .Replace("}", "}+0)", StringComparison.Ordinal);
        }

        return $"\\addplot[{options}] table[{columns},y={mean}]{{{figure.Id}.csv}};";
    }

    /// <summary>Returns the distance from the centre of a group of bars to the centre of a curve's bar.</summary>
    private static double GetBarShift(Figure figure, int index) =>
        LineDrawing.BarGroupWidth * (((index + 0.5) / figure.Curves.Count) - 0.5);
}
