using TwoLayerChainSim.Answers.Figures.Drawing;
using TwoLayerChainSim.Answers.Figures.Formats;
using TwoLayerChainSim.Studies.Storage;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Figures.Data;

/// <summary>The chart type of a figure.</summary>
internal enum FigureForm
{
    /// <summary>Lines with markers and confidence bands.</summary>
    Lines,

    /// <summary>Grouped bars; each x position is a separate item, such as a client.</summary>
    Bars,

    /// <summary>Stacked bars; the curves are parts of a total.</summary>
    Stacks,

    /// <summary>A heat map of a share in [0, 1]; each curve is a row.</summary>
    Cells,

    /// <summary>
    /// A grid that shows the best design in each cell. A curve holds the cells that one design wins in one row; the y
    /// value of each point is that design's lead over the second best.
    /// </summary>
    Winners,

    /// <summary>
    /// Scatter plots of the first of <see cref="Figure.Quantities"/> against each other one. Each design is a single
    /// marker. It is stored as a <see cref="Curve"/> whose i-th point holds the design's value of the i-th quantity.
    /// </summary>
    Panels,
}

/// <summary>The phrases for sentences that compare the schemes of a figure.</summary>
/// <param name="At">A position on the x axis with <c>{0}</c> for its number, e.g. <c>after episode {0}</c>.</param>
/// <param name="More">The comparative for a larger value, e.g. <c>slower</c>.</param>
/// <param name="Less">The comparative for a smaller value, e.g. <c>faster</c>.</param>
/// <param name="Best">The superlative for the best value, e.g. <c>fastest</c>.</param>
internal sealed record FigureWords(string At, string More, string Less, string Best, bool IsLessBetter)
{
    /// <summary>Returns a position on the x axis in words, such as <c>after episode 30</c>.</summary>
    internal string DescribePlace(double x)
    {
        var template = x == 1 ? At.Replace("{0} devices", "{0} device", StringComparison.Ordinal) : At;
        return string.Format(CultureInfo.InvariantCulture, template, FigureText.FormatTick(x));
    }
}

/// <summary>A labelled vertical line at a position on the x axis.</summary>
/// <param name="Name">The label, a word or two.</param>
internal sealed record FigureMark(double X, string Name);

/// <summary>The data and labels of a chart, from which its SVG, PNG, LaTeX and CSV files are generated.</summary>
internal sealed record Figure
{
    /// <summary>Width of one column of a printed paper, in millimetres.</summary>
    public const int OneColumn = 88;

    /// <summary>Width of two columns of a printed paper, in millimetres.</summary>
    public const int TwoColumns = 180;

    /// <summary>Set by tests that read no PNG file.</summary>
    internal static AsyncLocal<bool> LeavesPngEmpty { get; } = new();

    /// <summary>The file name without extension, e.g. <c>fig5a</c>.</summary>
    public required string Id { get; init; }

    /// <summary>The title, a few words.</summary>
    public required string Title { get; init; }

    /// <summary>The caption and alternative text, a sentence or two.</summary>
    public required string Description { get; init; }

    /// <summary>Width in millimetres: <see cref="OneColumn"/> (default) or <see cref="TwoColumns"/>.</summary>
    public int WidthMillimetres { get; init; } = OneColumn;

    /// <summary>The chart type. Default: lines.</summary>
    public FigureForm Form { get; init; }

    /// <summary>Horizontal axis.</summary>
    public required FigureAxis X { get; init; }

    /// <summary>The measured quantity: the vertical axis, or the shade of a heat map's cells.</summary>
    public required FigureAxis Y { get; init; }

    /// <summary>The curves, the most important first. In a heat map they are the rows from the bottom up.</summary>
    public required IReadOnlyList<Curve> Curves { get; init; }

    /// <summary>A labelled vertical line in a line chart. Default: none.</summary>
    public FigureMark? Mark { get; init; }

    /// <summary>
    /// The dimension in which the curves differ, such as the vertical axis of a heat map. Default: none.
    /// </summary>
    public FigureAxis? CurveAxis { get; init; }

    /// <summary>
    /// The quantities that a <see cref="FigureForm.Panels"/> figure compares, such as delay and energy, in the order of
    /// each curve's points. Empty for other forms.
    /// </summary>
    public ImmutableArray<FigureAxis> Quantities { get; init; } = [];

    /// <summary>
    /// The words in the caption of the figure's table that say what its numbers are. Default: the mean and the half
    /// width of its interval.
    /// </summary>
    public string EstimateWords { get; init; } = "mean ± half width of the 95 % confidence interval";

    /// <summary>The result rows behind a figure that compares schemes; null for other figures.</summary>
    public FigureRows? Rows { get; init; }

    /// <summary>The phrases for sentences about the comparison; null if the figure compares no schemes.</summary>
    public FigureWords? Words { get; init; }

    /// <summary>
    /// The line charts that are drawn in a grid. If there are any, <see cref="Curves"/> is used only for the legend.
    /// </summary>
    internal ImmutableArray<Figure> Subplots { get; init; } = [];

    /// <summary>
    /// The tornado chart that is drawn in place of the curves; null for other figures. Its horizontal bars show how far
    /// changed settings move a result from its baseline.
    /// </summary>
    internal TornadoChart? Tornado { get; init; }

    /// <summary>The y values that a line chart marks with a labelled horizontal line. Default: none.</summary>
    internal ImmutableArray<double> Targets { get; init; } = [];

    /// <summary>The matrix of coloured cells that is drawn in place of the curves; null for other figures.</summary>
    internal TextMatrix? Matrix { get; init; }

    /// <summary>The colour of the bars at x = 1, 2 and so on. Default: bars have the colour of their curve.</summary>
    internal ImmutableArray<string> BarColors { get; init; } = [];

    /// <summary>The same figure in the units of metrics.csv; null unless it was converted to readable ones.</summary>
    internal Figure? InStoredUnits { get; init; }

    /// <summary>Whether the tables of the page and the terminal include the figure. Default: true.</summary>
    internal bool HasSummaryTable { get; init; } = true;

    /// <summary>True if the figure is too dense to stand beside a text.</summary>
    internal bool NeedsFullWidth => Subplots.Length > 1 || Form == FigureForm.Panels || Matrix is not null;

    internal string Caption => FigureCaption.Write(this);

    /// <summary>Returns the opacity of a curve's bars in the <see cref="BarColors"/>; later curves are paler.</summary>
    internal double GetBarOpacity(int curveIndex) => 1 - ((double)curveIndex / Curves.Count);

    /// <summary>Width in points.</summary>
    internal double WidthPoints => PointsOf(WidthMillimetres);

    /// <summary>Converts millimetres to points (1/72 inch).</summary>
    internal static double PointsOf(double millimetres) => millimetres * 72 / 25.4;

    /// <summary>All positions on the x axis, in order.</summary>
    internal double[] Positions =>
        [.. Curves.SelectMany(curve => curve.Points).Select(point => point.X).Distinct().Order()];

    /// <summary>The x positions in the figure's table on the page. Long numeric axes are sampled evenly.</summary>
    internal double[] PositionsOfTable
    {
        get
        {
            const int maximumUnsampled = 8;
            const int samples = 7;
            var all = Positions;
            var isNumeric = (Form is FigureForm.Lines or FigureForm.Bars or FigureForm.Stacks) && X.Names.IsEmpty;
            return isNumeric && all.Length > maximumUnsampled
                ? [.. Enumerable.Range(0, samples).Select(i => all[i * (all.Length - 1) / (samples - 1)])]
                : all;
        }
    }

    /// <summary>Renders the figure as SVG text.</summary>
    public string ToSvg()
    {
        var canvas = new SvgCanvas(Id, Title, Caption, WidthMillimetres);
        Draw(canvas);
        return canvas.ToString();
    }

    /// <summary>Renders the figure as PNG; null if the native drawing library or a font is missing.</summary>
    public byte[]? ToPng() => PngCanvas.Paint(Draw);

    /// <summary>Returns the figure's points as a table.</summary>
    public ResultTable ToTable() =>
        Matrix?.Data ?? (Subplots.IsEmpty ? FigureTable.Build(this) : GridSource.BuildTable(this));

    /// <summary>
    /// Returns LaTeX (pgfplots) source that draws the figure from the table of <see cref="ToTable"/>.
    /// </summary>
    public string ToTex() =>
        Tornado?.WriteTex(this)
        ?? Matrix?.WriteTex(this)
        ?? (Subplots.IsEmpty ? Pgfplots.Write(this) : GridSource.WriteTex(this));

    /// <summary>Writes the SVG, LaTeX, CSV and, if possible, PNG files to <c>figures/</c>.</summary>
    /// <returns>The description of the CSV file.</returns>
    internal TableDescription WriteTo(ResultFolder folder)
    {
        var path = $"figures/{Id}";
        folder.Write($"{path}.svg", ToSvg());
        folder.Write($"{path}.tex", ToTex());
        if ((LeavesPngEmpty.Value ? [] : ToPng()) is { } png)
        {
            folder.WritePicture($"{path}.png", png);
        }

        return ToTable().WriteTo(folder, $"{path}.csv");
    }

    /// <summary>Draws the figure on the canvas of any picture format.</summary>
    internal void Draw(IFigureCanvas canvas)
    {
        Action<Figure, IFigureCanvas> draw = Form switch
        {
            FigureForm.Cells => HeatMapDrawing.Draw,
            FigureForm.Winners => WinnerDrawing.Draw,
            FigureForm.Panels => ParetoDrawing.Draw,
            _ when Matrix is not null => Matrix.Draw,
            _ when !Subplots.IsEmpty => GridDrawing.Draw,
            _ when Tornado is not null => Tornado.Draw,
            _ => LineDrawing.Draw,
        };
        draw(this, canvas);
    }
}
