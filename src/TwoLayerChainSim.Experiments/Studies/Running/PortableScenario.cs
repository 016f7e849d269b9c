using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Reading;
using TwoLayerChainSim.Experiments.Studies.Programs;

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

    /// <summary>Names the folder of a scenario's program, which would otherwise start in the result folder.</summary>
    /// <remarks>A program cannot be copied like an input file, because only it knows which files it reads.</remarks>
    public static ResolvedScenario KeepProgramDirectory(ResolvedScenario scenario)
    {
        var learning = scenario.Settings.World.Learning;
        var ofVariants = scenario.Settings.Compare.Variants.SelectMany(variant => variant.Changes)
            .Select(change => change.Value.Folder).FirstOrDefault(folder => folder.Length > 0);
        var directory = learning.Program.IsNone
            ? learning.ProgramDirectory ?? ofVariants
            : ProgramLocator.Locate(scenario).Folder;
        return directory is null ? scenario : scenario.Changed([new(ProgramRules.DirectoryKey, directory)]);
    }
}
