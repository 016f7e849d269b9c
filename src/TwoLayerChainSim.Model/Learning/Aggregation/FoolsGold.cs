using System.Numerics.Tensors;

namespace TwoLayerChainSim.Model.Learning.Aggregation;

/// <summary>
/// The aggregation rule FoolsGold (Fung et al. 2018): federated averaging that down-weights devices with similar update
/// histories.
/// </summary>
/// <remarks>
/// Colluding attackers send similar updates. So do honest devices with similar data, while random attackers do not. An
/// instance keeps the histories of one learning task.
/// </remarks>
public sealed class FoolsGold : IAggregationRule
{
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

        // Pardoning: a device that resembles a more suspicious one is probably honest, so scale that similarity down.
        double Pardon(int i, int j) => maxSimilarity[j] > maxSimilarity[i]
            ? similarities[i][j] * maxSimilarity[i] / maxSimilarity[j]
            : similarities[i][j];
        double[] dissimilarities = [.. devices.Select(i => 1 - devices.Max(j => Pardon(i, j)))];
        var largest = dissimilarities.Max();
        return
        [
            .. dissimilarities.Select(
                dissimilarity => largest <= 0 ? 1 : Logit(Math.Min(0.99, dissimilarity / largest))),
        ];
    }

    /// <summary>Returns the logit of a share plus 0.5, clamped to [0, 1].</summary>
    private static double Logit(double share) =>
        share <= 0 ? 0 : Math.Clamp(Math.Log(share / (1 - share)) + 0.5, 0, 1);
}
