using MathNet.Numerics;

namespace TwoLayerChainSim.Model.Learning.Privacy;

/// <summary>The way two neighbouring data sets differ in a differential-privacy guarantee.</summary>
internal enum Neighbours
{
    /// <summary>One data set has an extra record (data item); the worse of the two cases below counts.</summary>
    Either,

    /// <summary>The mechanism ran on the data set without the record, and the neighbour adds it.</summary>
    Add,

    /// <summary>The mechanism ran on the data set with the record, and the neighbour removes it.</summary>
    Remove,
}

/// <summary>
/// The exact differential-privacy analysis of Gaussian noise (Balle and Wang 2018, Theorem 8). <em>Noise</em> is the
/// standard deviation divided by the sensitivity, the maximum effect of one record on the released sum.
/// </summary>
internal static class GaussianMechanism
{
    /// <summary>The value at which <see cref="FindSmallest"/> stops looking for an upper end of its interval.</summary>
    private const double SearchLimit = 1e9;

    /// <summary>
    /// Returns the smallest delta for which (<paramref name="epsilon"/>, delta)-differential privacy holds.
    /// </summary>
    /// <param name="noise">Standard deviation over sensitivity, above 0.</param>
    /// <param name="rate">Probability with which each record takes part (Poisson sampling), (0, 1].</param>
    public static double Delta(double epsilon, double noise, double rate = 1, Neighbours neighbours = Neighbours.Either)
    {
        if (neighbours == Neighbours.Either)
        {
            return Math.Max(
                Delta(epsilon, noise, rate, Neighbours.Add), Delta(epsilon, noise, rate, Neighbours.Remove));
        }

        // Without sampling, adding and removing a record give the same delta.
        return neighbours == Neighbours.Remove || rate == 1
            ? DeltaForRemoval(epsilon, noise, rate)
            : DeltaForAddition(epsilon, noise, rate);
    }

    /// <summary>Returns delta for a neighbour that lacks the record.</summary>
    /// <remarks>
    /// In units of the sensitivity, the output without the record is N(0, noise²). With the record it is N(1, noise²)
    /// if the record is sampled, and N(0, noise²) otherwise. The privacy loss, the log-likelihood ratio of an output
    /// between the two data sets, exceeds epsilon above some threshold. Delta is the probability of such an output,
    /// minus e^epsilon times that probability for the neighbour.
    /// </remarks>
    private static double DeltaForRemoval(double epsilon, double noise, double rate)
    {
        // The log-ratio of the densities of N(1, noise²) and N(0, noise²) at the threshold.
        var logDensityRatio = epsilon + LogOf1Plus((rate - 1) * Math.Exp(-epsilon)) - Math.Log(rate);
        var threshold = (noise * noise * logDensityRatio) + 0.5;
        return (rate * NormalCdf((1 - threshold) / noise))
            + ((1 - rate) * NormalCdf(-threshold / noise))
            - ExpTimesCdf(epsilon, -threshold / noise);
    }

    /// <summary>
    /// Returns delta for a neighbour that adds the record. The two distributions of <see cref="DeltaForRemoval"/> swap
    /// roles, so the privacy loss exceeds epsilon below the threshold.
    /// </summary>
    private static double DeltaForAddition(double epsilon, double noise, double rate)
    {
        // The ratio of the densities of N(1, noise²) and N(0, noise²) at the threshold.
        var densityRatio = (Math.Exp(-epsilon) - 1 + rate) / rate;
        if (densityRatio <= 0)
        {
            return 0; // The privacy loss never reaches epsilon.
        }

        var threshold = (noise * noise * Math.Log(densityRatio)) + 0.5;
        return NormalCdf(threshold / noise)
            - ((1 - rate) * ExpTimesCdf(epsilon, threshold / noise))
            - (rate * ExpTimesCdf(epsilon, (threshold - 1) / noise));
    }

    /// <summary>Returns the smallest epsilon for a given noise and delta.</summary>
    /// <param name="noise">Standard deviation over sensitivity, at least 0; infinite if nothing is released.</param>
    /// <param name="delta">In (0, 1).</param>
    public static double Epsilon(double noise, double delta)
    {
        if (noise == 0)
        {
            return double.PositiveInfinity;
        }

        return Delta(epsilon: 0, noise) <= delta ? 0 : FindSmallest(epsilon => Delta(epsilon, noise) <= delta);
    }

    /// <summary>
    /// Returns the minimum noise for (<paramref name="epsilon"/>, <paramref name="delta"/>)-differential privacy.
    /// </summary>
    /// <param name="delta">In (0, 1).</param>
    public static double Noise(double epsilon, double delta) => FindSmallest(noise => Delta(epsilon, noise) <= delta);

    /// <summary>
    /// Returns the classical noise sqrt(2 ln(1.25 / delta)) / epsilon. It is proved only for epsilon below 1 and is too
    /// small for large epsilon (Balle and Wang 2018, Sec. 2.3).
    /// </summary>
    public static double ClassicalNoise(double epsilon, double delta) =>
        Math.Sqrt(2 * Math.Log(1.25 / delta)) / epsilon;

    /// <summary>
    /// Finds by bisection, to 14 digits, the smallest positive number that satisfies a monotone condition.
    /// </summary>
    internal static double FindSmallest(Func<double, bool> isEnough)
    {
        // Double a small first guess until it is enough. If nothing up to SearchLimit is enough, the result is the last
        // guess.
        var (low, high) = (0.0, 1e-3);
        while (!isEnough(high) && high < SearchLimit)
        {
            (low, high) = (high, 2 * high);
        }

        while (high - low > 1e-14 * high)
        {
            var middle = 0.5 * (low + high);
            (low, high) = isEnough(middle) ? (low, middle) : (middle, high);
        }

        return high;
    }

    /// <summary>Returns the standard normal cumulative distribution function (CDF).</summary>
    internal static double NormalCdf(double x) => 0.5 * SpecialFunctions.Erfc(-x / Constants.Sqrt2);

    /// <summary>Returns ln(1 + x), accurate even for small x (Kahan).</summary>
    internal static double LogOf1Plus(double x)
    {
        // The factor x / (sum - 1) corrects for the rounding error of the sum.
        var sum = 1 + x;
        return sum == 1 ? x : Math.Log(sum) * (x / (sum - 1));
    }

    /// <summary>Returns e^epsilon times the normal CDF at x, without overflow or underflow of the factors.</summary>
    private static double ExpTimesCdf(double epsilon, double x)
    {
        const double FarTail = -30;
        if (x > FarTail)
        {
            return Math.Exp(epsilon + Math.Log(NormalCdf(x)));
        }

        // Far in the tail, CDF(x) ≈ density(x) / -x · (1 - 1/x² + 3/x⁴ - 15/x⁶).
        var inverseSquare = 1 / (x * x);
        var series = 1 - (inverseSquare * (1 - (3 * inverseSquare * (1 - (5 * inverseSquare)))));
        var logCdf = (-x * x / 2) - Math.Log(-x * Math.Sqrt(2 * Math.PI)) + Math.Log(series);
        return Math.Exp(epsilon + logCdf);
    }
}
