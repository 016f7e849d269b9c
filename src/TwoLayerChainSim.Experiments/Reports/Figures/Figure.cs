using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>How the curves of a figure are drawn.</summary>
public enum FigureForm
{
    /// <summary>As lines with confidence bands and markers.</summary>
    Lines,

    /// <summary>As bars: the positions are things of their own, such as clients.</summary>
    Bars,

    /// <summary>As bars on top of each other: the curves are parts of a whole.</summary>
    Stacks,

    /// <summary>As rows of a heat map, for a share in [0, 1].</summary>
    Cells,

    /// <summary>As cells that say who is best there: a curve is one of those who compete in one row, with its lead.</summary>
    Winners,

    /// <summary>As points: the positions are <see cref="Figure.Quantities"/>, the first against each other one in a panel.</summary>
    Panels,
}

/// <summary>How a sentence about a figure is worded.</summary>
/// <param name="At">A position on the x axis with <c>{0}</c> for its number, e.g. <c>after episode {0}</c>.</param>
/// <param name="More">What a scheme with the larger value is, e.g. <c>slower</c>.</param>
/// <param name="Less">What a scheme with the smaller value is, e.g. <c>faster</c>.</param>
/// <param name="Best">What the best one is, e.g. <c>fastest</c>.</param>
public sealed record FigureWords(string At, string More, string Less, string Best, bool IsLessBetter);

/// <summary>A position on the x axis that a line marks.</summary>
/// <param name="Name">What it is, in a word.</param>
public sealed record FigureMark(double X, string Name);

/// <summary>A figure: curves over an axis, from which all its forms are made.</summary>
public sealed record Figure
{
    /// <summary>Width of one column of a journal, in millimetres.</summary>
    public const int OneColumn = 88;

    /// <summary>Width of two columns of a journal, in millimetres.</summary>
    public const int TwoColumns = 180;

    /// <summary>Name of the files, e.g. <c>fig5a</c>.</summary>
    public required string Id { get; init; }

    /// <summary>What the figure shows, in a few words.</summary>
    public required string Title { get; init; }

    /// <summary>What a reader who cannot see the figure must know, in a sentence or two.</summary>
    public required string Description { get; init; }

    /// <summary>Width in millimetres: <see cref="OneColumn"/> (default) or <see cref="TwoColumns"/>.</summary>
    public int WidthMillimetres { get; init; } = OneColumn;

    /// <summary>How the curves are drawn. Default: lines.</summary>
    public FigureForm Form { get; init; }

    /// <summary>Horizontal axis.</summary>
    public required FigureAxis X { get; init; }

    /// <summary>What the curves measure: the vertical axis, or the shades of cells.</summary>
    public required FigureAxis Y { get; init; }

    /// <summary>The curves, the most important first; those of a heat map from the bottom up.</summary>
    public required IReadOnlyList<Curve> Curves { get; init; }

    /// <summary>What is marked in a figure of lines. Default: nothing.</summary>
    public FigureMark? Mark { get; init; }

    /// <summary>What tells the curves apart; of a heat map the vertical axis. Default: nothing that tables would name.</summary>
    public FigureAxis? CurveAxis { get; init; }

    /// <summary>What each position is where points weigh quantities against each other. Default: none.</summary>
    public ImmutableArray<FigureAxis> Quantities { get; init; } = [];

    /// <summary>What a cell of its table says. Default: the mean and the half width of its interval.</summary>
    public string EstimateWords { get; init; } = "mean ± half width of the 95 % confidence interval";

    /// <summary>The rows of the tables that it shows, where schemes are compared by them. Default: none.</summary>
    public FigureRows? Rows { get; init; }

    /// <summary>How a sentence about the comparison is worded. Default: there is none.</summary>
    public FigureWords? Words { get; init; }

    /// <summary>Whether no other one of some figures that compare schemes is worded like this one.</summary>
    internal bool IsAlone(IEnumerable<Figure> figures) =>
        figures.Count(other => other.Rows?.Metric == Rows!.Metric && other.Words == Words) == 1;

    /// <summary>The end of the x axis in words, such as <c>after episode 30</c>.</summary>
    internal string LastPlace => string.Format(CultureInfo.InvariantCulture, Words!.At, FigureText.OfTick(Positions[^1]));

    /// <summary>Width in points.</summary>
    internal double WidthPoints => PointsOf(WidthMillimetres);

    /// <summary>A length in points, of which an inch has 72.</summary>
    internal static double PointsOf(double millimetres) => millimetres * 72 / 25.4;

    /// <summary>All positions on the x axis, in order.</summary>
    internal double[] Positions => [.. Curves.SelectMany(curve => curve.Points).Select(point => point.X).Distinct().Order()];

    /// <summary>The positions that a table of the figure shows: every named one, but of many numbers only an even spread.</summary>
    internal double[] PositionsOfTable
    {
        get
        {
            const int few = 8, spread = 7;
            var all = Positions;
            return all.Length <= few || Form > FigureForm.Stacks || !X.Names.IsEmpty
                ? all
                : [.. Enumerable.Range(0, spread).Select(i => all[i * (all.Length - 1) / (spread - 1)])];
        }
    }

    /// <summary>The figure as SVG text.</summary>
    public string ToSvg()
    {
        var canvas = new SvgCanvas(Id, Title, Description, WidthMillimetres);
        Draw(canvas);
        return canvas.ToString();
    }

    /// <summary>The figure as PNG for slides and mails; null without a library or a font for it.</summary>
    public byte[]? ToPng() => PngCanvas.Paint(Draw);

    /// <summary>Its points as a table.</summary>
    public ResultTable ToTable() => FigureTable.Of(this);

    /// <summary>The figure as LaTeX source that reads the table.</summary>
    public string ToTex() => Pgfplots.Write(this);

    /// <summary>Writes all forms below <c>figures/</c>, with a PNG where there is a library and a font for it.</summary>
    /// <returns>The description of the table.</returns>
    internal TableDescription WriteTo(ResultFolder folder)
    {
        var path = $"figures/{Id}";
        folder.Write($"{path}.svg", ToSvg());
        folder.Write($"{path}.tex", ToTex());
        if (ToPng() is { } png)
        {
            folder.WritePicture($"{path}.png", png);
        }

        return ToTable().WriteTo(folder, $"{path}.csv");
    }

    /// <summary>Draws the figure, the same for all formats.</summary>
    internal void Draw(IFigureCanvas canvas)
    {
        Action<Figure, IFigureCanvas> draw = Form switch
        {
            FigureForm.Cells => HeatMapDrawing.Draw,
            FigureForm.Winners => WinnerDrawing.Draw,
            FigureForm.Panels => ParetoDrawing.Draw,
            _ => LineDrawing.Draw,
        };
        draw(this, canvas);
    }
}
