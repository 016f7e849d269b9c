using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The answer as a person would say it: for each quantity one sentence that ranks the schemes, from the tables alone.</summary>
internal static class Headline
{
    /// <summary>Accuracies closer than this change their order with the seed and the test set.</summary>
    private const double SmallestRankedShare = 0.01;

    /// <summary>
    /// Ranks the schemes at the end of the x axis. <c>and</c> joins those that are not shown to differ from the first one among
    /// them, <c>then</c> parts those that are (paired replications, intervals simultaneous over all).
    /// </summary>
    /// <param name="figures">One of several panels that are worded alike says nothing of the others, so these are left out.</param>
    public static IReadOnlyList<string> Of(MetricTable table, IReadOnlyList<Figure> figures) =>
    [
        .. from figure in figures
           where figure.Words is not null && figure.IsAlone(figures)
           select Ranking(table, figure),
    ];

    private static string Ranking(MetricTable table, Figure figure)
    {
        var (at, words) = (figure.Positions[^1], figure.Words!);
        var place = figure.LastPlace;
        var curves = figure.Curves.Where(curve => curve.At(at) is not null).OrderBy(curve => curve.At(at)!.Value.Y).ToList();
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
            if (tiers.Count > 0 && !AreApart(tiers[^1][0], curve))
            {
                tiers[^1].Add(curve);
            }
            else
            {
                tiers.Add([curve]);
            }
        }

        var ranks = tiers.Select(tier => string.Join(" and ", tier.Select(Named)));
        return tiers.Count == 1
            ? $"No clear difference in {figure.Y.Column} {place}: {string.Join(", ", curves.Select(Named))}."
            : $"{char.ToUpperInvariant(words.Best[0])}{words.Best[1..]} {place}: {string.Join(", then ", ranks)}.";

        string Named(Curve curve) => $"{curve.Style.Label} {Value(curve)}";

        string Value(Curve curve) => EstimateText.Significant(curve.At(at)!.Value.Y, 3) + (figure.Y.Unit == "1" ? "" : $" {figure.Y.Unit}");

        bool AreApart(Curve one, Curve other) =>
            (!figure.Rows!.Metric.IsShare || Math.Abs(one.At(at)!.Value.Y - other.At(at)!.Value.Y) >= SmallestRankedShare)
            && PairedComparison.Of(SchemeComparisons.Values(table, figure.Rows!, at, one.Scheme),
                SchemeComparisons.Values(table, figure.Rows!, at, other.Scheme), curves.Count - 1)
                .Difference is { Low: > 0 } or { High: < 0 };
    }
}
