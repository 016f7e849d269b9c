using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The answer of a comparison of incentives, as sentences.</summary>
/// <remarks>
/// A point is a scheme with an incentive. A figure stores it as a <see cref="Curve"/> with one value per quantity. The
/// objectives are the quantities to optimise, such as delay and accuracy. A point is dominated if another is at least
/// as good in all objectives and better in one. The points that are not dominated form the Pareto front.
/// </remarks>
internal static class ParetoAnswer
{
    /// <summary>
    /// Lists each figure's Pareto front. Then compares, within each scheme, every other incentive with the scheme's
    /// first incentive.
    /// </summary>
    public static IReadOnlyList<string> Describe(
        MetricTable table, IReadOnlyList<Figure> figures, Legend? legend = null) =>
            [
                .. figures.SelectMany(
                    figure =>
                        DescribeChanges(table, figure, legend ?? Legend.OfSchemes).Prepend(DescribeFront(figure))),
            ];

    /// <summary>Builds the verdict and the table of the Pareto front; null if the front is empty.</summary>
    public static Conclusion? Conclude(Figure figure)
    {
        // An objective is an index into the figure's quantities, and into the values of each point.
        var objectives = figure.GetObjectives();
        Curve[] front = [.. figure.Curves.Where(point => figure.IsNotDominated(point, objectives))];
        if (front.Length == 0)
        {
            return null;
        }

        string[] names = [.. objectives.Select(objective => figure.Quantities[objective].Column)];
        var criteria = $"{string.Join(", ", names[..^1])} and {names[^1]}";
        var options = figure.Curves.Count(point => !ParetoFigures.IsReference(point));
        var verdict = front is [var best]
            ? $"{best.Style.Label} is best: no other option beats it in any of {criteria}."
            : $"No option is best in all of {criteria}. {front.Length} of {options} are worth considering.";

        Column<Curve> CreateColumn(int objective)
        {
            var quantity = figure.Quantities[objective];
            var unit = quantity.Unit == "1" ? string.Empty : $" {quantity.Unit}";
            return new Column<Curve>(
                quantity.Column, point => EstimateText.Significant(point.Points[objective].Y, digits: 3) + unit);
        }

        var table = ResultTable.Of(
            "answer",
            "Options that no other beats in every column",
            [new("option", point => point.Style.Label), .. objectives.Select(CreateColumn)],
            front);
        var caveat = new StudyFinding(
            "pareto-by-means", Importance.Caveat, "Only means are compared; close options may swap with the seed.");
        return new Conclusion(verdict, table) { FigureId = figure.Id, Caveats = [caveat] };
    }

    private static string DescribeFront(Figure figure)
    {
        var quantities =
            string.Join(", ", figure.GetObjectives().Select(quantity => figure.Quantities[quantity].Column));
        var front = figure.Curves.Where(point => figure.IsNotDominated(point, figure.GetObjectives()))
            .Select(point => point.Style.Label);

        // "Together" means in all objectives at once; "by the means", that confidence intervals are ignored.
        return $"Not dominated in {quantities} together, by the means: {string.Join("; ", front)}.";
    }

    /// <summary>
    /// Returns sentences of the form "incentive against baseline in scheme: differences in each objective".
    /// </summary>
    private static IEnumerable<string> DescribeChanges(MetricTable table, Figure figure, Legend legend)
    {
        foreach (var scheme in figure.Curves.GroupBy(point => point.Scheme))
        {
            var baseline = scheme.First();
            foreach (var other in scheme.Skip(1))
            {
                var changes =
                    from quantity in figure.GetObjectives()
                    let axis = figure.Quantities[quantity]
                    let comparison =
                        PairedComparison.Compute(GetValues(table, other, axis), GetValues(table, baseline, axis))
                    let unit = axis.Unit == "1" ? "" : $" {axis.Unit}"
                    select $"{axis.Column} {EstimateText.FormatDifference(comparison.Difference)}{unit}";

                // SchemeStyle has the labels of incentives as well as of schemes.
                var against = baseline.Incentive == "none" ? "no incentive" : SchemeStyle.Get(baseline.Incentive).Label;
                yield return $"{SchemeStyle.Get(other.Incentive).Label} against {against} in "
                    + $"{legend.Label(scheme.Key)}: "
                    + $"{string.Join(", ", changes)}.";
            }
        }
    }

    /// <summary>
    /// Returns a point's value of one quantity in each replication: the value for the whole run (the row without an
    /// episode number) if there is one, or else that of the last episode.
    /// </summary>
    private static Dictionary<(ulong Seed, int Replication), double> GetValues(
        MetricTable table, Curve point, FigureAxis axis) =>
            table.Rows
                .Where(row =>
                    row.Run.Scheme == point.Scheme && row.Run.GetSweptValue(ParetoFigures.Incentive) == point.Incentive)
                .Where(row => row.Measurement.Metric.Name == axis.Column && row.Measurement.Value is not null)
                .GroupBy(row => (row.Run.Seed, row.Run.Replication))
                .ToDictionary(
                    run => run.Key,
                    run => run.MaxBy(row => row.Measurement.Episode ?? int.MaxValue)!.Measurement.Value!.Value);
}
