using TwoLayerChainSim.Model;

namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>
/// A requirement on the mean score of a candidate's runs. A score, at most 1, says how well one run meets one target,
/// such as the share of episodes within a deadline.
/// </summary>
/// <param name="Least">The minimum mean score, in (0, 1).</param>
/// <param name="Slack">The margin by which the mean must differ from the minimum for a verdict.</param>
internal readonly record struct Demand(double Least, double Slack);

/// <summary>The search for the cheapest candidate that meets all demands.</summary>
/// <remarks>
/// The search first guesses the answer as if more expensive were always better. The guess only determines the order of
/// the tests and each candidate's share of the error probability. The answer must then pass its own
/// <see cref="Trial"/>, and every cheaper candidate must fail one. The result thus does not rely on that assumption,
/// which matters because delay is not monotone in the number of shards.
/// </remarks>
/// <param name="count">The number of candidates, at least 1. They are indexed from the cheapest.</param>
/// <param name="runs">
/// Maps a candidate and a first replication to the scores of its runs, one score per demand. The sequence is
/// repeatable, and ends when a run fails or the plan stops.
/// </param>
/// <param name="budget">The maximum number of runs.</param>
/// <param name="error">The maximum probability of a wrong answer.</param>
internal sealed class PlanSearch(
    int count, ImmutableArray<Demand> demands, Func<int, int, IEnumerable<ImmutableArray<double>>> runs, int budget,
    double error = 0.05)
{
    /// <summary>The number of runs on which a likely answer rests.</summary>
    public const int LikelyRuns = 5;

    /// <summary>The most runs of one step, and so the first replication of a trial.</summary>
    public const int Batch = 20;

    /// <summary>The fewest runs of a trial that is too close to call.</summary>
    public const int MinRunsOfCloseCall = 3 * Batch;

    /// <summary>The runs that must be left for each run on a close call below a confirmed answer.</summary>
    public const int RunsPerSideRun = 4;

    /// <summary>The runs after which the search may skip a close call. A small budget must outlast several.</summary>
    private readonly int _runsBeforeSkipping = Math.Clamp(budget / 10, MinRunsOfCloseCall, 200);

    /// <summary>For each candidate and demand, the sum of score minus required mean over all runs.</summary>
    private readonly double[][] _surplus = [.. Enumerable.Range(0, count).Select(_ => new double[demands.Length])];
    private ImmutableArray<Trial> _trials = [];

    /// <summary>Tells a candidate that passes a <see cref="DeadlineMargin"/>, and so needs no further runs.</summary>
    public Predicate<int> HasWideMargin { get; init; } = _ => false;

    /// <summary>Returns the runs on which a likely answer with a candidate rests.</summary>
    public Func<int, int> CountLikelyRuns { get; init; } = _ => LikelyRuns;

    /// <summary>True if good and bad candidates alternate, so that the guess must not skip any.</summary>
    public bool ScansInOrder { get; init; }

    /// <summary>The cheapest candidate that is known to meet the demands; null when none is.</summary>
    public int? Best { get; private set; }

    /// <summary>The number of runs used so far.</summary>
    public int Spent { get; private set; }

    public ImmutableArray<Trial> Trials => _trials;

    public bool RestsOnMargin => Best is { } best && _trials[best].RestsOnMargin;

    /// <summary>
    /// The undecided candidates that are cheaper than the answer. The answer is certain if there are none.
    /// </summary>
    public ImmutableArray<int> Open => [.. ListUndecidedBelow(Best ?? count)];

    /// <summary>Searches until the answer is certain, the budget is spent, or no verdict is within reach.</summary>
    public void Run()
    {
        // The guess is count if no candidate looks good. Guessing begins with the cheapest candidate, because a
        // candidate that misses the demands takes only a few runs, and one that meets them takes up to a whole batch.
        bool LooksGood(int k) => HasWideMargin(k) || IsGoodOnAverage(k, Batch);
        var guess = ScansInOrder
            ? Enumerable.Range(0, count).FirstOrDefault(LooksGood, defaultValue: count)
            : BoundarySearch.Gallop(start: 0, count, LooksGood);
        _trials = [.. Enumerable.Range(0, count).Select(k => new Trial(
            [.. demands.Select(demand => new SequentialMeanTest(demand.Least, demand.Slack))],
            ComputeErrorShare(k, guess)))];

        // The contender is tested as a possible answer. If it is too close to call, the search skips ahead by step.
        var contender = Math.Min(guess, count - 1);
        var step = 1;
        while (Spent < budget)
        {
            if (Best is null && contender < count)
            {
                Test(contender);
                (contender, step) = Advance(contender, step);
            }

            // HasFailed marks a trial that can get no more runs, not a rejection.
            var isSeekingOver = Best is not null || contender == count;
            int[] open = [.. ListUndecidedBelow(Best ?? contender).Where(k => !_trials[k].HasFailed)];

            // Close calls wait until some candidate is confirmed, because they could take all runs.
            open = [.. open.Where(k => isSeekingOver || _trials[k].Runs < _runsBeforeSkipping)];
            if (open.Length == 0 && isSeekingOver)
            {
                return;
            }

            if (open.Length > 0 && !TestOneOf(open, isSeekingOver))
            {
                return;
            }
        }
    }

    /// <summary>
    /// Returns the cheapest candidate whose first few runs meet the demands on average, or null. It tests nothing, so
    /// <see cref="Best"/> stays null.
    /// </summary>
    public int? FindLikely() =>
        Enumerable.Range(0, count).Where(k => IsGoodOnAverage(k, CountLikelyRuns(k))).Cast<int?>().FirstOrDefault();

    private IEnumerable<int> ListUndecidedBelow(int end) =>
        Enumerable.Range(0, end).Where(k => _trials[k].Meets is null);

    /// <summary>
    /// Returns whether the first batch of runs meets the demands on average. Stops once the result is settled.
    /// </summary>
    private bool IsGoodOnAverage(int candidate, int batch)
    {
        var sums = new double[demands.Length];
        var runsLeft = batch;
        foreach (var scores in runs(candidate, 0).Take(Math.Min(batch, budget - Spent)))
        {
            runsLeft--;
            RecordRun(candidate, scores);
            sums = [.. sums.Zip(scores, (sum, score) => sum + score)];

            // The largest score sum that any demand still lacks. Each remaining run can add at most 1 to it.
            var shortfall = sums.Zip(demands, (sum, demand) => (batch * demand.Least) - sum).Max();
            if (shortfall <= 0 || shortfall > runsLeft)
            {
                return shortfall <= 0;
            }
        }

        return false; // There are no more runs.
    }

    private void RecordRun(int candidate, ImmutableArray<double> scores)
    {
        Spent++;
        for (var i = 0; i < scores.Length; i++)
        {
            _surplus[candidate][i] += scores[i] - demands[i].Least;
        }
    }

    /// <summary>
    /// Returns a candidate's share of the error probability, which falls with its distance from the guess.
    /// </summary>
    private double ComputeErrorShare(int candidate, int guess)
    {
        // Rank the candidates 1, 2, 3, ...: the guess, the next cheaper one, the next dearer one, and so on. The sum of
        // 1 / (rank * (rank + 1)) over all ranks is at most 1, so the shares add up to at most the error probability.
        var rank = candidate < guess ? 2 * (guess - candidate) : (2 * (candidate - guess)) + 1;
        return error / (rank * (rank + 1.0));
    }

    /// <summary>
    /// Adds up to one batch of runs to a candidate's trial. The trial starts after the replications that the guess may
    /// have used, so that it is independent of the guess.
    /// </summary>
    private void Test(int candidate)
    {
        var trial = _trials[candidate];
        if (trial.Runs == 0 && HasWideMargin(candidate))
        {
            trial.PassByMargin(runs(candidate, 0).Take(DeadlineMargin.Runs));
            Best = Math.Min(candidate, Best ?? candidate);
            return;
        }

        var runsAfterBatch = trial.Runs + Batch;
        foreach (var scores in runs(candidate, Batch + trial.Runs).Take(Math.Min(Batch, budget - Spent)))
        {
            RecordRun(candidate, scores);

            // A candidate cannot pass while the mean of all its runs, including those for the guess, misses a demand.
            trial.Add(scores, mayPass: _surplus[candidate].Min() >= 0);
            if (trial.Meets is { } meets)
            {
                if (meets && (Best is null || candidate < Best))
                {
                    Best = candidate;
                }

                return;
            }
        }

        // An incomplete batch means that a run failed or the budget ended, so the trial cannot continue.
        trial.HasFailed = trial.Runs < runsAfterBatch;
    }

    /// <summary>Moves on from a rejected candidate, and skips ahead from one that is too close to call.</summary>
    private (int Contender, int Step) Advance(int contender, int step)
    {
        var trial = _trials[contender];
        if (trial.Meets == false || trial.HasFailed)
        {
            return (contender + 1, step);
        }

        // A trial is too close to call if it would need, in total, over half of the remaining budget. No other
        // candidate passes sooner than one whose scores are all perfect.
        var isTooClose = trial.Meets is null && trial.HasMissed && trial.Runs >= _runsBeforeSkipping
            && trial.RunsToGo() + trial.Runs > (budget - Spent) / 2.0;
        if (!isTooClose)
        {
            return (contender, step);
        }

        // Each skip doubles the step, but does not jump over the last candidate.
        return (Math.Max(contender + 1, Math.Min(contender + step, count - 1)), 2 * step);
    }

    /// <summary>Tests the most expensive untested candidate, or else the one that is closest to a verdict.</summary>
    /// <param name="isSeekingOver">Whether no further contender will be tested, so that giving up is allowed.</param>
    /// <returns>False if a quarter of the budget is spent, and the rest is too small for any verdict.</returns>
    private bool TestOneOf(int[] open, bool isSeekingOver)
    {
        var next = open.LastOrDefault(k => _trials[k].Runs == 0, defaultValue: -1);
        if (next < 0)
        {
            next = open.MinBy(k => _trials[k].RunsToGo());

            // With an answer in hand, a cheaper one is worth fewer runs.
            var affordable = (budget - Spent) / (Best is null ? 1.0 : RunsPerSideRun);
            if (isSeekingOver && 4 * Spent > budget && _trials[next].RunsToGo() > affordable)
            {
                return false;
            }
        }

        Test(next);
        return true;
    }
}
