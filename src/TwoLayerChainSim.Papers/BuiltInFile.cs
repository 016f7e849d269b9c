namespace TwoLayerChainSim.Papers;

/// <summary>Files of a checkout that are built into the program.</summary>
internal static class BuiltInFile
{
    /// <summary>The text of a file.</summary>
    /// <param name="path">Where it is in a checkout, e.g. <c>docs/reproduce.md</c>.</param>
    public static string Read(string path)
    {
        using var reader = new StreamReader(typeof(BuiltInFile).Assembly.GetManifestResourceStream(path)!);
        return reader.ReadToEnd();
    }
}
