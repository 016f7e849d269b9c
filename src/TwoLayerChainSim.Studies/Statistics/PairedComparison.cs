namespace TwoLayerChainSim.Studies.Statistics;

/// <summary>
/// The difference of two schemes over the replications that both finished. The schemes share their random streams, so
/// the differences vary far less than the values (common random numbers).
/// </summary>
/// <param name="Difference">
/// The mean of the first scheme's value minus the second's, with its confidence interval. The interval is null if all
/// differences are equal and the pairs are too few for a sign test to be significant.
/// </param>
/// <param name="Unpaired">
/// Replications that only one of the two finished; they are left out and must be reported.
/// </param>
internal readonly record struct PairedComparison(Estimate Difference, int Unpaired)
{
    /// <summary>The relative tolerance within which differences count as equal.</summary>
    private const double EqualityTolerance = 1e-12;

    /// <summary>Computes the difference over the replications that both dictionaries contain.</summary>
    /// <typeparam name="TKey">The identifier of a replication, such as its index.</typeparam>
    /// <param name="comparisons">
    /// The number of simultaneous comparisons, at least 1. The Bonferroni correction makes all their intervals hold
    /// together with 95 % confidence. A difference is significant if its interval excludes 0.
    /// </param>
    public static PairedComparison Compute<TKey>(
        IReadOnlyDictionary<TKey, double> first, IReadOnlyDictionary<TKey, double> second, int comparisons = 1)
        where TKey : IComparable<TKey>
    {
        var differences = first.Keys.Where(second.ContainsKey).Order()
            .Select(replication => first[replication] - second[replication])
            .ToArray();
        var unpaired = first.Count + second.Count - (2 * differences.Length);
        var alpha = (1 - Estimate.Level) / comparisons;
        var difference = Estimate.OfMean(differences, 1 - alpha);

        // Equal differences give a t interval of zero width, which would make even two pairs significant. Keep that
        // interval only if a two-sided sign test is significant too. If n differences have the same sign, its p-value
        // is 2 × (1/2)^n.
        var scale = Math.Max(1, Math.Abs(difference.Mean ?? 0));
        var areAllEqual = difference.StandardDeviation <= EqualityTolerance * scale;
        var signTestPValue = Math.Pow(2, 1 - differences.Length);
        if (areAllEqual && signTestPValue > alpha)
        {
            difference = difference with { Low = null, High = null };
        }

        return new PairedComparison(difference, unpaired);
    }
}
