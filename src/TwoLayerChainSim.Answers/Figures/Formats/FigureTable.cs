using TwoLayerChainSim.Answers.Figures.Charts;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Figures.Formats;

/// <summary>Builds the CSV table of a figure, which the figure's LaTeX source reads.</summary>
/// <remarks>
/// Column names end in the unit, e.g. <c>two_layer_delay_s</c>. Columns and cells come from the ids of curves and
/// categories, not from their labels.
/// </remarks>
internal static class FigureTable
{
    /// <summary>The column that numbers the categories of a categorical x axis.</summary>
    private const string PositionColumn = "position";

    /// <summary>
    /// Builds the table. It has one row per cell of a heat map or a map of winners, one per marker of a scatter plot,
    /// and one per x value of any other chart.
    /// </summary>
    public static ResultTable Build(Figure figure) => figure.Form switch
    {
        FigureForm.Cells or FigureForm.Winners => BuildCellTable(figure, vertical: figure.CurveAxis!),
        FigureForm.Panels => BuildScatterTable(figure),
        _ => BuildCurveTable(figure),
    };

    /// <summary>Returns the column name of a quantity, with its unit unless it is dimensionless.</summary>
    public static string GetColumnName(FigureAxis axis) =>
        ToColumnName(axis.Unit == "1" ? axis.Column : $"{axis.Column}_{axis.Unit}");

    /// <summary>
    /// Returns the column from which LaTeX reads the x positions. Named categories need an extra column of numbers,
    /// except for stacked bars, which LaTeX places by their row number.
    /// </summary>
    public static string GetPositionColumn(Figure figure) =>
        figure.X.Names.IsEmpty || figure.Form == FigureForm.Stacks ? GetColumnName(figure.X) : PositionColumn;

    /// <summary>Returns the column of a curve's means. The interval columns append a suffix to this name.</summary>
    public static string GetMeanColumn(Figure figure, Curve curve) =>
        $"{GetCurveName(figure, curve)}_{GetColumnName(figure.Y)}";

    /// <summary>
    /// Builds the table that shows a map of winners to the user. Each table cell names the best design and its lead
    /// over the second best.
    /// </summary>
    public static ResultTable BuildWinnerTable(Figure figure)
    {
        var vertical = figure.CurveAxis!;
        var quantity = $"{char.ToLowerInvariant(figure.Y.Title[0])}{figure.Y.TitleWithUnit[1..]}";
        Column<int>[] columns =
        [
            new($"{vertical.TitleWithUnit} / {figure.X.TitleWithUnit}", row => vertical.TextOf(row)),
            .. Enumerable.Range(1, figure.X.Names.Length)
                .Select(x => new Column<int>(figure.X.TextOf(x), row => DescribeWinner(x, row))),
        ];
        var rowsFromTop = Enumerable.Range(1, vertical.Names.Length).Reverse();
        return ResultTable.Of(figure.Id, $"{figure.Title}, with the {quantity}", [.. columns], rowsFromTop);

        string DescribeWinner(int x, int row) => figure.Curves
            .Where(curve => curve.Place == row && curve.At(x) is not null)
            .Select(winner => $"{winner.Style.Label} {EstimateText.Significant(winner.At(x)!.Value.Y, 2)}")
            .FirstOrDefault("");
    }

    private static ResultTable BuildCurveTable(Figure figure)
    {
        var axis = figure.X;
        Column<CurveRow> xColumn = axis.Names.IsEmpty
            ? new(GetColumnName(axis), "number", axis.TitleWithUnit, row => row.X)
            : new(GetColumnName(axis), "string", axis.Title, row => MakeSafeForLatex(axis.Identify(row.X)));
        var estimates = figure.Curves.SelectMany(curve => EstimateColumns<CurveRow>(
            name: GetMeanColumn(figure, curve),
            title: $"{figure.Y.TitleWithUnit}, {curve.Scheme}",
            intervalName: "the 95 % confidence interval",
            row => curve.Points.Where(point => point.X == row.X).ElementAtOrDefault(row.Repeat).Estimate));
        List<Column<CurveRow>> columns = [xColumn, .. estimates];
        if (GetPositionColumn(figure) == PositionColumn)
        {
            columns.Add(new Column<CurveRow>(PositionColumn, "number", "place of the name on the axis", row => row.X));
        }

        int CountRows(double x) => figure.Curves.Max(
            curve => curve.HasLine ? 1 : Math.Max(1, curve.Points.Count(point => point.X == x)));
        var rows = figure.Positions.SelectMany(x => Enumerable.Range(0, CountRows(x)), (x, i) => new CurveRow(x, i));
        return ResultTable.Of(figure.Id, figure.Title, [.. columns.DistinctBy(column => column.Name)], rows);
    }

    private static ResultTable BuildCellTable(Figure figure, FigureAxis vertical) =>
        ResultTable.Of<(Curve Row, CurvePoint Point)>(
            figure.Id,
            figure.Title,
            [
                new(figure.X.Column, GetColumnType(figure.X), figure.X.TitleWithUnit, cell =>
                    figure.X.Cell(cell.Point.X)),
                new(vertical.Column, GetColumnType(vertical), vertical.TitleWithUnit, cell =>
                    vertical.Cell(cell.Row.Place)),
                .. figure.Form == FigureForm.Winners
                    ? [new("best", "string", "what is best there", cell => cell.Row.Scheme)]
                    : Array.Empty<Column<(Curve Row, CurvePoint Point)>>(),
                new(figure.Y.Column, "number", figure.Y.TitleWithUnit, cell => cell.Point.Y),
                new("ci95_low", "number", "lower end of the 95 % confidence interval", cell => cell.Point.Estimate.Low),
                new("ci95_high", "number", "upper end of the 95 % confidence interval", cell =>
                    cell.Point.Estimate.High),
                new("n", "integer", "replications or trials", cell => cell.Point.Estimate.Count),
            ],
            figure.Curves.SelectMany(curve => curve.Points, (curve, point) => (curve, point))) with
        {
            KeyColumns = 2,
        };

    private static string GetColumnType(FigureAxis axis) => axis.Names.IsEmpty ? "number" : "string";

    /// <summary>
    /// Builds the table of a scatter plot. The figure stores each marker (point) as a <c>Curve</c>, whose i-th entry in
    /// <c>Points</c> is the marker's value of the i-th quantity.
    /// </summary>
    private static ResultTable BuildScatterTable(Figure figure) => ResultTable.Of<Curve>(
        figure.Id,
        figure.Title,
        [
            new("point", "string", "scheme and incentive", ParetoFigures.GetName),
            new("scheme", "string", "scheme", point => point.Scheme),
            new("incentive", "string", "incentive; empty when only one is compared", point => point.Incentive),
            .. ListQuantityColumns(figure),
            new("not_dominated", "integer", "1 when no other point is as good in all that is drawn and better in one",
                point => figure.IsNotDominated(point, figure.GetObjectives()) ? 1 : 0),
            new("n", "integer", "replications", point => point.Points.Min(value => value.Estimate.Count)),
        ],
        figure.Curves);

    private static IEnumerable<Column<Curve>> ListQuantityColumns(Figure figure) =>
        from quantity in figure.Quantities.Index()
        from column in EstimateColumns<Curve>(
            GetColumnName(quantity.Item), quantity.Item.TitleWithUnit, "its 95 % interval",
            point => point.Points[quantity.Index].Estimate)
        select column;

    /// <summary>Creates the columns of a mean and of both ends of its confidence interval.</summary>
    /// <param name="intervalName">The end of the phrase "lower end of ..." in a column's description.</param>
    private static IEnumerable<Column<TRow>> EstimateColumns<TRow>(
        string name, string title, string intervalName, Func<TRow, Estimate> getEstimate) =>
    [
        new(name, "number", $"{title}: mean over the replications", row => getEstimate(row).Mean),
        new($"{name}_ci95_low", "number", $"{title}: lower end of {intervalName}", row => getEstimate(row).Low),
        new($"{name}_ci95_high", "number", $"{title}: upper end of {intervalName}", row => getEstimate(row).High),
    ];

    /// <summary>Replaces commas, since pgfplots cannot read quoted cells, and TeX's special characters.</summary>
    private static string MakeSafeForLatex(string name)
    {
        const string special = "\"#%{}\\^~";
        return string.Concat(
            name.Replace(',', ';').Select(c => special.Contains(c, StringComparison.Ordinal) ? '_' : c));
    }

    /// <summary>Returns the start of a curve's column names, which no other curve of the figure shares.</summary>
    private static string GetCurveName(Figure figure, Curve curve)
    {
        static string FromId(Curve one) => ToColumnName(one.Scheme);
        static string FromName(Curve one) =>
            NameRule.JoinWords((one.FullName ?? one.Style.Label).ToLowerInvariant()).Replace('-', '_');
        bool IsUnique(Func<Curve, string> getName) => figure.Curves.Count(one => getName(one) == getName(curve)) <= 1;

        if (IsUnique(FromId))
        {
            return FromId(curve);
        }

        // Only ASCII letters and digits of an id are kept, so ids in Greek or Chinese can collide. Try the full name.
        // If those names collide too (both "-3" and "3" become "3"), append the curve's position in the figure.
        var position = figure.Curves.TakeWhile(other => other.Style != curve.Style).Count() + 1;
        return IsUnique(FromName) ? FromName(curve) : FormattableString.Invariant($"{FromName(curve)}_{position}");
    }

    private static string ToColumnName(string name) =>
        string.Concat(name.Select(character => char.IsAsciiLetterOrDigit(character) ? character : '_'));

    /// <param name="Repeat">The index among the rows of one x value, which markers without a line may share.</param>
    private readonly record struct CurveRow(double X, int Repeat);
}
