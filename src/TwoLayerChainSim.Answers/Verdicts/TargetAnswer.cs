using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Answers.Findings;
using TwoLayerChainSim.Answers.Findings.Caveats;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Results;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Verdicts;

/// <summary>The times at which the designs of a grid reach the accuracies that the user chose.</summary>
internal sealed class TargetAnswer(ResultGrid grid, LearningScore score)
{
    private const string WithoutTraining =
        "Nothing is trained, so there is no time to the target accuracy. It needs --set learning.mode=real.";

    /// <summary>The results by target, and then in the order of the grid. Empty unless a target was chosen.</summary>
    private readonly TargetResult[] _results = [.. ListResults(grid, score).OrderBy(result => result.Target)];

    public bool HasTimes => _results.Length > 0;

    public string FirstHeading => FormatHeading(_results[0]);

    private GridDecision Delays => field ??= new(grid, Metrics.Delay);

    /// <summary>Returns the caveat that a chosen target needs training, if no run trains.</summary>
    public static IEnumerable<StudyFinding> CheckTraining(ResolvedScenario scenario, IEnumerable<PlannedRun> runs)
    {
        var isUnanswered = scenario.IsSet(CompareSettings.TargetsKey) && !runs.Any(run => run.ReportsScores);
        return isUnanswered ? Caveat.From(CaveatKind.LeftOut, WithoutTraining) : [];
    }

    /// <summary>
    /// The median time to the target in seconds, as text. If most runs never reach the target, the text is "&gt;" and
    /// a lower bound on the median, for which such runs count with their duration.
    /// </summary>
    public static string FormatTime(TargetTimes times) => times.Median is { } median
        ? EstimateText.Significant(median, digits: 3)
        : $"> {EstimateText.Significant(times.Reached.Concat(times.CensoredDurations).Median(), digits: 3)}";

    /// <summary>Opens an answer with the design that first reaches the lowest target.</summary>
    /// <param name="times">Sentences with every time, for an answer whose table lacks them.</param>
    public StudyAnswer Open(StudyAnswer answer, params IEnumerable<string> times)
    {
        if (!HasTimes)
        {
            return answer;
        }

        string[] firsts = [.. _results.Select(result => result.Target).Distinct().Select(DescribeFirst)];
        string[] explanation = [.. firsts[1..], .. times, answer.Verdict, .. answer.Explanation];
        return answer with
        {
            Verdict = firsts[0],
            Explanation = [.. explanation.Where(text => text.Length > 0)],
            NamesFailures = false,
        };
    }

    /// <summary>Opens an answer whose table has the cells.</summary>
    public StudyAnswer OpenWithTable(StudyAnswer answer)
    {
        if (!HasTimes || answer.Table is not { } table)
        {
            return answer;
        }

        answer = answer with { Table = table with { Title = $"{table.Title}; median time to the target" } };
        return Open(answer).With(ExplainCells()).With(ListUntrained());
    }

    /// <summary>Gives every time in sentences.</summary>
    public IEnumerable<string> DescribeAll() =>
        from results in _results.GroupBy(result => result.Target)
        where results.Any(result => result.Times.Median is not null)
        let clauses = string.Join("; ", results.GroupBy(result => result.Point).Select(DescribePoint))
        select $"Time to {NameTarget(results.Key)} (median{DescribeScope(results)}): {clauses}.";

    /// <summary>Lists the heading and the text of each target for one run.</summary>
    public IEnumerable<(string Heading, string Text)> ListCells(RunKey run) =>
        from result in _results
        where result.Run.Key.Point == run.Point
        select (FormatHeading(result), FormatCell(result));

    public void AddTo(GridTable table)
    {
        foreach (var result in _results)
        {
            table.AddText(FormatHeading(result), result.Run, FormatCell(result));
        }
    }

    private static IEnumerable<TargetResult> ListResults(ResultGrid grid, LearningScore score) =>
        from point in grid.Points
        from run in point.Designs
        where run.Scenario.IsSet(CompareSettings.TargetsKey) && !run.Scenario.Settings.IsBaseline
        from target in run.Scenario.Settings.Compare.TargetAccuracy.Index()
        let metrics = AccuracyTarget.Create(position: target.Index + 1, score)
        let tasks = point.ListTimes(point.GetId(run), metrics)
        where tasks.Length > 0
        let elapsed = point.ListTimes(point.GetId(run), metrics with { Time = metrics.Elapsed })
        select new TargetResult(point, run, target.Item, FindSlowest(tasks)!, HasSeveralTasks: tasks.Length > 1)
        {
            Elapsed = FindSlowest(elapsed),
        };

    private static TargetTimes? FindSlowest(TargetTimes[] tasks) =>
        tasks.MaxBy(times => times.Median ?? double.PositiveInfinity);

    private static string FormatHeading(TargetResult result) => $"Time to {CsvNumbers.Text(result.Target)} (s)";

    private static string FormatCell(TargetResult result)
    {
        var times = result.Times;
        var text = FormatTime(times);
        if (result.HasFailed && times.Median is not null)
        {
            return $"{text} (failed)";
        }

        text = result.IsPartlyReached ? $"{text} ({times.Reached.Length} of {times.Runs})" : text;
        return result.HasOtherElapsedTime ? $"{text}; {FormatTime(result.Elapsed!)} elapsed" : text;
    }

    private IEnumerable<StudyFinding> ExplainCells()
    {
        List<string> sentences = [];
        if (_results.Any(result => result.Times.Median is null))
        {
            var mayReach = _results.Any(result => result is { Times.Median: null, HasFailed: false });
            var advice = mayReach ? "; raise --episodes" : string.Empty;
            sentences.Add($"A time after > means that too few runs reached the target by then{advice}.");
        }

        if (_results.Any(result => result.IsPartlyReached))
        {
            sentences.Add("Brackets count the runs that reached the target.");
        }

        if (_results.Any(result => result.HasOtherElapsedTime))
        {
            sentences.Add("An elapsed time has any election, and only the timeouts that came before the target.");
        }

        return StudyFinding.FromSetting("target", string.Join(' ', sentences));
    }

    private IEnumerable<StudyFinding> ListUntrained()
    {
        var untrained = Array.FindAll(grid.Points, point => !point.Designs.Any(run => run.ReportsScores));
        if (untrained.Length == 0)
        {
            return [];
        }

        return Caveat.From(CaveatKind.LeftOut, $"No run trained{grid.Locate(untrained)}, so the time to the "
            + "target is missing there. Ask for that alone, with --set learning.mode=real.");
    }

    private static string DescribeScope(IEnumerable<TargetResult> results) =>
        results.Any(result => result.HasSeveralTasks) ? " of the slowest task" : string.Empty;

    private string NameTarget(double target) => $"{score.WithArticle} of {CsvNumbers.Text(target)}";

    private string Name(TargetResult result) => Delays.Name(result.Point, result.Point.GetId(result.Run));

    /// <summary>Names the fastest designs of each condition or, for one design, the fastest condition.</summary>
    private string DescribeFirst(double target)
    {
        TargetResult[] all = [.. _results.Where(result => result.Target == target && !AccuracyControl.Is(result.Run))];
        var reached = all.Where(result => result.IsReached).ToLookup(result => result.Point);
        if (reached.Count == 0)
        {
            var designs = all.Any(result => result.Times.Median is not null) ? "working design" : "design";
            return $"No {designs} reaches {NameTarget(target)} in most runs.";
        }

        var hasRivals = all.DistinctBy(result => result.Point).Count() < all.Length;
        var leaders = reached.Select(ListFastest).ToArray();
        var misses = DescribeMisses([.. all.Where(result => !reached.Contains(result.Point))]);
        if (!hasRivals && all.DistinctBy(result => result.Load).Count() > 1)
        {
            // The lowest load is always the soonest, and is often our own baseline.
            var loaded = leaders.Select(fastest => fastest[0]).MinBy(result => (-result.Load, result.Times.Median))!;
            return $"{Name(loaded)}'s time to {NameTarget(target)} is {FormatMedian(loaded)}"
                + $"{grid.Locate(loaded.Point)}.{misses}";
        }

        var ranges = GroupByWinner(hasRivals ? leaders : [leaders.MinBy(fastest => fastest[0].Times.Median)!]);
        var (first, names) = (ranges[0], ListNames(ranges[0]));
        var isConfirmed = hasRivals
            ? leaders.All(fastest => IsLeadConfirmed(fastest, all.Where(other => other.Point == fastest[0].Point)))
            : IsLeadConfirmed(first, all);
        var (singular, plural) = isConfirmed ? ("reaches", "reach") : ("seems to reach", "seem to reach");
        var claim = $"{Phrases.JoinFirst(names)} {(names.Length == 1 ? singular : plural)} {NameTarget(target)}"
            + (all.Length > 1 ? " soonest" : string.Empty) + Locate(first);
        if (ranges.Count > 1)
        {
            claim += string.Concat(
                ranges.Skip(1).Select(range => $", and {Phrases.JoinFirst(ListNames(range))}{Locate(range)}"));
        }
        else if (first.DistinctBy(result => result.Point).Count() == 1)
        {
            claim += $", after {FormatMedian(first[0])}";
        }

        claim += isConfirmed ? "" : ", but the runs do not confirm that";
        TargetResult[][] contests = hasRivals
            ? [.. reached.Select(point => point.ToArray())]
            : [[.. reached.SelectMany(point => point)]];
        return $"{claim}{DescribeElapsed(contests)}.{misses}";
    }

    /// <summary>Names the designs that are soonest only if the onset of the lasting faults counts as it came.</summary>
    /// <param name="contests">The groups of results that compete with each other.</param>
    private string DescribeElapsed(TargetResult[][] contests)
    {
        TargetResult[] others =
        [
            .. from results in contests
               let soonest = ListFastest(results.Select(one => one with { Times = one.Elapsed ?? one.Times }))
               where !soonest.IntersectBy(ListFastest(results).Select(one => one.Run), one => one.Run).Any()
               from result in soonest
               select result,
        ];
        return others.Length == 0
            ? string.Empty
            : $"; elapsed time favours {Phrases.JoinFirst(ListNames(others))}{Locate(others)}";
    }

    /// <summary>Returns whether the soonest result beats each working one that does not tie with it.</summary>
    private static bool IsLeadConfirmed(TargetResult[] fastest, IEnumerable<TargetResult> results) =>
        fastest[0].Times.IsSoonerThan(results.Except(fastest).Where(one => !one.HasFailed).Select(one => one.Times));

    /// <param name="missed">The results of the points at which no design reaches the target.</param>
    private string DescribeMisses(TargetResult[] missed)
    {
        var outcome = missed.All(result => result.HasFailed) ? "The runs fail" : "Too few runs reach it";
        return missed.Length == 0 ? "" : $" {outcome}{grid.Locate(missed.Select(result => result.Point).Distinct())}.";
    }

    private static string FormatMedian(TargetResult result) => EstimateText.WithUnit(result.Times.Median!.Value, "s")
        + (result.HasSeveralTasks ? " for the slowest task" : string.Empty);

    /// <summary>Lists the soonest result of a point, and those that tie with it.</summary>
    private static TargetResult[] ListFastest(IEnumerable<TargetResult> results)
    {
        var limit = results.Min(result => result.Times.Median) * (1 + (Ranking.DefaultMargin / 100));
        return [.. results.Where(result => result.Times.Median <= limit).OrderBy(result => result.Times.Median)];
    }

    /// <summary>Joins the points that share a leader, and keeps the leaders of all points of a group.</summary>
    private List<TargetResult[]> GroupByWinner(TargetResult[][] leaders)
    {
        List<TargetResult[]> ranges = [];
        for (var open = leaders.SelectMany(point => point).ToList(); open.Count > 0;)
        {
            var wins = open.ToLookup(Name, result => result.Point);
            var points = wins.MaxBy(design => design.Distinct().Count())!.ToHashSet();
            ranges.Add([.. open.Where(one => points.Contains(one.Point) && points.IsSubsetOf(wins[Name(one)]))]);
            open.RemoveAll(result => points.Contains(result.Point));
        }

        return ranges;
    }

    private string[] ListNames(TargetResult[] range) => [.. range.Select(Name).Distinct()];

    private string Locate(TargetResult[] range) => grid.Locate(range.Select(result => result.Point).ToHashSet());

    private string DescribePoint(IGrouping<PointResult, TargetResult> results)
    {
        var isReached = results.ToLookup(result => result.IsReached);
        var text = string.Join(", then ", isReached[true].OrderBy(result => result.Times.Median)
            .Select(result => $"{Name(result)} {FormatTime(result.Times)} s").Distinct());
        if (text.Length == 0)
        {
            var hasOnlyFailed = results.Any(result => result.Times.Median is not null);
            text = hasOnlyFailed ? "no working design reaches it" : "too few runs reach it";
        }
        else if (isReached.Contains(false))
        {
            text += $", but not {Phrases.Join(isReached[false].Select(Name).Distinct(), "or")}";
        }

        var place = grid.Locate(results.Key).TrimStart();
        return place.Length == 0 ? text : $"{place}, {text}";
    }

    /// <param name="Times">The times of the slowest task.</param>
    private sealed record TargetResult(
        PointResult Point, PlannedRun Run, double Target, TargetTimes Times, bool HasSeveralTasks)
    {
        /// <summary>The times that passed, if lasting faults make the others those of a long operation.</summary>
        public TargetTimes? Elapsed { get; init; }

        public bool HasOtherElapsedTime => IsReached
            && Math.Abs(((Elapsed?.Median / Times.Median) - 1) ?? 0) > Ranking.DefaultMargin / 100;

        public bool HasFailed => Point.Find(Point.GetId(Run), Metrics.Delay)!.Status.HasFailed()
            || Point.IsOverloaded(Point.GetId(Run));

        public double Load => Run.Scenario.Settings.World.Transactions.Total;

        public bool IsReached => Times.Median is not null && !HasFailed;

        public bool IsPartlyReached => !Times.Reached.IsEmpty && !Times.CensoredDurations.IsEmpty;
    }
}
