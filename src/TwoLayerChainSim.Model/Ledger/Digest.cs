using System.Buffers.Binary;
using System.IO.Hashing;
using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace TwoLayerChainSim.Model.Ledger;

/// <summary>
/// A 256-bit digest, normally SHA-256 (FIPS 180-4). It is a value type, so comparing and copying do not allocate.
/// </summary>
public readonly record struct Digest
{
    /// <summary>Length in bytes.</summary>
    public const int Bytes = 32;

    /// <summary>Setting up a hash takes longer than hashing a short content, so each thread reuses one.</summary>
    [ThreadStatic]
    private static IncrementalHash? _sha256;

    private readonly ulong _first;
    private readonly ulong _second;
    private readonly ulong _third;
    private readonly ulong _fourth;

    /// <summary>Reads a digest from its 32 bytes.</summary>
    /// <param name="bytes">At least 32 bytes.</param>
    public Digest(ReadOnlySpan<byte> bytes)
    {
        _first = BinaryPrimitives.ReadUInt64BigEndian(bytes);
        _second = BinaryPrimitives.ReadUInt64BigEndian(bytes[8..]);
        _third = BinaryPrimitives.ReadUInt64BigEndian(bytes[16..]);
        _fourth = BinaryPrimitives.ReadUInt64BigEndian(bytes[24..]);
    }

    /// <summary>Creates a digest from four 64-bit words, the most significant first.</summary>
    internal Digest(ulong first, ulong second, ulong third, ulong fourth)
    {
        _first = first;
        _second = second;
        _third = third;
        _fourth = fourth;
    }

    /// <summary>The first 64 bits, which serve as a short hash of the content.</summary>
    public ulong Prefix => _first;

    /// <summary>Computes the SHA-256 digest of <paramref name="content"/>.</summary>
    public static Digest Of(ReadOnlySpan<byte> content)
    {
        Span<byte> digest = stackalloc byte[Bytes];
        var hash = _sha256 ??= IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(content);
        hash.GetHashAndReset(digest);
        return new Digest(digest);
    }

    /// <summary>
    /// Computes the digest of a parameter vector with XxHash128, padded with zeros. It is faster than SHA-256, and no
    /// simulated attacker searches for collisions.
    /// </summary>
    internal static Digest HashParameters(ReadOnlySpan<float> parameters)
    {
        var hash = XxHash128.HashToUInt128(MemoryMarshal.AsBytes(parameters));
        return new Digest(first: (ulong)(hash >> 64), second: (ulong)(hash & ulong.MaxValue), third: 0, fourth: 0);
    }

    /// <summary>Writes the 32 bytes.</summary>
    /// <param name="destination">At least 32 bytes.</param>
    public void CopyTo(Span<byte> destination)
    {
        BinaryPrimitives.WriteUInt64BigEndian(destination, _first);
        BinaryPrimitives.WriteUInt64BigEndian(destination[8..], _second);
        BinaryPrimitives.WriteUInt64BigEndian(destination[16..], _third);
        BinaryPrimitives.WriteUInt64BigEndian(destination[24..], _fourth);
    }

    /// <inheritdoc/>
    public override int GetHashCode() => unchecked((int)_first);

    /// <summary>Returns the digest as 64 lower-case hexadecimal digits.</summary>
    public override string ToString() => $"{_first:x16}{_second:x16}{_third:x16}{_fourth:x16}";
}
