namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>A mean score that is asked for.</summary>
/// <param name="Least">The mean, in (0, 1).</param>
/// <param name="Slack">How much the mean must differ from it for a verdict.</param>
internal readonly record struct Demand(double Least, double Slack);

/// <summary>
/// Finds the cheapest candidate that meets all demands. A guess by bisection decides in which order they are tried and how
/// the allowed error is shared out, then the answer must pass a test of its own and every cheaper candidate fail one:
/// nothing is assumed about how candidates compare, and delay is indeed not monotone in the number of shards.
/// </summary>
/// <param name="count">Number of candidates, the cheapest first; at least 1.</param>
/// <param name="runs">
/// Scores of the runs of a candidate from a given run on, the same each time; they end where a run failed or the plan stops.
/// </param>
/// <param name="budget">Runs at most.</param>
/// <param name="error">Probability of a wrong answer, at most.</param>
internal sealed class PlanSearch(
    int count, ImmutableArray<Demand> demands, Func<int, int, IEnumerable<ImmutableArray<double>>> runs, int budget,
    double error = 0.05)
{
    private const int Batch = 20;
    private const int RunsBeforeSkipping = 200;

    private readonly double[][] _surplus = [.. Enumerable.Range(0, count).Select(_ => new double[demands.Length])];
    private ImmutableArray<Trial> _trials = [];

    /// <summary>The cheapest candidate that is known to meet the demands; null when none is.</summary>
    public int? Best { get; private set; }

    /// <summary>Runs made so far.</summary>
    public int Spent { get; private set; }

    public ImmutableArray<Trial> Trials => _trials;

    /// <summary>Those that may be cheaper answers; the answer is certain when there is none.</summary>
    public ImmutableArray<int> Open => [.. OpenBelow(Best ?? count)];

    /// <summary>Searches until the answer is certain, or the budget is spent, or hopeless.</summary>
    public void Run()
    {
        var guess = Guess();
        _trials = [.. Enumerable.Range(0, count).Select(k => new Trial(
            [.. demands.Select(demand => new Bet(demand.Least, demand.Slack))], Level(k, guess)))];
        var (seek, step) = (Math.Min(guess, count - 1), 1);
        while (Spent < budget)
        {
            if (Best is null && seek < count)
            {
                Test(seek);
                (seek, step) = Next(seek, step);
            }

            var isLast = Best is not null || seek == count;
            int[] open = [.. OpenBelow(Best ?? seek).Where(k => !_trials[k].HasFailed)];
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

    private IEnumerable<int> OpenBelow(int end) => Enumerable.Range(0, end).Where(k => _trials[k].Meets is null);

    /// <summary>The cheapest good candidate if more expensive is always better; only the cost of the search depends on it.</summary>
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

    /// <summary>Whether the first runs meet the demands on average; the last of them are not made when they cannot change it.</summary>
    private bool IsGoodOnAverage(int candidate)
    {
        var sums = new double[demands.Length];
        var left = Batch;
        foreach (var scores in runs(candidate, 0).Take(Math.Min(Batch, budget - Spent)))
        {
            left--;
            Book(candidate, scores);
            sums = [.. sums.Zip(scores, (sum, score) => sum + score)];
            var missing = sums.Zip(demands, (sum, demand) => (Batch * demand.Least) - sum).Max();
            if (missing <= 0 || missing > left)
            {
                return missing <= 0;
            }
        }

        return false; // There are no more runs.
    }

    private void Book(int candidate, ImmutableArray<double> scores)
    {
        Spent++;
        for (var i = 0; i < scores.Length; i++)
        {
            _surplus[candidate][i] += scores[i] - demands[i].Least;
        }
    }

    /// <summary>The share of a candidate in the allowed error, less the farther it is from the guess.</summary>
    private double Level(int candidate, int guess)
    {
        var place = candidate < guess ? 2 * (guess - candidate) : (2 * (candidate - guess)) + 1;
        return error / (place * (place + 1.0));
    }

    /// <summary>Runs that the guess did not use, until a verdict.</summary>
    private void Test(int candidate)
    {
        var trial = _trials[candidate];
        var enough = trial.Runs + Batch;
        foreach (var scores in runs(candidate, Batch + trial.Runs).Take(Math.Min(Batch, budget - Spent)))
        {
            Book(candidate, scores);
            trial.Add(scores, mayPass: _surplus[candidate].Min() >= 0);
            if (trial.Meets is { } meets)
            {
                Best = meets && !(Best < candidate) ? candidate : Best;
                return;
            }
        }

        trial.HasFailed = trial.Runs < enough;
    }

    /// <summary>Where to look for an answer: farther on when this is none, or is too close to call.</summary>
    private (int Seek, int Step) Next(int seek, int step)
    {
        var trial = _trials[seek];
        return trial.Meets == false || trial.HasFailed ? (seek + 1, step)
            : trial.Meets is null && trial.Runs >= RunsBeforeSkipping
                && trial.RunsToGo() + trial.Runs > (budget - Spent) / 2.0
                ? (Math.Max(seek + 1, Math.Min(seek + step, count - 1)), 2 * step)
                : (seek, step);
    }

    /// <returns>False when no verdict can be had for what is left of the budget.</returns>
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
