using System.Text;
using System.Text.RegularExpressions;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Studies.Storage.Disk;

namespace TwoLayerChainSim.Cli.Output;

/// <summary>The JSON schema that <c>new</c> puts beside a scenario. Its checksum reveals a user's edits.</summary>
internal static partial class SchemaFile
{
    /// <summary>Writes the file into the working folder. Returns false if the user has one of that name.</summary>
    public static bool TryWrite()
    {
        var json = ScenarioSchema.ToJson();
        var text = json.Insert("{\n".Length, FormatChecksum(json));
        return FileOwnership.TryWrite(ScenarioSchema.FileName, IsUnchanged, text);
    }

    private static bool IsUnchanged(Stream file)
    {
        var text = new StreamReader(file).ReadToEnd().ReplaceLineEndings("\n");
        var checksum = Checksum().Match(text);
        return checksum.Success
            ? checksum.Value == FormatChecksum(text.Remove(checksum.Index, checksum.Length))
            : text == ScenarioSchema.ToJson();
    }

    private static string FormatChecksum(string json) =>
        $"  \"$comment\": \"SHA-256 {FileHash.Compute(Encoding.UTF8.GetBytes(json))}\",\n";

    [GeneratedRegex(@" *""\$comment"": *""SHA-256 [0-9a-f]{64}"",\n?")]
    private static partial Regex Checksum();
}
