using MathNet.Numerics;

namespace TwoLayerChainSim.Model.Learning.Privacy;

/// <summary>
/// The optimal composition of differentially private releases that each have the same (epsilon, delta) guarantee
/// (Kairouz, Oh and Viswanath 2015, Theorem 3.3).
/// </summary>
internal static class Composition
{
    /// <summary>The relative rounding error that is forgiven when a delta is compared with its limit.</summary>
    private const double Tolerance = 1e-12;

    /// <summary>Returns the smallest epsilon that the theorem guarantees for all releases together.</summary>
    /// <param name="epsilon">Epsilon of each release, above 0.</param>
    /// <param name="delta">Delta of each release, in [0, 1).</param>
    /// <param name="releases">At least 1.</param>
    /// <param name="total">The largest delta that all releases together may have (the total delta).</param>
    /// <returns>The total epsilon; null if even the smallest total delta exceeds <paramref name="total"/>.</returns>
    public static double? Epsilon(double epsilon, double delta, int releases, double total)
    {
        // The theorem gives one guarantee for each i: a total epsilon of (releases - 2i) · epsilon, with a delta that
        // grows with i. Take the last one whose delta is allowed.
        double? best = null;
        for (var i = 0; i <= releases / 2; i++)
        {
            var composedDelta = 1 - (Math.Pow(1 - delta, releases) * (1 - ComputePureDelta(epsilon, releases, i)));
            if (composedDelta > total * (1 + Tolerance))
            {
                break;
            }

            best = (releases - (2 * i)) * epsilon;
        }

        return best;
    }

    /// <summary>
    /// Returns the theorem's δᵢ: the total delta at a total epsilon of (releases - 2i) · epsilon, if each release had a
    /// delta of 0 (pure differential privacy).
    /// </summary>
    /// <remarks>
    /// The worst case is randomised response, in which each release lies with probability 1 / (1 + e^epsilon). Each
    /// number of lies contributes its binomial probability times 1 - e^(total epsilon - privacy loss). The privacy loss
    /// of an outcome is (releases - 2 · lies) · epsilon. Only outcomes with fewer than i lies contribute, because only
    /// their loss exceeds the total epsilon.
    /// </remarks>
    private static double ComputePureDelta(double epsilon, int releases, int i) => Enumerable.Range(0, i).Sum(lies =>
    {
        var logProbability = SpecialFunctions.BinomialLn(releases, lies)
            + ((releases - lies) * epsilon)
            - (releases * Math.Log(1 + Math.Exp(epsilon)));
        var totalEpsilonMinusLoss = 2 * (lies - i) * epsilon;
        return Math.Exp(logProbability) * (1 - Math.Exp(totalEpsilonMinusLoss));
    });
}
