using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The detailed answer of a comparison: each figure's values and pairwise differences, as sentences.</summary>
internal static class ReportAnswer
{
    /// <summary>
    /// Describes each figure: the schemes' values at the end of its x axis, and how the first scheme differs from each
    /// other scheme there. If the x axis is a swept key rather than the episode, also gives the values at its start and
    /// the factor by which they grow.
    /// </summary>
    public static IReadOnlyList<string> Describe(
        MetricTable table, IReadOnlyList<Figure> figures, Legend? legend = null) =>
            [.. figures.SelectMany(figure => DescribeFigure(table, figure, legend ?? Legend.OfSchemes)
                .Select(sentence => GetPanelPrefix(figure, figures) + sentence))];

    /// <summary>
    /// Returns a prefix such as <c>Task 1: </c> if a comparison is split into several figures (panels), such as one per
    /// task; otherwise an empty text.
    /// </summary>
    public static string GetPanelPrefix(Figure figure, IReadOnlyList<Figure> figures)
    {
        var panel = figure.Rows!.Panel;

        // IsAlone is true if no other figure shows the same comparison.
        var needsPrefix = panel.Length > 0 && !figure.IsAlone(figures);
        return needsPrefix ? $"{char.ToUpperInvariant(panel[0])}{panel[1..]}: " : string.Empty;
    }

    private static IEnumerable<string> DescribeFigure(MetricTable table, Figure figure, Legend legend)
    {
        var first = figure.Positions[0];
        var last = figure.Positions[^1];
        var quantity = figure.Y.TitleWithUnit;

        // The figure's phrases for comparisons, such as "slower" (More) and "faster" (Less).
        var words = figure.Words!;

        // XKey is the swept key on the x axis. It is null if the x axis is the episode.
        if (figure.Rows!.XKey is null || first == last)
        {
            yield return $"{quantity} {DescribePosition(figure, last)}: {ListValues(figure, last)}.";
        }
        else
        {
            yield return $"{quantity} {DescribePosition(figure, first)}: {ListValues(figure, first)}.";
            yield return $"{quantity} {DescribePosition(figure, last)}: {ListValues(figure, last)}.";
            yield return $"Growth factor between the two: {ListGrowthFactors(figure, first, last)}.";
        }

        var comparisons = SchemeComparisons.Compare(table, figure.Rows, last, legend);
        foreach (var (scheme, other, comparison) in comparisons)
        {
            var difference = comparison.Difference;

            // A difference is significant if its confidence interval, Low to High, excludes 0.
            // With fewer than two pairs of runs there is no interval, and Low is null.
            var relation = difference switch
            {
                { Low: null } => "cannot be compared statistically with",
                { Low: > 0 } => $"is {words.More} than",
                { High: < 0 } => $"is {words.Less} than",
                _ => "does not differ significantly from",
            };

            // Runs are compared in pairs of the same replication. A run is unpaired if its counterpart gave no value.
            var unpaired = comparison.Unpaired > 0 ? $", without a partner {comparison.Unpaired}" : string.Empty;
            yield return $"{legend.Label(scheme)} {relation} {legend.Label(other)} {DescribePosition(figure, last)}: "
                + $"difference {EstimateText.FormatDifference(difference, comparisons.Count)}, "
                + $"{difference.Count} pairs of replications{unpaired}.";
        }
    }

    /// <summary>Returns a phrase for a position on the x axis, such as "after episode 20".</summary>
    private static string DescribePosition(Figure figure, double x) =>
        string.Format(CultureInfo.InvariantCulture, figure.Words!.At, FigureText.FormatTick(x));

    private static string ListValues(Figure figure, double x) => string.Join(", ", figure.Curves
        .Where(curve => curve.At(x) is not null)
        .Select(curve => $"{curve.Style.Label} {EstimateText.Format(curve.At(x)!.Value.Estimate)}"));

    private static string ListGrowthFactors(Figure figure, double first, double last) => string.Join(", ",
        from curve in figure.Curves
        let factor = curve.At(last)?.Y / curve.At(first)?.Y
        where factor is not null && curve.At(first) is { Y: > 0 }
        select $"{curve.Style.Label} {EstimateText.Significant(factor.Value, digits: 2)}");
}

/// <summary>Paired comparisons of schemes on one number, such as the accuracy after the last episode.</summary>
internal static class SchemeComparisons
{
    /// <summary>Compares the first scheme in legend order with each other scheme.</summary>
    /// <param name="rows">The selection of rows that a figure draws.</param>
    /// <param name="x">A position on the figure's x axis.</param>
    public static IReadOnlyList<(string First, string Other, PairedComparison Comparison)> Compare(
        MetricTable table, FigureRows rows, double x, Legend? legend = null)
    {
        var schemes = table.GetRows(rows.Metric).Where(row => rows.IsAt(x, row))
            .Select(row => row.Run.Scheme).Distinct()
            .OrderBy((legend ?? Legend.OfSchemes).Rank).ThenBy(scheme => scheme, StringComparer.Ordinal)
            .ToArray();

        // The confidence intervals are widened for this number of comparisons (Bonferroni).
        var comparisonCount = schemes.Length - 1;
        return
        [
            .. from other in schemes.Skip(1)
               let firstValues = Values(table, rows, x, schemes[0])
               let otherValues = Values(table, rows, x, other)
               select (schemes[0], other, PairedComparison.Compute(firstValues, otherValues, comparisonCount)),
        ];
    }

    /// <summary>Returns a scheme's value at one x position in each replication.</summary>
    public static Dictionary<(ulong Seed, int Replication), double> Values(
        MetricTable table, FigureRows rows, double x, string scheme) =>
            table.GetRows(rows.Metric).Where(row => row.Run.Scheme == scheme && rows.IsAt(x, row))
                .ToDictionary(row => (row.Run.Seed, row.Run.Replication), row => row.Measurement.Value!.Value);
}
