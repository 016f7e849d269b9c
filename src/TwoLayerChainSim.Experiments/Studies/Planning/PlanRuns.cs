using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>
/// The runs of candidates, made some at a time and handed out in order, so that the number of threads does not show. Each is
/// kept in the result folder as it is handed out, and not made again when that is taken up later.
/// </summary>
/// <param name="keys">The first run of each candidate.</param>
/// <param name="make">Makes a run of a candidate; several at the same time.</param>
/// <param name="threads">Runs at the same time, at least 1.</param>
internal sealed class PlanRuns(
    ImmutableArray<RunKey> keys, Func<int, RunKey, ReplicationResult> make, ResultFolder folder, int threads)
{
    private readonly Dictionary<RunKey, ReplicationResult> _made = [];
    private readonly List<PlanSample>[] _used = [.. keys.Select(_ => new List<PlanSample>())];
    private readonly bool[] _hasFailed = new bool[keys.Length];

    /// <summary>The runs of a candidate that were handed out.</summary>
    public IReadOnlyCollection<PlanSample> Used(int candidate) => _used[candidate];

    /// <summary>The runs of a candidate from a replication on, without end; there are no more after one that failed.</summary>
    public IEnumerable<PlanSample> From(int candidate, int replication)
    {
        for (; !_hasFailed[candidate]; replication++)
        {
            var run = Result(candidate, replication);
            _hasFailed[candidate] = run.CensoredBecause is not null;
            if (!_hasFailed[candidate])
            {
                var sample = PlanSample.Of(run);
                _used[candidate].Add(sample);
                yield return sample;
            }
        }
    }

    private ReplicationResult Result(int candidate, int replication)
    {
        var key = keys[candidate].At(replication);
        if (folder.Find(key) is { } kept)
        {
            return kept;
        }

        if (!_made.ContainsKey(key))
        {
            Make(candidate, replication);
        }

        folder.Append(_made[key]);
        _made.Remove(key, out var result);
        return result!;
    }

    private void Make(int candidate, int first)
    {
        foreach (var result in ParallelLoop.Array(threads, i => Run(candidate, keys[candidate].At(first + i)), small: 1, threads))
        {
            _made[result.Run] = result;
        }
    }

    private ReplicationResult Run(int candidate, RunKey key)
    {
        try
        {
            return make(candidate, key);
        }
        catch (SimulationException exception) when (exception.InnerException is OperationCanceledException cancelled)
        {
            throw cancelled;
        }
        catch (Exception exception) when (ReplicationResult.IsOfTheRun(exception))
        {
            return ReplicationResult.Failed(key, exception);
        }
    }
}
