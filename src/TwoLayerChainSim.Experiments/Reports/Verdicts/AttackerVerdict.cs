using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The headline for a list of attackers: which designs keep the score that they have without any.</summary>
internal static class AttackerVerdict
{
    /// <summary>Returns an empty text unless attackers are the only condition, and all designs work without.</summary>
    /// <param name="name">The name of the score within a sentence.</param>
    public static string Describe(GridDecision scores, string name)
    {
        var (grid, metric) = (scores.Grid, scores.Metric);
        PointResult[] points = [.. scores.Points.Select(ranked => ranked.Point).OrderBy(GetShare)];
        if (points.Length < 2 || GetShare(points[0]) > 0 || points.DistinctBy(GetShare).Count() < points.Length
            || points.DistinctBy(point => point.DescribeSize()).Count() > 1)
        {
            return string.Empty;
        }

        var (clean, worst) = (points[0], points[^1]);
        string[] ids = [.. clean.Measure(metric).Select(design => design.Id).Except(clean.Baselines)];
        if (ids.Length == 0 || ids.Any(id => clean.Find(id, metric)!.Status.HasFailed())
            || points.Any(point => ids.Any(id => point.Find(id, metric) is null)))
        {
            return string.Empty;
        }

        double MeasureLoss(PointResult point, string id) =>
            clean.FindMean(id, metric)!.Value - point.FindMean(id, metric)!.Value;
        bool Keeps(PointResult point, string id) => !point.Find(id, metric)!.Status.HasFailed()
            && MeasureLoss(point, id) <= point.Settings.Stress.MaxAccuracyLoss;
        var holds = ids.ToLookup(id => points.All(point => Keeps(point, id)));
        var share = $"{100 * GetShare(worst):0.##} % attack";
        DesignResult[] losers = [.. holds[false].Select(id => worst.Find(id, metric)!)];
        var outcome = DescribeLoss(losers, id => MeasureLoss(worst, id));
        if (!holds.Contains(true))
        {
            var subject = ids.Length == 1 ? $"{scores.Name(worst, ids[0])} does not keep" : "No design keeps";
            return $"{subject} its {name} if {share}. {Conjugate(ids.Length, "It", "They", outcome)}";
        }

        string[] names = [.. holds[true].Select(id => scores.Name(worst, id)).Distinct()];
        var holders = names.Length > 2 && !holds.Contains(false) ? "All designs" : Phrases.JoinFirst(names);
        var claim = $"{holders} {(names.Length == 1 ? "keeps its" : "keep their")} {name} even if {share}.";
        string[] others = [.. holds[false].Select(id => grid.NameDesign(worst.GetRun(id))).Distinct()];
        return others.Length == 0 ? claim : $"{claim} {Conjugate(others.Length, others[0], "The others", outcome)}";
    }

    private static double GetShare(PointResult point) => point.Settings.World.Attacks.MaliciousFraction;

    private static string Conjugate(int count, string one, string many, (string Singular, string Plural) predicate) =>
        count == 1 ? $"{one} then {predicate.Singular}." : $"{many} then {predicate.Plural}.";

    private static (string, string) DescribeLoss(DesignResult[] losers, Func<string, double> measureLoss)
    {
        if (losers.All(design => design.Status == DesignStatus.LearnedNothing))
        {
            return ("only guesses", "only guess");
        }

        if (losers.All(design => design.Status.HasFailed()))
        {
            return ("fails", "fail");
        }

        var loss = RatioText.FormatPoints(losers.Max(design => measureLoss(design.Id)));
        return losers.Any(design => design.Status.HasFailed())
            ? ($"fails or loses up to {loss}", $"fail or lose up to {loss}")
            : ($"loses {loss}", $"lose up to {loss}");
    }
}
