using System.Security.Cryptography;
using System.Text;

namespace TwoLayerChainSim.Scenarios.Migrating;

/// <summary>
/// The hash of the simulator's source code (Engine, Model and the readers of users' files), by which results name the
/// code that produced them. A Git commit is not enough: a package may be built without one, or from changed sources.
/// </summary>
internal static partial class ModelSources
{
    /// <summary>SHA-256 over the hashes of those sources, in 64 hexadecimal digits.</summary>
    public static string Sha256 { get; } = CombineHashes();

    private static string CombineHashes()
    {
        var sortedHashes = string.Join(' ', Hashes().Split(' ').Order(StringComparer.Ordinal));
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes(sortedHashes)));
    }

    /// <summary>Returns the hashes of the source files, separated by spaces. The build generates this method.</summary>
    private static partial string Hashes();
}
