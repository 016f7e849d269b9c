using TwoLayerChainSim.Answers.Figures.Charts;
using TwoLayerChainSim.Answers.Figures.Drawing;
using TwoLayerChainSim.Model;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Figures.Formats;

/// <summary>The writer of figures as LaTeX source for the package pgfplots (tested with 1.18.1).</summary>
/// <remarks>
/// The source reads the figure's CSV file, so users can edit the data or the style without the simulator.
/// </remarks>
internal static class Pgfplots
{
    /// <summary>
    /// Maximum number of plotted values; longer curves are thinned. TeX runs out of memory somewhere between 8 000 and
    /// 20 000 values.
    /// </summary>
    public const int MaximumValues = 2000;

    /// <summary>
    /// The options that let pgfplots find the CSV file next to the source, wherever the including document is.
    /// </summary>
    internal const string TableOptions = "table/col sep=comma,table/search path={.,\\CurrentFilePath}";

    /// <summary>
    /// The distance by which tick labels may extend beyond the width given to pgfplots, in millimetres.
    /// </summary>
    private const int Overhang = 2;

    /// <summary>The width reserved for the row labels of a map (a grid of cells), in millimetres.</summary>
    private const int RoomForRowNames = 16;

    public static string Write(Figure figure) => figure.Form switch
    {
        FigureForm.Cells => WriteCells(figure, figure.CurveAxis!),
        FigureForm.Winners => WriteWinners(figure, figure.CurveAxis!),
        FigureForm.Panels => WritePanels(figure),
        _ => WritePicture(
            "\\usepgfplotslibrary{fillbetween}", "axis", GetAxisOptions(figure),
            figure.Curves.Select((_, index) => CurveSource.Write(figure, index))
                .Append(CurveSource.WriteTargets(figure))),
    };

    /// <summary>Writes a heat map with a number in each cell.</summary>
    private static string WriteCells(Figure figure, FigureAxis vertical)
    {
        var columns = figure.Positions;
        var rows = figure.Curves.Select(row => row.Place).ToArray();
        var (width, height) = GetCellSize(figure, columns.Length);
        var (low, high) = HeatMapDrawing.GetColorRange(figure);

        // pgfplots scales each value to the range 0 to 1000. This TeX comparison selects the dark half of that range,
        // where the numbers are printed in white.
        var darkHalf = HeatMapDrawing.AreLowValuesDark(figure) ? "<500pt" : ">500pt";

        // Each cell is drawn 0.3 mm smaller than its place in the grid, which leaves a gap between cells.
        string[] options =
        [
            .. GetGridOptions(figure, vertical, columns, rows),
            $"colormap={{shade}}{{{HeatMapDrawing.GetTexShades(figure)}}}",
            FormattableString.Invariant($"point meta min={low},point meta max={high}"),
            "tick style={draw=none},axis line style={draw=none}",
            $"nodes near coords={{\\ifdim\\pgfplotspointmetatransformed pt{darkHalf}\\color{{white}}\\fi"
                + "\\pgfmathprintnumber[fixed,fixed zerofill,precision=2]{\\pgfplotspointmeta}}",
            "nodes near coords style={anchor=center,font=\\footnotesize,color=black,inner sep=0pt,"
                + "/utils/exec={\\pgfplotscolormapdefinemappedcolor{\\pgfplotspointmetatransformed}},fill=mapped color,"
                + FormattableString.Invariant(
                    $"minimum width={width - 0.3:0.##}mm,minimum height={height - 0.3:0.##}mm}}"),
        ];
        return WritePicture(
            libraries: "", axes: "axis", options,
            [
                "\\addplot[only marks,mark=none,point meta=explicit]"
                    + $" table[x={figure.X.Column},y={vertical.Column},meta={figure.Y.Column}]{{{figure.Id}.csv}};\n",
            ]);
    }

    /// <summary>Writes a map in which each cell has the marker of its winner.</summary>
    private static string WriteWinners(Figure figure, FigureAxis vertical)
    {
        Curve[] winners = [.. figure.Curves.DistinctBy(curve => curve.Scheme)];
        string[] options =
        [
            .. GetGridOptions(figure, vertical, Positions(figure.X), Positions(vertical)),
            "legend style={font=\\small,draw=none,at={(0.5,-0.3)},anchor=north},legend columns=4,legend "
                + "cell align=left",
            $"scatter/classes={{{string.Join(',', winners.Select(WriteScatterClass))}}}",
        ];
        if (winners.Length == 0)
        {
            // pgfplots cannot read a table without rows. An invisible line between two corners spans the empty grid.
            var corners = $"({figure.X.Names[0]},{vertical.Names[0]}) ({figure.X.Names[^1]},{vertical.Names[^1]})";
            var grid = GetGridOptions(figure, vertical, Positions(figure.X), Positions(vertical));
            return WritePicture(
                libraries: "", axes: "axis", grid, [$"\\addplot[draw=none] coordinates {{{corners}}};\n"]);
        }

        // The CSV column "best" names each cell's winner, and thereby selects the marker.
        return WritePicture(
            libraries: "", axes: "axis", options,
            [
                "\\addplot[only marks,scatter,scatter src=explicit symbolic]"
                    + $" table[x={figure.X.Column},y={vertical.Column},meta=best]{{{figure.Id}.csv}};\n",
                $"\\legend{{{string.Join(',', winners.Select(winner => $"{{{Escape(winner.Style.Label)}}}"))}}}\n",
            ]);

        // An axis with names has them at the positions 1, 2 and so on.
        static double[] Positions(FigureAxis axis) => [.. axis.Names.Select((_, i) => i + 1.0)];
    }

    /// <summary>Returns the size of a map's cell in millimetres. The height is fixed.</summary>
    private static (double Width, double Height) GetCellSize(Figure figure, int columns) =>
        (Width: (figure.WidthMillimetres - RoomForRowNames) / (double)columns, Height: 7.0);

    /// <summary>Returns the axis options of a map, whose coordinates are symbolic.</summary>
    private static IEnumerable<string> GetGridOptions(
        Figure figure, FigureAxis vertical, double[] columns, double[] rows)
    {
        var (width, height) = GetCellSize(figure, columns.Length);
        return
        [
            FormattableString.Invariant(
                $"scale only axis,width={width * columns.Length:0.##}mm,height={height * rows.Length:0.##}mm"),
            TableOptions,
            $"symbolic x coords={{{WritePositions(figure.X, columns)}}},xtick={{{WritePositions(figure.X, columns)}}}",
            $"symbolic y coords={{{WritePositions(vertical, rows)}}},ytick={{{WritePositions(vertical, rows)}}}",
            .. WriteEscapedTickLabels("x", figure.X, columns),
            .. WriteEscapedTickLabels("y", vertical, rows),
            FormattableString.Invariant(
                $"enlarge x limits={{abs={width / 2:0.##}mm}},enlarge y limits={{abs={height / 2:0.##}mm}}"),
            $"title={{{Escape(figure.Y.TitleWithUnit)}}},title style={{font=\\small}}",
            WriteAxisLabels(figure.X, vertical),
            "label style={font=\\small},tick label style={font=\\small}",
        ];
    }

    /// <summary>
    /// Returns an option with tick labels if the names on a map's axis need escaping. Without that option, pgfplots
    /// typesets the symbolic coordinates as they are.
    /// </summary>
    private static IEnumerable<string> WriteEscapedTickLabels(string axisLetter, FigureAxis axis, double[] positions)
    {
        string[] names = axis.Names.IsEmpty ? [] : [.. positions.Select(position => axis.Names[(int)position - 1])];
        if (names.Any(name => Escape(name) != name))
        {
            yield return $"{axisLetter}ticklabels={{{string.Join(',', names.Select(name => $"{{{Escape(name)}}}"))}}}";
        }
    }

    /// <summary>Writes scatter plots with error bars, side by side. Each marker is a design.</summary>
    private static string WritePanels(Figure figure)
    {
        FigureAxis[] objectives = [.. figure.GetObjectives().Select(index => figure.Quantities[index])];

        // The first objective is the x axis of all panels. Each other objective is the y axis of one panel.
        var xAxis = objectives[0];
        var yAxes = objectives[1..];
        string[] options =
        [
            $"group style={{group size={yAxes.Length} by 1,horizontal sep=15mm}}",
            $"width={(figure.WidthMillimetres / yAxes.Length) - Overhang}mm,height=60mm,{TableOptions}",
            "label style={font=\\small},tick label style={font=\\small,/pgf/number format/precision=4}",
            "error bars/x dir=both,error bars/x explicit",
            "error bars/y dir=both,error bars/y explicit,legend columns=3,legend cell align=left",
            "legend style={font=\\small,draw=none,at={(0,-0.3)},anchor=north west}",
            $"scatter/classes={{{string.Join(',', figure.Curves.Select(WriteScatterClass))}}}",
        ];
        var legend = string.Join(',', figure.Curves.Select(design => $"{{{Escape(design.Style.Label)}}}"));
        var x = FigureTable.GetColumnName(xAxis);
        var plots = yAxes.Select((yAxis, i) =>
        {
            var y = FigureTable.GetColumnName(yAxis);

            // The CSV column "point" names each row's design, and thereby selects the marker.
            return $"\\nextgroupplot[{WriteAxisLabels(xAxis, yAxis)}]\n"
                + "\\addplot[only marks,scatter,scatter src=explicit symbolic]"
                + $" table[x={x},y={y},meta=point,{WriteErrorBars("x", x)},{WriteErrorBars("y", y)}]"
                + $"{{{figure.Id}.csv}};\n"
                + (i == 0 ? $"\\legend{{{legend}}}\n" : "");
        });
        return WritePicture("\\usepgfplotslibrary{groupplots}", "groupplot", options, plots);
    }

    /// <summary>Wraps plots in a tikzpicture. The first line is a comment with the required preamble.</summary>
    /// <param name="libraries">The commands that the preamble needs to load libraries of pgfplots.</param>
    /// <param name="axes">The LaTeX environment of the plots: <c>axis</c> or <c>groupplot</c>.</param>
    internal static string WritePicture(
        string libraries, string axes, IEnumerable<string> options, IEnumerable<string> plots) =>
            $"% \\usepackage{{pgfplots}}\\pgfplotsset{{compat=1.18}}{libraries}\n\\begin{{tikzpicture}}\n"
            + $"\\begin{{{axes}}}[{string.Join(",\n ", options)}]\n"
            + $"{string.Concat(plots)}\\end{{{axes}}}\n\\end{{tikzpicture}}\n";

    /// <summary>Returns the axis options of a line chart or a bar chart.</summary>
    private static List<string> GetAxisOptions(Figure figure)
    {
        // Size, range and labels.
        var x = FigureTicks.ChooseX(figure);
        var y = FigureTicks.ChooseY(figure);
        List<string> options =
        [
            $"width={{{WriteWidth(figure, Overhang)}}}", "height=60mm", TableOptions,
            FormattableString.Invariant($"xmin={x.Low},xmax={x.High},ymin={y.Low},ymax={y.High}"),
        ];
        if (figure.X.IsLogarithmic)
        {
            options.Add("xmode=log");
        }

        // An axis with unit prefixes has tick labels such as "20 Mbit/s". They need explicit ticks on any scale.
        if (!figure.X.IsLogarithmic || figure.X.HasUnitPrefixes)
        {
            options.Add($"xtick={{{WriteNumbers(x.Major)}}}");
        }

        if (!figure.X.Names.IsEmpty || figure.X.HasUnitPrefixes)
        {
            var labels = x.Major.Select(tick => $"{{{Escape(figure.X.TextOf(tick))}}}");
            options.Add($"xticklabels={{{string.Join(',', labels)}}},scaled x ticks=false");
            var labelWidth = $"{WriteWidth(figure, marginMillimetres: 20)}/{x.Major.Count}";
            options.Add($"x tick label style={{align=center,text width={{{labelWidth}}}}}");
        }

        options.Add($"xlabel={{{Escape(figure.X.TitleWithUnit)}}}");
        options.Add($"ylabel={{{Escape(figure.Y.TitleWithUnit)}}}");
        if (figure.Y.IsLogarithmic)
        {
            options.Add("ymode=log");
        }

        options.AddRange(GetSymmetricLogarithmicOptions(figure));
        options.AddRange(GetVerticalMarkOptions(figure));

        if (figure.Form != FigureForm.Lines)
        {
            options.Add(WriteBars(figure));
        }

        // Thin long curves. A point has three values: the mean and both ends of its interval.
        var values = figure.Curves.Sum(curve => curve.Points.Count) * 3;
        var step = (values + MaximumValues - 1) / MaximumValues;
        if (step > 1)
        {
            options.AddRange([$"each nth point={step}", "filter discard warning=false"]);
        }

        // Fonts and legend. The legend has two columns if each label fits into half of the figure's width.
        const double millimetresPerCharacter = 2.25;
        var charactersPerColumn = figure.WidthMillimetres / (2 * millimetresPerCharacter);
        var hasLongLabels = figure.Curves.Max(curve => curve.Style.Label.Length) > charactersPerColumn;
        return
        [
            .. options,
            "label style={font=\\small}", "tick label style={font=\\small}",
            "every axis plot/.append style={line width=1pt}", "mark repeat=" + GetMarkerStep(figure),
            "legend style={font=\\small,at={(0.5,1.03)},anchor=south,draw=none}",
            $"legend columns={(hasLongLabels ? 1 : 2)}",
            "legend cell align=left",
        ];
    }

    /// <summary>
    /// Returns a TeX expression for the smaller of the figure's width and the line width, minus a margin.
    /// </summary>
    internal static string WriteWidth(Figure figure, int marginMillimetres) =>
        $"min({figure.WidthMillimetres - marginMillimetres}mm,\\linewidth-{marginMillimetres}mm)";

    /// <summary>
    /// Returns the options for a symmetric-logarithmic y axis, which is nearly linear between plus and minus
    /// <see cref="FigureAxis.LinearLimit"/>. Any other axis needs no options.
    /// </summary>
    internal static string[] GetSymmetricLogarithmicOptions(Figure figure)
    {
        if (figure.Y.LinearLimit is not { } limit)
        {
            return [];
        }

        // pgfplots has no such axis, so the coordinates are transformed and the ticks are labelled explicitly.
        // The transformation skips empty table cells.
        var ticks = FigureTicks.ChooseY(figure).Major;
        var labels = ticks.Select(tick => $"${tick.ToString("0.######", CultureInfo.InvariantCulture)}$");
        return
        [
            "y coord trafo/.code={\\edef\\pgfmathresult{#1}\\ifx\\pgfmathresult\\empty\\else"
                + $"\\pgfmathparse{{sign(#1)*ln(1+abs(#1)/{CsvNumbers.Text(limit)})}}\\fi}}",
            $"ytick={{{WriteNumbers(ticks)}}},yticklabels={{{string.Join(',', labels)}}},scaled y ticks=false",
        ];
    }

    /// <summary>Returns the options of a bar chart. The bar width is in units of the x axis.</summary>
    private static string WriteBars(Figure figure)
    {
        var (form, barsPerPosition) =
            figure.Form == FigureForm.Stacks ? ("ybar stacked", 1) : ("ybar=0pt", figure.Curves.Count);
        return FormattableString.Invariant(
            $"{form},bar width={Math.Round(LineDrawing.BarGroupWidth / barsPerPosition, 4)},area legend");
    }

    internal static string WriteAxisLabels(FigureAxis x, FigureAxis y) =>
        $"xlabel={{{Escape(x.TitleWithUnit)}}},ylabel={{{Escape(y.TitleWithUnit)}}}";

    /// <summary>Writes the options that take error bars from the interval columns of a mean.</summary>
    /// <param name="axis">The direction of the bars, <c>x</c> or <c>y</c>.</param>
    internal static string WriteErrorBars(string axis, string column) =>
        $"{axis} error plus expr=\\thisrow{{{column}_ci95_high}}-\\thisrow{{{column}}},"
        + $"{axis} error minus expr=\\thisrow{{{column}}}-\\thisrow{{{column}_ci95_low}}";

    /// <summary>
    /// Writes a scatter class, which maps the name of a scheme or design in the CSV file to its marker.
    /// </summary>
    private static string WriteScatterClass(Curve design)
    {
        var name = ParetoFigures.GetName(design);
        var style = design.Style;
        var color = WriteColor(style.Color);
        return $"{name}={{{WriteMark(style)},draw={color},fill={(style.IsOpen ? "white" : color)}}}";
    }

    /// <summary>Returns n such that a marker on every n-th point gives the longest curve about ten markers.</summary>
    internal static string GetMarkerStep(Figure figure) =>
        Math.Max(1, figure.Curves.Max(curve => curve.Points.Count) / 10).ToString(CultureInfo.InvariantCulture);

    internal static string WriteNumbers(IEnumerable<double> numbers) =>
        string.Join(',', numbers.Select(number => CsvNumbers.Text(number)));

    /// <summary>Writes positions as they appear in the CSV file, separated by commas.</summary>
    private static string WritePositions(FigureAxis axis, IEnumerable<double> positions) => string.Join(
        ',',
        positions.Select(position => axis.Names.IsEmpty ? CsvNumbers.Text(position) : axis.Names[(int)position - 1]));

    /// <summary>Converts a colour from #RRGGBB to the syntax of the package xcolor.</summary>
    internal static string WriteColor(string color)
    {
        var (red, green, blue) = (ParseHex(color[1..3]), ParseHex(color[3..5]), ParseHex(color[5..7]));
        return FormattableString.Invariant($"{{rgb,255:red,{red};green,{green};blue,{blue}}}");
    }

    private static int ParseHex(string hexadecimal) =>
        int.Parse(hexadecimal, NumberStyles.HexNumber, CultureInfo.InvariantCulture);

    /// <summary>Writes the option for a dash pattern, followed by a comma; empty for a solid line.</summary>
    internal static string WriteDash(PlotStyle style)
    {
        if (style.Dash.Length == 0)
        {
            return string.Empty;
        }

        var lengths = style.Dash.Split(' ');
        var pattern = lengths.Select((length, i) => $"{(i % 2 == 0 ? "on" : "off")} {length}pt");
        return $"dash pattern={string.Join(' ', pattern)},";
    }

    internal static string WriteMark(PlotStyle style)
    {
        var filled = style.IsOpen ? string.Empty : "*";
        var mark = style.Marker switch
        {
            Marker.Circle => style.IsOpen ? "o" : "*",
            Marker.Square => "square" + filled,
            Marker.Diamond => "diamond" + filled,
            _ => "triangle" + filled,
        };
        return $"mark={mark},mark "
            + $"options={{solid{(style.Marker == Marker.TriangleDown ? ",rotate=180" : string.Empty)}}}";
    }

    internal static string Escape(string text) => LatexText.Escape(text);

    public static string[] GetVerticalMarkOptions(Figure figure) => figure.Mark is not { } mark ? [] :
    [
        $"extra x ticks={{{CsvNumbers.Text(mark.X)}}},extra x tick labels={{{Escape(mark.Name)}}}",
        "extra x tick style={grid=major,major grid style={black,dashed},tick label style={anchor=south,yshift=1.5ex}}",
    ];
}
