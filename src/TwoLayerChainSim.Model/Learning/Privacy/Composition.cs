using MathNet.Numerics;

namespace TwoLayerChainSim.Model.Learning.Privacy;

/// <summary>
/// The optimal composition of differentially private releases that each have the same (epsilon, delta) guarantee
/// (Kairouz, Oh and Viswanath 2015, Theorem 3.3).
/// </summary>
public static class Composition
{
    /// <summary>Returns the smallest epsilon that the theorem guarantees for all releases together.</summary>
    /// <param name="epsilon">Epsilon of each release, above 0.</param>
    /// <param name="delta">Delta of each release, in [0, 1).</param>
    /// <param name="releases">At least 1.</param>
    /// <param name="total">The allowed delta of all releases together.</param>
    /// <returns>Null if the deltas of the releases alone exceed <paramref name="total"/>.</returns>
    public static double? Epsilon(double epsilon, double delta, int releases, double total)
    {
        double? best = null;
        for (var i = 0; i <= releases / 2; i++)
        {
            var composedDelta = 1 - (Math.Pow(1 - delta, releases) * (1 - ComputePureDelta(epsilon, releases, i)));
            if (composedDelta > total * (1 + 1e-12))
            {
                break;
            }

            best = (releases - (2 * i)) * epsilon;
        }

        return best;
    }

    /// <summary>Returns the theorem's δᵢ: the delta of pure releases at a total of (releases - 2i) · epsilon.</summary>
    private static double ComputePureDelta(double epsilon, int releases, int i) => Enumerable.Range(0, i).Sum(term =>
    {
        var logProbability = SpecialFunctions.BinomialLn(releases, term)
            + ((releases - term) * epsilon)
            - (releases * Math.Log(1 + Math.Exp(epsilon)));
        return Math.Exp(logProbability) * (1 - Math.Exp(2 * (term - i) * epsilon));
    });
}
