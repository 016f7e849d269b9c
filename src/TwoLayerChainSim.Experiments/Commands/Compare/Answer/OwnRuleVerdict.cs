using TwoLayerChainSim.Experiments.Commands.Compare.Decisions;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Commands.Compare.Answer;

/// <summary>The words for each <see cref="OwnRuleDecision"/> of a study.</summary>
internal static class OwnRuleVerdict
{
    /// <summary>Returns the verdict; empty unless the study has the same scheme without own rules.</summary>
    public static (string Text, bool CoversAll) Describe(ImmutableArray<ObservedPoint> points, MetricTable table)
    {
        OwnRuleDecision[] decisions = [.. OwnRuleDecision.List(points, table)];
        var covered = decisions.SelectMany(decision => new[] { decision.Own.Label, decision.BuiltIn.Label });
        var sentences = decisions.Select(decision => DescribeScope(decision) + Describe(decision, table.Score));
        return (string.Join(' ', sentences), CoversAll: points.All(point => covered.Contains(point.Label)));
    }

    private static string DescribeScope(OwnRuleDecision decision) =>
        decision.IsOneOfSeveral ? $"With {string.Join(", ", decision.Own.Run.Key.Swept)}: " : string.Empty;

    private static string Describe(OwnRuleDecision decision, LearningScore score)
    {
        var clauses = decision.Standings.ToLookup(
            one => one.Standing,
            one => $"{Name(one.Metric, score, decision.Target)} "
                + $"({Format(one.Own, one.Metric)} against {Format(one.BuiltIn, one.Metric)})");
        string List(Standing standing) => Phrases.Join(clauses[standing]);

        var (name, other) = (decision.Own.Label, decision.BuiltIn.Label);
        if (!decision.BuiltIn.Run.Key.Swept.SequenceEqual(decision.Own.Run.Key.Swept))
        {
            other += $" with {Legend.OfSchemes.Label(decision.BuiltIn.Settings.Incentive)}";
        }

        var better = $"{name} is better than {other} in {List(Standing.Better)}";
        return (clauses.Contains(Standing.Better), clauses.Contains(Standing.Worse)) switch
        {
            (true, true) => $"{better}, but worse in {List(Standing.Worse)}.",
            (true, false) => $"{better}; no other difference is confirmed.",
            (false, true) => $"{name} is worse than {other} in {List(Standing.Worse)}; no gain is confirmed.",
            _ when clauses.Contains(Standing.Unconfirmed) =>
                $"More replications are needed to rank {name} against {other} in {List(Standing.Unconfirmed)}.",
            _ => $"{name} is no better than {other}: they are equal in {List(Standing.Same)}.",
        };
    }

    private static string Name(Metric metric, LearningScore score, double? target) => metric switch
    {
        _ when metric == score.Metric => score.Name,
        _ when metric == Metrics.Energy => "energy",
        _ when metric == Metrics.Delay => "time per episode",
        _ when metric == OwnRuleDecision.AttackersKeptOut => "attackers kept out over all episodes",
        _ when metric == OwnRuleDecision.HonestUsed => "honest devices used",
        _ => FormattableString.Invariant($"mean time to {target}"),
    };

    private static string Format(DesignResult design, Metric metric) => metric.IsShare && !LearningScore.IsScore(metric)
        ? EstimateText.Percent(design.Mean)
        : EstimateText.WithUnit(design.Mean, metric.Unit);
}
