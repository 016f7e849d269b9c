using TwoLayerChainSim.Answers.Figures.Drawing;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Figures.Formats;

/// <summary>The CSV table and the LaTeX (pgfplots) source of a figure with <see cref="Figure.Subplots"/>.</summary>
/// <remarks>
/// A subplot is also called a panel. A series is one curve of one panel. The table has one row per point, with the
/// number of the point's series. The LaTeX source uses this number to select the rows of each curve.
/// </remarks>
internal static class GridSource
{
    public static ResultTable BuildTable(Figure figure) => ResultTable.Of(
        figure.Id,
        figure.Title,
        [
            new("panel", "string", "letter of the panel", row => $"{(char)('a' + row.Series.Panel)}"),
            new("scheme", "string", "scheme or variant", row => row.Series.Curve.Scheme),
            new("x", "number", "position on the horizontal axis", row => row.Point.X),
            new("x_name", "string", "quantity on the horizontal axis", row => FigureTable.GetColumnName(row.Subplot.X)),
            new("y_name", "string", "quantity on the vertical axis", row => FigureTable.GetColumnName(row.Subplot.Y)),
            new("mean", "number", "mean over the replications", row => row.Point.Y),
            new("ci95_low", "number", "lower end of the 95 % confidence interval", row => row.Point.Estimate.Low),
            new("ci95_high", "number", "upper end of the 95 % confidence interval", row => row.Point.Estimate.High),
            new("n", "integer", "replications", row => row.Point.Estimate.Count),
            new("series", "integer", "number of the curve, counted over all panels", row => row.Series.Number),
            .. ListLabelColumns(figure),
        ],
        from series in ListSeries(figure)
        from point in series.Curve.Points
        select (Series: series, Subplot: figure.Subplots[series.Panel], Point: point)) with
    {
        // Markers without a line may share their x, so the key extends to the mean.
        KeyColumns = figure.Curves.All(curve => curve.HasLine) ? 3 : 6,
    };

    public static string WriteTex(Figure figure)
    {
        var rows = (figure.Subplots.Length + GridDrawing.Columns - 1) / GridDrawing.Columns;
        string[] options =
        [
            $"group style={{group size={GridDrawing.Columns} by {rows},horizontal sep=16mm,vertical sep=20mm}}",
            $"width={{{Pgfplots.WriteWidth(figure, marginMillimetres: 4)}/{GridDrawing.Columns}}},height=55mm",
            Pgfplots.TableOptions,
            "unbounded coords=discard,filter discard warning=false",
            "title style={font=\\small},label style={font=\\small},tick label style={font=\\small}",
            "every axis plot/.append style={line width=1pt}",
            "legend style={font=\\small,draw=none,at={(0,1.25)},anchor=south west}",
            "legend columns=3,legend cell align=left",
        ];
        var seriesByPanel = ListSeries(figure).ToLookup(series => series.Panel);

        // The first panel carries the legend of the whole figure.
        var panels = figure.Subplots.Select((subplot, index) =>
            $"\\nextgroupplot[{string.Join(',', GetPanelOptions(subplot))}]\n"
            + (index == 0 ? string.Concat(figure.Curves.Select(WriteLegendEntry)) : string.Empty)
            + string.Concat(seriesByPanel[index].Select(series => WriteSeries(figure, series)))
            + string.Concat(subplot.Curves.Select((_, curveIndex) => CurveSource.WriteRuns(subplot, curveIndex)))
            + CurveSource.WriteTargets(subplot));
        return Pgfplots.WritePicture("\\usepgfplotslibrary{groupplots,fillbetween}", "groupplot", options, panels);
    }

    /// <summary>The column <c>x</c> has only the positions of an axis whose values have names.</summary>
    private static Column<(Series Series, Figure Subplot, CurvePoint Point)>[] ListLabelColumns(Figure figure) =>
        figure.Subplots.All(subplot => subplot.X.Names.IsEmpty)
            ? []
            : [new("x_label", "string", "value at that position", row => row.Subplot.X.Identify(row.Point.X))];

    private static IEnumerable<Series> ListSeries(Figure figure) => figure.Subplots
        .SelectMany((subplot, panel) => subplot.Curves.Select(curve => (Panel: panel, Curve: curve)))
        .Select((pair, index) => new Series(Number: index + 1, pair.Panel, pair.Curve));

    private static string[] GetPanelOptions(Figure subplot)
    {
        var x = FigureTicks.ChooseX(subplot);
        var y = FigureTicks.ChooseY(subplot);
        return
        [
            $"title={{{Pgfplots.Escape(subplot.Title)}}}",
            Pgfplots.WriteAxisLabels(subplot.X, subplot.Y),
            FormattableString.Invariant($"xmin={x.Low},xmax={x.High},ymin={y.Low},ymax={y.High}"),
            subplot.X.IsLogarithmic ? "xmode=log" : $"xtick={{{Pgfplots.WriteNumbers(x.Major)}}}",
            subplot.Y.IsLogarithmic ? "ymode=log" : "ymode=normal",
            .. Pgfplots.GetSymmetricLogarithmicOptions(subplot),
            .. Pgfplots.GetVerticalMarkOptions(subplot),
            $"mark repeat={(subplot.Curves.All(curve => curve.HasLine) ? Pgfplots.GetMarkerStep(subplot) : 1)}",
        ];
    }

    private static string WriteLegendEntry(Curve curve) =>
        $"\\addlegendimage{{{WriteStyle(curve)}}} \\addlegendentry{{{Pgfplots.Escape(curve.Style.Label)}}}\n";

    /// <summary>Writes a curve, and its confidence band if at least two points have an interval.</summary>
    private static string WriteSeries(Figure figure, Series series)
    {
        var number = series.Number;
        var line = WritePlot(WriteStyle(series.Curve), "mean");
        if (series.Curve.Points.Count(point => point.HasDrawnInterval()) < 2)
        {
            return line;
        }

        return WritePlot($"name path=low{number},draw=none", "ci95_low")
            + WritePlot($"name path=high{number},draw=none", "ci95_high")
            + $"\\addplot[color={Pgfplots.WriteColor(series.Curve.Style.Color)},opacity=0.18,forget plot]"
            + $" fill between[of=low{number} and high{number}];\n"
            + line;

        // "restrict expr to domain" keeps only the CSV rows of this series. "forget plot" omits it from the legend.
        string WritePlot(string style, string column) =>
            $"\\addplot[{style},forget plot,restrict expr to domain={{\\thisrow{{series}}}}{{{number}:{number}}}]"
            + $" table[x=x,y={column}]{{{figure.Id}.csv}};\n";
    }

    private static string WriteStyle(Curve curve) =>
        $"color={Pgfplots.WriteColor(curve.Style.Color)},"
        + (curve.HasLine ? Pgfplots.WriteDash(curve.Style) : "only marks")
        + Pgfplots.WriteMark(curve.Style);

    /// <summary>One curve of one subplot.</summary>
    /// <param name="Number">The number of the series in the figure, from 1.</param>
    /// <param name="Panel">The index of its subplot.</param>
    private sealed record Series(int Number, int Panel, Curve Curve);
}
