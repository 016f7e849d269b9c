using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Engine;

namespace TwoLayerChainSim.Tests.Commands.Plan;

public class BetTests
{
    private const double Rounding = 1e-11;

    /// <summary>Computed independently.</summary>
    [Fact]
    public void The_interval_matches_the_reference_values()
    {
        Assert.Equal(0.95, SequentialMeanTest.Interval([.. Enumerable.Repeat(1.0, 85)]).Low, 0.001);
        Assert.Equal(0.05, SequentialMeanTest.Interval([.. Enumerable.Repeat(0.0, 85)]).High, 0.001);
    }

    [Fact]
    public void Both_wealths_match_the_reference_values()
    {
        var bet = new SequentialMeanTest(0.95, 0);
        (double Score, double Up)[] steps =
            [(1, 1.03506974712), (0.98, 1.05705946133), (0.9, 1.01941555746), (0.97, 1.03379064648), (1, 1.0703772585)];
        foreach (var (score, up) in steps)
        {
            bet.Add(score);
            Assert.Equal(up, bet.UpperWealth, Rounding);
        }

        Assert.Equal(0.223928314071, bet.LowerWealth, Rounding);
        Assert.Equal(1.0703772585, bet.MaxUpperWealth, Rounding);
        Assert.Equal(1, bet.MaxLowerWealth);

        var half = new SequentialMeanTest(0.5, 0);
        foreach (var score in (double[])[0.6, 0.45, 0.7])
        {
            half.Add(score);
        }

        Assert.Equal(1.34031470141, half.UpperWealth, Rounding);
        Assert.Equal(0.682497272126, half.LowerWealth, Rounding);
    }

    [Theory]
    [InlineData(0.5, 1, 7)]
    [InlineData(0.9, 1, 41)]
    [InlineData(0.95, 1, 85)]
    [InlineData(0.99, 1, 430)]
    [InlineData(0.95, 0.99, 105)]
    [InlineData(0.95, 0.5, 2)]
    [InlineData(0.95, 0, 2)]
    public void Constant_scores_give_a_verdict_after_the_expected_number_of_runs(double least, double score, int runs)
    {
        var trial = new Trial([new(least, 0)], 0.025);
        while (trial.Meets is null)
        {
            trial.Add([score]);
        }

        Assert.Equal((score >= least, runs), (trial.Meets, trial.Runs));
    }

    /// <summary>The worst case: the true mean is at the limit, and the test is checked after each score.</summary>
    [Fact]
    public void The_false_verdict_rate_is_within_the_level()
    {
        const int series = 2000, length = 600;
        const double level = 0.05;
        var wrong = Enumerable.Range(0, series).Count(number =>
        {
            var draws = new RandomStreams(1, number).Stream("scores");
            var bet = new SequentialMeanTest(0.95, 0);
            for (var i = 0; i < length && bet.MaxUpperWealth < 1 / level; i++)
            {
                bet.Add(draws.NextDouble() < 0.95 ? 1 : 0);
            }

            return bet.MaxUpperWealth >= 1 / level;
        });

        // Four standard errors above the promise; and nothing is given away.
        Assert.InRange((double)wrong / series, 0.02, level + (4 * Math.Sqrt(level * (1 - level) / series)));
    }
}
