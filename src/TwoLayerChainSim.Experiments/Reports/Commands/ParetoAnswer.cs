using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>What is won by which incentive, in words, from the tables alone.</summary>
internal static class ParetoAnswer
{
    /// <summary>Of each figure who is not dominated, and how much each incentive changes against the first one.</summary>
    public static IReadOnlyList<string> Of(MetricTable table, IReadOnlyList<Figure> figures, Legend? legend = null) =>
        [.. figures.SelectMany(figure => Changes(table, figure, legend ?? Legend.OfSchemes).Prepend(Front(figure)))];

    private static string Front(Figure figure)
    {
        var quantities = string.Join(", ", figure.Drawn().Select(quantity => figure.Quantities[quantity].Column));
        var front = figure.Curves.Where(point => figure.IsNotDominated(point, figure.Drawn())).Select(point => point.Style.Label);
        return $"Not dominated in {quantities} together, by the means: {string.Join("; ", front)}.";
    }

    private static IEnumerable<string> Changes(MetricTable table, Figure figure, Legend legend)
    {
        foreach (var scheme in figure.Curves.GroupBy(point => point.Scheme))
        {
            var first = scheme.First();
            foreach (var other in scheme.Skip(1))
            {
                var changes =
                    from quantity in figure.Drawn()
                    let axis = figure.Quantities[quantity]
                    let comparison = PairedComparison.Of(Values(table, other, axis), Values(table, first, axis))
                    select $"{axis.Column} {EstimateText.OfDifference(comparison.Difference)}{(axis.Unit == "1" ? "" : $" {axis.Unit}")}";
                var against = first.Incentive == "none" ? "no incentive" : SchemeStyle.Of(first.Incentive).Label;
                yield return $"{SchemeStyle.Of(other.Incentive).Label} against {against} in {legend.Label(scheme.Key)}: "
                    + $"{string.Join(", ", changes)}.";
            }
        }
    }

    /// <summary>The number of each replication: of the whole run, or of its last episode.</summary>
    private static Dictionary<(ulong Seed, int Replication), double> Values(MetricTable table, Curve point, FigureAxis axis) =>
        table.Rows
            .Where(row => row.Run.Scheme == point.Scheme && row.Run.ValueOf(ParetoFigures.Incentive) == point.Incentive)
            .Where(row => row.Measurement.Metric.Name == axis.Column && row.Measurement.Value is not null)
            .GroupBy(row => (row.Run.Seed, row.Run.Replication))
            .ToDictionary(
                run => run.Key, run => run.MaxBy(row => row.Measurement.Episode ?? int.MaxValue)!.Measurement.Value!.Value);
}
