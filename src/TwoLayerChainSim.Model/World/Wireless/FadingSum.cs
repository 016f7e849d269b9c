namespace TwoLayerChainSim.Model.World;

/// <summary>
/// An approximation of the sum of log2(1 + γ̄·g) over many coherence blocks, where γ̄ is the mean signal-to-noise ratio
/// and each block has an independent gain g ~ Exp(1). It makes a long transfer as cheap to simulate as a short one.
/// </summary>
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

    private const double LogGainStep = 0.25;

    /// <summary>
    /// Quadrature nodes for an expectation over Exp(1): the trapezoidal rule in ln g from −36 to 4, which converges
    /// exponentially. The omitted tails are below double precision.
    /// </summary>
    private static readonly ImmutableArray<(double Gain, double Weight)> Nodes =
    [
        .. Enumerable.Range(-144, 161)
            .Select(i => Math.Exp(i * LogGainStep))
            .Select(gain => (gain, LogGainStep * gain * Math.Exp(-gain))),
    ];

    /// <summary>
    /// Returns a number of blocks that almost certainly does not reach <paramref name="sum"/>; 0 if that number is
    /// below <see cref="MinimumBlocks"/>.
    /// </summary>
    public static double BlocksBelow(double meanSnr, double sum)
    {
        // The logarithm is concave: no sum exceeds that of equal gains with the same mean.
        var blocks = Math.Floor(sum / Math.Log2(1 + (LargestMeanGain * meanSnr)));
        return blocks < MinimumBlocks ? 0 : blocks;
    }

    /// <summary>Draws the sum by the Cornish-Fisher expansion of its quantiles up to the skewness.</summary>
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

        // On an extremely weak link, all rates and the variance round to 0.
        var skew = variance > 0 ? thirdMoment / variance : 0;
        var normal = stream.NextNormal();
        return (blocks * mean) + (Math.Sqrt(blocks * variance) * normal) + (skew * ((normal * normal) - 1) / 6);
    }
}
