using System.Runtime.CompilerServices;

namespace TwoLayerChainSim.Engine;

/// <summary>A 64-bit hash that is the same in every process and on every machine (unlike <c>HashCode</c>).</summary>
/// <remarks>
/// Strings are hashed by FNV-1a over UTF-16 code units. 64-bit words are mixed by the SplitMix64 finaliser (Steele et
/// al., OOPSLA 2014).
/// </remarks>
public static class StableHash
{
    /// <summary>Applies the SplitMix64 finaliser, a bijection of 64-bit words.</summary>
    public static ulong Mix(ulong word)
    {
        unchecked
        {
            word = (word ^ (word >> 30)) * 0xBF58476D1CE4E5B9UL;
            word = (word ^ (word >> 27)) * 0x94D049BB133111EBUL;
            return word ^ (word >> 31);
        }
    }

    /// <summary>Combines a running hash with the next word; order matters.</summary>
    public static ulong Combine(ulong hash, ulong word) =>
        // Multiplying the hash and adding a constant (both are odd and well mixed) makes the two arguments asymmetric.
        Mix(unchecked((hash * 0xD1342543DE82EF95UL) + 0x9E3779B97F4A7C15UL) ^ Mix(word));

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
