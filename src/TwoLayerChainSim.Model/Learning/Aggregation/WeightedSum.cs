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
        Span<double> sums = stackalloc double[BlockSize];
        for (var start = 0; start < sum.Length; start += BlockSize)
        {
            var count = Math.Min(BlockSize, sum.Length - start);
            sums.Clear();
            for (var i = 0; i < factors.Length; i++)
            {
                AddScaled(updates[i].Delta.Span.Slice(start, count), factors[i], sums);
            }

            for (var j = 0; j < count; j++)
            {
                sum[start + j] = (float)sums[j];
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // Skips the much slower unoptimised JIT tier.
    private static void AddScaled(ReadOnlySpan<float> values, double factor, Span<double> sums)
    {
        var j = 0;
        for (; j + Vector256<float>.Count <= values.Length; j += Vector256<float>.Count)
        {
            var (lower, upper) = Vector256.Widen(Vector256.Create(values[j..]));
            var low = sums[j..];
            var high = low[Vector256<double>.Count..];
            (Vector256.Create<double>(low) + factor * lower).CopyTo(low);
            (Vector256.Create<double>(high) + factor * upper).CopyTo(high);
        }

        for (; j < values.Length; j++)
        {
            sums[j] += factor * values[j];
        }
    }
}
