using System.Text;
using TwoLayerChainSim.Answers.Figures.Formats;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Figures.Drawing;

/// <summary>
/// A short text on a coloured background: one table cell of a <c>TextMatrix</c>, or one entry of its legend.
/// </summary>
/// <param name="Color">A light colour as #RRGGBB, on which black text is readable.</param>
internal sealed record MatrixCell(string Text, string Color);

/// <summary>A labelled row of a <see cref="TextMatrix"/>, with one cell for each column.</summary>
internal sealed record MatrixRow(string Label, ImmutableArray<MatrixCell> Cells);

/// <summary>A group of rows under a heading.</summary>
/// <param name="Columns">The column labels. They are left out if the previous block has the same.</param>
internal sealed record MatrixBlock(string Heading, ImmutableArray<string> Columns, ImmutableArray<MatrixRow> Rows);

/// <summary>A chart of coloured cells with texts, in blocks of rows.</summary>
/// <remarks>Lengths are points (1/72 inch) from the upper left corner.</remarks>
/// <param name="Legend">The meaning of each colour.</param>
/// <param name="Data">The table behind the chart, for its CSV file.</param>
internal sealed record TextMatrix(
    ImmutableArray<MatrixBlock> Blocks, ImmutableArray<MatrixCell> Legend, ResultTable Data)
{
    private const double RowHeight = 16;
    private const double LineHeight = 12;
    private const double Gap = 4;
    private const double SwatchSize = 9;

    /// <summary>The room at the right edge for the last column's label, which is wider than its column.</summary>
    private const double RightMargin = 16;

    /// <summary>The maximum length of a row label in characters. Longer labels would leave no room for cells.</summary>
    private const int MaxLabelLength = 24;

    /// <summary>Draws the chart on the canvas of any picture format.</summary>
    public void Draw(Figure figure, IFigureCanvas canvas)
    {
        var layout = Arrange(figure);
        canvas.Begin(figure.WidthPoints, layout.Height);
        foreach (var box in layout.Boxes)
        {
            canvas.Rectangle(box.Left, box.Top, box.Width, box.Height, box.Color);
        }

        foreach (var label in layout.Labels)
        {
            canvas.CentredText(label.X, label.Y, label.Text, label.Anchor);
        }
    }

    /// <summary>Returns the chart as a TikZ picture, which needs no CSV file.</summary>
    public string WriteTex(Figure figure)
    {
        var layout = Arrange(figure);
        var culture = CultureInfo.InvariantCulture;
        var tex = new StringBuilder("% \\usepackage{pgfplots}\\pgfplotsset{compat=1.18}\n");
        tex.Append("\\begin{tikzpicture}[x=1bp,y=-1bp,font=\\footnotesize,inner sep=0pt]\n");
        foreach (var box in layout.Boxes)
        {
            tex.Append(culture, $"\\fill[fill={Pgfplots.WriteColor(box.Color)}] ({box.Left:0.#},{box.Top:0.#}) ");
            tex.Append(culture, $"rectangle +({box.Width:0.#},{box.Height:0.#});\n");
        }

        foreach (var label in layout.Labels)
        {
            var anchor = label.Anchor == TextAnchor.Start ? "mid west" : "mid";
            var text = LatexText.Escape(label.Text);
            tex.Append(culture, $"\\node[anchor={anchor}] at ({label.X:0.#},{label.Y:0.#}) {{{text}}};\n");
        }

        return tex.Append("\\end{tikzpicture}\n").ToString();
    }

    private static string Shorten(string label) =>
        label.Length <= MaxLabelLength ? label : $"{string.Concat(label.EnumerateRunes().Take(MaxLabelLength - 3))}...";

    /// <summary>Places the title, the column labels, the blocks and the legend, from the top down.</summary>
    private Layout Arrange(Figure figure)
    {
        var layout = new Layout();
        var rowLabels = Blocks.SelectMany(block => block.Rows).Select(row => Shorten(row.Label));
        var cellsLeft = (3 * Gap) + rowLabels.Max(FigureText.Width);

        // The chart has no y axis. The title of the figure's y axis serves as the chart's title.
        layout.Labels.Add(new Label(Gap, LineHeight / 2, figure.Y.TitleWithUnit, TextAnchor.Start));
        var top = LineHeight;
        foreach (var (index, block) in Blocks.Index())
        {
            var columnWidth = (figure.WidthPoints - RightMargin - cellsLeft) / block.Columns.Length;
            if (index == 0 || !block.Columns.SequenceEqual(Blocks[index - 1].Columns))
            {
                top = ArrangeColumnLabels(layout, block.Columns, cellsLeft, columnWidth, top);
            }

            layout.Labels.Add(new Label(Gap, top + (RowHeight / 2), block.Heading, TextAnchor.Start));
            top += RowHeight;
            foreach (var row in block.Rows)
            {
                var middle = top + (RowHeight / 2);
                layout.Labels.Add(new Label(2 * Gap, middle, Shorten(row.Label), TextAnchor.Start));
                foreach (var (column, cell) in row.Cells.Index())
                {
                    // Neighbouring cells are one point apart.
                    var left = cellsLeft + (column * columnWidth);
                    layout.Boxes.Add(new Box(left + 0.5, top + 0.5, columnWidth - 1, RowHeight - 1, cell.Color));
                    layout.Labels.Add(new Label(left + (columnWidth / 2), middle, cell.Text, TextAnchor.Middle));
                }

                top += RowHeight;
            }
        }

        ArrangeLegend(layout, middle: top + LineHeight);
        layout.Height = top + (2 * LineHeight);
        return layout;
    }

    /// <summary>Places column labels on two alternating lines, so that each has the width of two columns.</summary>
    /// <returns>The top of the block's heading, whose row also holds the lines from the labels to the cells.</returns>
    private static double ArrangeColumnLabels(
        Layout layout, ImmutableArray<string> columns, double left, double columnWidth, double top)
    {
        var headingTop = top + (2 * LineHeight);
        foreach (var (column, text) in columns.Index())
        {
            var y = top + ((column % 2 == 0 ? 1 : 2) * LineHeight);
            var lineTop = y + (LineHeight / 2);
            var x = left + ((column + 0.5) * columnWidth);
            layout.Labels.Add(new Label(x, y, text, TextAnchor.Middle));
            layout.Boxes.Add(
                new Box(x - 0.25, lineTop, Width: 0.5, headingTop + RowHeight - lineTop, SchemeStyle.Grid));
        }

        return headingTop;
    }

    private void ArrangeLegend(Layout layout, double middle)
    {
        var x = Gap;
        foreach (var entry in Legend)
        {
            layout.Boxes.Add(new Box(x, middle - (SwatchSize / 2), SwatchSize, SwatchSize, entry.Color));
            layout.Labels.Add(new Label(x + SwatchSize + Gap, middle, entry.Text, TextAnchor.Start));
            x += SwatchSize + FigureText.Width(entry.Text) + (3 * Gap);
        }
    }

    private sealed record Box(double Left, double Top, double Width, double Height, string Color);

    /// <summary>A text that is vertically centred on Y.</summary>
    private sealed record Label(double X, double Y, string Text, TextAnchor Anchor);

    /// <summary>
    /// The positioned elements of the chart, from which both the picture and the TikZ source are made.
    /// </summary>
    private sealed class Layout
    {
        public List<Box> Boxes { get; } = [];

        public List<Label> Labels { get; } = [];

        public double Height { get; set; }
    }
}
