using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>What each figure says in words, with numbers and certainty, from the tables alone.</summary>
internal static class ReportAnswer
{
    /// <summary>
    /// For each figure the values at the end of the x axis and how the first scheme compares there; for a swept key also the
    /// values at its start and the growth between.
    /// </summary>
    public static IReadOnlyList<string> Of(MetricTable table, IReadOnlyList<Figure> figures, Legend? legend = null) =>
        [.. figures.SelectMany(figure => Sentences(table, figure, legend ?? Legend.OfSchemes)
            .Select(sentence => PanelOf(figure, figures) + sentence))];

    /// <summary>E.g. <c>Task 1: </c> when the tasks have figures of their own.</summary>
    public static string PanelOf(Figure figure, IReadOnlyList<Figure> figures)
    {
        var panel = figure.Rows!.Panel;
        return panel.Length == 0 || figure.IsAlone(figures) ? string.Empty : $"{char.ToUpperInvariant(panel[0])}{panel[1..]}: ";
    }

    private static IEnumerable<string> Sentences(MetricTable table, Figure figure, Legend legend)
    {
        var (first, last, quantity, words) = (figure.Positions[0], figure.Positions[^1], figure.Y.TitleWithUnit, figure.Words!);
        if (figure.Rows!.XKey is null || first == last)
        {
            yield return $"{quantity} {At(figure, last)}: {Values(figure, last)}.";
        }
        else
        {
            yield return $"{quantity} {At(figure, first)}: {Values(figure, first)}.";
            yield return $"{quantity} {At(figure, last)}: {Values(figure, last)}.";
            yield return $"Growth factor between the two: {Growth(figure, first, last)}.";
        }

        var comparisons = SchemeComparisons.Of(table, figure.Rows, last, legend);
        foreach (var (scheme, other, comparison) in comparisons)
        {
            var difference = comparison.Difference;
            var finding = difference.Low is null ? "cannot be compared statistically with"
                : difference.Low > 0 ? $"is {words.More} than"
                : difference.High < 0 ? $"is {words.Less} than" : "does not differ significantly from";
            var unpaired = comparison.Unpaired > 0 ? $", without a partner {comparison.Unpaired}" : string.Empty;
            yield return $"{legend.Label(scheme)} {finding} {legend.Label(other)} {At(figure, last)}: difference "
                + $"{EstimateText.OfDifference(difference, comparisons.Count)}, {difference.Count} pairs of replications"
                + $"{unpaired}.";
        }
    }

    private static string At(Figure figure, double x) =>
        string.Format(CultureInfo.InvariantCulture, figure.Words!.At, FigureText.OfTick(x));

    private static string Values(Figure figure, double x) => string.Join(", ", figure.Curves
        .Where(curve => curve.At(x) is not null)
        .Select(curve => $"{curve.Style.Label} {EstimateText.Of(curve.At(x)!.Value.Estimate)}"));

    private static string Growth(Figure figure, double first, double last) => string.Join(", ",
        from curve in figure.Curves
        let factor = curve.At(last)?.Y / curve.At(first)?.Y
        where factor is not null && curve.At(first) is { Y: > 0 }
        select $"{curve.Style.Label} {EstimateText.Significant(factor.Value, 2)}");
}

/// <summary>Compares schemes on one number, e.g. the accuracy of the last episode.</summary>
internal static class SchemeComparisons
{
    /// <summary>The first scheme (two-layer where it is present) against each other one, in the order of legends.</summary>
    /// <param name="x">A position on its x axis.</param>
    public static IReadOnlyList<(string First, string Other, PairedComparison Comparison)> Of(
        MetricTable table, FigureRows rows, double x, Legend? legend = null)
    {
        var schemes = table.Of(rows.Metric).Where(row => rows.IsAt(x, row)).Select(row => row.Run.Scheme).Distinct()
            .OrderBy((legend ?? Legend.OfSchemes).Rank).ThenBy(scheme => scheme, StringComparer.Ordinal).ToArray();
        return [.. schemes.Skip(1).Select(other => (schemes[0], other, PairedComparison.Of(
            Values(table, rows, x, schemes[0]), Values(table, rows, x, other), schemes.Length - 1)))];
    }

    /// <summary>The number of a scheme in each replication.</summary>
    public static Dictionary<(ulong Seed, int Replication), double> Values(MetricTable table, FigureRows rows, double x, string scheme) =>
        table.Of(rows.Metric).Where(row => row.Run.Scheme == scheme && rows.IsAt(x, row))
            .ToDictionary(row => (row.Run.Seed, row.Run.Replication), row => row.Measurement.Value!.Value);
}
