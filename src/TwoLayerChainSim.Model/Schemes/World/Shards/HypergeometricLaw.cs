namespace TwoLayerChainSim.Model.Schemes.World.Shards;

/// <summary>
/// The hypergeometric distribution: the number of marked items in a sample drawn without replacement, such as the
/// Byzantine members of a random committee.
/// </summary>
/// <param name="Population">The total number of items, at least 1.</param>
/// <param name="Marked">The number of marked items, in [0, population].</param>
/// <param name="Sample">The sample size, in [0, population].</param>
internal readonly record struct HypergeometricLaw(int Population, int Marked, int Sample)
{
    /// <summary>Returns the probability that the sample has at least <paramref name="count"/> marked items.</summary>
    public double AtLeast(int count)
    {
        var probabilities = ComputeProbabilities();
        return count <= MinCount ? 1 : Math.Min(1, probabilities.Skip(count).Sum());
    }

    /// <summary>
    /// Returns the probability that at least one of several disjoint samples has more marked items than it tolerates.
    /// </summary>
    /// <param name="samples">
    /// Each sample's size and tolerated count. The sizes add up to at most the population.
    /// </param>
    public static double SomeHasMore(int population, int marked, IEnumerable<(int Size, int Tolerated)> samples)
    {
        // Draw the samples one by one. safe[m] is the probability that no sample so far has too many marked items
        // and that m marked items remain.
        var safe = new double[marked + 1];
        safe[marked] = 1;
        var exceeded = 0.0;
        foreach (var (size, tolerated) in samples)
        {
            var nextSafe = new double[marked + 1];
            for (var remaining = 0; remaining <= marked; remaining++)
            {
                // draws[count] is the probability that this sample has that many marked items.
                var draws = safe[remaining] > 0
                    ? new HypergeometricLaw(population, remaining, size).ComputeProbabilities()
                    : [];
                for (var count = 0; count < draws.Length; count++)
                {
                    var probability = safe[remaining] * draws[count];
                    if (count <= tolerated)
                    {
                        nextSafe[remaining - count] += probability;
                    }
                    else
                    {
                        exceeded += probability;
                    }
                }
            }

            safe = nextSafe;
            population -= size;
        }

        return Math.Min(1, exceeded);
    }

    /// <summary>The smallest possible number of marked items in the sample.</summary>
    private int MinCount => Math.Max(0, Sample + Marked - Population);

    /// <summary>
    /// Returns P(k) = C(marked, k) C(population - marked, sample - k) / C(population, sample) for each k from 0 to its
    /// maximum, where C is the binomial coefficient.
    /// </summary>
    /// <remarks>
    /// The binomial coefficients would overflow. The method therefore gives the most likely k (the mode) the weight 1,
    /// derives the other weights from the ratios P(k) / P(k - 1), and normalises the weights.
    /// </remarks>
    private double[] ComputeProbabilities()
    {
        Require.That(
            Marked >= 0 && Marked <= Population && Sample >= 0 && Sample <= Population,
            $"{Marked} marked and a sample of {Sample} in {Population}");
        var weights = new double[Math.Min(Sample, Marked) + 1];
        var mode = (int)((Sample + 1L) * (Marked + 1L) / (Population + 2L));
        weights[mode] = 1;
        for (var k = mode + 1; k < weights.Length; k++)
        {
            weights[k] = weights[k - 1] * ComputeRatio(k);
        }

        for (var k = mode; k > MinCount; k--)
        {
            weights[k - 1] = weights[k] / ComputeRatio(k);
        }

        var sum = weights.Sum();
        return [.. weights.Select(weight => weight / sum)];
    }

    /// <summary>Returns P(k) / P(k - 1).</summary>
    private double ComputeRatio(int k) =>
        (Marked - k + 1.0) * (Sample - k + 1.0) / (k * (double)(Population - Marked - Sample + k));
}
