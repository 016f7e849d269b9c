using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>The evidence that more episodes could change a verdict on accuracy.</summary>
/// <param name="Rising">The curve that still rises.</param>
/// <param name="Rival">The curve on which it gains; null if the verdict is that this curve learned nothing.</param>
internal sealed record UnsettledTraining(LearningCurve Rising, LearningCurve? Rival)
{
    private const double Margin = Ranking.DefaultMargin / 100;

    /// <summary>The standard errors by which a rise must stand out from the scatter of its curve.</summary>
    private const double MinErrors = 2;

    /// <summary>The share of a gap that must have closed in the second half of the episodes.</summary>
    private const double MinClosedShare = 0.1;

    private const int LongerFactor = 3;
    private const int MinAdvisedEpisodes = 30;

    /// <summary>True if no trend shows it, but the rival is a baseline that wins before its usual length.</summary>
    public bool IsEarlyWin { get; init; }

    public int AdvisedEpisodes => Math.Max(MinAdvisedEpisodes, LongerFactor * Rising.Episodes);

    /// <summary>Returns the first gap that still closes, or a model that may have begun to learn; else null.</summary>
    /// <param name="contests">The sets of curves that a verdict compares, the most important first.</param>
    public static UnsettledTraining? Find(params LearningCurve[][] contests)
    {
        // A study that varies the episodes shows their effect itself. A single episode shows no trend.
        var lengths = contests.SelectMany(curves => curves).Where(CanImprove).DistinctBy(curve => curve.Episodes);
        var hasOneTrend = lengths.ToArray() is [{ Episodes: > 1 }];
        return hasOneTrend ? contests.SelectMany(List).FirstOrDefault() : null;
    }

    /// <summary>A model that only guesses may have just begun to learn. Other failures do not pass with time.</summary>
    private static bool CanImprove(LearningCurve curve) =>
        !curve.Status.HasFailed() || curve.Status == DesignStatus.LearnedNothing;

    /// <summary>Sets the best design against each other curve. A baseline leads only among baselines.</summary>
    private static IEnumerable<UnsettledTraining> List(LearningCurve[] contest)
    {
        LearningCurve[] curves = [.. contest.Where(CanImprove)];
        if (contest is [{ Status: DesignStatus.LearnedNothing } only] && Rises(only, Math.Max(Margin, only.TestError)))
        {
            yield return new(only, Rival: null);
        }

        var best = curves.OrderBy(curve => curve.IsBaseline).ThenByDescending(curve => curve.Final).FirstOrDefault();
        foreach (var other in curves.Where(curve => curve != best))
        {
            if (GainsOn(other, best!))
            {
                yield return new(other, best);
            }
            else if (GainsOn(best!, other))
            {
                yield return new(best!, other);
            }
        }

        foreach (var curve in curves.Where(MayHaveBegun))
        {
            yield return new(curve, Rival: null);
        }
    }

    /// <summary>With rare classes or noise, a curve starts too flat for a trend, and steepens later.</summary>
    private static bool MayHaveBegun(LearningCurve curve) =>
        curve is { Status: DesignStatus.LearnedNothing, IsAttacked: false, Episodes: < MinAdvisedEpisodes }
        && curve.Final - curve.Means[0] > Margin;

    private static bool GainsOn(LearningCurve curve, LearningCurve rival)
    {
        // The verdict on a baseline disregards what the choice of test rows can explain.
        var hasBaseline = curve.IsBaseline || rival.IsBaseline;
        var least = hasBaseline ? Math.Max(Margin, curve.TestError) : Margin;
        var gap = rival.Final - curve.Final;
        var closed = curve.MeasureLateChange().Amount - rival.MeasureLateChange().Amount;

        // Curves that have only just met may still cross.
        var wasBehind = gap + closed > least && gap >= -least;
        var closes = closed > Math.Max(Margin / 2, MinClosedShare * gap);

        // A gap that counts for the verdict is threatened by a smaller rise.
        return wasBehind && closes && Rises(curve, gap > least ? Margin : least);
    }

    private static bool Rises(LearningCurve curve, double least)
    {
        var (rise, error) = curve.MeasureLateChange();
        return rise > Math.Max(least, MinErrors * error);
    }
}
