using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Experiments.Reports.Figures;

/// <summary>
/// The table beside a figure, which its LaTeX source reads. Units are the suffix of column names, e.g. <c>two_layer_delay_s</c>.
/// </summary>
internal static class FigureTable
{
    private const string Position = "position";

    /// <summary>Curves over x in columns, cells in long form, points that weigh quantities in rows.</summary>
    public static ResultTable Of(Figure figure) => figure.Form switch
    {
        FigureForm.Cells or FigureForm.Winners => OfCells(figure, figure.CurveAxis!),
        FigureForm.Panels => OfPoints(figure),
        _ => ResultTable.Of(
            figure.Id,
            figure.Title,
            [
                !figure.X.Names.IsEmpty
                    ? new(ColumnOf(figure.X), "string", figure.X.Title, x => ForLatex(figure.X.TextOf(x)))
                    : new(ColumnOf(figure.X), "number", figure.X.TitleWithUnit, x => x),
                .. figure.Curves.SelectMany(curve => Columns<double>(
                    Mean(figure, curve), $"{figure.Y.TitleWithUnit}, {curve.Scheme}", "the 95 % confidence interval",
                    x => curve.At(x)?.Estimate ?? default)),
                .. PositionOf(figure) == Position
                    ? [new(Position, "number", "place of the name on the axis", x => x)]
                    : Array.Empty<Column<double>>(),
            ],
            figure.Positions),
    };

    /// <summary>The column of a quantity with its unit.</summary>
    public static string ColumnOf(FigureAxis axis) => Plain(axis.Unit == "1" ? axis.Column : $"{axis.Column}_{axis.Unit}");

    /// <summary>The column with the numbers of the x axis; stacks have a row for every name and need none.</summary>
    public static string PositionOf(Figure figure) =>
        figure.X.Names.IsEmpty || figure.Form == FigureForm.Stacks ? ColumnOf(figure.X) : Position;

    /// <summary>The column of a curve's means; those of its interval have an ending more.</summary>
    public static string Mean(Figure figure, Curve curve) => $"{Plain(curve.Scheme)}_{ColumnOf(figure.Y)}";

    /// <summary>Who is best in each cell of a map and by how much, for people; the rows are those of the figure.</summary>
    public static ResultTable OfWinners(Figure figure) => ResultTable.Of(
        figure.Id,
        $"{figure.Title}, with the {char.ToLowerInvariant(figure.Y.Title[0])}{figure.Y.TitleWithUnit[1..]}",
        [
            new($"{figure.CurveAxis!.TitleWithUnit} / {figure.X.TitleWithUnit}", row => figure.CurveAxis.TextOf(row)),
            .. figure.X.Names.Select((_, column) => new Column<int>(figure.X.TextOf(column + 1), row => figure.Curves
                .Where(curve => curve.Place == row && curve.At(column + 1) is not null)
                .Select(best => $"{best.Style.Label} {EstimateText.Significant(best.At(column + 1)!.Value.Y, 2)}")
                .FirstOrDefault(""))),
        ],
        Enumerable.Range(1, figure.CurveAxis.Names.Length).Reverse());

    private static ResultTable OfCells(Figure figure, FigureAxis vertical) => ResultTable.Of<(Curve Row, CurvePoint Point)>(
        figure.Id,
        figure.Title,
        [
            new(figure.X.Column, TypeOf(figure.X), figure.X.TitleWithUnit, cell => figure.X.Cell(cell.Point.X)),
            new(vertical.Column, TypeOf(vertical), vertical.TitleWithUnit, cell => vertical.Cell(cell.Row.Place)),
            .. figure.Form == FigureForm.Winners
                ? [new("best", "string", "what is best there", cell => cell.Row.Scheme)]
                : Array.Empty<Column<(Curve Row, CurvePoint Point)>>(),
            new(figure.Y.Column, "number", figure.Y.TitleWithUnit, cell => cell.Point.Y),
            new("ci95_low", "number", "lower end of the 95 % confidence interval", cell => cell.Point.Estimate.Low),
            new("ci95_high", "number", "upper end of the 95 % confidence interval", cell => cell.Point.Estimate.High),
            new("n", "integer", "replications or trials", cell => cell.Point.Estimate.Count),
        ],
        figure.Curves.SelectMany(curve => curve.Points, (curve, point) => (curve, point))) with
    {
        KeyColumns = 2,
    };

    private static string TypeOf(FigureAxis axis) => axis.Names.IsEmpty ? "number" : "string";

    private static ResultTable OfPoints(Figure figure) => ResultTable.Of<Curve>(
        figure.Id,
        figure.Title,
        [
            new("point", "string", "scheme and incentive", ParetoFigures.NameOf),
            new("scheme", "string", "scheme", point => point.Scheme),
            new("incentive", "string", "incentive; empty when only one is compared", point => point.Incentive),
            .. figure.Quantities.SelectMany((quantity, i) => Columns<Curve>(
                ColumnOf(quantity), quantity.TitleWithUnit, "its 95 % interval", point => point.Points[i].Estimate)),
            new("not_dominated", "integer", "1 when no other point is as good in all that is drawn and better in one",
                point => figure.IsNotDominated(point, figure.Drawn()) ? 1 : 0),
            new("n", "integer", "replications", point => point.Points.Min(value => value.Estimate.Count)),
        ],
        figure.Curves);

    private static IEnumerable<Column<TRow>> Columns<TRow>(string name, string title, string interval, Func<TRow, Estimate> of) =>
    [
        new(name, "number", $"{title}: mean over the replications", row => of(row).Mean),
        new($"{name}_ci95_low", "number", $"{title}: lower end of {interval}", row => of(row).Low),
        new($"{name}_ci95_high", "number", $"{title}: upper end of {interval}", row => of(row).High),
    ];

    /// <summary>pgfplots knows no quoted cells, and TeX reads some signs as commands.</summary>
    private static string ForLatex(string name) =>
        string.Concat(name.Replace(',', ';').Select(sign => "\"#%{}\\^~".Contains(sign, StringComparison.Ordinal) ? '_' : sign));

    private static string Plain(string name) =>
        string.Concat(name.Select(character => char.IsAsciiLetterOrDigit(character) ? character : '_'));
}
