using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Measurements;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Studies.Results;

/// <summary>A lead in time, traffic or energy that two-layer has only by its <see cref="EdgeAveraging"/>.</summary>
/// <param name="Published">Two-layer as published if it then loses its lead; otherwise null.</param>
/// <param name="Averaged">FLchain with the same averaging if it then catches up; otherwise null.</param>
internal sealed record AveragingWin(RankedPoint Ranked, DesignResult? Published, DesignResult? Averaged)
{
    /// <summary>True if two-layer as published cannot carry the load, so that it has no meaningful time.</summary>
    public bool IsPublishedOverloaded { get; private init; }

    /// <summary>Returns null unless two-layer leads, and one of the control runs changes that.</summary>
    public static AveragingWin? Find(GridDecision decision, RankedPoint ranked)
    {
        if (FindBeatenRival(decision, ranked) is not { } rival)
        {
            return null;
        }

        var (point, contenders) = (ranked.Point, ranked.Ranking.Contenders);
        (DesignResult? Design, bool IsOverloaded) FindFastest(string suffix) => (
            from control in decision.Grid.AveragingControls
            where control.Designs[0].ControlSuffix == suffix
            where decision.Grid.Identify(control) == decision.Grid.Identify(point)
            from design in control.Measure(decision.Metric)
            where point.Has(design.Id) && !design.Status.HasFailed()
            where control.GetSettings(design.Id).World.DeviceCount == point.GetSettings(design.Id).World.DeviceCount
            let isOverloaded = control.IsOverloaded(design.Id)
            orderby isOverloaded, design.Mean
            select (design, isOverloaded)).FirstOrDefault();
        var (published, isPublishedOverloaded) = FindFastest(EdgeAveraging.PublishedSuffix);
        var averaged = FindFastest(EdgeAveraging.AveragedSuffix) is (var carrying, false) ? carrying : null;

        // A tie ends the lead too.
        const double Margin = Ranking.DefaultMargin / 100;
        var losesLead = published is not null && (isPublishedOverloaded || MeasureRatio(published, rival) > 1 - Margin);
        averaged = averaged is not null && MeasureRatio(averaged, contenders[0]) < 1 + Margin ? averaged : null;
        return losesLead || averaged is not null
            ? new(ranked, losesLead ? published : null, averaged) { IsPublishedOverloaded = isPublishedOverloaded }
            : null;
    }

    /// <summary>Returns whether two-layer leads with that averaging in a study that has no controls.</summary>
    public static bool IsUntested(GridDecision decision, RankedPoint ranked) =>
        decision.Grid.AveragingControls.Length == 0 && FindBeatenRival(decision, ranked) is not null;

    /// <summary>Returns the best other design if two-layer has the lower mean cost; otherwise null.</summary>
    private static DesignResult? FindBeatenRival(GridDecision decision, RankedPoint ranked)
    {
        var contenders = ranked.Ranking.Contenders;
        bool HasOurDefault(DesignResult design) => EdgeAveraging.IsOurDefault(ranked.Point.GetScenario(design.Id));
        if (!MetricRanking.GetScale(decision.Metric).IsCost || contenders.Length == 0 || !HasOurDefault(contenders[0]))
        {
            return null;
        }

        var rival = Array.Find(contenders, design => !HasOurDefault(design));
        var leads = rival is not null && ranked.Ranking.ComputeLead(contenders[0].Id, rival.Id) > Ranking.DefaultMargin;
        return leads && !ranked.Point.IsOverloaded(contenders[0].Id) ? rival : null;
    }

    /// <summary>Compares the replications that both have, because a control may have fewer.</summary>
    private static double MeasureRatio(DesignResult control, DesignResult other)
    {
        var paired = control.Values.Keys.Intersect(other.Values.Keys).ToArray();
        return paired.Sum(run => control.Values[run]) / paired.Sum(run => other.Values[run]);
    }
}
