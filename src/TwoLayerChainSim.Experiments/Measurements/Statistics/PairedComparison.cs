namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>
/// The difference of two schemes over the replications that both finished. The schemes share their random streams, so the
/// differences vary far less than the values (common random numbers).
/// </summary>
/// <param name="Difference">
/// Mean of first minus second, with its interval; without one where too few pairs, all with the same difference, say nothing of
/// how differences vary.
/// </param>
/// <param name="Unpaired">Replications that only one of the two finished; they are left out and must be reported.</param>
internal readonly record struct PairedComparison(Estimate Difference, int Unpaired)
{
    /// <summary>What the subtraction of equal pairs may leave.</summary>
    private const double Rounding = 1e-12;

    /// <summary>Compares value by value.</summary>
    /// <typeparam name="TKey">What identifies a replication, e.g. its index.</typeparam>
    /// <param name="comparisons">
    /// Comparisons that are read together, at least 1: all their intervals hold the true differences with 95 % (Bonferroni), so a
    /// difference is shown when its interval is without 0.
    /// </param>
    public static PairedComparison Of<TKey>(
        IReadOnlyDictionary<TKey, double> first, IReadOnlyDictionary<TKey, double> second, int comparisons = 1)
        where TKey : IComparable<TKey>
    {
        var differences = first.Keys.Where(second.ContainsKey).Order()
            .Select(replication => first[replication] - second[replication])
            .ToArray();
        var unpaired = first.Count + second.Count - (2 * differences.Length);
        var risk = (1 - Estimate.Level) / comparisons;
        var difference = Estimate.OfMean(differences, 1 - risk);

        // Student's interval around equal differences has no width: two accuracies of 0.002 less would prove something. Only as
        // many of one sign as chance rarely gives (sign test) do so.
        var isEqual = difference.StandardDeviation <= Rounding * Math.Max(1, Math.Abs(difference.Mean ?? 0));
        var isByChance = Math.Pow(2, 1 - differences.Length) > risk;
        return new(isEqual && isByChance ? difference with { Low = null, High = null } : difference, unpaired);
    }
}
