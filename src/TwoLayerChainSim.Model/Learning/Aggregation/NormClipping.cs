using MathNet.Numerics.Statistics;
using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Model.Learning.Aggregation;

/// <summary>
/// The aggregation rule that clips updates to the median norm of the round, then applies federated averaging (after Sun
/// et al. 2019).
/// </summary>
internal sealed class NormClipping : IAggregationRule
{
    /// <inheritdoc/>
    public ImmutableArray<ModelUpdate> Combine(ImmutableArray<ModelUpdate> updates, Span<float> aggregate)
    {
        double[] norms =
            [.. updates.Select(update => Math.Sqrt(PortableMath.Dot(update.Delta.Span, update.Delta.Span)))];
        var factors = ComputeClippingFactors(norms);
        WeightedSum.Compute(
            updates, [.. FedAvg.NormaliseWeights(updates).Zip(factors, (share, factor) => share * factor)], aggregate);

        return updates;
    }

    /// <summary>
    /// Returns, for each vector, the factor that shortens it to the median norm; 1 if its norm is at most the median.
    /// </summary>
    /// <param name="norms">The norms of the vectors, at least one.</param>
    internal static double[] ComputeClippingFactors(double[] norms)
    {
        // Sorting gives NaN a fixed place, which the selection in Statistics.Median does not.
        var median = SortedArrayStatistics.Median([.. norms.Order()]);
        return [.. norms.Select(norm => norm > median ? median / norm : 1)];
    }
}
