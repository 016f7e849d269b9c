using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Commands.Plan.Questions;

namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>A forecast of the runs and the time that the command <c>plan</c> needs.</summary>
/// <remarks>
/// The forecast performs the <see cref="PlanSearch"/> without simulating: it repeats the scores seen so far in place of
/// future runs, and counts the runs that the search requests.
/// </remarks>
/// <param name="work">The estimated seconds per run of each candidate; measured times rescale them.</param>
/// <param name="budget">The maximum number of runs of the search.</param>
/// <param name="isQuick">True if the search ends with the likely answer.</param>
internal sealed class PlanForecast(
    ImmutableArray<PlanTarget> targets, ImmutableArray<double> work, int budget, bool isQuick = false)
{
    /// <summary>The minimum number of runs of each candidate for tables and figures, if the budget allows.</summary>
    public const int RunsToShow = 5;

    /// <summary>The usual factor by which a wide margin reduces the runs that follow the search.</summary>
    private const int MarginSaving = 6;

    /// <summary>The maximum number of recent run times from which the speed is estimated.</summary>
    private const int RecentTimes = 30;

    /// <summary>The measured times of runs, each divided by the candidate's estimated work.</summary>
    private readonly List<(int Candidate, double PerWork)> _times = [];

    /// <summary>For each candidate, the scores for all targets by replication.</summary>
    private readonly SortedList<int, ImmutableArray<double>>[] _scores =
        [.. work.Select(_ => new SortedList<int, ImmutableArray<double>>())];

    private readonly PlanSample?[] _latest = new PlanSample?[work.Length];

    /// <summary>The number of candidates in the search, which come first.</summary>
    public int Searched { get; init; } = work.Length;

    /// <summary>The runs that a survey of shards gives to each candidate.</summary>
    public int[] SurveyRuns { get; init; } = new int[work.Length];

    /// <summary>Tells the candidates that a <see cref="DeadlineMargin"/> may confirm.</summary>
    public Predicate<int> MayUseMargin { get; init; } = _ => false;

    /// <summary>True in a search for sites or a backhaul, which skips no step.</summary>
    public bool ScansInOrder { get; init; }

    /// <inheritdoc cref="PlanSearch.CountLikelyRuns"/>
    public Func<int, int> CountLikelyRuns { get; init; } = _ => PlanSearch.LikelyRuns;

    public void Add(int candidate, PlanSample run)
    {
        _scores[candidate][run.Replication] = [.. targets.Select(target => target.Score(run))];
        _latest[candidate] = run;
    }

    public void AddTime(int candidate, double seconds) => _times.Add((candidate, seconds / work[candidate]));

    /// <summary>Estimates the seconds per run of a candidate from the median of the latest runs.</summary>
    /// <remarks>
    /// Earlier runs are ignored because they are several times slower while the JIT compiler is still at work.
    /// </remarks>
    public double SecondsPerRun(int candidate)
    {
        // Use the later half of the times: the candidate's own if there are any, and otherwise those of all candidates.
        // Without any measured time, a ratio of 1 leaves the estimated work unchanged.
        var recent = _times.TakeLast(Math.Min(RecentTimes, (_times.Count + 1) / 2)).ToArray();
        var own = recent.Where(time => time.Candidate == candidate).ToArray();
        var ratios = (own.Length > 0 ? own : recent).Select(time => time.PerWork).DefaultIfEmpty(1);
        var lowerMedian = ratios.QuantileCustom(0.5, QuantileDefinition.EmpiricalInvCDF);
        return lowerMedian * work[candidate];
    }

    /// <summary>Predicts the final number of runs of each candidate.</summary>
    /// <param name="countLaterRuns">
    /// Returns the number of runs that follow the search, given whether the search finds an answer.
    /// </param>
    public int[] Runs(Func<bool, int> countLaterRuns)
    {
        if (targets.IsEmpty)
        {
            return SurveyRuns;
        }

        var counts = new int[work.Length];
        var search = new PlanSearch(Searched, [.. targets.Select(target => target.Demand)], Replay, budget)
        {
            ScansInOrder = ScansInOrder,
            CountLikelyRuns = CountLikelyRuns,
            HasWideMargin = k => MayUseMargin(k) && _latest[k] is { } run
                && DeadlineMargin.IsWide(targets, Enumerable.Repeat(run, DeadlineMargin.Runs)),
        };
        var best = isQuick ? search.FindLikely() : Confirm();

        // The later runs are counted for the answer or, if there is none, for the cheapest candidate (index 0).
        counts[best ?? 0] += countLaterRuns(best is not null) / (search.RestsOnMargin ? MarginSaving : 1);
        return [.. counts.Zip(SurveyRuns, Math.Max)];

        int? Confirm()
        {
            search.Run();
            for (var k = 0; k < Searched && !search.RestsOnMargin && !ScansInOrder; k++)
            {
                counts[k] += Math.Max(0, Math.Min(RunsToShow - counts[k], budget - counts.Sum()));
            }

            return search.Best;
        }

        IEnumerable<ImmutableArray<double>> Replay(int candidate, int replication)
        {
            // Use the scores of the nearest candidate that has any; candidates without scores sort last. The known
            // scores are repeated cyclically. If there are none at all, assume the best score, 1, for every run.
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
