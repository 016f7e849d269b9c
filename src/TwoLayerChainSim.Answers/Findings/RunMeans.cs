using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Answers.Findings;

/// <summary>
/// Means over the replications of one scheme, updated as each run is added. There is a mean for each task, episode and
/// metric. The episode is null for a metric of the whole run.
/// </summary>
/// <param name="metrics">The metrics to average.</param>
internal sealed class RunMeans(IEnumerable<Metric> metrics)
{
    private readonly HashSet<string> _metrics = [.. metrics.Select(metric => metric.Name)];
    private readonly Dictionary<(string Task, int? Episode, string Metric), (double Sum, int Count)> _sums = [];

    /// <summary>The episodes that have a measurement, sorted by task and then by number.</summary>
    public SortedSet<(string Task, int Episode)> Episodes { get; } = [];

    /// <summary>The number of runs that finished without an error.</summary>
    public int Finished { get; private set; }

    /// <summary>The names of the tasks that have a measurement. The empty name stands for all tasks together.</summary>
    public HashSet<string> Tasks { get; } = [];

    /// <summary>Adds the measurements of one run.</summary>
    public void Add(ReplicationResult run, IEnumerable<Measurement> numbers)
    {
        Finished += run.IsFinished ? 1 : 0;
        (string Task, int? Episode) previous = default;
        foreach (var (metric, value, episode, task) in numbers.Where(item => item.Metric != Metrics.Completed))
        {
            // Measurements arrive grouped by task and episode, so Tasks and Episodes need an update only when the group
            // changes.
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

    /// <summary>Returns the mean of a metric over the runs; null if no run measured it.</summary>
    /// <param name="episode">The number of the episode, or null for a metric of the whole run.</param>
    public double? GetMean(string task, int? episode, Metric metric) =>
        _sums.TryGetValue((task, episode, metric.Name), out var numbers) ? numbers.Sum / numbers.Count : null;

    /// <summary>Returns a metric's value for all tasks, or else its mean over them; null if there is none.</summary>
    public double? GetOverallMean(Metric metric)
    {
        if (GetMean(task: "", episode: null, metric) is { } ofAllTasks)
        {
            return ofAllTasks;
        }

        var totals = _sums.Where(entry => entry.Key.Metric == metric.Name).Select(entry => entry.Value).ToArray();
        return totals.Length == 0 ? null : totals.Sum(total => total.Sum) / totals.Sum(total => total.Count);
    }
}
