using System.Numerics;
using System.Runtime.CompilerServices;

namespace TwoLayerChainSim.Engine.Randomness;

/// <summary>A 64-bit hash that is the same in every process and on every machine (unlike <c>HashCode</c>).</summary>
/// <remarks>
/// Strings are hashed by FNV-1a over UTF-16 code units. 64-bit words are mixed by the SplitMix64 finaliser (Steele et
/// al., OOPSLA 2014).
/// </remarks>
internal static class StableHash
{
    private const ulong FirstMixer = 0xBF58476D1CE4E5B9UL;
    private const ulong SecondMixer = 0x94D049BB133111EBUL;

    // Multiplying the hash and adding a constant (both are odd and well mixed) makes the two arguments of Combine
    // asymmetric.
    private const ulong HashFactor = 0xD1342543DE82EF95UL;
    private const ulong HashOffset = 0x9E3779B97F4A7C15UL;

    /// <summary>Applies the SplitMix64 finaliser, a bijection of 64-bit words.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ulong Mix(ulong word)
    {
        unchecked
        {
            word = (word ^ (word >> 30)) * FirstMixer;
            word = (word ^ (word >> 27)) * SecondMixer;
            return word ^ (word >> 31);
        }
    }

    /// <summary>Combines a running hash with the next word; order matters.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static ulong Combine(ulong hash, ulong word) => Mix(unchecked((hash * HashFactor) + HashOffset) ^ Mix(word));

    /// <summary>Applies <see cref="Combine"/> to several running hashes and the same word.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Vector<ulong> CombineEach(Vector<ulong> hashes, ulong word)
    {
        var words = ((hashes * HashFactor) + new Vector<ulong>(HashOffset)) ^ new Vector<ulong>(Mix(word));
        words = (words ^ (words >>> 30)) * FirstMixer;
        words = (words ^ (words >>> 27)) * SecondMixer;
        return words ^ (words >>> 31);
    }

    /// <summary>Returns the hash of a text.</summary>
    public static ulong Of(ReadOnlySpan<char> text)
    {
        // The offset basis and, below, the prime of 64-bit FNV-1a.
        var hash = 0xCBF29CE484222325UL;
        foreach (var character in text)
        {
            hash = unchecked((hash ^ character) * 0x100000001B3UL);
        }

        return Mix(hash);
    }

    /// <summary>Maps the top 53 bits of a uniform word to a number in [0, 1).</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static double ToUniform(ulong word) => (word >> 11) * (1.0 / (1UL << 53));
}
