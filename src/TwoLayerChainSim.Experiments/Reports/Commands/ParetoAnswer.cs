using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The answer of a comparison of incentives, as sentences.</summary>
/// <remarks>
/// A point (a scheme with an incentive) is dominated if another is at least as good in all drawn quantities and better
/// in one. The others form the Pareto front.
/// </remarks>
internal static class ParetoAnswer
{
    /// <summary>Lists each figure's Pareto front, and the effect of each incentive relative to the first one.</summary>
    public static IReadOnlyList<string> Describe(
        MetricTable table, IReadOnlyList<Figure> figures, Legend? legend = null) =>
            [
                .. figures.SelectMany(
                    figure =>
                        DescribeChanges(table, figure, legend ?? Legend.OfSchemes).Prepend(DescribeFront(figure))),
            ];

    private static string DescribeFront(Figure figure)
    {
        var quantities =
            string.Join(", ", figure.GetObjectives().Select(quantity => figure.Quantities[quantity].Column));
        var front = figure.Curves.Where(point => figure.IsNotDominated(point, figure.GetObjectives()))
            .Select(point => point.Style.Label);
        return $"Not dominated in {quantities} together, by the means: {string.Join("; ", front)}.";
    }

    private static IEnumerable<string> DescribeChanges(MetricTable table, Figure figure, Legend legend)
    {
        foreach (var scheme in figure.Curves.GroupBy(point => point.Scheme))
        {
            var first = scheme.First();
            foreach (var other in scheme.Skip(1))
            {
                var changes =
                    from quantity in figure.GetObjectives()
                    let axis = figure.Quantities[quantity]
                    let comparison =
                        PairedComparison.Compute(GetValues(table, other, axis), GetValues(table, first, axis))
                    let unit = axis.Unit == "1" ? "" : $" {axis.Unit}"
                    select $"{axis.Column} {EstimateText.FormatDifference(comparison.Difference)}{unit}";
                var against = first.Incentive == "none" ? "no incentive" : SchemeStyle.Get(first.Incentive).Label;
                yield return $"{SchemeStyle.Get(other.Incentive).Label} against {against} in "
                    + $"{legend.Label(scheme.Key)}: "
                    + $"{string.Join(", ", changes)}.";
            }
        }
    }

    /// <summary>Returns the value of each replication: that of the whole run, or else of its last episode.</summary>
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
