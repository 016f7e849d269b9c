using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Studies.Measurements;

/// <summary>
/// The measurements of all replications at one point of a study, from which the rows of summary.csv are computed.
/// </summary>
/// <remarks>
/// Each run is stored as a list of labels and an array of values. A label is a measurement without its value: metric,
/// episode and task. Consecutive runs with equal labels share one list, so a value takes only 8 bytes. NaN stands for a
/// missing value.
/// </remarks>
/// <param name="first">Any run at this point; it supplies the scheme and the swept values.</param>
internal sealed class PointNumbers(RunKey first)
{
    private readonly List<(IReadOnlyList<Measurement> Labels, double[] Values)> _runs = [];

    private readonly List<double> _values = [];

    /// <summary>The rows of all runs that record when a target accuracy was reached.</summary>
    private readonly List<MetricRow> _targetRows = [];

    private List<Measurement> _previousLabels = [];

    /// <summary>The labels of the current run; null as long as they match those of the previous run.</summary>
    private List<Measurement>? _currentLabels;
    private RunKey? _run;

    /// <summary>Adds a row. Rows must come run by run, in the order of metrics.csv.</summary>
    public void Add(MetricRow row)
    {
        if (row.Run != _run)
        {
            EndRun();
            _run = row.Run;
        }

        if (row.Measurement.Episode is null && AccuracyTarget.FindByMetric(row.Measurement.Metric.Name) is not null)
        {
            _targetRows.Add(row);
        }

        // At the first label that differs from the previous run's, start a new list with the labels that matched.
        var label = row.Measurement with { Value = null };
        var matchesPrevious = _values.Count < _previousLabels.Count && _previousLabels[_values.Count] == label;
        if (_currentLabels is null && !matchesPrevious)
        {
            _currentLabels = [.. _previousLabels.Take(_values.Count)];
        }

        _currentLabels?.Add(label);
        _values.Add(row.Measurement.Value ?? double.NaN);
    }

    /// <summary>Returns one summary row for each label.</summary>
    public IEnumerable<SummaryRow> Summarise()
    {
        EndRun();

        var planned = CountPlannedRuns();
        foreach (var (label, values) in MergeRuns())
        {
            var (metric, _, episode, task) = label;
            Require.That(
                values.Count <= planned,
                $"{metric.Name} of {first.Scheme} {string.Join(", ", first.Swept)} has {values.Count} values of "
                    + $"{planned} planned runs");
            var estimate =
                metric == Metrics.Completed ? EstimateShare(values) : Estimate.OfMean(values).ClipToRange(metric);
            var row = new SummaryRow(first.Scheme, first.Swept, task, metric, episode, estimate, planned)
            {
                Median = values.Count == 0 ? null : values.Median(),
            };

            // The time to reach a target accuracy needs its own summary, because some runs never reach the target.
            if (episode is null && AccuracyTarget.FindByMetric(metric.Name) is { } target && metric.Unit == "s")
            {
                var targetRows = _targetRows.Where(other => other.Measurement.Task == task);
                row = SummariseTimes(row, TargetTimes.FromRows(target with { Time = metric }, targetRows));
            }

            yield return row;
        }
    }

    /// <summary>Counts the rows of the metric "completed", which every planned run has even if it failed.</summary>
    private int CountPlannedRuns()
    {
        // Runs share their lists of labels, so each distinct list is searched only once.
        var planned = 0;
        foreach (var (labels, runCount) in _runs.CountBy(run => run.Labels))
        {
            planned += runCount * labels.Count(label => label.Metric == Metrics.Completed);
        }

        return planned;
    }

    /// <summary>
    /// Summarises times to an accuracy by their median only. A mean would be biased, because slow runs never reach the
    /// target.
    /// </summary>
    private static SummaryRow SummariseTimes(SummaryRow row, TargetTimes times) => row with
    {
        Estimate = new Estimate(
            Count: times.Reached.Length, Mean: null, StandardDeviation: null, Low: null, High: null),
        Median = times.Median,
    };

    /// <summary>
    /// Merges the runs' sorted lists of labels, with one cursor per run (a k-way merge). Yields each label with its
    /// values in run order, without missing values.
    /// </summary>
    private IEnumerable<(Measurement Label, List<double> Values)> MergeRuns()
    {
        var cursors = new int[_runs.Count];
        while (true)
        {
            Measurement? next = null;
            for (var run = 0; run < cursors.Length; run++)
            {
                // A run with the same list and cursor as the one before it needs no comparison.
                var (labels, _) = _runs[run];
                var repeatsPrevious = run > 0 && labels == _runs[run - 1].Labels && cursors[run] == cursors[run - 1];
                if (cursors[run] < labels.Count && !repeatsPrevious
                    && (next is null || RowOrder.CompareMeasurements(labels[cursors[run]], next.Value) < 0))
                {
                    next = labels[cursors[run]];
                }
            }

            if (next is not { } label)
            {
                yield break;
            }

            var values = new List<double>(cursors.Length);
            for (var run = 0; run < cursors.Length; run++)
            {
                var (labels, numbers) = _runs[run];
                if (cursors[run] < labels.Count && labels[cursors[run]] == label)
                {
                    var value = numbers[cursors[run]++];
                    if (!double.IsNaN(value))
                    {
                        values.Add(value);
                    }
                }
            }

            yield return (label, values);
        }
    }

    private void EndRun()
    {
        if (_run is null)
        {
            return;
        }

        // The run needs its own list if one of its labels differed, or if it has fewer labels than the previous run.
        if (_currentLabels is not null || _values.Count < _previousLabels.Count)
        {
            _previousLabels = _currentLabels ?? [.. _previousLabels.Take(_values.Count)];
        }

        _runs.Add((_previousLabels, [.. _values]));
        _values.Clear();
        _currentLabels = null;
        _run = null;
    }

    /// <summary>Estimates the share of completed runs, with a Clopper-Pearson interval.</summary>
    private static Estimate EstimateShare(List<double> completed)
    {
        var share = Proportion.Compute(completed.Count(value => value == 1), completed.Count);
        return Estimate.OfMean(completed) with { Low = share.Low, High = share.High };
    }
}
