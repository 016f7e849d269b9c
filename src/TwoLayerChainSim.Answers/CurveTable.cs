using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers;

/// <summary>The values of a figure as a table with one row per curve and one column per x position.</summary>
internal static class CurveTable
{
    /// <summary>The text of a cell without a value.</summary>
    public const string Missing = "–";

    /// <summary>Builds the table. A dagger (†) marks a mean for which some replications gave no value.</summary>
    /// <param name="hasCounts">Whether to add a column with the number of replications.</param>
    public static ResultTable Build(Figure figure, string title, bool hasCounts)
    {
        List<Column<Curve>> columns =
        [
            new Column<Curve>((figure.CurveAxis ?? figure.X).TitleWithUnit, curve => curve.Style.Label),

            .. figure.PositionsOfTable.Select(x => new Column<Curve>(figure.X.TextOf(x), curve => FormatAt(curve, x))),
        ];
        if (hasCounts)
        {
            columns.Add(new Column<Curve>("n", FormatCounts));
        }

        return ResultTable.Of<Curve>(figure.Id, title, [.. columns], figure.Curves);
    }

    public static string Format(CurvePoint point) =>
        point.Status.HasFailed() ? point.Status.ToWords() : EstimateText.FormatForTable(point.Estimate);

    private static string FormatAt(Curve curve, double x)
    {
        if (curve.At(x) is not { } point)
        {
            return Missing;
        }

        return Format(point) + (point.Censored > 0 ? "†" : string.Empty);
    }

    /// <summary>Returns the number of replications of a curve, or their range if its points differ.</summary>
    private static ResultCell FormatCounts(Curve curve)
    {
        var minimum = curve.Points.Min(point => point.Estimate.Count);
        var maximum = curve.Points.Max(point => point.Estimate.Count);
        return minimum == maximum ? minimum : string.Create(CultureInfo.InvariantCulture, $"{minimum}–{maximum}");
    }
}
