using TwoLayerChainSim.Scenarios;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Tests.Scenarios;

/// <summary>Reads a scenario file that is not on a disk.</summary>
internal static class ScenarioBytes
{
    public static ScenarioReadResult Read(ReadOnlySpan<byte> bytes, string file)
    {
        var diagnostics = new DiagnosticList();
        return ScenarioText.Decode(bytes, new(file), diagnostics) is { } text
            ? ScenarioReader.ReadText(text, file)
            : new(null, [.. diagnostics.Sorted()]);
    }
}
