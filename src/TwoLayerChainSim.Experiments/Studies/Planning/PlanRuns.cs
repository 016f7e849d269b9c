namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>The limit on the number of runs, shared by all phases of the command <c>plan</c>.</summary>
internal sealed class PlanBudget(int runs)
{
    public int Runs => runs;

    public int Used { get; set; }

    public int Left => runs - Used;

    public bool IsCancelled { get; set; }
}

/// <summary>The samples of a plan's candidates, and their cost to the budget.</summary>
/// <param name="firstRuns">For each candidate, its first run.</param>
/// <param name="budget">The limit on requested runs; null for no limit.</param>
internal sealed class PlanRuns(
    ImmutableArray<PlannedRun> firstRuns, StudyRunner runner, MeasureRun measure, PlanBudget? budget = null)
{
    private readonly PlanBudget _budget = budget ?? new(int.MaxValue);

    /// <summary>For each candidate, its consumed runs by replication.</summary>
    private readonly SortedDictionary<int, PlanSample>[] _used =
        [.. firstRuns.Select(_ => new SortedDictionary<int, PlanSample>())];
    private readonly bool[] _hasFailed = new bool[firstRuns.Length];

    /// <summary>Raised with the candidate and the sample each time that a run is used.</summary>
    public event Action<int, PlanSample>? Sampled;

    /// <summary>Returns the consumed runs of a candidate.</summary>
    public IReadOnlyCollection<PlanSample> Used(int candidate) => _used[candidate].Values;

    public bool HasFailed(int candidate) => _hasFailed[candidate];

    /// <summary>Enumerates a candidate's runs from a replication on, until one fails or the budget ends.</summary>
    public IEnumerable<PlanSample> EnumerateFrom(int candidate, int replication)
    {
        while (GetOrRun(candidate, replication) is { } sample)
        {
            yield return sample;
            replication++;
        }
    }

    /// <summary>Makes a candidate's first runs if it has too few, until one fails or the budget ends.</summary>
    /// <param name="stopsAfter">Tells a run after which no more are wanted. Optional.</param>
    public void Ensure(int candidate, int minimum, Predicate<PlanSample>? stopsAfter = null)
    {
        var wanted = _used[candidate].Count < minimum ? minimum : 0;
        for (var replication = 0; replication < wanted; replication++)
        {
            if (GetOrRun(candidate, replication) is not { } sample || stopsAfter?.Invoke(sample) == true)
            {
                return;
            }
        }
    }

    private PlanSample? GetOrRun(int candidate, int replication)
    {
        var sample = _used[candidate].GetValueOrDefault(replication) ?? Consume(candidate, replication);
        if (sample is not null)
        {
            Sampled?.Invoke(candidate, sample);
        }

        return sample;
    }

    /// <summary>Requests one run. Returns null if it failed or the plan must stop.</summary>
    private PlanSample? Consume(int candidate, int replication)
    {
        if (_hasFailed[candidate] || _budget.IsCancelled || _budget.Left == 0)
        {
            return null;
        }

        try
        {
            var run = runner.RunInSequence(firstRuns[candidate].WithReplication(replication), _budget.Left, measure);
            _budget.Used++;
            _hasFailed[candidate] = !run.IsFinished;
            return run.IsFinished ? _used[candidate][replication] = PlanSample.FromResult(run) : null;
        }
        catch (OperationCanceledException)
        {
            _budget.IsCancelled = true;
            return null;
        }
    }
}
