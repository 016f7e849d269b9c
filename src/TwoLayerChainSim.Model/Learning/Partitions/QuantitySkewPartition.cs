#pragma warning disable CS1591 // The Choice and Setting attributes document the members.

namespace TwoLayerChainSim.Model.Learning;

/// <summary>
/// A partition in which each device gets a random subset of the training set, with log-normally distributed sizes.
/// </summary>
public sealed partial record QuantitySkewPartition : IDataPartitioner
{
    [Setting("Standard deviation of the logarithm of a device's sample count", "[P]", 0, 5, Name = "quantity-deviation",
        When = "learning.partition=quantity-skew")]
    public double Sigma { get; init; } = 0.5;

    /// <inheritdoc/>
    public ImmutableArray<ImmutableArray<int>> Assign(
        ReadOnlySpan<int> pool, int total, int devices, LabelledImages data, RandomStream stream)
    {
        var cumulative = new double[devices];
        var sum = 0.0;
        for (var i = 0; i < devices; i++)
        {
            sum += Math.Exp(Sigma * stream.NextNormal());
            cumulative[i] = sum;
        }

        // One sample each, the rest in proportion; rounding the running total keeps the sum exact.
        var sizes = new int[devices];
        var before = 0;
        for (var i = 0; i < devices; i++)
        {
            var upTo = (int)Math.Round((total - devices) * (cumulative[i] / sum));
            sizes[i] = 1 + upTo - before;
            before = upTo;
        }

        return Shares.Cut(pool, sizes);
    }
}
