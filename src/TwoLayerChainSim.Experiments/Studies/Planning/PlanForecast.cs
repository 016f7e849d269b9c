namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>A forecast of the runs and the time that a plan needs.</summary>
/// <remarks>
/// It replays the <see cref="PlanSearch"/> and reuses the scores seen so far in place of future runs.
/// </remarks>
/// <param name="work">The estimated seconds per run of each candidate; measured times rescale them.</param>
/// <param name="budget">The maximum number of runs of the search.</param>
internal sealed class PlanForecast(ImmutableArray<PlanTarget> targets, ImmutableArray<double> work, int budget)
{
    /// <summary>The minimum number of runs of each candidate for tables and figures, if the budget allows.</summary>
    public const int RunsToShow = 5;

    private const int RecentTimes = 30;

    /// <summary>The measured times of runs, each divided by the candidate's estimated work.</summary>
    private readonly List<(int Candidate, double PerWork)> _times = [];

    /// <summary>For each candidate, the scores for all targets by replication.</summary>
    private readonly SortedList<int, ImmutableArray<double>>[] _scores =
        [.. work.Select(_ => new SortedList<int, ImmutableArray<double>>())];

    public void Add(int candidate, PlanSample run) => _scores[candidate][run.Replication] =
        [.. targets.Select(one => one.Score(run))];

    public void AddTime(int candidate, double seconds) => _times.Add((candidate, seconds / work[candidate]));

    /// <summary>Estimates the seconds per run of a candidate from the median of the latest runs.</summary>
    /// <remarks>
    /// Earlier runs are ignored because they are several times slower while the JIT compiler is still at work.
    /// </remarks>
    public double SecondsPerRun(int candidate)
    {
        var recent = _times.TakeLast(Math.Min(RecentTimes, (_times.Count + 1) / 2)).ToArray();
        var hasOwn = recent.Any(time => time.Candidate == candidate);
        double[] paces =
            [
                .. recent.Where(time => !hasOwn || time.Candidate == candidate).Select(time => time.PerWork)
                    .DefaultIfEmpty(1).Order(),
            ];
        return paces[(paces.Length - 1) / 2] * work[candidate];
    }

    /// <summary>Predicts the final number of runs of each candidate.</summary>
    /// <param name="ofAnswer">The number of further runs that the answer gets after the search.</param>
    public int[] Runs(int ofAnswer)
    {
        var counts = new int[work.Length];
        var search = new PlanSearch(work.Length, [.. targets.Select(target => target.Demand)], Replay, budget);
        search.Run();
        for (var k = 0; k < counts.Length; k++)
        {
            counts[k] += Math.Max(0, Math.Min(RunsToShow - counts[k], budget - counts.Sum()));
        }

        counts[search.Best ?? 0] += ofAnswer;
        return counts;

        IEnumerable<ImmutableArray<double>> Replay(int candidate, int replication)
        {
            // Use the scores of the nearest candidate that has any. Without scores, assume that every run succeeds.
            var known = _scores.Index().MinBy(other => (other.Item.Count == 0, Math.Abs(other.Index - candidate))).Item;
            for (; ; replication++)
            {
                counts[candidate]++;
                yield return known.Count == 0
                    ? [.. targets.Select(_ => 1.0)]
                    : known.GetValueOrDefault(replication, known.GetValueAtIndex(replication % known.Count));
            }
        }
    }
}
