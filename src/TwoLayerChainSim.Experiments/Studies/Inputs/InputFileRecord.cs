using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>Records the files that runs read; images have keys of their own.</summary>
internal static class InputFileRecord
{
    /// <summary>The scenario with name and hash of every file, so that a later run takes no other content for them.</summary>
    public static ResolvedScenario In(ResolvedScenario scenario, IEnumerable<PlannedRun> runs)
    {
        string[] files =
        [
            .. runs.Select(run => run.Scenario).Append(scenario).Distinct().SelectMany(point => point.Values)
                .Where(value => value.Value.FileName.Length > 0)
                .Select(value => (value.Value.FileName, Path: value.Value.Text)).Distinct()
                .Select(file => InputFiles.Item(file.FileName, file.Path)).Distinct().Order(StringComparer.Ordinal),
        ];
        var list = files.Select(file => $"'{file.Replace("'", "''", StringComparison.Ordinal)}'");
        return files.Length == 0 ? scenario : scenario.With(new ScenarioOverride(InputFiles.Key, $"[{string.Join(", ", list)}]")).Scenario!;
    }
}
