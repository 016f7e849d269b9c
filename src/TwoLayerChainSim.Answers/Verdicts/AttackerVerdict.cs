using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Answers.Verdicts;

/// <summary>The headline for a list of attackers: which designs keep the score that they have without any.</summary>
internal static class AttackerVerdict
{
    /// <summary>Returns an empty text unless only the attackers vary, and the score shows their harm.</summary>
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

        // A score does not show a backdoor or a captured chain, so the sentence on such a failure opens instead.
        bool IsShownByScore(PointResult point, string id) => point.Find(id, metric)?.Status is { } status
            && (!status.HasFailed() || (status == DesignStatus.LearnedNothing && point != clean));
        if (ids.Length == 0 || !points.All(point => ids.All(id => IsShownByScore(point, id))))
        {
            return string.Empty;
        }

        double MeasureLoss(PointResult point, string id) =>
            clean.FindMean(id, metric)!.Value - point.FindMean(id, metric)!.Value;
        bool Keeps(PointResult point, string id) => !point.Find(id, metric)!.Status.HasFailed()
            && MeasureLoss(point, id) <= point.Settings.Stress.MaxAccuracyLoss;
        var holds = ids.ToLookup(id => points.All(point => Keeps(point, id)));
        var condition = worst.Settings.World.Attacks.MaliciousMecNodes > clean.Settings.World.Attacks.MaliciousMecNodes
            ? grid.Locate(worst).TrimStart()
            : $"if {100 * GetShare(worst):0.##} % attack";
        DesignResult[] losers = [.. holds[false].Select(id => worst.Find(id, metric)!)];
        var outcome = DescribeLoss(losers, id => MeasureLoss(worst, id));
        if (!holds.Contains(true))
        {
            var subject = ids.Length == 1 ? $"{scores.Name(worst, ids[0])} does not keep" : "No design keeps";
            return $"{subject} its {name} {condition}. {Conjugate(ids.Length, "It", "They", outcome)}";
        }

        string[] names = [.. holds[true].Select(id => scores.Name(worst, id)).Distinct()];
        var holders = names.Length > 2 && !holds.Contains(false) ? "All designs" : Phrases.JoinFirst(names);
        var claim = $"{holders} {(names.Length == 1 ? "keeps its" : "keep their")} {name} even {condition}.";

        // Near the limit, another seed could put a design on its other side.
        var largest = holds[true].Max(id => points.Max(point => MeasureLoss(point, id)));
        if (largest > clean.Settings.Stress.MaxAccuracyLoss / 2)
        {
            claim = $"{holders} {(names.Length == 1 ? "loses" : "lose")} up to {RatioText.FormatPoints(largest)} of "
                + $"{name} {condition}.";
        }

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

        var loss = RatioText.FormatPoints(losers.Max(design => measureLoss(design.Id)));
        return ($"loses {loss}", $"lose up to {loss}");
    }
}
