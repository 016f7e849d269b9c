using System.Security.Cryptography;
using System.Text;

namespace TwoLayerChainSim.Model;

/// <summary>
/// The hash of the model's sources, which identifies the model in results. A commit is not enough: a package may be
/// built without one, or from changed sources.
/// </summary>
public static partial class ModelSources
{
    /// <summary>SHA-256 over the hashes of all sources of the engine and the model, in 64 hexadecimal digits.</summary>
    public static string Sha256 { get; } = Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes(
        string.Join(' ', Hashes().Split(' ').Order(StringComparer.Ordinal)))));

    /// <summary>The hash of each file, with blanks between them; the build writes it.</summary>
    private static partial string Hashes();
}
