using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Studies.Results;

namespace TwoLayerChainSim.Commands.Compare.Decisions;

/// <summary>What an ablation shows in one metric: which keys the gain needs, and how the best rival stands.</summary>
internal sealed class AblationDecision(AblationStudy study, ResultGrid grid, Metric metric)
{
    public Metric Metric => metric;

    public PointResult Point => grid.Points[0];

    /// <summary>The standing of the variant against its base.</summary>
    public Standing? Gain => Judge(study.Base);

    /// <summary>True if the variant leads its base, whether or not the runs confirm that.</summary>
    public bool HasGain =>
        Gain == Standing.Better || (Gain == Standing.Unconfirmed && FindLeader(study.Base) == study.Subject.Id);

    /// <summary>The keys whose removal is confirmed to harm the variant, the most important first.</summary>
    public AblatedKey[] Helpful => ListKeys(Standing.Better);

    /// <summary>The keys without which the variant is confirmed to be better, the most harmful first.</summary>
    public AblatedKey[] Harmful => ListKeys(Standing.Worse);

    /// <summary>The rival that is the best with or without the keys; null if there is none.</summary>
    /// <remarks>As in every comparison, a server is no rival of a blockchain if another blockchain is.</remarks>
    public AblationRival? BestRival
    {
        get
        {
            bool IsSameKind(AblationRival rival) =>
                grid.Blockchains.Contains(rival.Plain.Id) || !grid.Blockchains.Contains(study.Subject.Id);
            var rivals = study.Rivals.Where(rival => Find(rival.Plain) is { Status: not DesignStatus.Baseline })
                .Where(rival => Find(rival.Equipped) is not null).ToArray();
            rivals = rivals.Any(IsSameKind) ? [.. rivals.Where(IsSameKind)] : rivals;
            var forms = rivals.SelectMany(rival => new[] { rival.Plain.Id, rival.Equipped.Id });
            var best = Point.Rank(metric, forms).Designs.FirstOrDefault()?.Id;
            return Array.Find(rivals, rival => rival.Plain.Id == best || rival.Equipped.Id == best);
        }
    }

    /// <summary>Decides each measured metric. Asked ones come first, and else one in which the variant gains.</summary>
    public static AblationDecision[] List(AblationStudy study, ResultGrid grid, Metric score)
    {
        var asked = AskedMetrics.List(study.Scenario);
        var isAttacked = study.Scenario.Settings.World.Attacks.MaliciousFraction > 0;
        Metric[] usual = isAttacked ? [Metrics.BackdoorSuccess, score, Metrics.Delay] : [Metrics.Delay, score];
        return
        [
            .. asked.Union(usual).Select(metric => new AblationDecision(study, grid, metric))
                .Where(decision => decision.Find(study.Subject) is not null)
                .OrderBy(decision => asked.Contains(decision.Metric) ? 0 : decision.Gain == Standing.Better ? 1 : 2),
        ];
    }

    public DesignResult? Find(Variant? design) =>
        design is not null && Point.Has(design.Id) && Point.CanHave(design.Id, metric)
            ? Point.Find(design.Id, metric)
            : null;

    /// <summary>Returns the standing of the variant against a design; null if their values do not compare.</summary>
    /// <remarks>A design that failed, or that leads by doing less work, has a cost that misleads.</remarks>
    public Standing? Judge(Variant? other)
    {
        if (Find(study.Subject) is not { } own || Find(other) is not { } theirs)
        {
            return null;
        }

        if (other == study.Subject)
        {
            return Standing.Same;
        }

        DesignResult[] pair = [own, theirs];
        var isCost = MetricRanking.IsVoidedByFailure(metric);
        var ranking = Point.Rank(
            metric, isCost ? pair : pair.Select(design => design.IgnoreStatus()), Point.Designs.Length - 1);
        var misleads = isCost && (!pair.All(design => design.Status.HasTrained()) || ranking.DiscountedLeaders.Any());
        return misleads ? null : ranking.Compare(own.Id, theirs.Id);
    }

    /// <summary>Returns the share of the gain that is lost without a key; null without a gain.</summary>
    public double? FindLostShare(AblatedKey key) =>
        HasGain && Judge(key.Without) is not null ? Subtract(key.Without!) / Subtract(study.Base) : null;

    /// <summary>Returns the id of the variant or the other design if its mean leads by more than the margin.</summary>
    public string? FindLeader(Variant other) => Point.Rank(metric, [study.Subject.Id, other.Id]).Leader;

    /// <summary>Returns the mean of a design minus that of the variant.</summary>
    private double Subtract(Variant design) => Find(design)!.Mean - Find(study.Subject)!.Mean;

    private AblatedKey[] ListKeys(Standing standing) =>
    [
        .. study.Keys.Where(key => Judge(key.Without) == standing)
            .OrderByDescending(key => Math.Abs(Subtract(key.Without!))),
    ];
}
