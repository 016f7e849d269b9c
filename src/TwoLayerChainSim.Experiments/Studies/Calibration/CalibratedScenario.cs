using System.Text;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies.Calibration;

/// <summary>The writer of calibrated.yaml: the user's scenario with the fitted values.</summary>
/// <remarks>
/// Input files are copied into the result folder, so that the scenario runs from any working directory.
/// </remarks>
internal static class CalibratedScenario
{
    public const string FileName = "calibrated.yaml";

    /// <summary>Writes the keys that the user set, and marks the fitted ones with a comment.</summary>
    /// <param name="headline">The summary of the fit, written as the first comment.</param>
    public static void Write(
        ResultFolder folder, ResolvedScenario scenario, ImmutableArray<FitConstant> constants, string headline)
    {
        var yaml = new StringBuilder($"# {headline}\n");
        var fitted = scenario.With(constants.Select(constant => constant.Override)).Scenario!;

        // Leave out input-files, the list of file hashes that belongs to one particular result.
        var written = fitted.Values
            .Where(value => value.Origin != ValueOrigin.Default && value.Key.Path != InputFiles.Key);
        foreach (var section in written.GroupBy(value => value.Key.Section))
        {
            yaml.Append(section.Key.Length == 0 ? "" : $"\n{section.Key}:\n");
            foreach (var (key, value, _) in section)
            {
                var indent = section.Key.Length == 0 ? "" : "  ";
                var isFitted = constants.Any(constant => constant.Key.Path == key.Path);
                yaml.Append(indent).Append(key.Leaf).Append(": ").Append(Relocate(folder, key, value))
                    .Append(isFitted ? "  # fitted\n" : "\n");
            }
        }

        folder.Write(FileName, yaml.ToString());
    }

    /// <summary>
    /// Formats a value as YAML so that it is valid from any folder. A file is copied into the result folder and the
    /// value names the copy. Paths of folders and paths in commands become absolute.
    /// </summary>
    private static string Relocate(ResultFolder folder, ScenarioKey key, ScenarioValue value) => key.Kind switch
    {
        KeyKind.File when value.Text != "none" =>
            Quote(folder.Write(
                $"{InputFiles.CopyFolder}/{key.Leaf}/{Path.GetFileName(value.Text)}",
                File.ReadAllBytes(value.Text)).Path),
        KeyKind.Folder when value.Text != "none" => Quote(Path.GetFullPath(value.Text)),

        KeyKind.Command => $"[{string.Join(", ", value.Items.Select(word =>
            Quote(ResolveWord(value.Folder, word))))}]",
        _ => value.Yaml,
    };

    /// <summary>Returns the full path for a word of a command that names a file, and any other word as it is.</summary>
    private static string ResolveWord(string folder, string word)
    {
        var path = Path.Combine(folder, word);
        return File.Exists(path) ? Path.GetFullPath(path) : word;
    }

    private static string Quote(string text) => $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";
}
