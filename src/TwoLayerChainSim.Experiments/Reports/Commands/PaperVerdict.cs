using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes.TwoLayer;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The verdict on the two claims of Feng et al. 2022, Fig. 5, under their own conditions.</summary>
internal static class PaperVerdict
{
    /// <summary>The most percentage points between accuracies that are given as one number.</summary>
    private const double SameAccuracyPoints = 2;

    private static readonly string TwoLayer = TwoLayerScheme.Entry.Name;

    /// <summary>Returns the sentences; empty if neither study compared two-layer with another blockchain.</summary>
    public static string Describe(ComparisonResult results)
    {
        Ranking? Rank(StudyKind kind) => results.Find(kind) is { Points: [.., var point] } result
            && results.SelectRivals(point) is { Length: > 1 } rivals && rivals.Contains(TwoLayer)
            ? point.Rank(result.Study.Metric, rivals)
            : null;
        var accuracy = Rank(StudyKind.PaperAccuracy);
        var devices = results.Find(StudyKind.StatedDelay)?.Points.LastOrDefault()?.Settings.World.DevicesPerMec;
        var speed = Judge(Rank(StudyKind.StatedDelay), $"fastest in cells of {devices}", "s");
        var claims = string.Join(" and ", Judge(accuracy, "most accurate", "1").Concat(speed));
        var cause = accuracy?.Leader == TwoLayer && results.Settings.Defence == CompareDefence.Same
            && Rank(StudyKind.Accuracy) is { Designs: [var best, .., var worst] } equal
            && equal.ComputeLead(best.Id, worst.Id) < SameAccuracyPoints
            ? $" With its check of updates, all reach about {EstimateText.Significant(best.Mean, digits: 2)} "
                + $"by episode {results.Trained!.Settings.Episodes}."
            : string.Empty;
        return claims is "" ? "" : $"Among blockchains in the paper's setting, two-layer is {claims}.{cause}";
    }

    private static IEnumerable<string> Judge(Ranking? ranking, string superlative, string unit)
    {
        if (ranking is not null)
        {
            var (own, rival) = (ranking.Find(TwoLayer), ranking.FindBestOther(TwoLayer));
            var isClear = ranking.Winner == TwoLayer || ranking.IsBetter(rival.Id, TwoLayer);
            yield return $"{(isClear ? "" : "perhaps ")}{(ranking.Designs[0] == own ? "" : "not ")}the {superlative} "
                + $"({EstimateText.WithUnit(own.Mean, unit, digits: 2)} against "
                + $"{EstimateText.WithUnit(rival.Mean, unit, digits: 2)})";
        }
    }
}
