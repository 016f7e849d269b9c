using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Studies;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>An explanation in words and as tables.</summary>
internal static class ExplanationText
{
    /// <summary>Segments shorter than this share of the episode are told together.</summary>
    private const double ShareToTell = 0.02;

    /// <summary>What a line shows of a difference of two runs.</summary>
    private const double LeastSeconds = 0.001;

    /// <summary>The story of the episode, then what would have made it shorter: a margin with the time, and words beside it.</summary>
    public static IEnumerable<(string Margin, string Words)> Lines(Explanation explanation)
    {
        var (scheme, episode, path, savings, _) = explanation;
        var total = episode.Delay.Total.TotalSeconds;
        yield return ("", FormattableString.Invariant($"{scheme}: episode {episode.Episode} took {total:0.000000000} s"));
        foreach (var (seconds, words) in path is null ? [(0, "no path found")] : Story(explanation, path))
        {
            yield return (FormattableString.Invariant($"{seconds,12:0.000000} s  "), words);
        }

        Saving[] shown = [.. savings.Where(saving => Math.Abs(saving.Time.TotalSeconds) >= LeastSeconds)];
        if (shown.Length > 0)
        {
            yield return ("", "Re-run with one change at a time, it takes:");
        }

        foreach (var saving in shown)
        {
            var (seconds, word) = (Math.Abs(saving.Time.TotalSeconds), saving.Time > SimDuration.Zero ? "less" : "more");
            yield return (FormattableString.Invariant($"{seconds,9:0.000} s {word} "), saving.If);
        }
    }

    /// <summary>Every segment of the path, and every difference of two runs.</summary>
    public static ImmutableArray<ResultTable> Tables(Explanation explanation) =>
    [
        Paths([explanation]),
        ResultTable.Of<Saving>(
            "savings",
            "Differences of two runs",
            [new("condition", saving => saving.If), new("saved_s", saving => saving.Time.TotalSeconds)],
            explanation.Savings),
    ];

    /// <summary>Every segment of some paths; where there are several, the first column says whose it is.</summary>
    public static ResultTable Paths(IReadOnlyList<Explanation> explanations)
    {
        Column<(Explanation Of, PathSegment Step)>[] columns =
        [
            new("scheme", row => row.Of.Scheme),
            new("what", row => row.Of.Names.Of(row.Step.Cause)),
            new("time_s", row => row.Step.Time.TotalSeconds),
            new("times", row => row.Step.Times),
            new("due_to_others_s", row => row.Step.Shared.TotalSeconds),
            new("remark", row => row.Step.Note.What is null ? null : row.Of.Names.Of(row.Step.Note)),
            new("next", row => row.Step.Next is { } next ? row.Of.Names.Of(next.Cause) : null),
            new("slack_s", row => row.Step.Next?.Earlier.TotalSeconds),
        ];
        return ResultTable.Of(
            "path", "Critical path", [.. columns.Skip(explanations.Count > 1 ? 0 : 1)],
            explanations.SelectMany(one => one.Path?.Segments ?? [], (one, step) => (Of: one, Step: step)));
    }

    /// <summary>What took the time of a segment, how often, and the remark.</summary>
    public static string Deed(PathSegment segment, CauseNames names)
    {
        var isReason = segment.Note.What?.StartsWith("because", StringComparison.Ordinal);
        var last = segment.Times > 1 && isReason == false ? "ending with " : "";
        var note = isReason is null ? "" : $", {last}{names.Of(segment.Note)}";
        var times = segment.Times > 1 ? FormattableString.Invariant($" ({segment.Times} times)") : "";
        return names.Of(segment.Cause) + times + note;
    }

    /// <summary>All that is known of a segment.</summary>
    private static string Of(PathSegment segment, CauseNames names)
    {
        var shared = segment.Shared.TotalSeconds >= 0.001
            ? FormattableString.Invariant($"; {segment.Shared.TotalSeconds:0.000} s of it due to others on the band")
            : "";
        var next = segment.Next is not { } second ? ""
            : $"; runner-up: {names.Of(second.Cause)}, " + (second.Earlier.TotalSeconds < LeastSeconds / 2
                ? "at the same time"
                : FormattableString.Invariant($"{second.Earlier.TotalSeconds:0.000} s earlier"));
        return Deed(segment, names) + shared + next;
    }

    private static IEnumerable<(double Seconds, string Words)> Story(Explanation explanation, CriticalPath path)
    {
        var (brief, told) = (new List<PathSegment>(), default(Cause));
        foreach (var segment in path.Segments)
        {
            if (segment.Time < path.Total.Scale(ShareToTell))
            {
                brief.Add(segment);
                continue;
            }

            foreach (var line in Together(brief, explanation.Names))
            {
                yield return line;
            }

            brief.Clear();
            var news = segment.Note == told ? segment with { Note = default } : segment;
            yield return (segment.Time.TotalSeconds, Of(news, explanation.Names));
            told = segment.Note;
        }

        foreach (var line in Together(brief, explanation.Names))
        {
            yield return line;
        }
    }

    private static IEnumerable<(double Seconds, string Words)> Together(List<PathSegment> brief, CauseNames names) => brief switch
    {
        [] => [],
        [var one] => [(one.Time.TotalSeconds, Of(one, names))],
        _ => [(brief.Sum(segment => segment.Time.TotalSeconds), $"{brief.Count} short steps{Most(brief, names)}")],
    };

    /// <summary>What took more than half of the time of some steps, if one thing did.</summary>
    private static string Most(List<PathSegment> steps, CauseNames names)
    {
        var most = steps.GroupBy(step => step.Cause, step => step.Time.TotalSeconds).MaxBy(cause => cause.Sum())!;
        return most.Count() > 1 && 2 * most.Sum() > steps.Sum(step => step.Time.TotalSeconds)
            ? $", mostly: {names.Of(most.Key)}"
            : "";
    }
}
