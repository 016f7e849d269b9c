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
    /// <summary>Explains the largest significant gap at the right end of the delay figures.</summary>
    /// <returns>One finding; none if there is no such gap, or if repeating the episode would need training.</returns>
    public IEnumerable<StudyFinding> Explain(MetricTable table, IReadOnlyList<Figure> figures)
    {
        if (FindLargestGap(table, figures) is not { } gap)
        {
            return [];
        }

        // Choose the slower scheme's median run, and the faster scheme's run with the same random numbers.
        var slowRows = table.GetRows(Metrics.Delay)
            .Where(row => row.Run.Scheme == gap.SlowScheme && gap.Figure.Rows!.IsAt(gap.X, row));
        var medianRow = SelectMedian(slowRows, row => row.Measurement.Value);
        var slowRun = runs.First(run => run.Key == medianRow.Run);
        if (slowRun.Trains)
        {
            return [];
        }

        var replication = slowRun.Key.Replication;
        var fastRun = runs.First(run => run.Key.Scheme == gap.FastScheme
            && run.Key.Replication == replication
            && run.Key.Swept.SequenceEqual(slowRun.Key.Swept));

        // Simulate the median episode again in both runs.
        var episode = FindMedianEpisode(medianRow);
        var task = int.Parse(medianRow.Measurement.Task, CultureInfo.InvariantCulture);
        var slow = new Explainer(slowRun.Scenario, replication)
            .Explain(episode, threads, CancellationToken.None, areKindsEnough: true, task);
        var fastPath =
            new Explainer(fastRun.Scenario, replication).FindCriticalPath(episode, task, CancellationToken.None);
        if (slow.Path is not { } slowPath)
        {
            return [];
        }

        var position = string.Format(CultureInfo.InvariantCulture, gap.Figure.Words!.At, FigureText.FormatTick(gap.X));
        var text = $"{ReportAnswer.GetPanelPrefix(gap.Figure, figures)}{legend.Label(gap.SlowScheme)} is slower than "
            + $"{legend.Label(gap.FastScheme)} {position}, "
            + $"mainly because of {DelayReason.Describe(slow, slowPath, fastPath)}.";
        return [new StudyFinding("delay-reason", Importance.Detail, text)];
    }

    /// <summary>Returns the largest difference whose confidence interval excludes zero, or null.</summary>
    private Gap? FindLargestGap(MetricTable table, IReadOnlyList<Figure> figures)
    {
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
        // The table has only the last episodes, so the others come from the folder.
        var delays = folder.Find(row.Run)!.Measurements
            .Where(number => number.Metric == Metrics.Delay && number.Task == row.Measurement.Task)
            .Where(number => number is { Episode: not null, Value: not null })
            .OrderBy(number => number.Episode);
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
