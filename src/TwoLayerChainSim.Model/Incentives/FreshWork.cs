using TwoLayerChainSim.Engine.Numerics;

namespace TwoLayerChainSim.Model.Incentives;

/// <summary>The test that tells trained updates from the last change of the global model plus noise.</summary>
/// <remarks>
/// Without that change, trained updates still point towards or away from each other. The cosine between noise and any
/// other vector has a standard deviation of only 1 / sqrt(parameters).
/// </remarks>
internal static class FreshWork
{
    /// <summary>Two updates have the same cosine to each other, so an honest one would fail with a rider's.</summary>
    public const int MinUpdates = 3;

    private const double ThresholdDeviations = 3;

    /// <summary>The share of an update's length below which its rest is an error of rounding.</summary>
    private const double RoundingShare = 1e-5;

    /// <summary>Counts a multiply-add per parameter for each pair of updates, and four for each rest.</summary>
    public static double CountOperations(int updates, int parameters) =>
        2.0 * parameters * updates * (((updates - 1) / 2.0) + 4);

    /// <summary>Returns true for each fresh update among at least <see cref="MinUpdates"/>.</summary>
    public static bool[] Test(IReadOnlyList<float[]> updates, float[] lastChange)
    {
        float[]?[] rests = [.. updates.Select(update => FindRest(update, lastChange))];
        var sums = new double[rests.Length];
        for (var i = 0; i < rests.Length; i++)
        {
            for (var j = 0; j < i; j++)
            {
                var cosine = rests[i] is null || rests[j] is null ? 0 : Math.Abs(PortableMath.Dot(rests[i], rests[j]));
                sums[i] += cosine;
                sums[j] += cosine;
            }
        }

        var threshold = ThresholdDeviations / Math.Sqrt(lastChange.Length);
        return Array.ConvertAll(sums, sum => sum / (sums.Length - 1) > threshold);
    }

    /// <summary>Returns the unit vector of an update without a direction; null if nothing finite remains.</summary>
    private static float[]? FindRest(float[] update, float[] direction)
    {
        var square = PortableMath.Dot(direction, direction);
        var factor = square > 0 ? PortableMath.Dot(update, direction) / square : 0;
        float[] rest = [.. update.Select((value, i) => (float)(value - (factor * direction[i])))];
        var length = Math.Sqrt(PortableMath.Dot(rest, rest));
        return length > RoundingShare * Math.Sqrt(PortableMath.Dot(update, update))
            ? Array.ConvertAll(rest, value => (float)(value / length))
            : null;
    }
}
