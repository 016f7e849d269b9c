using System.Security.Cryptography;
using System.Text;

namespace TwoLayerChainSim.Model;

/// <summary>
/// What identifies the model in results. A commit does not: packages may be built without one, and sources may have
/// been changed since.
/// </summary>
public static partial class ModelSources
{
    /// <summary>SHA-256 over the hashes of all sources of the engine and the model, in 64 hexadecimal digits.</summary>
    public static string Sha256 { get; } = Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes(
        string.Join(' ', Hashes().Split(' ').Order(StringComparer.Ordinal)))));

    /// <summary>The hash of each file, with blanks between them; the build writes it.</summary>
    private static partial string Hashes();
}
