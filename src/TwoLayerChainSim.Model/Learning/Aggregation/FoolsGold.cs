using System.Numerics.Tensors;
using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Model.Learning.Aggregation;

/// <summary>
/// The aggregation rule FoolsGold (Fung et al. 2018): federated averaging that down-weights devices with similar update
/// histories.
/// </summary>
/// <remarks>
/// A device's history is the sum of its updates so far. The rule assumes that colluding attackers have similar
/// histories. It therefore also penalises honest devices with similar data, and misses attackers that send random
/// updates. An instance keeps the histories of one learning task.
/// </remarks>
public sealed class FoolsGold : IAggregationRule
{
    /// <summary>
    /// The cap on a device's dissimilarity x, which measures how much its history differs from the others. The weight
    /// is derived from logit(x) = ln(x / (1 - x)), which would be infinite at x = 1.
    /// </summary>
    private const double MaximumDissimilarity = 0.99;

    private readonly Dictionary<int, float[]> _histories = [];

    /// <inheritdoc/>
    public ImmutableArray<ModelUpdate> Combine(ImmutableArray<ModelUpdate> updates, Span<float> aggregate)
    {
        foreach (var update in updates)
        {
            if (!_histories.TryGetValue(update.Device, out var history))
            {
                _histories[update.Device] = history = new float[aggregate.Length];
            }

            TensorPrimitives.Add(history, update.Delta.Span, history);
        }

        var weights = ComputeWeights([.. updates.Select(update => _histories[update.Device])]);
        ImmutableArray<ModelUpdate> weighted = [.. updates
            .Select((update, i) => update with { Weight = update.Weight * weights[i] })
            .Where(update => update.Weight > 0)];

        // If every weight is 0, the aggregate stays as the caller passed it: all zeros.
        if (!weighted.IsEmpty)
        {
            WeightedSum.Compute(weighted, FedAvg.NormaliseWeights(weighted), aggregate);
        }

        return weighted;
    }

    /// <summary>Computes each device's weight in [0, 1] from the sum of its updates so far.</summary>
    internal static double[] ComputeWeights(IReadOnlyList<float[]> histories)
    {
        double[] norms = [.. histories.Select(history => Math.Sqrt(PortableMath.Dot(history, history)))];

        // Cosine similarity between different devices; negative values count as 0.
        double ComputeSimilarity(int i, int j) => i == j || norms[i] == 0 || norms[j] == 0
            ? 0
            : Math.Max(0, PortableMath.Dot(histories[i], histories[j]) / (norms[i] * norms[j]));
        var devices = Enumerable.Range(0, norms.Length);
        double[][] similarities = [.. devices.Select(i => devices.Select(j => ComputeSimilarity(i, j)).ToArray())];
        double[] maxSimilarity = [.. similarities.Select(row => row.Max())];

        // Pardoning: if device j has a higher maximum similarity than device i, then j is the likelier attacker and i
        // may resemble it by chance. So scale i's similarity to j down by the ratio of the two maxima.
        double Pardon(int i, int j) => maxSimilarity[j] > maxSimilarity[i]
            ? similarities[i][j] * maxSimilarity[i] / maxSimilarity[j]
            : similarities[i][j];
        double[] dissimilarities = [.. devices.Select(i => 1 - devices.Max(j => Pardon(i, j)))];

        var largest = dissimilarities.Max();
        if (largest <= 0)
        {
            // All histories point the same way, so no device stands out and all keep their full weight.
            return [.. devices.Select(_ => 1.0)];
        }

        // Rescale so that the least similar device has 1.
        var rescaled = dissimilarities.Select(dissimilarity => dissimilarity / largest);
        return [.. rescaled.Select(dissimilarity => ClampedLogit(Math.Min(MaximumDissimilarity, dissimilarity)))];
    }

    /// <summary>Returns logit(x) + 0.5, clamped to [0, 1]. This pushes weights towards either 0 or 1.</summary>
    private static double ClampedLogit(double x) => x <= 0 ? 0 : Math.Clamp(Math.Log(x / (1 - x)) + 0.5, 0, 1);
}
