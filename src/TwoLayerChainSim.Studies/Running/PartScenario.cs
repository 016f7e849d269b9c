using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>
/// Recovers the scenario with which the parts of a study ran, for the command <c>collect</c>, which merges them. The
/// settings stored in the parts take precedence, because the original scenario file may be gone or edited.
/// </summary>
internal static class PartScenario
{
    /// <summary>The advice for the case that a file, data set or program of the study is not found.</summary>
    public const string InputAdvice =
        "collect needs no scenario file, but it needs the input files, data and programs that the runs read: "
        + "copy files and programs beside the parts or run collect where the parts were started, "
        + "and name a data folder with --data";

    /// <summary>Returns the scenario of a part.</summary>
    /// <param name="original">
    /// The scenario that results from reading the part's stored command line again now; null if that fails.
    /// </param>
    /// <param name="originalFile">The scenario file on that command line; null if there is none.</param>
    /// <param name="options">The scenario keys that are set on the command line.</param>
    /// <exception cref="InputException">An input file is missing or was changed.</exception>
    public static ResolvedScenario Recover(
        PartFolder part, ResolvedScenario? original, string? originalFile, IEnumerable<ScenarioOverride> options)
    {
        // Prefer the original scenario if it still has the stored settings. Unlike the stored YAML, it holds the paths
        // of the input files and tells which keys the user left at their defaults.
        var yaml = ResultBasis.GetConfigYaml(part.Journal.Basis);
        var withStoredAxes = original?.With(ResultBasis.ListSweepKeys(yaml)).Scenario;
        if (withStoredAxes is not null && ResultBasis.HasSameSettings(yaml, withStoredAxes))
        {
            return withStoredAxes;
        }

        // A relative path in the stored YAML may be relative to the original scenario's folder, the part's folder or
        // the working folder. Try each in turn, and report the errors of the first attempt.
        var fileNameForErrors = Path.Combine(part.Folder, ResultFolder.ConfigName);
        var originalFolder = originalFile is null ? null : Path.GetDirectoryName(Path.GetFullPath(originalFile));
        string[] folders = Directory.Exists(originalFolder) ? [originalFolder, part.Folder, "."] : [part.Folder, "."];
        ScenarioOverride[] locations = [.. ListLocations(original, options)];
        ImmutableArray<ScenarioDiagnostic> errors = [];
        foreach (var folder in folders)
        {
            var read = ScenarioReader.ReadText(yaml, fileNameForErrors, folder, locations);
            if (read.Scenario is { } stored)
            {
                return stored;
            }

            errors = errors.IsEmpty ? read.Diagnostics : errors;
        }

        throw new InputException(
            string.Join('\n', errors.Select(error => $"{error.Origin}: {error.Key}: {error.Problem}")));
    }

    /// <summary>
    /// Lists the paths that the stored settings (config.yaml) omit, as overrides. These are the files, folders and
    /// programs named on the command line, and the data folders of the original scenario.
    /// </summary>
    private static IEnumerable<ScenarioOverride> ListLocations(
        ResolvedScenario? original, IEnumerable<ScenarioOverride> options)
    {
        var dataFolders = (original?.Values ?? [])
            .Where(value => value.Key.Kind == KeyKind.Folder)
            .Select(value => new ScenarioOverride(value.Key.Path, value.Value.Text));
        return options.Concat(dataFolders).Where(IsUsableLocation)
            .DistinctBy(option => ScenarioKeys.GetCurrentName(option.Key));
    }

    private static bool IsUsableLocation(ScenarioOverride option)
    {
        var key = ScenarioKeys.GetCurrentName(option.Key);
        return ScenarioKeys.IsKey(key) && ScenarioKeys.Get(key).Kind switch
        {
            KeyKind.File => ScenarioKeys.Get(key).Finds(option.Value),
            KeyKind.Folder => Path.Exists(option.Value),
            KeyKind.Command => true,
            _ => false,
        };
    }
}
