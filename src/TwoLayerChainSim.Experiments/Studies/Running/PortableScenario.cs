using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The writer of a scenario into a result folder, with copies of its input files.</summary>
internal static class PortableScenario
{
    public static void Write(
        ResultFolder folder, string name, string headline, IEnumerable<ResolvedValue> values,
        Func<string, string> comment)
    {
        string Locate(ScenarioKey key, string path) => key.Kind == KeyKind.File
            ? folder.Write($"{InputFiles.CopyFolder}/{key.Leaf}/{Path.GetFileName(path)}", File.ReadAllBytes(path)).Path
            : path;
        folder.Write(name, $"# {headline}\n{ScenarioWriter.Format(values, Locate, comment)}");
    }
}
