using TwoLayerChainSim.Answers;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Formatting;
using TwoLayerChainSim.Commands.Compare.Decisions;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Commands.Compare.Answer;

/// <summary>The words for each <see cref="OwnRuleDecision"/> of a study.</summary>
internal static class OwnRuleVerdict
{
    /// <summary>Returns the verdict; empty unless the study has the same scheme without own rules.</summary>
    public static (StudyAnswer Answer, bool CoversAll) Describe(ImmutableArray<ObservedPoint> points, MetricTable table)
    {
        OwnRuleDecision[] decisions = [.. OwnRuleDecision.List(points, table)];
        var covered = decisions.SelectMany(decision => new[] { decision.Own.Label, decision.BuiltIn.Label });
        var coversAll = points.All(point => covered.Contains(point.Label));
        var answer = new StudyAnswer(string.Join(' ', decisions.Select(decision => Summarise(decision, table.Score))))
        {
            Explanation = [.. decisions.Select(decision => ListValues(decision, table.Score))],
            BriefTable = coversAll && decisions.Length == 1 ? BuildTable(decisions[0], table.Score) : null,
        };
        return (answer, coversAll);
    }

    /// <summary>Names as many of the metrics as fit a headline.</summary>
    private static string Summarise(OwnRuleDecision decision, LearningScore score)
    {
        string[] forms =
        [
            .. Enumerable.Range(1, Math.Max(1, decision.Standings.Length))
                .Select(limit => DescribeScope(decision) + Describe(decision, score, limit)),
        ];
        return forms.LastOrDefault(StudyAnswer.FitsHeadline) ?? forms[0];
    }

    private static string ListValues(OwnRuleDecision decision, LearningScore score)
    {
        var values = decision.Standings.Select(result => $"{Name(result.Metric, score, decision.Target)} "
            + $"({Format(result.Own, result.Metric)} against {Format(result.BuiltIn, result.Metric)})");
        return $"{DescribeScope(decision)}{decision.Own.Label} against {NameOther(decision)}: {Phrases.Join(values)}.";
    }

    private static ResultTable BuildTable(OwnRuleDecision decision, LearningScore score) => ResultTable.Of<bool>(
        "answer",
        string.Empty,
        [
            new("Design", isOwn => isOwn ? decision.Own.Label : NameOther(decision)),
            .. decision.Standings.Select(result => new Column<bool>(
                Phrases.Capitalise(Name(result.Metric, score, decision.Target)),
                isOwn => Format(isOwn ? result.Own : result.BuiltIn, result.Metric))),
        ],
        [true, false]);

    private static string NameOther(OwnRuleDecision decision) =>
        decision.BuiltIn.Run.Key.Swept.SequenceEqual(decision.Own.Run.Key.Swept)
            ? decision.BuiltIn.Label
            : $"{decision.BuiltIn.Label} with {Legend.OfSchemes.Label(decision.BuiltIn.Settings.Incentive)}";

    private static string DescribeScope(OwnRuleDecision decision) =>
        decision.IsOneOfSeveral ? $"With {string.Join(", ", decision.Own.Run.Key.Swept)}: " : string.Empty;

    private static string Describe(OwnRuleDecision decision, LearningScore score, int limit)
    {
        var clauses = decision.Standings.ToLookup(
            result => result.Standing, result => Name(result.Metric, score, decision.Target));
        string List(Standing standing) => Phrases.JoinFirst(clauses[standing], limit);

        var (name, other) = (decision.Own.Label, NameOther(decision));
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
