using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>Running means over the replications of one scheme, per episode and per run.</summary>
/// <param name="metrics">The metrics to average.</param>
internal sealed class RunMeans(IEnumerable<Metric> metrics)
{
    private readonly HashSet<string> _metrics = [.. metrics.Select(metric => metric.Name)];
    private readonly Dictionary<(string Task, int? Episode, string Metric), (double Sum, int Count)> _sums = [];

    /// <summary>The episodes that have a measurement, in order.</summary>
    public SortedSet<(string Task, int Episode)> Episodes { get; } = [];

    /// <summary>The number of runs that finished without an error.</summary>
    public int Finished { get; private set; }

    /// <summary>The tasks that have a measurement, including the entry for all tasks together.</summary>
    public HashSet<string> Tasks { get; } = [];

    /// <summary>Adds the measurements of one run.</summary>
    public void Add(ReplicationResult run, IEnumerable<Measurement> numbers)
    {
        Finished += run.CensoredBecause is null ? 1 : 0;
        (string Task, int? Episode) previous = default;
        foreach (var (metric, value, episode, task) in numbers.Where(item => item.Metric != Metrics.Completed))
        {
            // Measurements arrive grouped by task and episode, so the sets change only at a group's start.
            if (previous != (task, episode))
            {
                previous = (task, episode);
                Tasks.Add(task);
                if (episode is { } number)
                {
                    Episodes.Add((task, number));
                }
            }

            if (value is not null && _metrics.Contains(metric.Name))
            {
                var (sum, count) = _sums.GetValueOrDefault((task, episode, metric.Name));
                _sums[(task, episode, metric.Name)] = (sum + value.Value, count + 1);
            }
        }
    }

    /// <summary>
    /// Returns the mean of a metric in one episode (null for the whole run); null if no run measured it.
    /// </summary>
    public double? GetMean(string task, int? episode, Metric metric) =>
        _sums.TryGetValue((task, episode, metric.Name), out var numbers) ? numbers.Sum / numbers.Count : null;

    /// <summary>
    /// Returns the mean of all measurements of a metric, over episodes and tasks; null if there are none.
    /// </summary>
    public double? GetOverallMean(Metric metric)
    {
        var numbers = _sums.Where(sum => sum.Key.Metric == metric.Name).Select(sum => sum.Value).ToArray();
        return numbers.Length == 0 ? null : numbers.Sum(sum => sum.Sum) / numbers.Sum(sum => sum.Count);
    }
}
