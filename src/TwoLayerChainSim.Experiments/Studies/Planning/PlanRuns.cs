using TwoLayerChainSim.Experiments.Measurements;

namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>The limit on the number of runs, shared by all phases of the command <c>plan</c>.</summary>
internal sealed class PlanBudget(int runs)
{
    public int Runs => runs;

    public int Used { get; set; }

    public int Left => runs - Used;

    public bool IsCancelled { get; set; }
}

/// <summary>
/// Supplies, on demand, the runs of the candidate configurations that the command <c>plan</c> compares.
/// </summary>
/// <remarks>
/// A run is consumed when the plan asks for its result. Runs are computed ahead in parallel but consumed one by one in
/// the order of their replications, so the number of threads does not affect the result. Only a consumed run counts
/// against the budget and is stored in the result folder. A resumed plan reads it from there.
/// </remarks>
/// <param name="keys">For each candidate, the identifier (<c>RunKey</c>) of its first run.</param>
/// <param name="make">Executes a run of the candidate with the given index; must be thread-safe.</param>
/// <param name="threads">The number of parallel runs, at least 1.</param>
/// <param name="budget">The limit on consumed runs; null for no limit.</param>
internal sealed class PlanRuns(
    ImmutableArray<RunKey> keys, Func<int, RunKey, ReplicationResult> make, ResultFolder folder, int threads,
    PlanBudget? budget = null)
{
    private readonly PlanBudget _budget = budget ?? new(int.MaxValue);
    private readonly Dictionary<RunKey, ReplicationResult> _computedAhead = [];

    /// <summary>For each candidate, its consumed runs by replication.</summary>
    private readonly SortedDictionary<int, PlanSample>[] _used =
        [.. keys.Select(_ => new SortedDictionary<int, PlanSample>())];
    private readonly bool[] _hasFailed = new bool[keys.Length];

    /// <summary>Executes a run. Returns a failed result if the run throws, and null if it is cancelled.</summary>
    public static ReplicationResult? Attempt(RunKey key, Func<ReplicationResult> run)
    {
        try
        {
            return run();
        }
        catch (Exception exception)
            when (exception is OperationCanceledException or { InnerException: OperationCanceledException })
        {
            return null;
        }
        catch (Exception exception) when (ReplicationResult.EndsOnlyItsRun(exception))
        {
            return ReplicationResult.Failed(key, exception);
        }
    }

    /// <summary>Returns the consumed runs of a candidate.</summary>
    public IReadOnlyCollection<PlanSample> Used(int candidate) => _used[candidate].Values;

    public bool HasFailed(int candidate) => _hasFailed[candidate];

    /// <summary>Enumerates a candidate's runs from a replication on, until one fails or the budget ends.</summary>
    public IEnumerable<PlanSample> EnumerateFrom(int candidate, int replication)
    {
        while ((_used[candidate].GetValueOrDefault(replication) ?? Consume(candidate, replication)) is { } sample)
        {
            yield return sample;
            replication++;
        }
    }

    /// <summary>
    /// Takes one run from the result folder, or executes it. Returns null if it failed or the plan must stop.
    /// </summary>
    private PlanSample? Consume(int candidate, int replication)
    {
        if (_hasFailed[candidate] || _budget.IsCancelled || _budget.Left == 0)
        {
            return null;
        }

        var key = keys[candidate].WithReplication(replication);
        var run = folder.Find(key) ?? ExecuteAndStore(candidate, key);
        if (run is null)
        {
            _budget.IsCancelled = true;
            return null;
        }

        _budget.Used++;

        // A censored run failed or was skipped, so it has no results.
        _hasFailed[candidate] = run.CensoredBecause is not null;
        if (_hasFailed[candidate])
        {
            return null;
        }

        var sample = PlanSample.FromResult(run);
        _used[candidate][replication] = sample;
        return sample;
    }

    /// <summary>
    /// Executes a run, and the following replications on the other threads. Returns null if cancelled.
    /// </summary>
    private ReplicationResult? ExecuteAndStore(int candidate, RunKey key)
    {
        if (!_computedAhead.ContainsKey(key))
        {
            RunKey[] next =
                [.. Enumerable.Range(key.Replication, Math.Min(threads, _budget.Left)).Select(key.WithReplication)];

            // The argument "small" is the largest batch that stays on the calling thread. It is 1, as runs are costly.
            var results = ParallelLoop.Array(
                next.Length, i => Attempt(next[i], () => make(candidate, next[i])), small: 1, threads);
            foreach (var made in results.OfType<ReplicationResult>())
            {
                _computedAhead[made.Run] = made;
            }
        }

        if (_computedAhead.Remove(key, out var result))
        {
            folder.Append(result);
        }

        return result;
    }
}
