namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>Predicts the work of a plan by playing its search through, with the runs so far standing in for those to come.</summary>
/// <param name="work">Estimated seconds of a run of each candidate, until one has been timed.</param>
/// <param name="budget">Runs that the search may take.</param>
internal sealed class PlanForecast(ImmutableArray<PlanTarget> targets, ImmutableArray<double> work, int budget)
{
    /// <summary>Runs that tables and figures show of each candidate, if the budget allows.</summary>
    public const int RunsToShow = 5;

    private const int RecentTimes = 30;

    private readonly List<(int Candidate, double PerWork)> _times = [];
    private readonly SortedList<int, ImmutableArray<double>>[] _scores =
        [.. work.Select(_ => new SortedList<int, ImmutableArray<double>>())];

    public void Add(int candidate, PlanSample run) => _scores[candidate][run.Replication] = [.. targets.Select(one => one.Score(run))];

    public void AddTime(int candidate, double seconds) => _times.Add((candidate, seconds / work[candidate]));

    /// <summary>
    /// The median of the latest runs, scaled by the candidate's work. Earlier ones would mislead, even its own: they are several times
    /// slower while code is still being compiled.
    /// </summary>
    public double SecondsPerRun(int candidate)
    {
        var recent = _times.TakeLast(Math.Min(RecentTimes, (_times.Count + 1) / 2)).ToArray();
        var hasOwn = recent.Any(time => time.Candidate == candidate);
        double[] paces =
            [.. recent.Where(time => !hasOwn || time.Candidate == candidate).Select(time => time.PerWork).DefaultIfEmpty(1).Order()];
        return paces[(paces.Length - 1) / 2] * work[candidate];
    }

    /// <summary>How many runs each candidate will have had at the end.</summary>
    /// <param name="ofAnswer">Further runs that the answer gets after the search.</param>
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
            var known = _scores.Index().MinBy(other => (other.Item.Count == 0, Math.Abs(other.Index - candidate))).Item;
            for (; ; replication++)
            {
                counts[candidate]++;
                yield return known.Count == 0 ? [.. targets.Select(_ => 1.0)]
                    : known.GetValueOrDefault(replication, known.GetValueAtIndex(replication % known.Count));
            }
        }
    }
}
