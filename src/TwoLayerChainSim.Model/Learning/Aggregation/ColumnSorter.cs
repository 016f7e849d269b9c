using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace TwoLayerChainSim.Model.Learning.Aggregation;

/// <summary>Sorts all columns of a table at once with a sorting network.</summary>
/// <remarks>
/// A sorting network compares fixed pairs of rows, whatever their values. One vector minimum and one vector maximum
/// therefore do the same step for many columns, without a branch. The network is Batcher's odd-even merge sort.
/// </remarks>
internal static class ColumnSorter
{
    /// <summary>The number of columns of a table. It is a multiple of every processor's vector length.</summary>
    public const int Width = 64;

    /// <summary>Sorts each column in ascending order.</summary>
    /// <param name="table">Rows of <see cref="Width"/> values, one after the other. No value may be NaN.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // Skips the much slower unoptimised JIT tier.
    public static void Sort(Span<float> table)
    {
        var rowCount = table.Length / Width;

        // Each pass merges neighbouring sorted runs of rows into runs of twice the length.
        for (var runLength = 1; runLength < rowCount; runLength *= 2)
        {
            // A merge compares rows at ever smaller distances.
            for (var distance = runLength; distance >= 1; distance /= 2)
            {
                // Each group of "distance" rows is compared, row by row, with the next group. In the first step of a
                // merge, the groups are the two runs. Later steps skip the first group, because the earlier steps have
                // already put each of its rows in order with the row one group further on.
                var firstGroup = distance == runLength ? 0 : distance;
                for (var group = firstGroup; group + distance < rowCount; group += 2 * distance)
                {
                    // If the next group begins another pair of runs, the two groups belong to different merges.
                    var crossesIntoNextMerge = (group + distance) % (2 * runLength) == 0;
                    if (!crossesIntoNextMerge)
                    {
                        var pairs = Math.Min(distance, rowCount - group - distance);
                        OrderPairs(
                            smaller: table.Slice(group * Width, pairs * Width),
                            larger: table.Slice((group + distance) * Width, pairs * Width));
                    }
                }
            }
        }
    }

    /// <summary>
    /// At each position, puts the minimum of two values into one span and the maximum into the other.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void OrderPairs(Span<float> smaller, Span<float> larger)
    {
        var minima = MemoryMarshal.Cast<float, Vector<float>>(smaller);
        var maxima = MemoryMarshal.Cast<float, Vector<float>>(larger);
        for (var i = 0; i < minima.Length; i++)
        {
            var first = minima[i];
            var second = maxima[i];
            minima[i] = Vector.MinNative(first, second);
            maxima[i] = Vector.MaxNative(first, second);
        }
    }
}
