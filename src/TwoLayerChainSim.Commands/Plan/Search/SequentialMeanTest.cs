namespace TwoLayerChainSim.Commands.Plan.Search;

/// <summary>A sequential test of whether the mean of scores in [0, 1] is above or below a required mean.</summary>
/// <remarks>
/// The test is a pair of betting martingales. One bets on "above" and one on "below", each starting with a wealth of 1.
/// By Ville's inequality, the probability that a wrong bet ever reaches a wealth of 1/p is at most p. This holds for
/// any distribution and however often the test is checked. The best fraction to bet is unknown, so each wealth is split
/// over six accounts that bet different fixed fractions.
/// </remarks>
/// <param name="least">The required mean, in (0, 1).</param>
/// <param name="slack">The margin by which the mean must differ from the required mean for a verdict.</param>
internal sealed class SequentialMeanTest(double least, double slack)
{
    /// <summary>The probability that <see cref="Interval"/> misses the true mean.</summary>
    private const double IntervalLevel = 0.05;

    private const double IntervalTolerance = 1e-4;

    /// <summary>
    /// The fractions of the wealth that are bet on each score: almost 1, 1/2, and so on down to 1/32. The factor 0.999
    /// keeps a single score in [0, 1] from emptying an account.
    /// </summary>
    private static readonly ImmutableArray<double> Stakes = [.. Enumerable.Range(0, 6).Select(i => 0.999 / (1 << i))];

    private readonly double _high = least + slack;
    private readonly double _low = least - slack;

    private readonly double[] _up = CreateInitialWealth();
    private readonly double[] _down = CreateInitialWealth();
    private double _sum;
    private double _sumOfSquares;

    /// <summary>The current wealth of the bet that the mean is above the required mean.</summary>
    public double UpperWealth => _up.Sum();

    /// <summary>The current wealth of the bet that the mean is below the required mean.</summary>
    public double LowerWealth => _down.Sum();

    /// <summary>The maximum of <see cref="UpperWealth"/> so far.</summary>
    public double MaxUpperWealth { get; private set; } = 1;

    /// <summary>The maximum of <see cref="LowerWealth"/> so far.</summary>
    public double MaxLowerWealth { get; private set; } = 1;

    /// <summary>The number of scores added.</summary>
    public int Scores { get; private set; }

    /// <summary>The required mean.</summary>
    public double RequiredMean => least;

    public double Mean => _sum / Scores;

    /// <summary>Whether the sample mean so far reaches the required mean.</summary>
    public bool LooksMet => Mean >= least;

    /// <summary>Computes an anytime-valid 95 % interval of the mean: the means that neither bet rejects.</summary>
    public static (double Low, double High) Interval(ImmutableArray<double> scores)
    {
        return (BisectEdge(outside: 0, bet => bet.UpperWealth), BisectEdge(outside: 1, bet => bet.LowerWealth));

        // Bisects between the sample mean, which is inside the interval, and a mean that is outside it.
        double BisectEdge(double outside, Func<SequentialMeanTest, double> wealth)
        {
            // Negative scores are possible (see Add), but the interval is limited to [0, 1].
            var inside = Math.Max(0, scores.Average());
            while (Math.Abs(inside - outside) > IntervalTolerance)
            {
                var middle = (inside + outside) / 2;
                var bet = new SequentialMeanTest(middle, slack: 0);
                foreach (var score in scores)
                {
                    bet.Add(score);
                }

                // Each of the two ends gets half of the error probability.
                if (wealth(bet) < 2 / IntervalLevel)
                {
                    inside = middle;
                }
                else
                {
                    outside = middle;
                }
            }

            return outside;
        }
    }

    /// <summary>Updates both wealths with one score.</summary>
    /// <param name="score">
    /// The score of one simulation run: at most 1, and normally at least 0. It is negative if the run's mean delay is
    /// more than twice the delay that the user allows. Such a score is not clipped and can reduce the "above" wealth
    /// to 0.
    /// </param>
    public void Add(double score)
    {
        Require.That(score <= 1, $"score {score}");
        Scores++;
        _sum += score;
        _sumOfSquares += score * score;

        // The divisors scale the payoffs so that the worst score in [0, 1] loses exactly the stake.
        for (var i = 0; i < Stakes.Length; i++)
        {
            _up[i] *= Math.Max(0, 1 + (Stakes[i] * (score - _high) / _high));
            _down[i] *= 1 + (Stakes[i] * (_low - score) / (1 - _low));
        }

        MaxUpperWealth = Math.Max(MaxUpperWealth, UpperWealth);
        MaxLowerWealth = Math.Max(MaxLowerWealth, LowerWealth);
    }

    /// <summary>Estimates the total number of scores that a verdict needs; infinite if the mean is too close.</summary>
    /// <param name="level">The probability of a false verdict.</param>
    /// <param name="isHopeful">Whether to shift the sample mean by one standard error in favour of a verdict.</param>
    public double Forecast(double level, bool isHopeful) =>
        Forecast(level, standardErrors: isHopeful ? 1 : 0, isForPass: LooksMet);

    /// <summary>Estimates the scores that a pass needs if the mean is at the top of its 95 % interval.</summary>
    public double ForecastPass(double level) => Forecast(level, standardErrors: 2, isForPass: true);

    private double Forecast(double level, int standardErrors, bool isForPass)
    {
        // The lower bound keeps the variance positive if all scores are equal, despite rounding errors.
        var variance = Math.Max(1e-12, (_sumOfSquares / Scores) - (Mean * Mean));
        var distance = (isForPass ? Mean - _high : _low - Mean) + (standardErrors * Math.Sqrt(variance / Scores));
        if (distance <= 0)
        {
            return double.PositiveInfinity;
        }

        // A bet of s per unit of score raises the log wealth by about s * distance - s^2 * secondMoment / 2 per score.
        // That is largest at s = distance / secondMoment, but s is capped where the whole wealth is at stake. The
        // wealth must grow by a factor of about 2 / level, because one account starts with at most half of it.
        var secondMoment = variance + (distance * distance);
        var stake = Math.Min(distance / secondMoment, 1 / (isForPass ? _high : 1 - _low));
        return Math.Log(2 / level) / ((stake * distance) - (stake * stake * secondMoment / 2));
    }

    private static double[] CreateInitialWealth() => [1 / 2.0, 1 / 4.0, 1 / 8.0, 1 / 16.0, 1 / 32.0, 1 / 32.0];
}
