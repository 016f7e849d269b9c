using System.Security.Cryptography;

namespace TwoLayerChainSim.Studies.Storage.Disk;

/// <summary>The hash that identifies a file's content in a result folder.</summary>
internal static class FileHash
{
    /// <summary>Returns the SHA-256 as 64 lower-case hexadecimal digits.</summary>
    public static string Compute(ReadOnlySpan<byte> content) => Convert.ToHexStringLower(SHA256.HashData(content));

    /// <summary>Returns the SHA-256 of a stream as 64 lower-case hexadecimal digits.</summary>
    public static string Compute(Stream file) => Convert.ToHexStringLower(SHA256.HashData(file));
}
