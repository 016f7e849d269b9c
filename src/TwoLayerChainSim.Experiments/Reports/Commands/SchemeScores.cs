using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>How accurate, how fast, and how soon accurate enough a scheme is: all of the same runs.</summary>
/// <param name="Panel">The task and what else varies; empty when nothing does.</param>
/// <param name="Accuracy">After the last episode.</param>
/// <param name="Delay">Median of all episodes in s.</param>
/// <param name="Target">An accuracy that it should reach.</param>
internal sealed record SchemeScore(
    string Scheme, string Panel, Estimate Accuracy, double? Delay, double Target, TargetTimes Times)
{
    public required string Label { get; init; }

    /// <summary>The median time to the target, or that it is longer than the longest run.</summary>
    public string Time => Times.Median is { } median
        ? EstimateText.Significant(median, 3)
        : $"> {EstimateText.Significant(Times.Lengths.Max(), 3)}";

    /// <summary>How many runs reach it.</summary>
    public string Reached => string.Create(CultureInfo.InvariantCulture, $"{Times.Reached.Length} of {Times.Runs}");
}

/// <summary>The scores of schemes as a table, figures and sentences, from the tables alone.</summary>
internal static class SchemeScores
{
    /// <summary>The scores, the soonest first; none where nothing is learned.</summary>
    public static ImmutableArray<SchemeScore> Of(MetricTable table, Legend legend)
    {
        var accuracies = RowsBySeries(table.Of(Metrics.Accuracy));
        var delays = RowsBySeries(table.Of(Metrics.Delay).Where(row => row.Measurement.Episode is not null));
        var scores = new List<SchemeScore>();
        for (var place = 1; AccuracyTarget.At(place) is var target && table.Of(target.Time).Any(); place++)
        {
            scores.AddRange(
                from series in RowsBySeries(target.Metrics.SelectMany(table.Of))
                let last = accuracies[series.Key].Max(row => row.Measurement.Episode)
                select new SchemeScore(
                    series.Key.Scheme,
                    series.Key.Panel,
                    Estimate.OfMean([.. ValuesOf(accuracies[series.Key].Where(row => row.Measurement.Episode == last))])
                        .CutTo(Metrics.Accuracy),
                    new TargetTimes([.. ValuesOf(delays[series.Key]).Order()], []).Median,
                    ValuesOf(series.Where(row => row.Measurement.Metric == target.Value)).First(),
                    TargetTimes.Of(target, series))
                {
                    Label = legend.Label(series.Key.Scheme),
                });
        }

        return
        [
            .. scores.OrderBy(score => score.Panel, StringComparer.Ordinal).ThenBy(score => score.Target)
                .ThenBy(score => score.Times.Median ?? double.PositiveInfinity).ThenBy(score => legend.Rank(score.Scheme)),
        ];
    }

    /// <summary>One line a scheme and target.</summary>
    public static OutcomeTables Tables(ImmutableArray<SchemeScore> scores)
    {
        const string Name = "scores", Title = "Final accuracy, median episode, and median time to the target accuracy";
        if (scores.IsEmpty)
        {
            return new([], []);
        }

        var exact = ResultTable.Of(
            Name,
            Title,
            [
                new("scheme", "string", "name of the scheme", score => score.Scheme),
                new("panel", "string", "learning task and what else varies; empty when nothing does", score => score.Panel),
                new("accuracy_target", "number", "accuracy that runs should reach", score => score.Target),
                new("accuracy", "number", "mean accuracy after the last episode", score => score.Accuracy.Mean),
                new("delay_median_s", "number", "median delay of an episode in s", score => score.Delay),
                new("time_to_accuracy_s", "number", "median time to the target in s; empty when most runs never reach it",
                    score => score.Times.Median),
                new("reached", "integer", "runs that reach it", score => score.Times.Reached.Length),
                new("runs", "integer", "runs", score => score.Times.Runs),
            ],
            scores) with
        {
            KeyColumns = 3,
        };
        var hasPanels = scores.Select(score => score.Panel).Distinct().Count() > 1;
        Column<SchemeScore>[] columns =
        [
            new("Scheme", score => score.Label),
            .. hasPanels ? [new("of", score => score.Panel)] : Array.Empty<Column<SchemeScore>>(),
            new("Accuracy", score => EstimateText.InTable(score.Accuracy)),
            new("Episode (s)", score => score.Delay is { } delay ? EstimateText.Significant(delay, 3) : null),
            new("Target", score => score.Target),
            new("Time (s)", score => score.Time),
            new("Reached", score => score.Reached),
        ];
        return new([exact], [ResultTable.Of(Name, Title, [.. columns], scores) with { KeyColumns = hasPanels ? 2 : 1 }]);
    }

    /// <summary>Bars with the median times, one for each target; a scheme whose median run never gets there has none.</summary>
    public static IEnumerable<Figure> Figures(ImmutableArray<SchemeScore> scores, Legend legend)
    {
        var panels = scores.Where(score => score.Times.Median is not null).GroupBy(score => score.Panel).ToArray();
        foreach (var panel in panels)
        {
            string[] schemes = [.. scores.Where(score => score.Panel == panel.Key).Select(score => score.Scheme).Distinct()
                .OrderBy(legend.Rank)];
            var rows = new FigureRows(AccuracyTarget.At(1).Time, null, panel.Key);
            yield return CurveChart.WithBars(new()
            {
                Id = rows.FileName("time-to-accuracy", panels.Length),
                Title = rows.Title("Time to an accuracy", panels.Length),
                Description = "Simulated time until the global model first reaches an accuracy, median over the runs, one bar per scheme "
                    + "and accuracy. Whiskers are the shortest and the longest run. A scheme without a bar does not get there in most "
                    + "runs.",
                WidthMillimetres = schemes.Length > 4 ? Figure.TwoColumns : Figure.OneColumn,
                X = new("scheme", "Scheme", "1") { Names = [.. schemes.Select(legend.Label)] },
                Y = FigureAxis.Of(AccuracyTarget.At(1).Time, "Time to the accuracy"),
                EstimateWords = "median [shortest, longest run]",
                Curves =
                [
                    .. panel.GroupBy(score => score.Target).Select((target, i) => CurveChart.Curve(
                        string.Create(CultureInfo.InvariantCulture, $"Accuracy {target.Key}"),
                        i % SchemeStyle.Colors.Count,
                        CurveLine.Solid,
                        target.Select(score => ((double)Array.IndexOf(schemes, score.Scheme) + 1, Spread(score.Times)))
                            .OrderBy(point => point.Item1))),
                ],
            });
        }
    }

    /// <summary>The first target in a sentence; with several panels the table says more than sentences would.</summary>
    public static IEnumerable<string> Sentences(ImmutableArray<SchemeScore> scores)
    {
        if (scores.IsEmpty || scores.Select(score => score.Panel).Distinct().Count() > 1)
        {
            yield break;
        }

        var first = scores.Where(score => score.Target == scores[0].Target).ToArray();
        var there = first.Where(score => score.Times.Median is not null).Select(score => $"{score.Label} {score.Time} s");
        var never = first.Where(score => score.Times.Median is null).Select(score => $"{score.Label} ({score.Reached} runs do)");
        var target = CsvNumbers.Text(scores[0].Target);
        yield return !there.Any() ? $"Most runs end before they reach an accuracy of {target}."
            : $"Time to an accuracy of {target} (median): {string.Join(", then ", there)}."
                + (never.Any() ? $" Most runs do not reach it with {string.Join(", ", never)}." : "");
    }

    private static Estimate Spread(TargetTimes times) => new(
        times.Runs, times.Median, null,
        times.Runs > 1 ? times.Reached[0] : null,
        times.Runs > 1 ? times.Reached.Concat(times.Lengths).Max() : null);

    private static ILookup<(string Scheme, string Panel), MetricRow> RowsBySeries(IEnumerable<MetricRow> rows) => rows.ToLookup(
        row => (row.Run.Scheme, FigureRows.PanelOf(null, row.Run.Swept, row.Measurement.Task)));

    private static IEnumerable<double> ValuesOf(IEnumerable<MetricRow> rows) => rows.Select(row => row.Measurement.Value).OfType<double>();
}
