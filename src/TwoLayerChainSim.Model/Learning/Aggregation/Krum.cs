using System.Numerics.Tensors;
using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Model.Learning.Aggregation;

/// <summary>
/// The robust aggregation rules Krum and multi-Krum (Blanchard et al. 2017). An update's score is the sum of its
/// squared distances to its nearest neighbours. The result is the unweighted mean of the updates with the lowest
/// scores.
/// </summary>
/// <remarks>The paper's guarantee of robustness needs n ≥ 2f + 3, for n updates of which f are malicious.</remarks>
/// <param name="malicious">Returns f, given n.</param>
/// <param name="chosen">Returns the number of updates to average, given n and f.</param>
public sealed class Krum(Func<int, int> malicious, Func<int, int, int> chosen) : IAggregationRule
{
    /// <summary>Creates Krum, which takes the one update with the lowest score.</summary>
    /// <param name="malicious">Returns the assumed number of malicious updates, given the total.</param>
    public static Krum One(Func<int, int> malicious) => new(malicious, (_, _) => 1);

    /// <summary>Creates multi-Krum, which averages the n - f updates with the lowest scores.</summary>
    /// <param name="malicious">Returns the assumed number f of malicious updates, given the total n.</param>
    public static Krum Multi(Func<int, int> malicious) => new(malicious, (n, f) => Math.Max(1, n - f));

    /// <inheritdoc/>
    public ImmutableArray<ModelUpdate> Combine(ImmutableArray<ModelUpdate> updates, Span<float> aggregate)
    {
        var n = updates.Length;
        var f = malicious(n);
        var scores = ComputeScores(updates, f);
        // The updates arrive sorted by device and OrderBy is stable, so the lower device number wins a tie.
        var bestIndices = Enumerable.Range(0, n).OrderBy(i => scores[i]).Take(chosen(n, f));

        // Restore the order of the devices, so that the rounding of the sum does not depend on the scores.
        ImmutableArray<ModelUpdate> best = [.. bestIndices.Order().Select(i => updates[i])];
        WeightedSum.Compute(best, [.. best.Select(_ => 1.0 / best.Length)], aggregate);
        return best;
    }

    /// <summary>Returns the squared Euclidean distance between each pair of updates.</summary>
    internal static double[,] ComputeSquaredDistances(ImmutableArray<ModelUpdate> updates)
    {
        var n = updates.Length;
        var distances = new double[n, n];
        var difference = new float[updates[0].Delta.Length];
        for (var i = 0; i < n; i++)
        {
            for (var j = 0; j < i; j++)
            {
                TensorPrimitives.Subtract(updates[i].Delta.Span, updates[j].Delta.Span, difference);
                distances[i, j] = distances[j, i] = PortableMath.Dot(difference, difference);
            }
        }

        return distances;
    }

    /// <summary>
    /// Returns each update's score: the sum of the squared distances to its n - f - 2 nearest neighbours, or to the
    /// nearest one if n - f - 2 is below 1.
    /// </summary>
    internal static double[] ComputeScores(ImmutableArray<ModelUpdate> updates, int malicious)
    {
        var n = updates.Length;
        var distances = ComputeSquaredDistances(updates);
        var neighbours = Math.Min(n - 1, Math.Max(1, n - malicious - 2));
        IEnumerable<double> DistancesFrom(int i) =>
            Enumerable.Range(0, n).Where(j => j != i).Select(j => distances[i, j]);
        return [.. Enumerable.Range(0, n).Select(i => DistancesFrom(i).Order().Take(neighbours).Sum())];
    }
}
