using TwoLayerChainSim.Engine.Settings;

#pragma warning disable CS1591 // The Choice and Setting attributes document the members.

namespace TwoLayerChainSim.Model.Learning;

/// <summary>
/// A partition in which each device gets a random subset of the training set, with log-normally distributed sizes.
/// </summary>
public sealed record QuantitySkewPartition : IDataPartitioner
{
    [Setting("Standard deviation of the logarithm of a device's sample count", "[P]", 0, 5, Name = "quantity-deviation",
        When = "learning.partition=quantity-skew")]
    public double Sigma { get; init; } = 0.5;

    /// <summary>Assigns samples to devices and returns each device's sample indices.</summary>
    /// <param name="pool">The indices of the samples that may be used, in random order.</param>
    /// <param name="total">The number of samples to assign; at least one per device.</param>
    /// <param name="devices">The number of devices.</param>
    /// <param name="data">The training set. This partition ignores it, because labels play no role.</param>
    /// <param name="stream">The random numbers for the sizes.</param>
    public ImmutableArray<ImmutableArray<int>> Assign(
        ReadOnlySpan<int> pool, int total, int devices, LabelledImages data, RandomStream stream) =>
        Shares.Cut(pool, DrawSizes(total, devices, stream));

    /// <summary>Draws the number of samples of each device.</summary>
    internal int[] DrawSizes(long total, int devices, RandomStream stream)
    {
        var cumulative = new double[devices];
        var sum = 0.0;
        for (var i = 0; i < devices; i++)
        {
            sum += Math.Exp(Sigma * stream.NextNormal());
            cumulative[i] = sum;
        }

        // Every device gets one sample, and the other samples are divided in proportion to the log-normal weights.
        // Rounding the running total, rather than each size, makes the sizes add up to the total exactly.
        var sizes = new int[devices];
        var extraBefore = 0L;
        for (var i = 0; i < devices; i++)
        {
            var extraSoFar = (long)Math.Round((total - devices) * (cumulative[i] / sum));
            sizes[i] = int.CreateSaturating(1 + extraSoFar - extraBefore);
            extraBefore = extraSoFar;
        }

        return sizes;
    }
}
