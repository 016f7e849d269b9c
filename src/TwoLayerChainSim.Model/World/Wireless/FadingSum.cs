namespace TwoLayerChainSim.Model.World;

/// <summary>
/// The sum of log2(1 + γ̄·g) over many coherence blocks with independent gains g ~ Exp(1), without a look at each
/// block: a long transfer then costs no more than a short one.
/// </summary>
internal static class FadingSum
{
    /// <summary>
    /// Shorter sums are taken block by block. From here on the distribution of <see cref="Draw"/> is that of the sum.
    /// </summary>
    public const int LeastBlocks = 256;

    /// <summary>
    /// The mean of <see cref="LeastBlocks"/> gains is larger with probability e^−24 (Chernoff bound).
    /// </summary>
    private const double LargestMeanGain = 1.5;

    private const double Step = 0.25;

    /// <summary>
    /// Gains and weights of a mean over Exp(1): the trapezoidal rule in ln g, which converges exponentially. What lies
    /// outside e^−36 to e^4 weighs less than the rounding of a double.
    /// </summary>
    private static readonly ImmutableArray<(double Gain, double Weight)> Nodes =
    [
        .. Enumerable.Range(-144, 161)
            .Select(i => Math.Exp(i * Step))
            .Select(gain => (gain, Step * gain * Math.Exp(-gain))),
    ];

    /// <summary>
    /// A number of blocks in which a sum is not reached; 0 where it may be reached within few blocks.
    /// </summary>
    public static double BlocksBelow(double meanSnr, double sum)
    {
        // The logarithm is concave: no sum exceeds that of equal gains with the same mean.
        var blocks = Math.Floor(sum / Math.Log2(1 + (LargestMeanGain * meanSnr)));
        return blocks < LeastBlocks ? 0 : blocks;
    }

    /// <summary>Draws the sum by the Cornish-Fisher expansion of its quantiles up to the skewness.</summary>
    /// <param name="stream">One normal number is drawn from it.</param>
    /// <param name="blocks">Number of blocks, at least <see cref="LeastBlocks"/>.</param>
    public static double Draw(RandomStream stream, double meanSnr, long blocks)
    {
        var mean = Nodes.Sum(node => node.Weight * Math.Log2(1 + (meanSnr * node.Gain)));
        var (variance, third) = (0.0, 0.0);
        foreach (var (gain, weight) in Nodes)
        {
            var deviation = Math.Log2(1 + (meanSnr * gain)) - mean;
            variance += weight * deviation * deviation;
            third += weight * deviation * deviation * deviation;
        }

        // On a hopeless link all rates are rounded to 0, and so is the variance.
        var skew = variance > 0 ? third / variance : 0;
        var normal = stream.NextNormal();
        return (blocks * mean) + (Math.Sqrt(blocks * variance) * normal) + (skew * ((normal * normal) - 1) / 6);
    }
}
