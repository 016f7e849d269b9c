#pragma warning disable CS1591 // The Choice and Setting attributes document the members.
using MathNet.Numerics.RootFinding;

namespace TwoLayerChainSim.Model.Learning.Privacy;

/// <summary>The method that computes the total privacy cost of many releases.</summary>
public enum Accountant
{
    [Choice(
        "The true epsilon: the distribution of the privacy loss, composed numerically", "Gopi 2021, arXiv 2106.02848")]
    Exact,

    [Choice("By Rényi divergences: an upper bound", "Mironov 2019, arXiv 1908.10530")]
    Renyi,

    [Choice("By the central limit theorem: an underestimate, so no guarantee", "Dong 2019, arXiv 1905.02383")]
    CentralLimit,
}

/// <summary>
/// The differential-privacy analysis of the Gaussian mechanism applied repeatedly to a random subset of the records.
/// </summary>
/// <remarks>
/// In the formulas, q is <see cref="Rate"/>, x is a draw of the noise, and u = (2x - 1) / (2 · Noise²) is the privacy
/// loss without sampling. The likelihood ratio with sampling is 1 - q + q e^u.
/// </remarks>
/// <param name="Noise">Standard deviation over sensitivity, above 0.</param>
/// <param name="Rate">Probability with which each record takes part in a release (Poisson sampling), (0, 1].</param>
public readonly record struct SampledGaussian(double Noise, double Rate = 1)
{
    /// <summary>
    /// The orders of Rényi divergence to try: 1.1, 1.2 ... 10.9 and 12, 13 ... 63, as in the library Opacus, plus
    /// higher ones that are needed for an epsilon below ln(1 / delta) / 63.
    /// </summary>
    private static readonly ImmutableArray<double> Orders =
    [
        .. Enumerable.Range(1, 99).Select(tenth => 1 + (tenth / 10.0)),
        .. Enumerable.Range(12, 52).Select(order => (double)order),
        .. Enumerable.Range(1, 300).Select(power => 63 * Math.Pow(1.1, power)),
    ];

    /// <summary>
    /// Below this noise, the integrand is negligible where the likelihood ratio bends, so a coarser step suffices.
    /// </summary>
    private const double SmallNoise = 0.06;

    /// <summary>Returns the epsilon after a number of releases.</summary>
    /// <param name="releases">At least 1.</param>
    /// <param name="delta">In (0, 1).</param>
    public double Epsilon(int releases, double delta, Accountant accountant) => accountant switch
    {
        Accountant.Exact when Rate == 1 => GaussianMechanism.Epsilon(Noise / Math.Sqrt(releases), delta),
        Accountant.Exact =>
            GetSamplingProbability(Rate, releases) <= delta ? 0 : PrivacyLoss.Epsilon(this, releases, delta),
        Accountant.Renyi => RenyiEpsilon(releases, delta).Epsilon,
        _ => GaussianMechanism.Epsilon(1 / CentralLimit(releases), delta),
    };

    /// <summary>
    /// Returns the minimum noise that keeps a number of releases within an epsilon. With the exact accountant it is 0
    /// if a record's probability of ever being sampled is at most delta.
    /// </summary>
    /// <param name="releases">At least 1.</param>
    /// <param name="delta">In (0, 1).</param>
    public static double NoiseFor(double epsilon, double rate, int releases, double delta, Accountant accountant)
    {
        if (accountant == Accountant.Exact && GetSamplingProbability(rate, releases) <= delta)
        {
            return 0;
        }

        // Epsilon falls smoothly with the noise, so bracket the root. The fast Rényi accountant gives a close upper
        // bound to start from.
        var high = accountant == Accountant.Exact ? NoiseFor(epsilon, rate, releases, delta, Accountant.Renyi) : 1;
        var low = 0.8 * high;
        double Excess(double noise) => Math.Log(Math.Clamp(
            new SampledGaussian(noise, rate).Epsilon(releases, delta, accountant) / epsilon, 1e-3, 1e3));
        while (Excess(high) > 0)
        {
            (low, high) = (high, 2 * high);
        }

        while (Excess(low) < 0)
        {
            (low, high) = (low / 2, low);
        }

        return Math.Exp(Brent.FindRoot(noise => Excess(Math.Exp(noise)), Math.Log(low), Math.Log(high), 1e-10));
    }

    /// <summary>
    /// Returns the parameter mu of Gaussian differential privacy that the central limit theorem gives for many
    /// releases.
    /// </summary>
    /// <param name="releases">At least 1.</param>
    public double CentralLimit(int releases) => Rate * Math.Sqrt(releases * ExpMinus1(1 / (Noise * Noise)));

    /// <summary>
    /// Returns the smallest epsilon over all Rényi orders, and that order (Canonne, Kamath and Steinke 2020, Prop. 12).
    /// </summary>
    /// <param name="releases">At least 1.</param>
    /// <param name="delta">In (0, 1).</param>
    public (double Epsilon, double Order) RenyiEpsilon(int releases, double delta)
    {
        var best = (Epsilon: double.PositiveInfinity, Order: double.NaN);
        foreach (var order in Orders)
        {
            var divergence = releases * Renyi(order);
            var epsilon =
                divergence - ((Math.Log(delta) + Math.Log(order)) / (order - 1)) + Math.Log((order - 1) / order);
            best = epsilon < best.Epsilon ? (epsilon, order) : best;

            // Stop early: the divergence grows with the order, and this expression bounds all later epsilons from
            // below.
            if (divergence - ((1 + Math.Log(order)) / (order - 1)) >= best.Epsilon)
            {
                break;
            }
        }

        return (Math.Max(0, best.Epsilon), best.Order);
    }

    /// <summary>Returns the Rényi divergence of one release.</summary>
    /// <param name="order">Above 1.</param>
    public double Renyi(double order) => LogMoment(order) / (order - 1);

    /// <summary>
    /// Returns ln E[(1 - q + q e^u)^power] by the trapezoidal rule, which converges exponentially for such functions.
    /// </summary>
    internal double LogMoment(double power)
    {
        var variance = Noise * Noise;
        if (Rate == 1)
        {
            return power * (power - 1) / (2 * variance);
        }

        // The poles nearest to the real axis are pi times the variance away from it.
        var step = Math.Min(Noise < SmallNoise ? double.PositiveInfinity : 0.25 * variance, 0.35 * Noise);
        var (from, to) = GetIntegrationRange(power);
        var largest = double.NegativeInfinity;
        var excess = 0.0;
        var exponents = new double[(int)((to - from) / step)];
        for (var i = 0; i < exponents.Length; i++)
        {
            var x = from + (i * step);
            var gain = Rate * (Math.Exp(((2 * x) - 1) / (2 * variance)) - 1);
            var ratio = LogRatio(x);
            var logDensity = -(x * x) / (2 * variance);
            exponents[i] = (power * ratio) + logDensity;
            largest = Math.Max(largest, exponents[i]);

            // Since E[gain] = 0, this sums to the mean minus 1 without cancellation.
            excess += Math.Exp(logDensity) * (ExpMinus1(power * ratio) - (power * gain));
        }

        // Use the excess if the mean is near 1, otherwise log-sum-exp.
        var unit = step / (Noise * Math.Sqrt(2 * Math.PI));
        return Math.Abs(excess * unit) < 0.5
            ? GaussianMechanism.LogOf1Plus(excess * unit)
            : largest + Math.Log(unit * exponents.Sum(exponent => Math.Exp(exponent - largest)));
    }

    /// <summary>Returns ln(1 - q + q e^u) for one noise value, even if e^u overflows.</summary>
    internal double LogRatio(double x)
    {
        var loss = ((2 * x) - 1) / (2 * Noise * Noise);
        var gain = Rate * (Math.Exp(loss) - 1);
        return double.IsFinite(gain) ? GaussianMechanism.LogOf1Plus(gain) : Math.Log(Rate) + loss;
    }

    /// <summary>Returns the range of noise values that contribute to <see cref="LogMoment"/>.</summary>
    internal (double From, double To) GetIntegrationRange(double power)
    {
        // A negative power shifts the mass towards small ratios, but no further than where the ratio flattens at 1 - q.
        var flat = (Noise * Noise * (Math.Log((1 - Rate) / Rate) - 40)) + 0.5;
        return (Math.Min(0, Math.Max(power, flat)) - (12 * Noise), Math.Max(1, power) + (12 * Noise));
    }

    /// <summary>Returns the probability that a record is sampled in at least one release.</summary>
    internal static double GetSamplingProbability(double rate, int releases) =>
        rate == 1 ? 1 : -ExpMinus1(releases * GaussianMechanism.LogOf1Plus(-rate));

    /// <summary>Returns e^x - 1, accurate even for small x (Kahan).</summary>
    private static double ExpMinus1(double x)
    {
        var power = Math.Exp(x);
        if (power == 1)
        {
            return x;
        }

        return power - 1 == -1 || double.IsInfinity(power) ? power - 1 : (power - 1) * (x / Math.Log(power));
    }
}
