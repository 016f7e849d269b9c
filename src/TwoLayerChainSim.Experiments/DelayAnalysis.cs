using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments;

/// <summary>
/// The analysis of the largest delay gap between two compared schemes. It simulates one episode of each scheme again
/// and compares their critical paths, the chains of steps that determine the delay.
/// </summary>
/// <param name="runs">The planned runs of the comparison.</param>
/// <param name="folder">The result folder, which holds all of these runs.</param>
/// <param name="legend">The display names of the schemes.</param>
/// <param name="threads">The maximum number of simulations at a time.</param>
internal sealed class DelayAnalysis(IReadOnlyList<PlannedRun> runs, ResultFolder folder, Legend legend, int threads)
{
    /// <summary>Explains the largest significant delay gap at the last x value of any delay figure.</summary>
    /// <returns>One finding; none if there is no such gap, or if repeating the episode would need training.</returns>
    public IEnumerable<StudyFinding> Explain(MetricTable table, IReadOnlyList<Figure> figures)
    {
        if (FindLargestGap(table, figures) is not { } gap)
        {
            return [];
        }

        // Choose the slower scheme's run with the median delay at that x value. A figure's Rows select the table rows
        // that it plots.
        var slowRows = table.GetRows(Metrics.Delay)
            .Where(row => row.Run.Scheme == gap.SlowScheme && gap.Figure.Rows!.IsAt(gap.X, row));
        var medianRow = SelectMedian(slowRows, row => row.Measurement.Value);
        var slowRun = runs.First(run => run.Key == medianRow.Run);
        if (slowRun.Trains)
        {
            return [];
        }

        // The faster scheme's run of the same replication has the same random numbers. Swept holds the values of the
        // axes, so both runs are at the same point.
        var replication = slowRun.Key.Replication;
        var fastRun = runs.First(run => run.Key.Scheme == gap.FastScheme
            && run.Key.Replication == replication
            && run.Key.Swept.SequenceEqual(slowRun.Key.Swept));

        // Simulate the median episode again in both runs. For the slow run, also measure the time that faster resources
        // would save. To need fewer simulations, speed up only whole kinds of resource, such as all cellular links, and
        // no single link or node (areKindsEnough).
        var episode = FindMedianEpisode(medianRow);
        var task = int.Parse(medianRow.Measurement.Task, CultureInfo.InvariantCulture);
        var slow = new Explainer(slowRun.Scenario, replication)
            .Explain(episode, threads, CancellationToken.None, areKindsEnough: true, task);
        var fastPath =
            new Explainer(fastRun.Scenario, replication).FindCriticalPath(episode, task, CancellationToken.None);

        // The path is null if the recorded causes do not reach back to the start of the episode.
        if (slow.Path is not { } slowPath)
        {
            return [];
        }

        // Words.At is the figure's format for an x value, such as "at {0} devices".
        var position = string.Format(CultureInfo.InvariantCulture, gap.Figure.Words!.At, FigureText.FormatTick(gap.X));

        // If the comparison has several figures, a prefix such as "Task 1: " names the figure with the gap.
        var panelPrefix = ReportAnswer.GetPanelPrefix(gap.Figure, figures);
        var slower = legend.Label(gap.SlowScheme);
        var faster = legend.Label(gap.FastScheme);
        var reason = DelayReason.Describe(slow, slowPath, fastPath);
        var text = $"{panelPrefix}{slower} is slower than {faster} {position}, mainly because of {reason}.";
        return [new StudyFinding("delay-reason", Importance.Detail, text)];
    }

    /// <summary>
    /// Returns the largest difference between two schemes whose confidence interval excludes zero, or null.
    /// </summary>
    private Gap? FindLargestGap(MetricTable table, IReadOnlyList<Figure> figures)
    {
        // A positive difference means that the pair's First scheme has the longer delay.
        var gaps =
            from figure in figures
            let x = figure.Positions[^1]
            from pair in SchemeComparisons.Compare(table, figure.Rows!, x, legend)
            let difference = pair.Comparison.Difference
            where difference is { Low: > 0 } or { High: < 0 }
            orderby Math.Abs(difference.Mean!.Value) descending
            select difference.Mean > 0
                ? new Gap(figure, x, SlowScheme: pair.First, FastScheme: pair.Other)
                : new Gap(figure, x, SlowScheme: pair.Other, FastScheme: pair.First);
        return gaps.FirstOrDefault();
    }

    /// <summary>Returns the number of the episode with the median delay in a row's run and task.</summary>
    private int FindMedianEpisode(MetricRow row)
    {
        // The table in memory has only a run's last episode, so all its episodes are read from the folder.
        var delays = folder.Find(row.Run)!.Measurements
            .Where(measurement => measurement.Metric == Metrics.Delay && measurement.Task == row.Measurement.Task)
            .Where(measurement => measurement is { Episode: not null, Value: not null })
            .OrderBy(measurement => measurement.Episode);
        return SelectMedian(delays, delay => delay.Value).Episode!.Value;
    }

    private static T SelectMedian<T>(IEnumerable<T> items, Func<T, double?> getValue)
    {
        T[] ordered = [.. items.OrderBy(getValue)];
        return ordered[ordered.Length / 2];
    }

    /// <summary>A difference between two schemes at position <paramref name="X"/> of a delay figure.</summary>
    private sealed record Gap(Figure Figure, double X, string SlowScheme, string FastScheme);
}
