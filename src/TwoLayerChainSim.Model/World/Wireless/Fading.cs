#pragma warning disable CS1591 // The Choice attributes document the members.
using System.Numerics;
using System.Runtime.CompilerServices;
using TwoLayerChainSim.Engine.Randomness;
using TwoLayerChainSim.Engine.Settings;

namespace TwoLayerChainSim.Model.World;

/// <summary>The model of how the small-scale (Rayleigh) power gain of a radio link varies over time.</summary>
public enum FadingMode
{
    [Choice("A new gain every coherence time", "[P] a long transfer sees many gains")]
    Block,

    // The gain at the start of a transfer lasts until its end. This is the literal reading of Feng et al. 2022.
    [Choice("One gain per transfer", "Feng 2022 read literally")]
    PerTransfer,

    // No gains are drawn. A link always has its rate averaged over all gains, the ergodic rate.
    [Choice("Mean rate of the fading channel", "[P] for very large runs")]
    Ergodic,

    [Choice("No fading", "[P]")]
    None,
}

/// <summary>
/// Block fading without state. A block is a period of one coherence time. A link's power gain in a block is
/// exponentially distributed with mean 1 and is computed from a hash of the link and the block. All compared schemes
/// therefore see the same gains, whatever and whenever they send.
/// </summary>
internal static class BlockFading
{
    /// <summary>Returns the power gain of a link during a coherence block.</summary>
    /// <param name="linkKey">The link's random seed, from <see cref="RandomStreams.Key"/>.</param>
    /// <param name="block">Number of the block: time divided by the coherence time.</param>
    public static double PowerGain(ulong linkKey, long block)
    {
        var bits = StableHash.Combine(linkKey, unchecked((ulong)block));

        // Map the top 52 bits to a uniform number in (0, 1). It is never 0, so the logarithm is finite.
        var uniform = ((bits >> 12) + 0.5) * (1.0 / (1UL << 52));
        return -Math.Log(uniform);
    }

    /// <summary>Returns lower bounds on <see cref="PowerGain"/> for several links, tight for small gains.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static Vector<double> BoundPowerGains(Vector<ulong> linkKeys, long block)
    {
        // −ln u ≥ 1 − u. As the mantissa of a number in [1, 2), the top 52 bits give 1 + u − 2^−53. The bound is
        // 1 − u − 2^−53, which leaves room for the rounding of the logarithm.
        var bits = StableHash.CombineEach(linkKeys, unchecked((ulong)block));
        var onePlusUniform = Vector.AsVectorDouble(bits >>> 12) | Vector<double>.One;
        return new Vector<double>(2 - (1.0 / (1UL << 52))) - onePlusUniform;
    }
}
