using TwoLayerChainSim.Answers.Findings;

namespace TwoLayerChainSim.Commands.Compare.Decisions;

/// <summary>The standing of a design with own rules against the built-in one, in one metric.</summary>
internal sealed record RuleStanding(Metric Metric, Standing Standing, DesignResult Own, DesignResult BuiltIn);

/// <summary>Whether a user's rules for devices are better than the built-in ones of the same scheme.</summary>
/// <param name="IsOneOfSeveral">True if the design with own rules ran at further points.</param>
internal sealed record OwnRuleDecision(ObservedPoint Own, ObservedPoint BuiltIn, bool IsOneOfSeveral)
{
    public static Metric AttackersKeptOut { get; } = MetricCatalog.Find("malicious_kept_out");

    public static Metric HonestUsed { get; } = MetricCatalog.Find("honest_used");

    /// <summary>The lowest target accuracy of the study; null if no run reports it.</summary>
    public double? Target { get; private init; }

    /// <summary>One standing for each metric that counts and that both designs measured.</summary>
    public RuleStanding[] Standings { get; private init; } = [];

    /// <summary>Compares each design with own rules, at its most attackers, with its built-in counterparts.</summary>
    public static IEnumerable<OwnRuleDecision> List(ImmutableArray<ObservedPoint> points, MetricTable table)
    {
        foreach (var design in points.OrderBy(point => point.Attacks.MaliciousFraction).GroupBy(point => point.Label))
        {
            var own = design.LastOrDefault(AllocatesAlone) ?? design.Last();
            foreach (var builtIn in ListCounterparts(own, points))
            {
                var decision = new OwnRuleDecision(own, builtIn, IsOneOfSeveral: design.Count() > 1).Rank(table);
                if (decision.Standings.Length > 0)
                {
                    yield return decision;
                }
            }
        }
    }

    private static bool AllocatesAlone(ObservedPoint point) =>
        point.Settings is { HasOwnAllocation: true, Incentive: "none" };

    private static IEnumerable<ObservedPoint> ListCounterparts(ObservedPoint own, ImmutableArray<ObservedPoint> points)
    {
        var counterparts = points.Where(other => own.Settings.HasOwnRules && IsCounterpart(other, own));
        return own.Settings.HasOwnAllocation
            ? counterparts.DistinctBy(other => other.Settings.Incentive)
            : counterparts.Take(1);
    }

    /// <remarks>Incentives allocate too, so an allocation that runs without one competes with each that pays.</remarks>
    private static bool IsCounterpart(ObservedPoint other, ObservedPoint own)
    {
        var isRival = AllocatesAlone(own) && other.Settings.PaysByIncentive;
        IEnumerable<SweptValue> Locate(ObservedPoint point) =>
            point.Run.Key.Swept.Where(value => !isRival || value.Key != IncentiveDecision.Key);
        return !other.Settings.HasOwnRules && other.Settings.Scheme == own.Settings.Scheme
            && Locate(other).SequenceEqual(Locate(own));
    }

    private OwnRuleDecision Rank(MetricTable table)
    {
        MetricRow[] Read(Metric metric) => [.. table.GetRows(metric)
            .Where(row => row.Run.Point == Own.Run.Key.Point || row.Run.Point == BuiltIn.Run.Key.Point)];

        // A run that misses the target has only its duration.
        var goal = AccuracyTarget.Create(position: 1, table.Score);
        var isReached = Read(goal.Censored).All(row => row.Measurement.Value == 0);
        (Metric Metric, bool Counts)[] criteria =
        [
            (table.Score.Metric, true),
            (goal.Time, isReached && Own.Settings.HasOwnJudgement),
            (Metrics.Energy, true),
            (Metrics.Delay, Own.Settings.HasOwnAllocation),
            (AttackersKeptOut, Own.HasAttackingDevices),
            (HonestUsed, Own.HasAttackingDevices),
        ];
        Metric[] metrics = [.. criteria.Where(criterion => criterion.Counts).Select(criterion => criterion.Metric)];
        var (id, otherId) = (Own.Run.Key.Scheme, BuiltIn.Run.Key.Scheme);
        var standings =
            from metric in metrics
            let designs = MetricRanking.Collect(Read(metric), metric)
            where designs.Length == 2
            let scale = metric.IsShare ? RankingScale.Accuracy : RankingScale.Delay
            let ranking = new Ranking(designs, scale, comparisons: metrics.Length)
            select new RuleStanding(metric, ranking.Compare(id, otherId), ranking.Find(id), ranking.Find(otherId));
        return this with { Target = Read(goal.Value).FirstOrDefault()?.Measurement.Value, Standings = [.. standings] };
    }
}
