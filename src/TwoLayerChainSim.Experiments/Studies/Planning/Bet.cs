namespace TwoLayerChainSim.Experiments.Studies.Planning;

/// <summary>
/// Tests whether the mean of scores in [0, 1] is at least a given one. Two gamblers bet on each score, one that the mean
/// is above, one that it is below; who is wrong ever has 1/e times the stake with probability e at most (Ville's
/// inequality), whatever the distribution is and however often one looks.
/// </summary>
/// <param name="least">The mean that is asked for, in (0, 1).</param>
/// <param name="slack">The mean is above only by more than this, and below only by more than this.</param>
internal sealed class Bet(double least, double slack)
{
    private static readonly ImmutableArray<double> Stakes = [.. Enumerable.Range(0, 6).Select(i => 0.999 / (1 << i))];

    private readonly double _high = least + slack;
    private readonly double _low = least - slack;
    private readonly double[] _up = Start();
    private readonly double[] _down = Start();
    private double _sum;
    private double _sumOfSquares;

    /// <summary>What the gambler who says "above" has now; he started with 1.</summary>
    public double Up => _up.Sum();

    /// <summary>What the gambler who says "below" has now.</summary>
    public double Down => _down.Sum();

    /// <summary>The most that the first one ever had.</summary>
    public double Above { get; private set; } = 1;

    /// <summary>The most that the second one ever had.</summary>
    public double Below { get; private set; } = 1;

    public int Scores { get; private set; }

    public double Least => least;

    public double Mean => _sum / Scores;

    /// <summary>Whether the mean seen so far is what is asked for.</summary>
    public bool LooksMet => Mean >= least;

    /// <summary>A 95 % interval of the mean score that holds whenever one looks: the means against which no bet is won.</summary>
    public static (double Low, double High) Interval(ImmutableArray<double> scores)
    {
        return (Edge(0, bet => bet.Up), Edge(1, bet => bet.Down));

        double Edge(double outside, Func<Bet, double> wealth)
        {
            for (var inside = Math.Max(0, scores.Average()); Math.Abs(inside - outside) > 1e-4;)
            {
                var bet = new Bet((inside + outside) / 2, slack: 0);
                foreach (var score in scores)
                {
                    bet.Add(score);
                }

                (inside, outside) = wealth(bet) < 2 / 0.05 ? (bet.Least, outside) : (inside, bet.Least);
            }

            return outside;
        }
    }

    /// <param name="score">At most 1. One below 0 counts in full against the mean, and may cost the first gambler a whole stake.</param>
    public void Add(double score)
    {
        Require.That(score <= 1, $"score {score}");
        (Scores, _sum, _sumOfSquares) = (Scores + 1, _sum + score, _sumOfSquares + (score * score));
        for (var i = 0; i < Stakes.Length; i++)
        {
            _up[i] *= Math.Max(0, 1 + (Stakes[i] * (score - _high) / _high));
            _down[i] *= 1 + (Stakes[i] * (_low - score) / (1 - _low));
        }

        (Above, Below) = (Math.Max(Above, Up), Math.Max(Below, Down));
    }

    /// <summary>About how many scores a verdict takes in all, if they go on like this.</summary>
    /// <param name="level">Probability of a false verdict.</param>
    /// <param name="isHopeful">Counts a standard error in favour of a verdict: few scores rule nothing out.</param>
    public double Forecast(double level, bool isHopeful)
    {
        var variance = Math.Max(1e-12, (_sumOfSquares / Scores) - (Mean * Mean));
        var distance = (LooksMet ? Mean - _high : _low - Mean) + (isHopeful ? Math.Sqrt(variance / Scores) : 0);
        if (distance <= 0)
        {
            return double.PositiveInfinity;
        }

        var square = variance + (distance * distance);
        var stake = Math.Min(distance / square, 1 / (LooksMet ? _high : 1 - _low));
        return Math.Log(2 / level) / ((stake * distance) - (stake * stake * square / 2));
    }

    private static double[] Start() => [1 / 2.0, 1 / 4.0, 1 / 8.0, 1 / 16.0, 1 / 32.0, 1 / 32.0];
}
