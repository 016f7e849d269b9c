namespace TwoLayerChainSim.Papers;

/// <summary>Access to repository files that are embedded in this assembly.</summary>
internal static class BuiltInFile
{
    /// <summary>Returns the text of an embedded file.</summary>
    /// <param name="path">The file's path in the repository, e.g. <c>docs/reproduce.md</c>.</param>
    public static string Read(string path)
    {
        using var reader = new StreamReader(typeof(BuiltInFile).Assembly.GetManifestResourceStream(path)!);
        return reader.ReadToEnd();
    }
}
