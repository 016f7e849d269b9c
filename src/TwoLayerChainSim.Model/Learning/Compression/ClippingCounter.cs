using System.Numerics.Tensors;

namespace TwoLayerChainSim.Model.Learning.Compression;

/// <summary>The count of the values that a <see cref="RoundingGrid"/> cuts to its limit.</summary>
internal sealed class ClippingCounter
{
    /// <summary>The number of values beyond the limit; null before the first update.</summary>
    public long? Clipped { get; private set; }

    /// <summary>The largest magnitude in any finite update; null before the first one.</summary>
    /// <remarks>It excludes carried errors, which would not pile up under a sufficient limit.</remarks>
    public double? LargestChange { get; private set; }

    /// <param name="corrected">The update plus the error that its sender carries over from earlier ones.</param>
    public void Add(float[] update, float[] corrected, float limit)
    {
        Clipped = (Clipped ?? 0) + corrected.Count(value => Math.Abs(value) > limit);
        var largest = Math.Abs(TensorPrimitives.MaxMagnitude<float>(update));
        if (float.IsFinite(largest))
        {
            LargestChange = Math.Max(LargestChange ?? 0, largest);
        }
    }
}
