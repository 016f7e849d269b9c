using MathNet.Numerics.Distributions;
using TwoLayerChainSim.Engine;
using TwoLayerChainSim.Studies.Statistics;

namespace TwoLayerChainSim.Tests.Studies.Measurements;

public class ProportionTests
{
    /// <summary>With no success the upper end solves (1-p)^n = 0.025.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(10)]
    [InlineData(1000)]
    public void No_success_gives_the_closed_upper_end(int trials)
    {
        var none = Proportion.Compute(0, trials);
        var all = Proportion.Compute(trials, trials);

        var closed = 1 - Math.Pow(0.025, 1.0 / trials);
        Assert.Equal(0, none.Low);
        Assert.Equal(closed, none.High, 1e-9);
        Assert.Equal(1 - closed, all.Low, 1e-9);
        Assert.Equal(1, all.High);
    }

    /// <summary>
    /// The defining equations: each end makes the observed count, or a more extreme one, have probability 2.5 %.
    /// </summary>
    [Theory]
    [InlineData(1, 5)]
    [InlineData(3, 30)]
    [InlineData(50, 100)]
    public void Each_binomial_tail_has_half_of_the_risk(int successes, int trials)
    {
        var proportion = Proportion.Compute(successes, trials);

        Assert.Equal(0.025, 1 - Binomial.CDF(proportion.Low, trials, successes - 1), 1e-8);
        Assert.Equal(0.025, Binomial.CDF(proportion.High, trials, successes), 1e-8);
    }

    [Fact]
    public void The_interval_has_at_least_its_nominal_coverage()
    {
        const double share = 0.13;
        const int trials = 40;

        var covered = Enumerable.Range(0, trials + 1)
            .Select(successes => (successes, interval: Proportion.Compute(successes, trials)))
            .Where(x => x.interval.Low <= share && share <= x.interval.High)
            .Sum(x => Binomial.PMF(share, trials, x.successes));

        Assert.InRange(covered, 0.95, 0.995);
    }

    [Fact]
    public void More_successes_than_trials_are_refused()
    {
        Assert.Throws<InvariantException>(() => Proportion.Compute(3, 2));
    }
}
