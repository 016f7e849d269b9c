using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>Means over the replications of one scheme, taken while its runs pass by: of each episode, and of whole runs.</summary>
/// <param name="metrics">What is asked for.</param>
internal sealed class RunMeans(IEnumerable<Metric> metrics)
{
    private readonly HashSet<string> _metrics = [.. metrics.Select(metric => metric.Name)];
    private readonly Dictionary<(string Task, int? Episode, string Metric), (double Sum, int Count)> _sums = [];

    /// <summary>Episodes in which anything was measured, in their order.</summary>
    public SortedSet<(string Task, int Episode)> Episodes { get; } = [];

    /// <summary>Runs with numbers.</summary>
    public int Finished { get; private set; }

    /// <summary>Tasks with numbers, with that of all tasks together.</summary>
    public HashSet<string> Tasks { get; } = [];

    public void Add(ReplicationResult run, IEnumerable<Measurement> numbers)
    {
        Finished += run.CensoredBecause is null ? 1 : 0;
        (string Task, int? Episode) before = default;
        foreach (var (metric, value, episode, task) in numbers.Where(number => number.Metric != Metrics.Completed))
        {
            if (before != (task, episode))
            {
                before = (task, episode);
                Tasks.Add(task);
                _ = episode is { } one && Episodes.Add((task, one));
            }

            if (value is not null && _metrics.Contains(metric.Name))
            {
                var (sum, count) = _sums.GetValueOrDefault((task, episode, metric.Name));
                _sums[(task, episode, metric.Name)] = (sum + value.Value, count + 1);
            }
        }
    }

    /// <summary>The mean of a number; null where no run has it.</summary>
    public double? Of(string task, int? episode, Metric metric) =>
        _sums.TryGetValue((task, episode, metric.Name), out var numbers) ? numbers.Sum / numbers.Count : null;

    /// <summary>The mean over all episodes and tasks together, in which each number counts once.</summary>
    public double? OfAll(Metric metric)
    {
        var numbers = _sums.Where(sum => sum.Key.Metric == metric.Name).Select(sum => sum.Value).ToArray();
        return numbers.Length == 0 ? null : numbers.Sum(sum => sum.Sum) / numbers.Sum(sum => sum.Count);
    }
}
