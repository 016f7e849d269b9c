using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Answers.Verdicts;

/// <summary>The sentences on conditions: before, after, and the stage that moved most.</summary>
internal static class ChangeText
{
    /// <summary>The ratio up to which two changes count as equal.</summary>
    private const double EqualRatio = 1 + (Ranking.DefaultMargin / 100);

    /// <summary>Describes each condition at the last values of the others, the largest change first.</summary>
    /// <param name="onlyConfirmed">True to skip even the first condition if it has no confirmed effect.</param>
    public static IEnumerable<string> DescribeConditions(GridDecision decision, bool onlyConfirmed) =>
        ListEffects(decision).Where((effect, index) => effect.IsConfirmed || (index == 0 && !onlyConfirmed)).Select(
            effect => DescribeTrend(decision, effect.Best) + DescribeLargest(decision, effect.Largest, effect.Best));

    /// <summary>Gives the first of these changes by its size alone, for a headline above the table.</summary>
    public static string SummariseLargest(GridDecision decision)
    {
        var (condition, change, extreme) = ListEffects(decision).First().Best;
        change = extreme ?? change;
        var words = MetricWords.Choose(change.Metric);
        var subject = $"{Phrases.Capitalise(words.Subject)} of {decision.Name(change.After, change.Design)}";
        var others = decision.Grid.Conditions.Where(axis => axis != condition)
            .Select(axis => $" (with {axis.Describe(axis.GetValue(change.After))})");
        var step = $"with {DescribeStep(condition, change)}{string.Concat(others)}";
        var isTiny = !change.IsConfirmed && change.Size <= (EqualRatio - 1) * Math.Abs(change.Start);
        if (change.Standing == Standing.Same || isTiny)
        {
            return $"{subject} stays at about {words.Format(change.End)} {step}.";
        }

        var text = $"{subject} {(change.IsRise ? words.Rises : words.Falls)} {DescribeSize(change, words)} {step}";
        if (!change.IsConfirmed)
        {
            return $"{text}, but the difference is not significant.";
        }

        var withStages = $"{text}, mainly in {NameStages(change)}.";
        return change.Metric == Metrics.Delay && StudyAnswer.FitsHeadline(withStages) ? withStages : $"{text}.";
    }

    /// <summary>Describes every design's trend along the first condition, with its paired interval.</summary>
    public static IEnumerable<string> ListIntervals(GridDecision decision) =>
        from trends in decision.Grid.Conditions.Take(1).SelectMany(decision.ListTrends)
        from trend in trends
        where trend.Change.Size > 0
        let unit = ReadableUnit.Choose(decision.Metric.Unit, trend.Change.Size)
        select $"{DescribeTrend(decision, trend)} {unit.FormatHeading("difference")}: "
            + $"{EstimateText.FormatDifference(unit.Convert(trend.Change.Difference))}.";

    /// <summary>Returns a predicate such as "rises from 2 J to 3 J". Only a confirmed change has a direction.</summary>
    public static string DescribeValues(MetricChange change)
    {
        var words = MetricWords.Choose(change.Metric);
        var (start, end) = (words.Format(change.Start), words.Format(change.End));
        if (change.IsConfirmed)
        {
            return $"{(change.IsRise ? words.Rises : words.Falls)} from {start} to {end}";
        }

        return change.Standing == Standing.Same || change.Size == 0
            ? $"stays at about {end}"
            : $"{words.Is} {end} instead of {start}; {Phrases.DescribeDoubt(change.Difference.Count, "a change")}";
    }

    /// <summary>Returns a further sentence on the stages behind a change of the delay; otherwise empty.</summary>
    public static string DescribeStages(MetricChange change)
    {
        var isLarge = change.Size > Ranking.SimilarLead / 100 * change.Start;
        if (change.Metric != Metrics.Delay || !(change.IsConfirmed || isLarge))
        {
            return string.Empty;
        }

        if (!change.IsConfirmed)
        {
            return $" The means differ most in {NameStages(change)}.";
        }

        static string Format(double seconds) => EstimateText.WithUnit(seconds, "s", digits: 2);
        var stages = change.ListMainStages();
        var seconds = stages.Sum(stage => stage.Seconds);
        var verb = (change.IsRise ? "add" : "save") + (stages.Length == 1 ? "s" : "");
        var subject = Phrases.Capitalise(NameStages(change));
        return seconds <= EqualRatio * change.Size || Format(seconds) == Format(change.Size)
            ? $" {subject} {verb} {Format(seconds)} of that."
            : $" {subject} {verb} {Format(seconds)}, which others partly offset.";
    }

    private static IEnumerable<(Trend Best, MetricChange? Largest, bool IsConfirmed)> ListEffects(
        GridDecision decision) =>
        from condition in decision.Grid.Conditions
        from trends in decision.ListTrends(condition).TakeLast(1)
        let largest = FindLargest(trends)
        let isConfirmed = trends[0].Change.IsConfirmed || (trends[0].Extreme ?? largest) is not null
        orderby isConfirmed descending, (largest ?? trends[0].Change).Size descending
        select (trends[0], largest, isConfirmed);

    private static string DescribeSize(MetricChange change, MetricWords words)
    {
        if (MetricRanking.GetScale(change.Metric).IsShare)
        {
            return $"by {RatioText.FormatPoints(change.Size)}";
        }

        if (change.Start <= 0 || change.End <= 0)
        {
            return $"to {words.Format(change.End)}";
        }

        var ratio = change.End / change.Start;
        return ratio >= 2
            ? $"by a factor of {EstimateText.Significant(ratio, digits: 2)}"
            : $"by {RatioText.FormatShare(change.Size / change.Start)}";
    }

    private static string NameStages(MetricChange change)
    {
        string[] names = [.. change.ListMainStages().Select(stage => $"'{stage.Stage.Label}'")];
        return $"the {(names.Length == 1 ? "stage" : "stages")} {Phrases.Join(names)}";
    }

    private static string DescribeTrend(GridDecision decision, Trend trend)
    {
        var (condition, change, extreme) = trend;
        var words = MetricWords.Choose(change.Metric);
        var others = decision.Grid.Conditions.Where(axis => axis != condition)
            .Select(axis => $"and {axis.Describe(axis.GetValue(change.After))}, ");
        var text = $"With {DescribeStep(condition, change)}, {string.Concat(others)}{words.Subject} of "
            + $"{decision.Name(change.After, change.Design)} {DescribeValues(change)}.{DescribeStages(change)}";
        if (extreme is null)
        {
            return text;
        }

        return $"{text} In between, {words.Subject} {(extreme.IsRise ? words.Rises : words.Falls)} to "
            + $"{words.Format(extreme.End)} with {condition.Describe(condition.GetValue(extreme.After))}.";
    }

    private static string DescribeStep(GridAxis condition, MetricChange change) =>
        $"{condition.Describe(condition.GetValue(change.After))} instead of {condition.GetValue(change.Before)}";

    /// <summary>Returns the largest change if it is confirmed, and above the first; otherwise null.</summary>
    private static MetricChange? FindLargest(Trend[] trends)
    {
        var largest = trends.MaxBy(trend => trend.Change.Size)!.Change;
        largest = largest with { Comparisons = largest.Comparisons * Math.Max(1, trends.Length - 1) };

        // The opening of an answer says which designs failed.
        var hasFailed = largest.After.Find(largest.Design, largest.Metric)!.Status.HasFailed();
        return largest.Size > EqualRatio * trends[0].Change.Size && largest.IsConfirmed && !hasFailed ? largest : null;
    }

    private static string DescribeLargest(GridDecision decision, MetricChange? change, Trend first)
    {
        if (change is null)
        {
            return string.Empty;
        }

        var words = MetricWords.Choose(change.Metric);
        var hasSameStep = change.Before == first.Change.Before && change.After == first.Change.After;
        var step = hasSameStep ? string.Empty : $" with {DescribeStep(first.Condition, change)}";
        var stages = change.Metric == Metrics.Delay ? $", mainly in {NameStages(change)}" : string.Empty;
        return $" The largest mean change is in {decision.Name(change.After, change.Design)}: from "
            + $"{words.Format(change.Start)} to {words.Format(change.End)}{step}{stages}.";
    }
}
