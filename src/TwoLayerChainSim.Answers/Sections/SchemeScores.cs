using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Answers.Verdicts;
using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Statistics;
using TwoLayerChainSim.Studies.Tables;

namespace TwoLayerChainSim.Answers.Sections;

/// <summary>A scheme's accuracy, episode delay and time to a target accuracy, all from the same runs.</summary>
/// <param name="Panel">The values of the swept keys and the task, as text; empty if nothing varies.</param>
/// <param name="Accuracy">The accuracy after the last episode.</param>
/// <param name="Delay">The median delay of all episodes, in seconds.</param>
/// <param name="Target">The target accuracy.</param>
/// <param name="Times">The simulated times at which runs reached the target, and the censored runs' durations.</param>
internal sealed record SchemeScore(
    string Scheme, string Panel, Estimate Accuracy, double? Delay, double Target, TargetTimes Times)
{
    public required string Label { get; init; }

    public required LearningScore Kind { get; init; }

    /// <inheritdoc cref="TargetAnswer.FormatTime"/>
    public string Time => TargetAnswer.FormatTime(Times);

    /// <summary>The number of runs that reach the target, such as "3 of 5".</summary>
    public string Reached => string.Create(CultureInfo.InvariantCulture, $"{Times.Reached.Length} of {Times.Runs}");
}

/// <summary>
/// The computation of <see cref="SchemeScore"/> values and their presentation as tables, figures and text.
/// </summary>
internal static class SchemeScores
{
    /// <summary>
    /// Computes the scores, ordered by panel, target and time to the target; empty if nothing trains.
    /// </summary>
    public static ImmutableArray<SchemeScore> Compute(MetricTable table, Legend legend, LearningScore? kind = null)
    {
        kind ??= table.Score;
        var accuracies = GroupBySeries(table.GetRows(kind.Metric));
        var delays = GroupBySeries(table.GetRows(Metrics.Delay).Where(row => row.Measurement.Episode is not null));
        var scores = new List<SchemeScore>();

        for (var targetNumber = 1; table.GetRows(AccuracyTarget.Create(targetNumber).Time).Any(); targetNumber++)
        {
            var target = AccuracyTarget.Create(targetNumber, kind);
            var rows = target.Metrics.SelectMany(table.GetRows);
            foreach (var series in GroupBySeries(rows.Where(row => row.Status != DesignStatus.Baseline)))
            {
                var lastEpisode = accuracies[series.Key].Max(row => row.Measurement.Episode);
                var finalRows = accuracies[series.Key].Where(row => row.Measurement.Episode == lastEpisode);
                var accuracy = Estimate.OfMean([.. GetValues(finalRows)]).ClipToRange(Metrics.Accuracy);

                double? medianDelay = GetValues(delays[series.Key]).ToArray() is [_, ..] all ? all.Median() : null;
                var targetAccuracy = GetValues(series.Where(row => row.Measurement.Metric == target.Value)).First();
                var times = TargetTimes.FromRows(target, series);
                var (scheme, panel) = series.Key;
                scores.Add(new SchemeScore(scheme, panel, accuracy, medianDelay, targetAccuracy, times)
                {
                    Label = legend.Label(scheme),
                    Kind = kind,
                });
            }
        }

        return
        [
            .. scores.OrderBy(score => score.Panel, StringComparer.Ordinal).ThenBy(score => score.Target)
                .ThenBy(score => score.Times.Median ?? double.PositiveInfinity)
                .ThenBy(score => legend.Rank(score.Scheme)),
        ];
    }

    /// <summary>
    /// Builds two tables with one row per scheme and target: one with exact values for CSV and JSON, and one with
    /// rounded values for display.
    /// </summary>
    public static OutcomeTables BuildTables(ImmutableArray<SchemeScore> scores)
    {
        const string Name = "scores";
        if (scores.IsEmpty)
        {
            return new([], []);
        }

        var kind = scores[0].Kind;
        var title = $"Final {kind.Name}, median episode, and median time to the target {kind.Name}";
        var exact = ResultTable.Of(
            Name,
            title,
            [
                new("scheme", "string", "name of the scheme", score => score.Scheme),
                new("panel", "string", "learning task and what else varies; empty when nothing does", score =>
                    score.Panel),
                new("accuracy_target", "number", "accuracy that runs should reach", score => score.Target),
                new("accuracy", "number", "mean accuracy after the last episode", score => score.Accuracy.Mean),
                new("delay_median_s", "number", "median delay of an episode in s", score => score.Delay),
                new("time_to_accuracy_s", "number",
                    "median time to the target in s; empty when most runs never reach it",
                    score => score.Times.Median),
                new("reached", "integer", "runs that reach it", score => score.Times.Reached.Length),
                new("runs", "integer", "runs", score => score.Times.Runs),
            ],
            scores) with
        {
            KeyColumns = 3, // The first three columns (scheme, panel and target) identify a row.
        };
        var hasPanels = HasPanels(scores);
        Column<SchemeScore>[] columns =
        [
            new("Design", score => score.Label),

            // The panel's column has the header "of", so that a row reads as "FLchain" of "task 1".
            .. hasPanels ? [new("of", score => score.Panel)] : Array.Empty<Column<SchemeScore>>(),
            new(kind.Heading, score => EstimateText.FormatForTable(score.Accuracy)),
            new("Episode (s)", score => score.Delay is { } delay ? EstimateText.Significant(delay, digits: 3) : null),
            new("Target", score => score.Target),
            new("Time (s)", score => score.Time),
            new("Reached", score => score.Reached),
        ];
        return new(
            [exact], [ResultTable.Of(Name, title, [.. columns], scores) with { KeyColumns = hasPanels ? 2 : 1 }]);
    }

    /// <summary>Draws the median times as bars, one per scheme and target. An unreached target has no bar.</summary>
    public static IEnumerable<Figure> Figures(ImmutableArray<SchemeScore> scores, Legend legend)
    {
        var panels = scores.Where(score => score.Times.Median is not null).GroupBy(score => score.Panel).ToArray();
        foreach (var panel in panels)
        {
            string[] schemes =
                [.. scores.Where(score => score.Panel == panel.Key).Select(score => score.Scheme).Distinct()
                    .OrderBy(legend.Rank)];

            // All targets measure time in the same way, so the first target's metric stands for all of them.
            var timeMetric = AccuracyTarget.Create(position: 1, scores[0].Kind).Time;

            var naming = new FigureRows(timeMetric, XKey: null, panel.Key);
            yield return CurveChart.WithBars(new Figure
            {
                Id = naming.FileName("time-to-accuracy", panels.Length),
                Title = naming.Title($"Time to {scores[0].Kind.WithArticle}", panels.Length),
                Description =
                    $"Simulated time until the global model first reaches {scores[0].Kind.WithArticle}, median over "
                        + "the runs, one bar per design and target. Whiskers are the shortest and the longest run. A "
                        + "design without a bar does not get there in most runs.",
                WidthMillimetres = schemes.Length > 4 ? Figure.TwoColumns : Figure.OneColumn,

                X = legend.CreateAxis("scheme", schemes),
                BarColors = [.. schemes.Select(scheme => legend.Style(scheme).Color)],
                Y = FigureAxis.Of(timeMetric, $"Time to the {scores[0].Kind.Name}"),
                EstimateWords = "median [shortest, longest run]",

                Curves =
                [
                    .. panel.GroupBy(score => score.Target).Select((target, i) => CurveChart.Curve(
                        string.Create(CultureInfo.InvariantCulture, $"accuracy-{target.Key}"),
                        color: i % SchemeStyle.Colors.Count,
                        CurveLine.Solid,
                        target.Select(
                            score => (X: Array.IndexOf(schemes, score.Scheme) + 1.0, GetMedianAndRange(score.Times)))
                            .OrderBy(point => point.X))
                        .WithLabel(FormattableString.Invariant($"{scores[0].Kind.Heading} {target.Key}"))),
                ],
            });
        }
    }

    /// <summary>
    /// Ranks the schemes by their time to the lowest target accuracy. Returns one text, or none if there are no scores
    /// or several panels.
    /// </summary>
    public static IEnumerable<string> Describe(ImmutableArray<SchemeScore> scores) =>
        HasPanels(scores) ? [] : DescribeTargets(scores).Take(1);

    /// <summary>Gives the times to every target if the user chose the targets, and otherwise nothing.</summary>
    public static IEnumerable<string> DescribeAsked(ResolvedScenario scenario, ImmutableArray<SchemeScore> scores) =>
        scenario.IsSet(CompareSettings.TargetsKey) ? DescribeTargets(scores) : [];

    private static bool HasPanels(ImmutableArray<SchemeScore> scores) =>
        scores.DistinctBy(score => score.Panel).Count() > 1;

    /// <summary>Describes each target. Of several tasks, a design's slowest one counts.</summary>
    private static IEnumerable<string> DescribeTargets(ImmutableArray<SchemeScore> scores)
    {
        static double GetTime(SchemeScore score) => score.Times.Median ?? double.PositiveInfinity;
        var scope = HasPanels(scores) ? " of the slowest task" : "";
        return
            from target in scores.GroupBy(score => score.Target)
            let slowest = target.GroupBy(score => score.Scheme, (_, tasks) => tasks.MaxBy(GetTime)!)
            select DescribeTarget([.. slowest.OrderBy(GetTime)], scope);
    }

    /// <param name="scores">The scores of one target, the fastest first.</param>
    private static string DescribeTarget(SchemeScore[] scores, string scope)
    {
        string[] reached =
        [
            .. scores.Where(score => score.Times.Median is not null)
                .Select(score => $"{score.Label} {score.Time} s"),
        ];
        string[] unreached =
        [
            .. scores.Where(score => score.Times.Median is null)
                .Select(score => $"{score.Label} ({score.Reached} runs do)"),
        ];
        var target = $"{scores[0].Kind.WithArticle} of {CsvNumbers.Text(scores[0].Target)}";
        var exceptions = unreached.Length > 0 ? $" Too few runs reach it with {string.Join(", ", unreached)}." : "";
        exceptions += DescribeLongestRun(scores);
        var best = scores.MaxBy(score => score.Times.Reached.Length)!;
        var miss = scores.Length == 1
            ? $"{best.Reached} runs reach {target}."
            : $"No design reaches {target} in most runs; at best, {best.Reached} do.";
        return reached.Length == 0
            ? miss
            : $"Time to {target} (median{scope}): {string.Join(", then ", reached)}.{exceptions}";
    }

    /// <summary>Names the longest run if the median hides it; otherwise returns an empty text.</summary>
    private static string DescribeLongestRun(SchemeScore[] scores)
    {
        const double HiddenFactor = 5;
        var hiding = scores.Where(score => score.Times.Median is { } median
            && score.Times.Reached[^1] > HiddenFactor * median);
        return hiding.MaxBy(score => score.Times.Reached[^1]) is { } worst
            ? $" But one run of {worst.Label} takes {EstimateText.WithUnit(worst.Times.Reached[^1], "s", digits: 2)}."
            : string.Empty;
    }

    /// <summary>
    /// Returns the median time, with the shortest and the longest run in place of an interval. The times in
    /// <c>Reached</c> are sorted in ascending order.
    /// </summary>
    private static Estimate GetMedianAndRange(TargetTimes times) => new(
        times.Runs, Mean: times.Median, StandardDeviation: null,
        Low: times.Runs > 1 ? times.Reached[0] : null,
        High: times.Runs > 1 ? times.Reached.Concat(times.CensoredDurations).Max() : null);

    /// <summary>Groups rows into series. A series is one scheme in one panel.</summary>
    private static ILookup<(string Scheme, string Panel), MetricRow> GroupBySeries(IEnumerable<MetricRow> rows) =>
        rows.ToLookup(
            row => (row.Run.Scheme, FigureRows.GetPanel(xKey: null, row.Run.Swept, row.Measurement.Task)));

    private static IEnumerable<double> GetValues(IEnumerable<MetricRow> rows) =>
        rows.Select(row => row.Measurement.Value).OfType<double>();
}
