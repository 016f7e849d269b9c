using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace TwoLayerChainSim.Model.Learning.Aggregation;

/// <summary>Weighted sums of updates, in double precision and in the order given.</summary>
internal static class WeightedSum
{
    /// <summary>Number of parameters summed at a time, so that the accumulators fit on the stack.</summary>
    private const int BlockSize = 256;

    /// <summary>Writes Σ factor × update to <paramref name="sum"/>.</summary>
    /// <param name="updates">The updates, in the order in which they are summed.</param>
    public static void Compute(ImmutableArray<ModelUpdate> updates, double[] factors, Span<float> sum)
    {
        Span<double> blockSums = stackalloc double[BlockSize];
        for (var start = 0; start < sum.Length; start += BlockSize)
        {
            var count = Math.Min(BlockSize, sum.Length - start);
            blockSums.Clear();
            for (var i = 0; i < factors.Length; i++)
            {
                AddScaled(updates[i].Delta.Span.Slice(start, count), factors[i], blockSums);
            }

            for (var j = 0; j < count; j++)
            {
                sum[start + j] = (float)blockSums[j];
            }
        }
    }

    /// <summary>Adds factor × values to the sums. Each vector of floats is widened to two vectors of doubles.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // Skips the much slower unoptimised JIT tier.
    public static void AddScaled(ReadOnlySpan<float> values, double factor, Span<double> sums)
    {
        var j = 0;
        for (; j + Vector256<float>.Count <= values.Length; j += Vector256<float>.Count)
        {
            var (lowerValues, upperValues) = Vector256.Widen(Vector256.Create(values[j..]));
            var lowerSums = sums[j..];
            var upperSums = lowerSums[Vector256<double>.Count..];
            (Vector256.Create<double>(lowerSums) + factor * lowerValues).CopyTo(lowerSums);
            (Vector256.Create<double>(upperSums) + factor * upperValues).CopyTo(upperSums);
        }

        for (; j < values.Length; j++)
        {
            sums[j] += factor * values[j];
        }
    }
}
