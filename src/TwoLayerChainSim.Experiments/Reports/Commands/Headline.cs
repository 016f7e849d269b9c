using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The short answer of a comparison: one sentence per figure that ranks the schemes.</summary>
internal static class Headline
{
    /// <summary>
    /// The smallest difference between two values in [0, 1], such as accuracies, that counts for the ranking. Values
    /// that are closer often change order with the random seed.
    /// </summary>
    private const double MinShareDifference = 0.01;

    /// <summary>Ranks the schemes at the end of each figure's x axis, such as after the last episode.</summary>
    /// <remarks>
    /// The schemes are sorted from best to worst and grouped into tiers. A scheme joins the current tier unless it
    /// differs significantly from the tier's best scheme. The text "A 1.0 s and B 1.1 s, then C 3.0 s" shows two tiers.
    /// </remarks>
    /// <param name="figures">
    /// The figures. One is skipped if it has no phrases for a ranking (<see cref="Figure.Words"/>), or if it is one of
    /// several figures of the same comparison, such as one per task.
    /// </param>
    public static IReadOnlyList<string> Rank(MetricTable table, IReadOnlyList<Figure> figures) =>
    [
        .. from figure in figures
           where figure.Words is not null && figure.IsAlone(figures)
           select DescribeRanking(table, figure),
    ];

    private static string DescribeRanking(MetricTable table, Figure figure)
    {
        var lastX = figure.Positions[^1];
        var words = figure.Words!;

        // The end of the x axis in words, such as "after episode 30".
        var position = figure.LastPlace;
        var curves = figure.Curves.Where(curve => curve.At(lastX) is not null).OrderBy(GetMean).ToList();
        if (!words.IsLessBetter)
        {
            curves.Reverse();
        }

        if (curves is [var only])
        {
            return $"{figure.Y.Title} {position}: {FormatMean(only)}.";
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
        var all = string.Join(", ", curves.Select(FormatWithLabel));

        // words.Best is a superlative such as "fastest".
        return tiers.Count == 1
            ? $"No clear difference in {figure.Y.Column} {position}: {all}."
            : $"{char.ToUpperInvariant(words.Best[0])}{words.Best[1..]} {position}: {string.Join(", then ", ranks)}.";

        string FormatWithLabel(Curve curve) => $"{curve.Style.Label} {FormatMean(curve)}";

        double GetMean(Curve curve) => curve.At(lastX)!.Value.Y;

        // The unit "1" means dimensionless.
        string FormatMean(Curve curve) =>
            EstimateText.Significant(GetMean(curve), 3) + (figure.Y.Unit == "1" ? "" : $" {figure.Y.Unit}");

        bool DifferSignificantly(Curve one, Curve other)
        {
            if (figure.Rows!.Metric.IsShare && Math.Abs(GetMean(one) - GetMean(other)) < MinShareDifference)
            {
                return false;
            }

            // Compare replication by replication. The difference is significant if its confidence interval, widened
            // for the number of comparisons (Bonferroni), excludes 0. Each curve but the best is compared once.
            var oneValues = SchemeComparisons.Values(table, figure.Rows, lastX, one.Scheme);
            var otherValues = SchemeComparisons.Values(table, figure.Rows, lastX, other.Scheme);
            var difference = PairedComparison.Compute(oneValues, otherValues, comparisons: curves.Count - 1).Difference;
            return difference is { Low: > 0 } or { High: < 0 };
        }
    }
}
