using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The short answer of a comparison: one sentence per figure that ranks the schemes.</summary>
internal static class Headline
{
    /// <summary>
    /// Minimum difference between two ranked shares, such as accuracies. Closer ones swap with the seed.
    /// </summary>
    private const double MinShareDifference = 0.01;

    /// <summary>Ranks the schemes at the end of each figure's x axis.</summary>
    /// <remarks>
    /// "and" joins a scheme to the best of its tier if they do not differ significantly; "then" starts a new tier. The
    /// test pairs replications and uses simultaneous confidence intervals.
    /// </remarks>
    /// <param name="figures">Figures that are one of several panels, such as one per task, are skipped.</param>
    public static IReadOnlyList<string> Rank(MetricTable table, IReadOnlyList<Figure> figures) =>
    [
        .. from figure in figures
           where figure.Words is not null && figure.IsAlone(figures)
           select DescribeRanking(table, figure),
    ];

    private static string DescribeRanking(MetricTable table, Figure figure)
    {
        var at = figure.Positions[^1];
        var words = figure.Words!;
        var place = figure.LastPlace;
        var curves =
            figure.Curves.Where(curve => curve.At(at) is not null).OrderBy(curve => curve.At(at)!.Value.Y).ToList();
        if (!words.IsLessBetter)
        {
            curves.Reverse();
        }

        if (curves is [var only])
        {
            return $"{figure.Y.Title} {place}: {Value(only)}.";
        }

        var tiers = new List<List<Curve>>();
        foreach (var curve in curves)
        {
            if (tiers.Count > 0 && !DifferSignificantly(tiers[^1][0], curve))
            {
                tiers[^1].Add(curve);
            }
            else
            {
                tiers.Add([curve]);
            }
        }

        var ranks = tiers.Select(tier => string.Join(" and ", tier.Select(FormatWithLabel)));
        return tiers.Count == 1
            ? $"No clear difference in {figure.Y.Column} {place}: {string.Join(", ", curves.Select(FormatWithLabel))}."
            : $"{char.ToUpperInvariant(words.Best[0])}{words.Best[1..]} {place}: {string.Join(", then ", ranks)}.";

        string FormatWithLabel(Curve curve) => $"{curve.Style.Label} {Value(curve)}";

        double GetMean(Curve curve) => curve.At(at)!.Value.Y;

        string Value(Curve curve) =>
            EstimateText.Significant(GetMean(curve), 3) + (figure.Y.Unit == "1" ? "" : $" {figure.Y.Unit}");

        bool DifferSignificantly(Curve one, Curve other)
        {
            if (figure.Rows!.Metric.IsShare && Math.Abs(GetMean(one) - GetMean(other)) < MinShareDifference)
            {
                return false;
            }

            var oneValues = SchemeComparisons.Values(table, figure.Rows, at, one.Scheme);
            var otherValues = SchemeComparisons.Values(table, figure.Rows, at, other.Scheme);
            var difference = PairedComparison.Compute(oneValues, otherValues, curves.Count - 1).Difference;
            return difference is { Low: > 0 } or { High: < 0 };
        }
    }
}
