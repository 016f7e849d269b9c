using TwoLayerChainSim.Engine.Causes;
using TwoLayerChainSim.Studies.Explaining;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Explaining;

/// <summary>The text and the tables with which the command <c>why</c> explains the delay of an episode.</summary>
internal static class ExplanationText
{
    /// <summary>The share of the episode below which consecutive segments are merged into one line.</summary>
    private const double ShortSegmentShare = 0.02;

    /// <summary>The resolution of the text: shorter savings and contention times are omitted.</summary>
    private const double ResolutionSeconds = 0.001;

    /// <summary>
    /// Returns the lines for the critical path, then for the savings. Each line has a left margin, which shows a
    /// duration or is empty, and the words that follow it.
    /// </summary>
    public static IEnumerable<(string Margin, string Words)> CreateLines(Explanation explanation)
    {
        var (scheme, episode, path, savings, _) = explanation;
        var total = episode.Delay.Total.TotalSeconds;
        yield return ("", FormattableString.Invariant(
            $"{scheme}: episode {episode.Episode} took {total:0.000000000} s"));

        var steps = path is null ? [(0, "no path found")] : DescribePath(explanation, path);
        foreach (var (seconds, words) in steps)
        {
            yield return (FormattableString.Invariant($"{seconds,12:0.000000} s  "), words);
        }

        Saving[] shown = [.. savings.Where(saving => Math.Abs(saving.Time.TotalSeconds) >= ResolutionSeconds)];
        if (shown.Length > 0)
        {
            yield return ("", "Re-run with one change at a time, it takes:");
        }

        foreach (var saving in shown)
        {
            var seconds = Math.Abs(saving.Time.TotalSeconds);
            var direction = saving.Time > SimDuration.Zero ? "less" : "more";
            yield return (FormattableString.Invariant($"{seconds,9:0.000} s {direction} "), saving.Condition);
        }
    }

    /// <summary>Returns the table of all segments of the critical path, and the table of all savings.</summary>
    public static ImmutableArray<ResultTable> CreateTables(Explanation explanation) =>
    [
        CreatePathTable([explanation]),
        ResultTable.Of<Saving>(
            "savings",
            "Differences of two runs",
            [new("condition", saving => saving.Condition), new("saved_s", saving => saving.Time.TotalSeconds)],
            explanation.Savings),
    ];

    /// <summary>
    /// Returns a table of the segments of all paths. It has the column "scheme" only if there are several paths.
    /// </summary>
    public static ResultTable CreatePathTable(IReadOnlyList<Explanation> explanations)
    {
        Column<(CauseNames Names, string Scheme, PathSegment Segment)>[] columns =
        [
            new("scheme", row => row.Scheme),
            new("what", row => row.Names.Describe(row.Segment.Cause)),
            new("time_s", row => row.Segment.Time.TotalSeconds),
            new("times", row => row.Segment.Times),
            new("due_to_others_s", row => row.Segment.Shared.TotalSeconds),
            new("remark", row => HasNote(row.Segment) ? row.Names.Describe(row.Segment.Note) : null),
            new("next", row => row.Segment.Next is { } next ? row.Names.Describe(next.Cause) : null),
            new("slack_s", row => row.Segment.Next?.Earlier.TotalSeconds),
        ];
        var rows =
            from explanation in explanations
            from segment in explanation.Path?.Segments ?? []
            select (explanation.Names, explanation.Scheme, Segment: segment);
        var shownColumns = explanations.Count > 1 ? columns : columns[1..];
        return ResultTable.Of("path", "Critical path", [.. shownColumns], rows);
    }

    /// <summary>Describes a segment by its cause, its number of repetitions and its optional note.</summary>
    public static string DescribeSegment(PathSegment segment, CauseNames names)
    {
        var times = segment.Times > 1 ? FormattableString.Invariant($" ({segment.Times} times)") : "";
        if (segment.Note.What is not { } note)
        {
            return names.Describe(segment.Cause) + times;
        }

        // In a repeated segment, a note that starts with "because" explains all repetitions. Any other note describes
        // only the last repetition, so it is introduced by "ending with".
        var isReason = note.StartsWith("because", StringComparison.Ordinal);
        var prefix = segment.Times > 1 && !isReason ? "ending with " : "";
        return $"{names.Describe(segment.Cause)}{times}, {prefix}{names.Describe(segment.Note)}";
    }

    /// <summary>Returns the kind of cause that takes the most time among at least one segment.</summary>
    public static (string Name, double Seconds, PathSegment[] Steps) FindMainKind(
        IEnumerable<PathSegment> segments, CauseNames names) => segments
        .GroupBy(segment => CauseKind.Find(segment.Cause)?.Noun ?? segment.Cause.What)
        .Select(kind => (
            Name: names.DescribeKind(kind.First().Cause), Seconds: kind.Sum(segment => segment.Time.TotalSeconds),
            Steps: kind.ToArray()))
        .MaxBy(kind => kind.Seconds);

    /// <summary>Returns whether a segment has a note. An absent note is a default value, whose text is null.</summary>
    private static bool HasNote(PathSegment segment) => segment.Note.What is not null;

    /// <summary>Describes a segment, including the time lost to contention and the runner-up.</summary>
    private static string DescribeInFull(PathSegment segment, CauseNames names)
    {
        var text = DescribeSegment(segment, names);
        var contentionSeconds = segment.Shared.TotalSeconds;
        if (contentionSeconds >= ResolutionSeconds)
        {
            var medium = CauseKind.Find(segment.Cause)?.Activity == Activity.Backbone ? "link" : "band";
            text += FormattableString.Invariant($"; {contentionSeconds:0.000} s of it due to others on the {medium}");
        }

        if (segment.Next is { } runnerUp)
        {
            // A slack below half the resolution would be printed as 0.000 s.
            var slack = runnerUp.Earlier.TotalSeconds < ResolutionSeconds / 2
                ? "at the same time"
                : FormattableString.Invariant($"{runnerUp.Earlier.TotalSeconds:0.000} s earlier");
            text += $"; runner-up: {names.Describe(runnerUp.Cause)}, {slack}";
        }

        return text;
    }

    /// <summary>Returns one line for each long segment, and one for each sequence of short segments.</summary>
    private static IEnumerable<(double Seconds, string Words)> DescribePath(Explanation explanation, CriticalPath path)
    {
        var shortSegments = new List<PathSegment>();
        var previousNote = default(Cause);
        foreach (var segment in path.Segments)
        {
            if (segment.Time < path.Total.Scale(ShortSegmentShare))
            {
                shortSegments.Add(segment);
                continue;
            }

            foreach (var line in MergeShortSegments(shortSegments, explanation.Names))
            {
                yield return line;
            }

            shortSegments.Clear();

            // A note that repeats the note of the previous long segment is omitted.
            var shown = segment.Note == previousNote ? segment with { Note = default } : segment;
            yield return (segment.Time.TotalSeconds, DescribeInFull(shown, explanation.Names));
            previousNote = segment.Note;
        }

        foreach (var line in MergeShortSegments(shortSegments, explanation.Names))
        {
            yield return line;
        }
    }

    private static IEnumerable<(double Seconds, string Words)> MergeShortSegments(
        List<PathSegment> segments, CauseNames names)
    {
        var seconds = segments.Sum(segment => segment.Time.TotalSeconds);
        return segments switch
        {
            [] => [],
            [var only] => [(only.Time.TotalSeconds, DescribeInFull(only, names))],
            _ => [(seconds, $"{segments.Count} short steps{DescribeMainCause(segments, names)}")],
        };
    }

    /// <summary>
    /// Returns ", mostly: ..." if one cause occurs in several of the segments and takes more than half of their time.
    /// Otherwise it names the kind of cause that takes the most.
    /// </summary>
    private static string DescribeMainCause(List<PathSegment> segments, CauseNames names)
    {
        var longest = segments
            .GroupBy(segment => segment.Cause, segment => segment.Time.TotalSeconds)
            .MaxBy(durations => durations.Sum())!;
        if (longest.Count() > 1 && 2 * longest.Sum() > segments.Sum(segment => segment.Time.TotalSeconds))
        {
            return $", mostly: {names.Describe(longest.Key)}";
        }

        var (kind, seconds, _) = FindMainKind(segments, names);
        return FormattableString.Invariant($", with {seconds:0.000} s of {kind}");
    }
}
