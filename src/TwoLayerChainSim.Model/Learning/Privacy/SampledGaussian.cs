#pragma warning disable CS1591 // Attributes say what choices and settings are.
using MathNet.Numerics.RootFinding;

namespace TwoLayerChainSim.Model.Learning.Privacy;

/// <summary>How the privacy spent by many releases is counted.</summary>
public enum Accountant
{
    [Choice("The true epsilon: the distribution of the privacy loss, composed numerically", "Gopi 2021, arXiv 2106.02848")]
    Exact,

    [Choice("By Rényi divergences: an upper bound", "Mironov 2019, arXiv 1908.10530")]
    Renyi,

    [Choice("By the central limit theorem: an underestimate, so no guarantee", "Dong 2019, arXiv 1905.02383")]
    CentralLimit,
}

/// <summary>The Gaussian mechanism on a random part of the records, released many times.</summary>
/// <param name="Noise">Standard deviation over sensitivity, above 0.</param>
/// <param name="Rate">Probability with which each record takes part in a release (Poisson sampling), (0, 1].</param>
public readonly record struct SampledGaussian(double Noise, double Rate = 1)
{
    /// <summary>
    /// Orders at which Rényi divergences are tried: 1.1, 1.2 ... 10.9, then 12, 13 ... 63, as in the library Opacus, and higher ones
    /// without which no noise would reach an epsilon below ln(1 / delta) / 63.
    /// </summary>
    private static readonly ImmutableArray<double> Orders =
    [
        .. Enumerable.Range(1, 99).Select(tenth => 1 + (tenth / 10.0)), .. Enumerable.Range(12, 52).Select(order => (double)order),
        .. Enumerable.Range(1, 300).Select(power => 63 * Math.Pow(1.1, power)),
    ];

    /// <summary>From noise so small on, nothing happens where the loss of a sampled release bends.</summary>
    private const double Small = 0.06;

    /// <summary>Epsilon after some releases.</summary>
    /// <param name="releases">At least 1.</param>
    /// <param name="delta">In (0, 1).</param>
    public double Epsilon(int releases, double delta, Accountant accountant) => accountant switch
    {
        Accountant.Exact when Rate == 1 => GaussianMechanism.Epsilon(Noise / Math.Sqrt(releases), delta),
        Accountant.Exact => TakesPart(Rate, releases) <= delta ? 0 : PrivacyLoss.Epsilon(this, releases, delta),
        Accountant.Renyi => RenyiEpsilon(releases, delta).Epsilon,
        _ => GaussianMechanism.Epsilon(1 / CentralLimit(releases), delta),
    };

    /// <summary>
    /// The least noise with which some releases have at most an epsilon; 0 where that is so without any, because a record takes
    /// part in none of them but with a probability of at most delta.
    /// </summary>
    /// <param name="releases">At least 1.</param>
    /// <param name="delta">In (0, 1).</param>
    public static double NoiseFor(double epsilon, double rate, int releases, double delta, Accountant accountant)
    {
        if (accountant == Accountant.Exact && TakesPart(rate, releases) <= delta)
        {
            return 0;
        }

        // The larger the noise, the smaller epsilon, smoothly. Rényi divergences are quick and need a little more than the truth.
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

    /// <summary>The parameter mu of the normal distributions that are as hard to tell apart after many releases.</summary>
    /// <param name="releases">At least 1.</param>
    public double CentralLimit(int releases) => Rate * Math.Sqrt(releases * ExpMinus1(1 / (Noise * Noise)));

    /// <summary>The best promise that Rényi divergences give, and its order (Canonne, Kamath and Steinke 2020, Prop. 12).</summary>
    /// <param name="releases">At least 1.</param>
    /// <param name="delta">In (0, 1).</param>
    public (double Epsilon, double Order) RenyiEpsilon(int releases, double delta)
    {
        var best = (Epsilon: double.PositiveInfinity, Order: double.NaN);
        foreach (var order in Orders)
        {
            var divergence = releases * Renyi(order);
            var epsilon = divergence - ((Math.Log(delta) + Math.Log(order)) / (order - 1)) + Math.Log((order - 1) / order);
            best = epsilon < best.Epsilon ? (epsilon, order) : best;

            // Divergences grow with the order, and the other terms are never less than this from here on.
            if (divergence - ((1 + Math.Log(order)) / (order - 1)) >= best.Epsilon)
            {
                break;
            }
        }

        return (Math.Max(0, best.Epsilon), best.Order);
    }

    /// <summary>The Rényi divergence of one release.</summary>
    /// <param name="order">Above 1.</param>
    public double Renyi(double order) => LogMoment(order) / (order - 1);

    /// <summary>
    /// ln E[(1 - q + q e^u)^power] with u the privacy loss of full participation and x normal. The mean is taken by the trapezoidal
    /// rule, whose error falls exponentially with the step for such functions.
    /// </summary>
    internal double LogMoment(double power)
    {
        var variance = Noise * Noise;
        if (Rate == 1)
        {
            return power * (power - 1) / (2 * variance);
        }

        // The poles nearest to the real axis are pi times the variance away from it.
        var step = Math.Min(Noise < Small ? double.PositiveInfinity : 0.25 * variance, 0.35 * Noise);
        var (from, to) = Range(power);
        var (largest, excess) = (double.NegativeInfinity, 0.0);
        var exponents = new double[(int)((to - from) / step)];
        for (var i = 0; i < exponents.Length; i++)
        {
            var x = from + (i * step);
            var gain = Rate * (Math.Exp(((2 * x) - 1) / (2 * variance)) - 1);
            var (ratio, density) = (LogRatio(x), -(x * x) / (2 * variance));
            exponents[i] = (power * ratio) + density;
            largest = Math.Max(largest, exponents[i]);

            // E[e^u] = 1, so this sum is the mean minus 1 without its leading digits.
            excess += Math.Exp(density) * (ExpMinus1(power * ratio) - (power * gain));
        }

        var unit = step / (Noise * Math.Sqrt(2 * Math.PI));
        return Math.Abs(excess * unit) < 0.5
            ? GaussianMechanism.LogOf1Plus(excess * unit)
            : largest + Math.Log(unit * exponents.Sum(exponent => Math.Exp(exponent - largest)));
    }

    /// <summary>ln(1 - q + q e^u) for one value of the noise, also where e^u is beyond all numbers.</summary>
    internal double LogRatio(double x)
    {
        var loss = ((2 * x) - 1) / (2 * Noise * Noise);
        var gain = Rate * (Math.Exp(loss) - 1);
        return double.IsFinite(gain) ? GaussianMechanism.LogOf1Plus(gain) : Math.Log(Rate) + loss;
    }

    /// <summary>Values of the noise outside which nothing adds to the mean of a power.</summary>
    internal (double From, double To) Range(double power)
    {
        // A negative power moves the noise to where the ratio is small, at most to where it is 1 - q.
        var flat = (Noise * Noise * (Math.Log((1 - Rate) / Rate) - 40)) + 0.5;
        return (Math.Min(0, Math.Max(power, flat)) - (12 * Noise), Math.Max(1, power) + (12 * Noise));
    }

    /// <summary>The probability with which a record takes part in any release.</summary>
    internal static double TakesPart(double rate, int releases) =>
        rate == 1 ? 1 : -ExpMinus1(releases * GaussianMechanism.LogOf1Plus(-rate));

    /// <summary>e^x - 1 with all digits also for small x (Kahan).</summary>
    private static double ExpMinus1(double x) => Math.Exp(x) is var power && power == 1 ? x
        : power - 1 == -1 || double.IsInfinity(power) ? power - 1
        : (power - 1) * (x / Math.Log(power));
}
