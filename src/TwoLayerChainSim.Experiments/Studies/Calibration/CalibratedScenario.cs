using System.Text;
using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies.Calibration;

/// <summary>Writes the user's keys with the fitted values, and copies of the files that they name, so that it runs from anywhere.</summary>
internal static class CalibratedScenario
{
    public const string FileName = "calibrated.yaml";

    /// <param name="headline">How good the fit is; the file starts with it.</param>
    public static void Write(ResultFolder folder, ResolvedScenario scenario, ImmutableArray<FitConstant> constants, string headline)
    {
        var yaml = new StringBuilder($"# {headline}\n");
        var written = scenario.With(constants.Select(constant => constant.Override)).Scenario!.Values
            .Where(value => value.Origin != ValueOrigin.Default && value.Key.Path != InputFiles.Key);
        foreach (var section in written.GroupBy(value => value.Key.Section))
        {
            yaml.Append(section.Key.Length == 0 ? "" : $"\n{section.Key}:\n");
            foreach (var (key, value, _) in section)
            {
                yaml.Append(section.Key.Length == 0 ? "" : "  ").Append(key.Leaf).Append(": ").Append(Relocated(folder, key, value))
                    .Append(constants.Any(constant => constant.Key.Path == key.Path) ? "  # fitted\n" : "\n");
            }
        }

        folder.Write(FileName, yaml.ToString());
    }

    /// <summary>Data folders and programs stay where they are, under their full paths.</summary>
    private static string Relocated(ResultFolder folder, ScenarioKey key, ScenarioValue value) => key.Kind switch
    {
        KeyKind.File when value.Text != "none" =>
            Quoted(folder.Write(
                $"{InputFiles.CopyFolder}/{key.Leaf}/{Path.GetFileName(value.Text)}", File.ReadAllBytes(value.Text)).Path),
        KeyKind.Folder when value.Text != "none" => Quoted(Path.GetFullPath(value.Text)),
        KeyKind.Command => $"[{string.Join(", ", value.Items.Select(word =>
            Quoted(Path.Combine(value.Folder, word) is var path && File.Exists(path) ? Path.GetFullPath(path) : word)))}]",
        _ => value.Yaml,
    };

    private static string Quoted(string text) => $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";
}
