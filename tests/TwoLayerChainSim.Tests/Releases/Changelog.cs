using TwoLayerChainSim.Tests.Architecture;

namespace TwoLayerChainSim.Tests.Releases;

internal static class Changelog
{
    private static readonly string[] Pages = ["CHANGELOG.md", "docs/reference/older-changes.md"];

    /// <summary>Reads the changelog and its archive as one text, with the newest release first.</summary>
    public static string Read() =>
        string.Concat(Pages.Select(page => File.ReadAllText(Path.Combine(SourceTree.Root, page))));
}
