using System.Numerics.Tensors;
using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Model.Learning.Aggregation;

/// <summary>
/// The robust aggregation rule centred clipping (Karimireddy et al. 2021). Its estimate, the centre, starts at the
/// coordinate-wise median and takes three steps. Each step computes the offset from the centre to every update, clips
/// the offsets to their median norm, and moves the centre by their mean. Sample counts are ignored.
/// </summary>
internal sealed class CentredClipping : IAggregationRule
{
    private const int Steps = 3;

    /// <inheritdoc/>
    public ImmutableArray<ModelUpdate> Combine(ImmutableArray<ModelUpdate> updates, Span<float> aggregate)
    {
        TrimmedMean.Median.Combine(updates, aggregate);
        var meanOffset = new float[aggregate.Length];
        for (var step = 0; step < Steps; step++)
        {
            var centre = aggregate.ToArray();
            ImmutableArray<ModelUpdate> offsets =
                [.. updates.Select(update => update with { Delta = Difference(update, centre) })];
            double[] norms =
                [.. offsets.Select(update => Math.Sqrt(PortableMath.Dot(update.Delta.Span, update.Delta.Span)))];

            var clippingFactors = NormClipping.ComputeClippingFactors(norms);
            WeightedSum.Compute(offsets, [.. clippingFactors.Select(factor => factor / offsets.Length)], meanOffset);
            TensorPrimitives.Add(aggregate, meanOffset, aggregate);
        }

        return updates;
    }

    private static float[] Difference(ModelUpdate update, float[] centre)
    {
        var difference = new float[centre.Length];
        TensorPrimitives.Subtract(update.Delta.Span, centre, difference);
        return difference;
    }
}
