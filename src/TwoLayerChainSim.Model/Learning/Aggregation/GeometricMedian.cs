using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace TwoLayerChainSim.Model.Learning.Aggregation;

/// <summary>
/// The aggregation rule that finds the geometric median (Pillutla et al. 2022): the point with the smallest sum of
/// distances to the updates, weighted by their samples.
/// </summary>
/// <remarks>
/// It uses Weiszfeld's algorithm. The estimate starts at the weighted mean. Each step divides every update's weight by
/// its distance to the estimate and takes the mean again, so that distant updates lose their influence.
/// </remarks>
internal sealed class GeometricMedian : IAggregationRule
{
    /// <summary>The name of the rule in scenarios.</summary>
    public const string Name = "geometric-median";

    /// <summary>The number of steps of Weiszfeld's algorithm.</summary>
    public const int Steps = 100;

    /// <summary>The lower limit of a distance. It prevents a division by 0 if an update equals the estimate.</summary>
    private const double MinimumDistance = 1e-6;

    /// <inheritdoc/>
    public ImmutableArray<ModelUpdate> Combine(ImmutableArray<ModelUpdate> updates, Span<float> aggregate)
    {
        var estimate = new double[aggregate.Length];
        double[] weights = [.. updates.Select(update => update.Weight)];
        ComputeMean(updates, weights, estimate);
        for (var step = 0; step < Steps; step++)
        {
            for (var i = 0; i < weights.Length; i++)
            {
                var distance = ComputeDistance(updates[i].Delta.Span, estimate);
                weights[i] = updates[i].Weight / Math.Max(MinimumDistance, distance);
            }

            ComputeMean(updates, weights, estimate);
        }

        for (var i = 0; i < aggregate.Length; i++)
        {
            aggregate[i] = (float)estimate[i];
        }

        return updates;
    }

    private static void ComputeMean(ImmutableArray<ModelUpdate> updates, double[] weights, Span<double> mean)
    {
        var totalWeight = weights.Sum();
        mean.Clear();
        for (var i = 0; i < weights.Length; i++)
        {
            WeightedSum.AddScaled(updates[i].Delta.Span, weights[i] / totalWeight, mean);
        }
    }

    /// <summary>Returns the Euclidean distance. The vector width is fixed, so all processors round alike.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // Skips the much slower unoptimised JIT tier.
    private static double ComputeDistance(ReadOnlySpan<float> update, ReadOnlySpan<double> point)
    {
        var squares = Vector256<double>.Zero;
        var i = 0;
        for (; i + Vector256<float>.Count <= update.Length; i += Vector256<float>.Count)
        {
            // One vector of floats widens to two vectors of doubles.
            var (lower, upper) = Vector256.Widen(Vector256.Create(update[i..]));
            lower -= Vector256.Create(point[i..]);
            upper -= Vector256.Create(point[(i + Vector256<double>.Count)..]);
            squares += (lower * lower) + (upper * upper);
        }

        var sum = squares[0] + squares[1] + squares[2] + squares[3];
        for (; i < update.Length; i++)
        {
            var difference = update[i] - point[i];
            sum += difference * difference;
        }

        return Math.Sqrt(sum);
    }
}
