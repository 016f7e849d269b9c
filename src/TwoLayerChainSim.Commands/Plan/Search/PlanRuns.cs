using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>The limit on the number of runs, shared by all phases of the command <c>plan</c>.</summary>
internal sealed class PlanBudget(int runs)
{
    public int Runs => runs;

    public int Used { get; set; }

    public int Left => runs - Used;

    public bool IsCancelled { get; set; }

    public bool IsOpen => !IsCancelled && Left > 0;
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

    /// <summary>Gives each of some candidates its first runs, in turns. No other run is computed ahead.</summary>
    /// <param name="counts">The candidates in their order, each with its number of runs.</param>
    public void EnsureInTurns(IEnumerable<(int Candidate, int Runs)> counts)
    {
        (int Candidate, int Replication)[] turns =
        [
            .. from count in counts
               from replication in Enumerable.Range(0, count.Runs)
               where !_used[count.Candidate].ContainsKey(replication)
               orderby replication
               select (count.Candidate, replication),
        ];
        PlannedRun[] runs = [.. turns.Select(turn => firstRuns[turn.Candidate].WithReplication(turn.Replication))];
        foreach (var (index, (candidate, replication)) in turns.Index())
        {
            GetOrRun(candidate, replication, following: runs.Skip(index + 1));
        }
    }

    /// <param name="following">The runs that follow; null for the candidate's next replications.</param>
    private PlanSample? GetOrRun(int candidate, int replication, IEnumerable<PlannedRun>? following = null)
    {
        var sample = _used[candidate].GetValueOrDefault(replication) ?? Consume(candidate, replication, following);
        if (sample is not null)
        {
            Sampled?.Invoke(candidate, sample);
        }

        return sample;
    }

    /// <summary>Requests one run. Returns null if it failed or the plan must stop.</summary>
    private PlanSample? Consume(int candidate, int replication, IEnumerable<PlannedRun>? following)
    {
        if (_hasFailed[candidate] || !_budget.IsOpen)
        {
            return null;
        }

        try
        {
            var planned = firstRuns[candidate].WithReplication(replication);
            following ??= Enumerable.Range(replication + 1, runner.Threads - 1).Select(planned.WithReplication);
            var run = runner.RunInSequence(planned, following.Take(_budget.Left - 1), measure);
            _budget.Used++;
            _hasFailed[candidate] = !run.IsFinished;
            return run.IsFinished ? _used[candidate][replication] = PlanSample.FromResult(run, planned.Scenario) : null;
        }
        catch (OperationCanceledException)
        {
            _budget.IsCancelled = true;
            return null;
        }
    }
}
