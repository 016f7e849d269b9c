using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace TwoLayerChainSim.Model.Ledger;

/// <summary>
/// A vectorized SHA-256 (FIPS 180-4) for many short messages of equal length. It hashes eight messages at a time, one
/// per SIMD lane.
/// </summary>
/// <remarks>
/// This class exists for speed. For a short message, .NET's SHA-256 spends most of its time on the native call.
/// A Merkle tree of a million ledger entries needs two million hashes.
/// </remarks>
internal static class DigestBatch
{
    private const int Lanes = 8;
    private const int BlockBytes = 64;
    private const int LengthBytes = 8;

    /// <summary>Maximum number of messages that are faster to hash one by one.</summary>
    private const int MaxSingleMessages = 2;

    /// <summary>Maximum number of messages that are hashed on the calling thread alone.</summary>
    private const int MaxSequentialMessages = 10_000;

    private static ReadOnlySpan<uint> InitialHash =>
    [
        0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19,
    ];

    private static ReadOnlySpan<uint> RoundConstants =>
    [
        0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5,
        0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174,
        0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da,
        0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967,
        0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85,
        0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070,
        0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3,
        0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2,
    ];

    /// <summary>Computes the digest of each of a number of messages.</summary>
    /// <param name="bytes">Length of each message in bytes.</param>
    /// <param name="write">Writes the message with a given index; may be called on any thread.</param>
    public static Digest[] Compute(int messages, int bytes, SpanAction<byte, int> write)
    {
        var digests = new Digest[messages];
        if (messages <= MaxSingleMessages)
        {
            Span<byte> message = stackalloc byte[bytes];
            for (var i = 0; i < messages; i++)
            {
                write(message, i);
                digests[i] = Digest.Of(message);
            }

            return digests;
        }

        ParallelLoop.For(
            (messages + Lanes - 1) / Lanes,
            group =>
            {
                var first = group * Lanes;
                Hash(digests.AsSpan(first, Math.Min(Lanes, messages - first)), first, bytes, write);
            },
            threads: messages > MaxSequentialMessages ? -1 : 1);
        return digests;
    }

    /// <summary>Hashes up to eight consecutive messages, starting at the index <paramref name="first"/>.</summary>
    private static void Hash(Span<Digest> digests, int first, int bytes, SpanAction<byte, int> write)
    {
        // Padding (section 5.1.1) appends the byte 0x80, zeros, and the length in bits, to fill whole blocks.
        var paddedBytes = (bytes + 1 + LengthBytes + BlockBytes - 1) / BlockBytes * BlockBytes;
        Span<byte> messages = stackalloc byte[Lanes * paddedBytes];
        messages.Clear();
        for (var lane = 0; lane < digests.Length; lane++)
        {
            var message = messages.Slice(lane * paddedBytes, paddedBytes);
            write(message[..bytes], first + lane);
            message[bytes] = 0x80;
            BinaryPrimitives.WriteInt64BigEndian(message[^LengthBytes..], bytes * 8L);
        }

        Span<Vector256<uint>> state = stackalloc Vector256<uint>[InitialHash.Length];
        for (var i = 0; i < state.Length; i++)
        {
            state[i] = Vector256.Create(InitialHash[i]);
        }

        for (var offset = 0; offset < paddedBytes; offset += BlockBytes)
        {
            Compress(state, messages[offset..], paddedBytes);
        }

        for (var lane = 0; lane < digests.Length; lane++)
        {
            digests[lane] = new Digest(
                JoinWords(state, 0, lane), JoinWords(state, 2, lane), JoinWords(state, 4, lane),
                JoinWords(state, 6, lane));
        }
    }

    /// <summary>Joins two consecutive 32-bit words of one lane's hash into a 64-bit word.</summary>
    private static ulong JoinWords(ReadOnlySpan<Vector256<uint>> state, int word, int lane) =>
        ((ulong)state[word][lane] << 32) | state[word + 1][lane];

    /// <summary>
    /// Applies the compression function (section 6.2.2) to one block of each message. The variables a to h, t1 and t2
    /// are those of the standard.
    /// </summary>
    /// <param name="messages">
    /// The first message's block, followed by the others at a stride of <paramref name="paddedBytes"/>.
    /// </param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // Skips the much slower unoptimised JIT tier.
    private static void Compress(Span<Vector256<uint>> state, ReadOnlySpan<byte> messages, int paddedBytes)
    {
        Span<Vector256<uint>> words = stackalloc Vector256<uint>[16];
        Transpose(messages, paddedBytes, words);
        var (a, b, c, d) = (state[0], state[1], state[2], state[3]);
        var (e, f, g, h) = (state[4], state[5], state[6], state[7]);
        for (var round = 0; round < RoundConstants.Length; round++)
        {
            if (round >= words.Length)
            {
                // Compute the word W[t] of the message schedule, where t is the round. Only the last 16 words are
                // kept, in a ring, so W[t] overwrites W[t-16].
                var back15 = words[(round - 15) & 15];
                var back7 = words[(round - 7) & 15];
                var back2 = words[(round - 2) & 15];
                var sigma0 = RotateRight(back15, 7) ^ RotateRight(back15, 18) ^ (back15 >>> 3);
                var sigma1 = RotateRight(back2, 17) ^ RotateRight(back2, 19) ^ (back2 >>> 10);
                words[round & 15] += back7 + sigma0 + sigma1;
            }

            var t1 = h + (RotateRight(e, 6) ^ RotateRight(e, 11) ^ RotateRight(e, 25)) + ((e & f) ^ (~e & g))
                + Vector256.Create(RoundConstants[round]) + words[round & 15];
            var t2 = (RotateRight(a, 2) ^ RotateRight(a, 13) ^ RotateRight(a, 22)) + ((a & b) ^ (a & c) ^ (b & c));
            (h, g, f, e, d, c, b, a) = (g, f, e, d + t1, c, b, a, t1 + t2);
        }

        ReadOnlySpan<Vector256<uint>> workingVariables = [a, b, c, d, e, f, g, h];
        for (var i = 0; i < state.Length; i++)
        {
            state[i] += workingVariables[i];
        }
    }

    /// <summary>Loads word i of each message into that message's lane of vector i.</summary>
    private static void Transpose(ReadOnlySpan<byte> messages, int paddedBytes, Span<Vector256<uint>> words)
    {
        var lanes = MemoryMarshal.Cast<Vector256<uint>, uint>(words);
        for (var lane = 0; lane < Lanes; lane++)
        {
            var block = messages.Slice(lane * paddedBytes, BlockBytes);
            for (var word = 0; word < BlockBytes / sizeof(uint); word++)
            {
                lanes[(word * Lanes) + lane] = BinaryPrimitives.ReadUInt32BigEndian(block[(word * sizeof(uint))..]);
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector256<uint> RotateRight(Vector256<uint> word, int bits) =>
        (word >>> bits) | (word << (32 - bits));
}
