using System.Reflection;

namespace TwoLayerChainSim.Scenarios.Migrating;

/// <summary>The tool's version as result folders record it.</summary>
internal static class ToolVersion
{
    /// <summary>The two parts of the assembly's version "VERSION+COMMIT". The commit may be missing.</summary>
    private static readonly string[] Parts = typeof(ToolVersion).Assembly
        .GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion.Split('+');

    public static string Text { get; } = Parts[0];

    /// <summary>The build that is running.</summary>
    public static ToolBuild Build { get; } = new(Parts.Length > 1 ? Parts[1] : string.Empty, ModelSources.Sha256);
}

/// <summary>
/// The identity of the build that produced a result. Two builds with the same version number may simulate differently.
/// </summary>
/// <param name="Commit">The commit of the sources; empty if it was unknown at build time.</param>
/// <param name="Model">
/// The SHA-256 of the simulation model's source files. It also reveals changes that were not committed.
/// </param>
internal sealed record ToolBuild(string Commit, string Model)
{
    private const int ShownDigits = 7;

    /// <summary>
    /// Describes this build briefly. Adds the model hash if the commit does not distinguish it from
    /// <paramref name="other"/>.
    /// </summary>
    public string DescribeAgainst(ToolBuild other)
    {
        var commit = Commit.Length == 0 ? "no commit" : $"commit {Commit[..Math.Min(ShownDigits, Commit.Length)]}";
        return Commit == other.Commit || Commit.Length == 0 ? $"{commit}, model {Model[..ShownDigits]}" : commit;
    }
}
