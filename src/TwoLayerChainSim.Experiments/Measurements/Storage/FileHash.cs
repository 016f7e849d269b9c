using System.Security.Cryptography;

namespace TwoLayerChainSim.Experiments.Measurements;

/// <summary>The hash by which files are recognised.</summary>
internal static class FileHash
{
    /// <summary>SHA-256 in 64 lower-case hexadecimal digits.</summary>
    public static string Of(ReadOnlySpan<byte> content) => Convert.ToHexStringLower(SHA256.HashData(content));

    /// <summary>The same of a file, which may be long.</summary>
    public static string Of(Stream file) => Convert.ToHexStringLower(SHA256.HashData(file));
}
