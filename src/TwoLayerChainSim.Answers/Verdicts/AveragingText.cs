using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Answers.Verdicts;

/// <summary>The words for an <see cref="AveragingWin"/>.</summary>
internal static class AveragingText
{
    public const string Cause = "only because its sites average their updates.";

    /// <summary>The remark on a lead in a study that has no runs on equal terms.</summary>
    public const string UntestedRemark = " (with averaging at its sites)";

    /// <summary>Shortens the verdict on time of the best learner, so that the headline has room for both.</summary>
    public static IEnumerable<string> ShortenAfter(GridDecision scores, GridDecision delays, IEnumerable<string> times)
    {
        if (scores.Points is not [var learned] || delays.Points is not [{ RunnerUp: { } rival } timed]
            || learned.Leaders[0].Id != timed.Leaders[0].Id)
        {
            return times;
        }

        var brief = $"It beats {delays.Name(timed.Point, rival.Id)} in time {Cause}";
        return times.Select(sentence => sentence.EndsWith(Cause, StringComparison.Ordinal) ? brief : sentence);
    }

    /// <summary>Returns a remark if two-layer leads by our averaging at some points, or may; else empty.</summary>
    public static string Remark(GridDecision decision, params IEnumerable<RankedPoint> points)
    {
        if (points.Any(ranked => AveragingWin.Find(decision, ranked) is not null))
        {
            return " (by averaging at its sites)";
        }

        return points.Any(ranked => AveragingWin.IsUntested(decision, ranked)) ? UntestedRemark : string.Empty;
    }

    /// <summary>Gives the means that end two-layer's lead, for the first metric in which it has such a lead.</summary>
    public static IEnumerable<StudyFinding> ListCaveats(params IEnumerable<GridDecision> decisions)
    {
        var texts =
            from decision in decisions
            from win in decision.Points.Reverse().Select(ranked => AveragingWin.Find(decision, ranked))
            where win is not null
            select Describe(decision, win);
        return Caveat.From(CaveatKind.Reversal, texts.Take(1));
    }

    private static string Describe(GridDecision decision, AveragingWin win)
    {
        var (point, words) = (win.Ranked.Point, MetricWords.Choose(decision.Metric));
        string Format(DesignResult design) =>
            (design.Values.Count < win.Ranked.Ranking.Replications ? "about " : "") + words.Format(design.Mean);
        List<string> clauses = [];
        if (win is { Published: { } published, IsPublishedOverloaded: false })
        {
            clauses.Add($"{Format(published)} for {decision.Name(point, published.Id)} as published");
        }

        if (win.Averaged is { } averaged)
        {
            clauses.Add($"{Format(averaged)} for {decision.Name(point, averaged.Id)} with the same averaging");
        }

        string[] facts =
        [
            win.IsPublishedOverloaded ? "as published, it is overloaded" : string.Empty,
            clauses.Count > 0 ? $"{words.Subject} {words.Is} {Phrases.Join(clauses)}" : string.Empty,
        ];
        var place = decision.Grid.Locate(point);
        return $"On equal terms{place}, two-layer loses its lead: {string.Join(", and ", facts.Except([""]))}.";
    }
}
