#pragma warning disable CS1591 // The Choice attributes document the members.

namespace TwoLayerChainSim.Model.World;

/// <summary>The model of how the small-scale (Rayleigh) power gain of a radio link varies over time.</summary>
public enum FadingMode
{
    [Choice("A new gain every coherence time", "[P] a long transfer sees many gains")]
    Block,

    [Choice("One gain per transfer", "Feng 2022 read literally")]
    PerTransfer,

    [Choice("Mean rate of the fading channel", "[P] for very large runs")]
    Ergodic,

    [Choice("No fading", "[P]")]
    None,
}

/// <summary>
/// Block fading whose gain is a pure function of (link, block): exponential with mean 1 from a hash. Nothing is stored,
/// and every scheme of a comparison sees the same channel whatever it sends and when.
/// </summary>
public static class BlockFading
{
    /// <summary>Returns the power gain of a link during a coherence block (a period of constant gain).</summary>
    /// <param name="linkKey">Key of the link, from <see cref="RandomStreams.Key"/>.</param>
    /// <param name="block">Number of the block: time divided by the coherence time.</param>
    public static double PowerGain(ulong linkKey, long block)
    {
        var bits = StableHash.Combine(linkKey, unchecked((ulong)block));

        // Map the top 52 bits to a uniform number in (0, 1). It is never 0, so the logarithm is finite.
        return -Math.Log(((bits >> 12) + 0.5) * (1.0 / (1UL << 52)));
    }
}
