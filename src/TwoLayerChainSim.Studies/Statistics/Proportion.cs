using MathNet.Numerics.Distributions;

namespace TwoLayerChainSim.Studies.Statistics;

/// <summary>A share of successes with its exact confidence interval (Clopper and Pearson 1934).</summary>
/// <param name="Trials">Number of independent trials, at least 1.</param>
/// <param name="Low">Lower end of the interval, in [0, 1].</param>
/// <param name="High">Upper end of the interval, in [0, 1].</param>
internal readonly record struct Proportion(int Successes, int Trials, double Low, double High)
{
    /// <summary>
    /// Computes the interval from quantiles of the beta distribution. Its coverage is at least <paramref name="level"/>
    /// for every true share.
    /// </summary>
    /// <param name="level">The confidence level; 0.95 by default.</param>
    public static Proportion Compute(int successes, int trials, double level = Estimate.Level)
    {
        Require.That(
            trials >= 1 && successes >= 0 && successes <= trials, $"{successes} of {trials} is not a proportion");
        var tail = (1 - level) / 2;
        var low = successes == 0 ? 0 : Beta.InvCDF(successes, trials - successes + 1, tail);
        var high = successes == trials ? 1 : Beta.InvCDF(successes + 1, trials - successes, 1 - tail);
        return new Proportion(successes, trials, low, high);
    }

    public Estimate ToEstimate() => new(Trials, (double)Successes / Trials, StandardDeviation: null, Low, High);
}
