using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>The runs that all parts of a plan may take together.</summary>
internal sealed class PlanBudget(int runs)
{
    public int Runs => runs;

    public int Used { get; set; }

    public int Left => runs - Used;

    public bool IsCancelled { get; set; }
}

/// <summary>
/// The runs of candidates, made some at a time and handed out in order, so that the number of threads does not show. Each is
/// kept in the result folder as it is handed out, and not made again when that is taken up later.
/// </summary>
/// <param name="keys">The first run of each candidate.</param>
/// <param name="make">Makes a run of a candidate; several at the same time.</param>
/// <param name="threads">Runs at the same time, at least 1.</param>
/// <param name="budget">Default: no limit.</param>
internal sealed class PlanRuns(
    ImmutableArray<RunKey> keys, Func<int, RunKey, ReplicationResult> make, ResultFolder folder, int threads, PlanBudget? budget = null)
{
    private readonly PlanBudget _budget = budget ?? new(int.MaxValue);
    private readonly Dictionary<RunKey, ReplicationResult> _made = [];
    private readonly SortedDictionary<int, PlanSample>[] _used = [.. keys.Select(_ => new SortedDictionary<int, PlanSample>())];
    private readonly bool[] _hasFailed = new bool[keys.Length];

    /// <summary>Makes a run; a failure is its result, and null means that it was cancelled.</summary>
    public static ReplicationResult? Attempt(RunKey key, Func<ReplicationResult> run)
    {
        try
        {
            return run();
        }
        catch (Exception exception) when (exception is OperationCanceledException or { InnerException: OperationCanceledException })
        {
            return null;
        }
        catch (Exception exception) when (ReplicationResult.IsOfTheRun(exception))
        {
            return ReplicationResult.Failed(key, exception);
        }
    }

    /// <summary>The runs of a candidate that were handed out.</summary>
    public IReadOnlyCollection<PlanSample> Used(int candidate) => _used[candidate].Values;

    public bool HasFailed(int candidate) => _hasFailed[candidate];

    /// <summary>The runs of a candidate from a replication on, until one fails or the budget ends.</summary>
    public IEnumerable<PlanSample> From(int candidate, int replication)
    {
        for (; (_used[candidate].GetValueOrDefault(replication) ?? Next(candidate, replication)) is { } sample; replication++)
        {
            yield return sample;
        }
    }

    private PlanSample? Next(int candidate, int replication)
    {
        if (_hasFailed[candidate] || _budget.IsCancelled || _budget.Left == 0)
        {
            return null;
        }

        var key = keys[candidate].At(replication);
        if ((folder.Find(key) ?? Make(candidate, key)) is not { } run)
        {
            _budget.IsCancelled = true;
            return null;
        }

        _budget.Used++;
        _hasFailed[candidate] = run.CensoredBecause is not null;
        return _hasFailed[candidate] ? null : _used[candidate][replication] = PlanSample.Of(run);
    }

    private ReplicationResult? Make(int candidate, RunKey key)
    {
        if (!_made.ContainsKey(key))
        {
            RunKey[] next = [.. Enumerable.Range(key.Replication, Math.Min(threads, _budget.Left)).Select(key.At)];
            var results = ParallelLoop.Array(next.Length, i => Attempt(next[i], () => make(candidate, next[i])), small: 1, threads);
            foreach (var made in results.OfType<ReplicationResult>())
            {
                _made[made.Run] = made;
            }
        }

        if (_made.Remove(key, out var result))
        {
            folder.Append(result);
        }

        return result;
    }
}
