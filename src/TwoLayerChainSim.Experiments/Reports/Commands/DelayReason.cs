using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>The reason of the largest difference of delay between schemes, in a sentence of the answer.</summary>
internal static class DelayReason
{
    /// <summary>
    /// The sentence, where a figure shows a difference between delays without training: the median episode of the slower
    /// scheme with the most devices is run again.
    /// </summary>
    /// <param name="runs">The runs behind the tables.</param>
    /// <param name="numbersOf">All numbers of a run; the tables may have those of last episodes only.</param>
    /// <param name="threads">Runs at the same time, at least 1.</param>
    public static IReadOnlyList<string> Of(
        MetricTable table, IReadOnlyList<Figure> figures, Legend legend, IReadOnlyList<PlannedRun> runs,
        Func<RunKey, IEnumerable<Measurement>> numbersOf, int threads)
    {
        var differences =
            from figure in figures
            let end = figure.Positions[^1]
            from pair in SchemeComparisons.Of(table, figure.Rows!, end, legend)
            where pair.Comparison.Difference is { Low: > 0 } or { High: < 0 }
            orderby Math.Abs(pair.Comparison.Difference.Mean!.Value) descending
            select (figure, end, pair);
        if (differences.Take(1).ToArray() is not [var (delays, at, (one, other, comparison))])
        {
            return [];
        }

        var (slow, fast) = comparison.Difference.Mean > 0 ? (one, other) : (other, one);
        var median = Median(table.Of(Metrics.Delay).Where(row => row.Run.Scheme == slow && delays.Rows!.IsAt(at, row)));
        var run = runs.First(run => run.Key == median.Run);
        if (run.Trains)
        {
            return [];
        }

        var measured = Median(numbersOf(median.Run)
            .Where(number => number.Metric == Metrics.Delay && number is { Episode: not null, Value: not null })
            .Where(number => number.Task == median.Measurement.Task).OrderBy(number => number.Episode)
            .Select(number => new MetricRow(median.Run, number))).Measurement;
        var (episode, task) = (measured.Episode!.Value, int.Parse(measured.Task, CultureInfo.InvariantCulture));
        var explanation = new Explainer(run.Scenario, median.Run.Replication).Explain(
            episode, threads, CancellationToken.None, areKindsEnough: true, task);
        var partner = runs.First(other => other.Key.Scheme == fast && other.Key.Replication == median.Run.Replication
            && other.Key.Swept.SequenceEqual(median.Run.Swept));
        var faster = new Explainer(partner.Scenario, partner.Key.Replication).PathOf(episode, task, CancellationToken.None);
        var position = string.Format(CultureInfo.InvariantCulture, delays.Words!.At, FigureText.OfTick(at));
        return explanation.Path is not { } path ? [] :
        [
            $"{ReportAnswer.PanelOf(delays, figures)}{legend.Label(slow)} is slower than "
                + $"{legend.Label(fast)} {position}, mainly because of {Reason(explanation, path, faster)}.",
        ];
    }

    /// <summary>The kind of step that takes the slower scheme the most time more; what both need alike is no reason.</summary>
    private static string Reason(Explanation explanation, CriticalPath path, CriticalPath? faster)
    {
        double Time(CriticalPath? of, string? kind) =>
            of?.Segments.Where(segment => segment.Cause.What == kind).Sum(segment => segment.Time.TotalSeconds) ?? 0;
        var steps = path.Segments.GroupBy(segment => segment.Cause.What)
            .MaxBy(kind => Time(path, kind.Key) - Time(faster, kind.Key))!.ToArray();
        var total = explanation.Episode.Delay.Total;

        // A saving elsewhere would help the faster scheme too; one without a resource is a fault.
        var remedy = explanation.Savings.FirstOrDefault(
            saving => saving.Resource.What is null || saving.Resource.What == steps[0].Cause.Resource.What);
        var without = remedy is { Time: var saved, If: var condition } && saved > SimDuration.Zero
            ? $". {char.ToUpperInvariant(condition[0])}{condition[1..]}, it would take {Seconds(total - saved)}"
            : string.Empty;
        var what = CauseKind.Of(steps[0].Cause)?.Noun ?? $"steps such as '{explanation.Names.Of(steps[0].Cause)}'";
        return $"{what} ({Seconds(new(steps.Sum(step => step.Time.Nanoseconds)))} of a {Seconds(total)} median episode){without}";
    }

    private static string Seconds(SimDuration time) => $"{EstimateText.Significant(time.TotalSeconds, 3)} s";

    private static MetricRow Median(IEnumerable<MetricRow> rows)
    {
        MetricRow[] ordered = [.. rows.OrderBy(row => row.Measurement.Value)];
        return ordered[ordered.Length / 2];
    }
}
