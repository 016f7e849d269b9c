using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Model;

namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>
/// A figure as LaTeX source for the package pgfplots; it reads the wide CSV beside it, so numbers can be changed or restyled
/// without the simulator. Compiled with pgfplots 1.18.1.
/// </summary>
internal static class Pgfplots
{
    /// <summary>TeX runs out of memory between 8 000 and 20 000 points; above this number every k-th is drawn.</summary>
    public const int MostPoints = 2000;

    /// <summary>Lets pgfplots read the table beside the figure, wherever the document is that takes the figure in.</summary>
    internal const string ReadsTable = "table/col sep=comma,table/search path={.,\\CurrentFilePath}";

    /// <summary>How far the numbers of ticks may reach beyond the width that pgfplots is told, in millimetres.</summary>
    private const int Overhang = 2;

    /// <summary>What a heat map needs beside its cells, in millimetres.</summary>
    private const int RoomForRowNames = 16;

    public static string Write(Figure figure) => figure.Form switch
    {
        FigureForm.Cells => Cells(figure, figure.CurveAxis!),
        FigureForm.Winners => Winners(figure, figure.CurveAxis!),
        FigureForm.Panels => Panels(figure),
        _ => Picture(
            "\\usepgfplotslibrary{fillbetween}", "axis", Axis(figure),
            figure.Curves.Select((curve, i) => Band(figure, curve, i) + Plot(figure, curve))),
    };

    /// <summary>Cells with their numbers.</summary>
    private static string Cells(Figure figure, FigureAxis vertical)
    {
        var (columns, rows) = (figure.Positions, figure.Curves.Select(row => row.Place).ToArray());
        var (width, height) = SizeOfCell(figure, columns.Length);
        var (low, high) = HeatMapDrawing.Scale(figure);
        string[] options =
        [
            .. Grid(figure, vertical, columns, rows),
            $"colormap={{shade}}{{{HeatMapDrawing.TexShades}}}",
            FormattableString.Invariant($"point meta min={low},point meta max={high}"),
            "tick style={draw=none},axis line style={draw=none}",
            "nodes near coords={\\ifdim\\pgfplotspointmetatransformed pt>500pt\\color{white}\\fi"
                + "\\pgfmathprintnumber[fixed,fixed zerofill,precision=2]{\\pgfplotspointmeta}}",
            "nodes near coords style={anchor=center,font=\\footnotesize,color=black,inner sep=0pt,"
                + "/utils/exec={\\pgfplotscolormapdefinemappedcolor{\\pgfplotspointmetatransformed}},fill=mapped color,"
                + FormattableString.Invariant($"minimum width={width - 0.3:0.##}mm,minimum height={height - 0.3:0.##}mm}}"),
        ];
        return Picture(
            "", "axis", options,
            [
                "\\addplot[only marks,mark=none,point meta=explicit]"
                    + $" table[x={figure.X.Column},y={vertical.Column},meta={figure.Y.Column}]{{{figure.Id}.csv}};\n",
            ]);
    }

    /// <summary>The marker of who is best at each point.</summary>
    private static string Winners(Figure figure, FigureAxis vertical)
    {
        Curve[] winners = [.. figure.Curves.DistinctBy(curve => curve.Scheme)];
        string[] options =
        [
            .. Grid(figure, vertical, Positions(figure.X), Positions(vertical)),
            "legend style={font=\\small,draw=none,at={(0.5,-0.3)},anchor=north},legend columns=4,legend cell align=left",
            $"scatter/classes={{{string.Join(',', winners.Select(Class))}}}",
        ];
        return Picture(
            "", "axis", options,
            [
                "\\addplot[only marks,scatter,scatter src=explicit symbolic]"
                    + $" table[x={figure.X.Column},y={vertical.Column},meta=best]{{{figure.Id}.csv}};\n",
                $"\\legend{{{string.Join(',', winners.Select(winner => $"{{{Escape(winner.Style.Label)}}}"))}}}\n",
            ]);

        static double[] Positions(FigureAxis axis) => [.. axis.Names.Select((_, i) => i + 1.0)];
    }

    private static (double Width, double Height) SizeOfCell(Figure figure, int columns) =>
        ((figure.WidthMillimetres - RoomForRowNames) / (double)columns, 7.0);

    /// <summary>The axes of a map, whose places are names.</summary>
    private static IEnumerable<string> Grid(Figure figure, FigureAxis vertical, double[] columns, double[] rows)
    {
        var (width, height) = SizeOfCell(figure, columns.Length);
        return
        [
            FormattableString.Invariant($"scale only axis,width={width * columns.Length:0.##}mm,height={height * rows.Length:0.##}mm"),
            ReadsTable,
            $"symbolic x coords={{{Places(figure.X, columns)}}},xtick={{{Places(figure.X, columns)}}}",
            $"symbolic y coords={{{Places(vertical, rows)}}},ytick={{{Places(vertical, rows)}}}",
            FormattableString.Invariant($"enlarge x limits={{abs={width / 2:0.##}mm}},enlarge y limits={{abs={height / 2:0.##}mm}}"),
            $"title={{{Escape(figure.Y.TitleWithUnit)}}},title style={{font=\\small}}",
            Labels(figure.X, vertical),
            "label style={font=\\small},tick label style={font=\\small}",
        ];
    }

    /// <summary>Points with their intervals in panels side by side.</summary>
    private static string Panels(Figure figure)
    {
        FigureAxis[] drawn = [.. figure.Drawn().Select(quantity => figure.Quantities[quantity])];
        var (first, panels) = (drawn[0], drawn[1..]);
        string[] options =
        [
            $"group style={{group size={panels.Length} by 1,horizontal sep=15mm}}",
            $"width={(figure.WidthMillimetres / panels.Length) - Overhang}mm,height=60mm,{ReadsTable}",
            "label style={font=\\small},tick label style={font=\\small,/pgf/number format/precision=4}",
            "error bars/x dir=both,error bars/x explicit",
            "error bars/y dir=both,error bars/y explicit,legend columns=3,legend cell align=left",
            "legend style={font=\\small,draw=none,at={(0,-0.3)},anchor=north west}",
            $"scatter/classes={{{string.Join(',', figure.Curves.Select(Class))}}}",
        ];
        var legend = string.Join(',', figure.Curves.Select(point => $"{{{Escape(point.Style.Label)}}}"));
        var (x, ys) = (FigureTable.ColumnOf(first), panels.Select(FigureTable.ColumnOf).ToArray());
        return Picture("\\usepgfplotslibrary{groupplots}", "groupplot", options, panels.Select((panel, i) =>
            $"\\nextgroupplot[{Labels(first, panel)}]\n\\addplot[only marks,scatter,scatter src=explicit symbolic]"
            + $" table[x={x},y={ys[i]},meta=point,{Errors("x", x)},{Errors("y", ys[i])}]{{{figure.Id}.csv}};\n"
            + (i == 0 ? $"\\legend{{{legend}}}\n" : "")));
    }

    private static string Picture(string libraries, string axes, IEnumerable<string> options, IEnumerable<string> plots) =>
        $"% \\usepackage{{pgfplots}}\\pgfplotsset{{compat=1.18}}{libraries}\n\\begin{{tikzpicture}}\n"
        + $"\\begin{{{axes}}}[{string.Join(",\n ", options)}]\n{string.Concat(plots)}\\end{{{axes}}}\n\\end{{tikzpicture}}\n";

    private static string Band(Figure figure, Curve curve, int i)
    {
        var (x, mean) = (FigureTable.PositionOf(figure), FigureTable.Mean(figure, curve));
        string Edge(string end) =>
            $"\\addplot[name path={end}{i},draw=none,forget plot] table[x={x},y={mean}_ci95_{end}]{{{figure.Id}.csv}};\n";
        return figure.Form != FigureForm.Lines || curve.Points.Count(point => point.Estimate.HalfWidth is not null) < 2
            ? ""
            : Edge("low") + Edge("high")
                + $"\\addplot[color={Color(curve.Style.Color)},opacity=0.18,forget plot] fill between[of=low{i} and high{i}];\n";
    }

    private static string Plot(Figure figure, Curve curve)
    {
        var style = curve.Style;
        var look = figure.Form != FigureForm.Lines ? $"fill={Color(style.Fill)}"
            : !curve.HasMarkers ? "no marks" : (curve.HasLine ? "" : "only marks,mark repeat=1,") + Mark(style);
        var x = figure.Form == FigureForm.Stacks ? "x expr=\\coordindex+1" : $"x={FigureTable.PositionOf(figure)}";
        if (figure.Form == FigureForm.Bars && curve.Points.All(point => point.Estimate.HalfWidth is not null))
        {
            look += ",error bars/.cd,y dir=both,y explicit,error bar style={black,solid,thin}";

            // Adding 0 makes a number of the empty cells of a missing bar.
            x += "," + Errors("y", FigureTable.Mean(figure, curve))
                .Replace("\\thisrow", "(\\thisrow", StringComparison.Ordinal).Replace("}", "}+0)", StringComparison.Ordinal);
        }

        return $"\\addplot[color={Color(style.Color)},{Dash(style)}{look}]"
            + $" table[{x},y={FigureTable.Mean(figure, curve)}]{{{figure.Id}.csv}};"
            + $" \\addlegendentry{{{Escape(style.Label)}}}\n";
    }

    private static string[] Axis(Figure figure)
    {
        const int columnsOfACurve = 3;
        var points = figure.Curves.Sum(curve => curve.Points.Count) * columnsOfACurve;
        var every = (points + MostPoints - 1) / MostPoints;
        var (x, y) = (FigureTicks.OfX(figure), FigureTicks.OfY(figure));
        return
        [
            $"width={{{Width(figure, Overhang)}}}", "height=60mm", ReadsTable,
            FormattableString.Invariant($"xmin={x.Low},xmax={x.High},ymin={y.Low},ymax={y.High}"),
            figure.X.IsLogarithmic ? "xmode=log" : $"xtick={{{Numbers(x.Major)}}}",
            .. figure.X.Names.IsEmpty
                ? Array.Empty<string>()
                : [
                    $"xticklabels={{{string.Join(',', x.Major.Select(tick => $"{{{Escape(figure.X.TextOf(tick))}}}"))}}}",
                    $"x tick label style={{align=center,text width={{{Width(figure, 20)}/{figure.X.Names.Length}}}}}",
                ],
            $"xlabel={{{Escape(figure.X.TitleWithUnit)}}}", $"ylabel={{{Escape(figure.Y.TitleWithUnit)}}}",
            .. figure.Y.IsLogarithmic ? ["ymode=log"] : Array.Empty<string>(),
            .. figure.Mark is { } mark
                ? [
                    $"extra x ticks={{{CsvNumbers.Text(mark.X)}}},extra x tick labels={{{Escape(mark.Name)}}}",
                    "extra x tick style={grid=major,major grid style={black,dashed},tick label style={anchor=south,yshift=1.5ex}}",
                ]
                : Array.Empty<string>(),
            .. figure.Form != FigureForm.Lines ? [Bars(figure)] : Array.Empty<string>(),
            .. every > 1 ? [$"each nth point={every}", "filter discard warning=false"] : Array.Empty<string>(),
            "label style={font=\\small}", "tick label style={font=\\small}",
            "every axis plot/.append style={line width=1pt}", "mark repeat=" + Repeat(figure),
            "legend style={font=\\small,at={(0.5,1.03)},anchor=south,draw=none}",
            $"legend columns={(figure.Curves.Max(curve => curve.Style.Label.Length) > figure.WidthMillimetres / 4.5 ? 1 : 2)}",
            "legend cell align=left",
        ];
    }

    /// <summary>The figure's width, or the column's where that is narrower, less a margin.</summary>
    private static string Width(Figure figure, int marginMillimetres) =>
        $"min({figure.WidthMillimetres - marginMillimetres}mm,\\linewidth-{marginMillimetres}mm)";

    /// <summary>Their width is in units of the axis.</summary>
    private static string Bars(Figure figure)
    {
        var (form, beside) = figure.Form == FigureForm.Stacks ? ("ybar stacked", 1) : ("ybar=0pt", figure.Curves.Count);
        return FormattableString.Invariant(
            $"{form},bar width={Math.Round(LineDrawing.BarsOfAPosition / beside, 4)},area legend");
    }

    private static string Labels(FigureAxis x, FigureAxis y) =>
        $"xlabel={{{Escape(x.TitleWithUnit)}}},ylabel={{{Escape(y.TitleWithUnit)}}}";

    private static string Errors(string axis, string column) =>
        $"{axis} error plus expr=\\thisrow{{{column}_ci95_high}}-\\thisrow{{{column}}},"
        + $"{axis} error minus expr=\\thisrow{{{column}}}-\\thisrow{{{column}_ci95_low}}";

    private static string Class(Curve point)
    {
        var (name, style) = (ParetoFigures.NameOf(point), point.Style);
        return $"{name}={{{Mark(style)},draw={Color(style.Color)},fill={(style.IsOpen ? "white" : Color(style.Color))}}}";
    }

    private static string Repeat(Figure figure) =>
        Math.Max(1, figure.Curves.Max(curve => curve.Points.Count) / 10).ToString(CultureInfo.InvariantCulture);

    private static string Numbers(IEnumerable<double> numbers) => string.Join(',', numbers.Select(number => CsvNumbers.Text(number)));

    /// <summary>Positions as they stand in the table.</summary>
    private static string Places(FigureAxis axis, IEnumerable<double> positions) => string.Join(
        ',', positions.Select(position => axis.Names.IsEmpty ? CsvNumbers.Text(position) : axis.Names[(int)position - 1]));

    private static string Color(string color)
    {
        var (red, green, blue) = (Part(color[1..3]), Part(color[3..5]), Part(color[5..7]));
        return FormattableString.Invariant($"{{rgb,255:red,{red};green,{green};blue,{blue}}}");
    }

    private static int Part(string hexadecimal) => int.Parse(hexadecimal, NumberStyles.HexNumber, CultureInfo.InvariantCulture);

    private static string Dash(PlotStyle style)
    {
        if (style.Dash.Length == 0)
        {
            return string.Empty;
        }

        var lengths = style.Dash.Split(' ');
        var pattern = lengths.Select((length, i) => $"{(i % 2 == 0 ? "on" : "off")} {length}pt");
        return $"dash pattern={string.Join(' ', pattern)},";
    }

    private static string Mark(PlotStyle style)
    {
        var filled = style.IsOpen ? string.Empty : "*";
        var mark = style.Marker switch
        {
            Marker.Circle => style.IsOpen ? "o" : "*",
            Marker.Square => "square" + filled,
            Marker.Diamond => "diamond" + filled,
            _ => "triangle" + filled,
        };
        return $"mark={mark},mark options={{solid{(style.Marker == Marker.TriangleDown ? ",rotate=180" : string.Empty)}}}";
    }

    private static string Escape(string text) => string.Concat(text.Select(character => character switch
    {
        '#' or '$' or '%' or '&' or '_' or '{' or '}' => $"\\{character}",
        '\\' => "\\textbackslash{}",
        '~' => "\\textasciitilde{}",
        '^' => "\\textasciicircum{}",
        '<' or '>' or '|' => $"${character}$",
        _ => $"{character}",
    }));
}
