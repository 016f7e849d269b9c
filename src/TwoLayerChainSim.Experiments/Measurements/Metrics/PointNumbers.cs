using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>
/// The numbers of all replications at one point of a study, which come run after run in the order of files. Runs that measured the same
/// share the names of their numbers, so that a number takes 8 bytes.
/// </summary>
/// <param name="first">A run at this point.</param>
internal sealed class PointNumbers(RunKey first)
{
    private readonly List<(IReadOnlyList<Measurement> Names, double[] Values)> _runs = [];
    private readonly List<double> _values = [];
    private readonly List<MetricRow> _targets = [];
    private List<Measurement> _usual = [];
    private List<Measurement>? _own;
    private RunKey? _run;

    public void Add(MetricRow row)
    {
        if (row.Run != _run)
        {
            EndRun();
            _run = row.Run;
        }

        if (row.Measurement.Episode is null && AccuracyTarget.Of(row.Measurement.Metric.Name) is not null)
        {
            _targets.Add(row);
        }

        var name = row.Measurement with { Value = null };
        if (_own is null && !(_values.Count < _usual.Count && _usual[_values.Count] == name))
        {
            _own = [.. _usual.Take(_values.Count)];
        }

        _own?.Add(name);
        _values.Add(row.Measurement.Value ?? double.NaN);
    }

    /// <summary>
    /// One row for each number. The planned replications are the <see cref="Metrics.Completed"/> rows, which every planned run has; their
    /// own interval is Clopper-Pearson's.
    /// </summary>
    public IEnumerable<SummaryRow> Summarise()
    {
        EndRun();
        var planned = _runs.CountBy(run => run.Names)
            .Sum(alike => alike.Value * alike.Key.Count(name => name.Metric == Metrics.Completed));
        foreach (var (name, values) in Joined())
        {
            var (metric, _, episode, task) = name;
            Require.That(
                values.Count <= planned,
                $"{metric.Name} of {first.Scheme} {string.Join(", ", first.Swept)} has {values.Count} values of {planned} planned runs");
            var row = new SummaryRow(
                first.Scheme, first.Swept, task, metric, episode,
                metric == Metrics.Completed ? Share(values) : Estimate.OfMean(values).CutTo(metric), planned)
            {
                Median = values.Count == 0 ? null : new TargetTimes([.. values.Order()], []).Median,
            };
            yield return episode is null && AccuracyTarget.Of(metric.Name) is { } target && metric == target.Time
                ? OfTimes(row, TargetTimes.Of(target, _targets.Where(other => other.Measurement.Task == task)))
                : row;
        }
    }

    /// <summary>No mean: who never reaches an accuracy has no time, and those who do are the faster ones.</summary>
    private static SummaryRow OfTimes(SummaryRow row, TargetTimes times) => row with
    {
        Estimate = new(times.Reached.Length, null, null, null, null),
        Median = times.Median,
    };

    /// <summary>Each name with its values in the order of the runs; a value that does not exist is left out.</summary>
    private IEnumerable<(Measurement Name, List<double> Values)> Joined()
    {
        var at = new int[_runs.Count];
        while (true)
        {
            Measurement? next = null;
            for (var run = 0; run < at.Length; run++)
            {
                // Alike runs are at the same place, so only others need comparing.
                var (names, _) = _runs[run];
                if (at[run] < names.Count && !(run > 0 && names == _runs[run - 1].Names && at[run] == at[run - 1])
                    && (next is null || RowOrder.OfMeasurements(names[at[run]], next.Value) < 0))
                {
                    next = names[at[run]];
                }
            }

            if (next is not { } name)
            {
                yield break;
            }

            var values = new List<double>(at.Length);
            for (var run = 0; run < at.Length; run++)
            {
                var (names, numbers) = _runs[run];
                if (at[run] < names.Count && names[at[run]] == name)
                {
                    var value = numbers[at[run]++];
                    if (!double.IsNaN(value))
                    {
                        values.Add(value);
                    }
                }
            }

            yield return (name, values);
        }
    }

    private void EndRun()
    {
        if (_run is null)
        {
            return;
        }

        if (_own is not null || _values.Count < _usual.Count)
        {
            _usual = _own ?? [.. _usual.Take(_values.Count)];
        }

        _runs.Add((_usual, [.. _values]));
        _values.Clear();
        (_own, _run) = (null, null);
    }

    private static Estimate Share(List<double> completed)
    {
        var share = Proportion.Of(completed.Count(value => value == 1), completed.Count);
        return Estimate.OfMean(completed) with { Low = share.Low, High = share.High };
    }
}
