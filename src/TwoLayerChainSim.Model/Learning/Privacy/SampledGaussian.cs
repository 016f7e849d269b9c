using MathNet.Numerics.RootFinding;
using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.Learning.Privacy;

/// <summary>The method that computes the total privacy cost of many releases.</summary>
internal enum Accountant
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
/// Each application is a <em>release</em>.
/// </summary>
/// <remarks>
/// In the formulas, q is <see cref="Rate"/>, and x is a draw of the noise in units of the sensitivity. The privacy loss
/// without sampling is u = (2x - 1) / (2 · Noise²). The likelihood ratio with sampling is 1 - q + q e^u.
/// </remarks>
/// <param name="Noise">Standard deviation over sensitivity, above 0.</param>
/// <param name="Rate">Probability with which each record takes part in a release (Poisson sampling), (0, 1].</param>
internal readonly record struct SampledGaussian(double Noise, double Rate = 1)
{
    /// <summary>
    /// The orders of Rényi divergence to try: 1.1, 1.2 ... 10.9 and 12, 13 ... 63, as in the library Opacus, and then
    /// orders that grow by 10 % each. These are needed for an epsilon below about ln(1 / delta) / 63.
    /// </summary>
    private static readonly ImmutableArray<double> Orders =
    [
        .. Enumerable.Range(1, 99).Select(tenth => 1 + (tenth / 10.0)),
        .. Enumerable.Range(12, 52).Select(order => (double)order),
        .. Enumerable.Range(1, 300).Select(power => 63 * Math.Pow(1.1, power)),
    ];

    /// <summary>Returns the epsilon after a number of releases.</summary>
    /// <param name="releases">At least 1.</param>
    /// <param name="delta">In (0, 1).</param>
    public double Epsilon(int releases, double delta, Accountant accountant) => accountant switch
    {
        // Without sampling, n releases are equivalent to one with the noise divided by sqrt(n).
        Accountant.Exact when Rate == 1 => GaussianMechanism.Epsilon(Noise / Math.Sqrt(releases), delta),

        // If a record's probability of ever being sampled is at most delta, then delta alone covers the risk.
        Accountant.Exact =>
            GetSamplingProbability(Rate, releases) <= delta ? 0 : PrivacyLoss.Epsilon(this, releases, delta),
        Accountant.Renyi => RenyiEpsilon(releases, delta).Epsilon,

        // Gaussian differential privacy with the parameter mu is that of one release with the noise 1 / mu.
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

        // Epsilon falls as the noise grows. Start with a guess of an interval around the wanted noise; the loops below
        // move it until it contains that noise. For the exact accountant, the fast Rényi accountant gives a close upper
        // end. For the others, the first guess is 1.
        var high = accountant == Accountant.Exact ? NoiseFor(epsilon, rate, releases, delta, Accountant.Renyi) : 1;
        var low = 0.8 * high;

        // Positive if the noise is too small. The logarithm and the clamping keep it finite for the root finder.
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

        var logNoise = Brent.FindRoot(x => Excess(Math.Exp(x)), Math.Log(low), Math.Log(high), accuracy: 1e-10);
        return Math.Exp(logNoise);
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
    /// Returns ln E[(1 - q + q e^u)^power], a moment of the likelihood ratio, integrated by the trapezoidal rule.
    /// </summary>
    internal double LogMoment(double power)
    {
        var variance = Noise * Noise;
        if (Rate == 1)
        {
            return power * (power - 1) / (2 * variance);
        }

        var step = ChooseIntegrationStep();
        var (from, to) = GetIntegrationRange(power);
        var largest = double.NegativeInfinity;
        var momentMinus1Sum = 0.0;
        var exponents = new double[(int)((to - from) / step)];
        for (var i = 0; i < exponents.Length; i++)
        {
            var x = from + (i * step);
            var ratioMinus1 = Rate * (Math.Exp(((2 * x) - 1) / (2 * variance)) - 1);
            var logRatio = LogRatio(x);
            var logDensity = -(x * x) / (2 * variance);
            exponents[i] = (power * logRatio) + logDensity;
            largest = Math.Max(largest, exponents[i]);

            // Integrate ratio^power - 1 - power · (ratio - 1) as well. The last term has the expectation 0, so this
            // gives the moment minus 1, and it avoids adding large terms that cancel.
            momentMinus1Sum += Math.Exp(logDensity) * (ExpMinus1(power * logRatio) - (power * ratioMinus1));
        }

        // For a moment near 1, its difference from 1 is more accurate. Otherwise use log-sum-exp, which cannot
        // overflow. To turn either sum into an integral, multiply it by the step and the density's normalising factor.
        var scale = step / (Noise * Math.Sqrt(2 * Math.PI));
        return Math.Abs(momentMinus1Sum * scale) < 0.5
            ? GaussianMechanism.LogOf1Plus(momentMinus1Sum * scale)
            : largest + Math.Log(scale * exponents.Sum(exponent => Math.Exp(exponent - largest)));
    }

    /// <summary>Returns a step that is short enough for both factors of the integrand of the moment.</summary>
    private double ChooseIntegrationStep()
    {
        // The normal density varies over a length of Noise.
        var stepForDensity = 0.35 * Noise;

        // The likelihood ratio bends over a length of Noise², where q e^u overtakes 1 - q. With very little noise that
        // region contributes almost nothing, so it need not be resolved.
        const double SmallNoise = 0.06;
        var stepForRatio = 0.25 * (Noise * Noise);
        return Noise < SmallNoise ? stepForDensity : Math.Min(stepForRatio, stepForDensity);
    }

    /// <summary>Returns ln(1 - q + q e^u) for one noise value, even if e^u overflows.</summary>
    internal double LogRatio(double x)
    {
        var loss = ((2 * x) - 1) / (2 * Noise * Noise);
        var ratioMinus1 = Rate * (Math.Exp(loss) - 1);
        return double.IsFinite(ratioMinus1) ? GaussianMechanism.LogOf1Plus(ratioMinus1) : Math.Log(Rate) + loss;
    }

    /// <summary>Returns the range of noise values that contribute to <see cref="LogMoment"/>.</summary>
    internal (double From, double To) GetIntegrationRange(double power)
    {
        // The integrand peaks between x = 0 and x = power. For a negative power, the peak does not move below
        // flatBelow, where q e^u is only e^-40 times 1 - q and the likelihood ratio is practically constant.
        var flatBelow = (Noise * Noise * (Math.Log((1 - Rate) / Rate) - 40)) + 0.5;
        var margin = 12 * Noise; // The normal density is negligible beyond 12 standard deviations.
        return (Math.Min(0, Math.Max(power, flatBelow)) - margin, Math.Max(1, power) + margin);
    }

    /// <summary>Returns the probability that a record is sampled in at least one release.</summary>
    internal static double GetSamplingProbability(double rate, int releases) =>
        rate == 1 ? 1 : -ExpMinus1(releases * GaussianMechanism.LogOf1Plus(-rate));

    /// <summary>Returns e^x - 1, accurate even for small x (Kahan).</summary>
    private static double ExpMinus1(double x)
    {
        var exponential = Math.Exp(x);
        if (exponential == 1)
        {
            return x;
        }

        var isNegligible = exponential - 1 == -1;
        if (isNegligible || double.IsInfinity(exponential))
        {
            return exponential - 1;
        }

        // The factor x / ln(e^x) corrects for the rounding error of e^x.
        return (exponential - 1) * (x / Math.Log(exponential));
    }
}
