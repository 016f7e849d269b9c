using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The verdict on whether a user's rules for devices are better than the built-in ones.</summary>
internal static class OwnRuleVerdict
{
    /// <summary>Returns the verdict; empty unless the study has the same scheme without own rules.</summary>
    public static (string Text, bool CoversAll) Describe(ImmutableArray<ObservedPoint> points, MetricTable table)
    {
        var pairs = (
            from own in points.OrderBy(point => point.Attacks.MaliciousFraction).GroupBy(point => point.Label)
            let point = own.LastOrDefault(AllocatesAlone) ?? own.Last()
            where point.Settings.HasOwnRules
            let baselines = points.Where(other => IsBaseline(other, point))
            from builtIn in point.Settings.HasOwnAllocation
                ? baselines.DistinctBy(other => other.Settings.Incentive)
                : baselines.Take(1)
            let scope = own.Count() > 1 ? $"With {string.Join(", ", point.Run.Key.Swept)}: " : ""
            let text = Compare(point, builtIn, table)
            where text is not null
            select (Labels: new[] { point.Label, builtIn.Label }, Text: scope + text)).ToArray();
        var coversAll = points.All(point => pairs.Any(pair => pair.Labels.Contains(point.Label)));
        return (string.Join(' ', pairs.Select(pair => pair.Text)), coversAll);
    }

    private static bool AllocatesAlone(ObservedPoint point) =>
        point.Settings is { HasOwnAllocation: true, Incentive: "none" };

    /// <remarks>Incentives allocate too, so an allocation that runs without one competes with each that pays.</remarks>
    private static bool IsBaseline(ObservedPoint other, ObservedPoint own)
    {
        var isRival = AllocatesAlone(own) && other.Settings.PaysByIncentive;
        IEnumerable<SweptValue> Locate(ObservedPoint point) =>
            point.Run.Key.Swept.Where(value => !isRival || value.Key != IncentiveDecision.Key);
        return !other.Settings.HasOwnRules && other.Settings.Scheme == own.Settings.Scheme
            && Locate(other).SequenceEqual(Locate(own));
    }

    /// <summary>Says in what one point is better or worse than another; null if nothing tells them apart.</summary>
    private static string? Compare(ObservedPoint own, ObservedPoint builtIn, MetricTable table)
    {
        var (id, otherId) = (own.Run.Key.Scheme, builtIn.Run.Key.Scheme);
        MetricRow[] Read(Metric metric) => [.. table.GetRows(metric)
            .Where(row => row.Run.Point == own.Run.Key.Point || row.Run.Point == builtIn.Run.Key.Point)];

        var goal = AccuracyTarget.Create(position: 1, table.Score);

        // A run that misses the target has only its duration.
        var isReached = Read(goal.Censored).All(row => row.Measurement.Value == 0);
        var ranksTarget = isReached && own.Settings.HasOwnJudgement;
        var target = Read(goal.Value).FirstOrDefault()?.Measurement.Value;
        (string Name, Metric Metric, bool Counts)[] criteria =
        [
            (table.Score.Name, table.Score.Metric, true),
            (FormattableString.Invariant($"mean time to {target}"), goal.Time, ranksTarget),
            ("energy", Metrics.Energy, true),
            ("time per episode", Metrics.Delay, own.Settings.HasOwnAllocation),
            ("attackers kept out over all episodes", MetricCatalog.Find("malicious_kept_out"), own.HasAttackingDevices),
            ("honest devices used", MetricCatalog.Find("honest_used"), own.HasAttackingDevices),
        ];
        var results = (
            from criterion in criteria
            let designs = MetricRanking.Collect(Read(criterion.Metric), criterion.Metric)
            where criterion.Counts && designs.Length == 2
            let scale = criterion.Metric.IsShare ? RankingScale.Accuracy : RankingScale.Delay
            let ranking = new Ranking(designs, scale, comparisons: criteria.Count(one => one.Counts))
            let means = $"{Format(ranking.Find(id), criterion.Metric)} against "
                + Format(ranking.Find(otherId), criterion.Metric)
            select (Standing: ranking.Compare(id, otherId), Text: $"{criterion.Name} ({means})")).ToArray();
        string? List(Standing standing) => results.Where(one => one.Standing == standing).Select(one => one.Text)
            .ToArray() is [_, ..] texts ? Phrases.Join(texts) : null;
        var name = own.Label;
        var other = builtIn.Run.Key.Swept.SequenceEqual(own.Run.Key.Swept)
            ? builtIn.Label
            : $"{builtIn.Label} with {Legend.OfSchemes.Label(builtIn.Settings.Incentive)}";
        return (List(Standing.Better), List(Standing.Worse), List(Standing.Unconfirmed), List(Standing.Same)) switch
        {
            ({ } gains, { } losses, _, _) => $"{name} is better than {other} in {gains}, but worse in {losses}.",
            ({ } gains, _, _, _) => $"{name} is better than {other} in {gains}; no other difference is confirmed.",
            (_, { } losses, _, _) => $"{name} is worse than {other} in {losses}; no gain is confirmed.",
            (_, _, { } open, _) => $"More replications are needed to rank {name} against {other} in {open}.",
            (_, _, _, { } ties) => $"{name} is no better than {other}: they are equal in {ties}.",
            _ => null,
        };
    }

    private static string Format(DesignResult design, Metric metric) => metric.IsShare && !LearningScore.IsScore(metric)
        ? EstimateText.Percent(design.Mean)
        : EstimateText.WithUnit(design.Mean, metric.Unit);
}
