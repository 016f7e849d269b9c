namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>A requirement on the mean score of a candidate's runs.</summary>
/// <param name="Least">The minimum mean score, in (0, 1).</param>
/// <param name="Slack">The margin by which the mean must differ from the minimum for a verdict.</param>
internal readonly record struct Demand(double Least, double Slack);

/// <summary>The search for the cheapest candidate that meets all demands.</summary>
/// <remarks>
/// A bisection first guesses the answer. The guess only determines the order of the tests and each candidate's share of
/// the error probability. The answer must then pass its own <see cref="Trial"/>, and every cheaper candidate must fail
/// one. The result thus does not assume that more expensive is better; delay is not monotone in the number of shards.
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
    private const int Batch = 20;
    private const int RunsBeforeSkipping = 200;

    /// <summary>For each candidate and demand, the sum of score minus required mean over all runs.</summary>
    private readonly double[][] _surplus = [.. Enumerable.Range(0, count).Select(_ => new double[demands.Length])];
    private ImmutableArray<Trial> _trials = [];

    /// <summary>The cheapest candidate that is known to meet the demands; null when none is.</summary>
    public int? Best { get; private set; }

    /// <summary>The number of runs used so far.</summary>
    public int Spent { get; private set; }

    public ImmutableArray<Trial> Trials => _trials;

    /// <summary>
    /// The undecided candidates that are cheaper than the answer. The answer is certain if there are none.
    /// </summary>
    public ImmutableArray<int> Open => [.. ListUndecidedBelow(Best ?? count)];

    /// <summary>Searches until the answer is certain, the budget is spent, or no verdict is within reach.</summary>
    public void Run()
    {
        var guess = Guess();
        _trials = [.. Enumerable.Range(0, count).Select(k => new Trial(
            [.. demands.Select(demand => new SequentialMeanTest(demand.Least, demand.Slack))],
            ComputeErrorShare(k, guess)))];
        // The candidate that is tested as a possible answer, and how far to jump if it is too close to call.
        var seek = Math.Min(guess, count - 1);
        var step = 1;
        while (Spent < budget)
        {
            if (Best is null && seek < count)
            {
                Test(seek);
                (seek, step) = Advance(seek, step);
            }

            // Try to reject the cheaper candidates.
            var isLast = Best is not null || seek == count;
            int[] open = [.. ListUndecidedBelow(Best ?? seek).Where(k => !_trials[k].HasFailed)];
            if (open.Length == 0 && isLast)
            {
                return;
            }

            if (open.Length > 0 && !TestOneOf(open, isLast))
            {
                return;
            }
        }
    }

    private IEnumerable<int> ListUndecidedBelow(int end) =>
        Enumerable.Range(0, end).Where(k => _trials[k].Meets is null);

    /// <summary>
    /// Guesses the answer by bisection, as if more expensive were always better. Returns the count for none.
    /// </summary>
    private int Guess()
    {
        var (low, high) = (-1, count);
        while (high - low > 1)
        {
            var middle = (low + high) / 2;
            (low, high) = IsGoodOnAverage(middle) ? (low, middle) : (middle, high);
        }

        return high;
    }

    /// <summary>
    /// Returns whether the first batch of runs meets the demands on average. Stops once the result is settled.
    /// </summary>
    private bool IsGoodOnAverage(int candidate)
    {
        var sums = new double[demands.Length];
        var left = Batch;
        foreach (var scores in runs(candidate, 0).Take(Math.Min(Batch, budget - Spent)))
        {
            left--;
            RecordRun(candidate, scores);
            sums = [.. sums.Zip(scores, (sum, score) => sum + score)];
            var missing = sums.Zip(demands, (sum, demand) => (Batch * demand.Least) - sum).Max();
            if (missing <= 0 || missing > left)
            {
                return missing <= 0;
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
        // Each candidate has a distinct place of 1 or more, and the sum of 1 / (place (place + 1)) is at most 1.
        var place = candidate < guess ? 2 * (guess - candidate) : (2 * (candidate - guess)) + 1;
        return error / (place * (place + 1.0));
    }

    /// <summary>
    /// Adds up to one batch of runs to a candidate's trial. The runs that the guess used are not reused.
    /// </summary>
    private void Test(int candidate)
    {
        var trial = _trials[candidate];
        var enough = trial.Runs + Batch;
        foreach (var scores in runs(candidate, Batch + trial.Runs).Take(Math.Min(Batch, budget - Spent)))
        {
            RecordRun(candidate, scores);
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

        trial.HasFailed = trial.Runs < enough;
    }

    /// <summary>Moves on from a rejected candidate, and skips ahead from one that is too close to call.</summary>
    private (int Seek, int Step) Advance(int seek, int step)
    {
        var trial = _trials[seek];
        if (trial.Meets == false || trial.HasFailed)
        {
            return (seek + 1, step);
        }

        var isTooClose = trial.Meets is null && trial.Runs >= RunsBeforeSkipping
            && trial.RunsToGo() + trial.Runs > (budget - Spent) / 2.0;
        return isTooClose ? (Math.Max(seek + 1, Math.Min(seek + step, count - 1)), 2 * step) : (seek, step);
    }

    /// <summary>Tests the most expensive untested candidate, or else the one that is closest to a verdict.</summary>
    /// <param name="isLast">Whether the search for a passing candidate is over, so that giving up is allowed.</param>
    /// <returns>False if the remaining budget is far too small for any verdict.</returns>
    private bool TestOneOf(int[] open, bool isLast)
    {
        var next = open.LastOrDefault(k => _trials[k].Runs == 0, -1);
        if (next < 0)
        {
            next = open.MinBy(k => _trials[k].RunsToGo());
            if (isLast && 4 * Spent > budget && _trials[next].RunsToGo() > 4.0 * (budget - Spent))
            {
                return false;
            }
        }

        Test(next);
        return true;
    }
}
