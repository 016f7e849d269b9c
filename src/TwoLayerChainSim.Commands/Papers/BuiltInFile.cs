using System.Text.Json;

namespace TwoLayerChainSim.Commands.Papers;

/// <summary>Access to repository files that are embedded in this assembly.</summary>
internal static class BuiltInFile
{
    private static readonly JsonSerializerOptions Json =
        new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower };

    /// <summary>Returns the text of an embedded file.</summary>
    /// <param name="path">The file's path in the repository, e.g. <c>docs/reproduce.md</c>.</param>
    public static string Read(string path)
    {
        using var reader = new StreamReader(typeof(BuiltInFile).Assembly.GetManifestResourceStream(path)!);
        return reader.ReadToEnd();
    }

    /// <summary>Parses an embedded JSON file whose names are in snake case.</summary>
    public static T ReadJson<T>(string path) => JsonSerializer.Deserialize<T>(Read(path), Json)!;
}
