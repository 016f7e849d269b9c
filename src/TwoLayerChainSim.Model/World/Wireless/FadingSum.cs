namespace TwoLayerChainSim.Model.World.Wireless;

/// <summary>
/// An approximation of the total capacity of a fading radio link over many coherence blocks. It makes a long transfer
/// as cheap to simulate as a short one.
/// </summary>
/// <remarks>
/// In one coherence block the link carries log2(1 + γ̄·g) bit/s per Hz, where γ̄ is the mean signal-to-noise ratio and
/// g is the block's gain. The gains are independent and exponentially distributed with mean 1. "The sum" below is the
/// sum of these rates over the blocks.
/// </remarks>
internal static class FadingSum
{
    /// <summary>
    /// Minimum number of blocks for which <see cref="Draw"/> is accurate. Shorter sums are computed block by block.
    /// </summary>
    public const int MinimumBlocks = 256;

    /// <summary>
    /// An upper bound on the mean of <see cref="MinimumBlocks"/> gains, exceeded with probability below e^−24 (Chernoff
    /// bound).
    /// </summary>
    private const double LargestMeanGain = 1.5;

    /// <summary>The distance between quadrature nodes, in ln g.</summary>
    private const double LogGainStep = 0.25;

    /// <summary>
    /// The nodes and weights for computing an expectation over g by the trapezoidal rule in ln g. A weight is the step
    /// times the density of ln g, which is g·e^(−g).
    /// </summary>
    /// <remarks>
    /// The 161 nodes cover ln g from −36 (−144 steps) to 4 (16 steps). The omitted tails are below double precision.
    /// </remarks>
    private static readonly ImmutableArray<(double Gain, double Weight)> Nodes =
    [
        .. Enumerable.Range(-144, 161)
            .Select(i => Math.Exp(i * LogGainStep))
            .Select(gain => (gain, LogGainStep * gain * Math.Exp(-gain))),
    ];

    /// <summary>Returns a bound that the sum per block almost certainly stays below, over many blocks.</summary>
    /// <remarks>
    /// The logarithm is concave, so the sum is largest if every block has the mean gain (Jensen's inequality). That
    /// mean is almost certainly below <see cref="LargestMeanGain"/>.
    /// </remarks>
    public static double BoundPerBlock(double meanSnr) => Math.Log2(1 + (LargestMeanGain * meanSnr));

    /// <summary>
    /// Returns a number of blocks whose sum almost certainly stays below <paramref name="sum"/>; 0 if that number is
    /// less than <see cref="MinimumBlocks"/>.
    /// </summary>
    /// <param name="boundPerBlock">The link's <see cref="BoundPerBlock"/>.</param>
    public static double BlocksBelow(double boundPerBlock, double sum)
    {
        var blocks = Math.Floor(sum / boundPerBlock);
        return blocks < MinimumBlocks ? 0 : blocks;
    }

    /// <summary>
    /// Draws the sum from a normal distribution with a correction for skewness (Cornish-Fisher expansion).
    /// </summary>
    /// <param name="stream">One normal number is drawn from it.</param>
    /// <param name="blocks">Number of blocks, at least <see cref="MinimumBlocks"/>.</param>
    public static double Draw(RandomStream stream, double meanSnr, long blocks)
    {
        var mean = Nodes.Sum(node => node.Weight * Math.Log2(1 + (meanSnr * node.Gain)));
        var variance = 0.0;
        var thirdMoment = 0.0;
        foreach (var (gain, weight) in Nodes)
        {
            var deviation = Math.Log2(1 + (meanSnr * gain)) - mean;
            variance += weight * deviation * deviation;
            thirdMoment += weight * deviation * deviation * deviation;
        }

        // The correction needs the sum's skewness times its standard deviation. This equals the third central moment of
        // one block over its variance. On an extremely weak link, all rates and the variance round to 0.
        var scaledSkewness = variance > 0 ? thirdMoment / variance : 0;
        var normal = stream.NextNormal();
        return (blocks * mean) + (Math.Sqrt(blocks * variance) * normal)
            + (scaledSkewness * ((normal * normal) - 1) / 6);
    }
}
