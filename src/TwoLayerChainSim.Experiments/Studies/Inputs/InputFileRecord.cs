using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>
/// The record of a study's input files in the key <c>input-files</c>, with which a rerun rejects changed content.
/// </summary>
/// <remarks>Data sets and the scenario's own learning program are recorded in separate keys.</remarks>
internal static class InputFileRecord
{
    /// <summary>Returns the scenario with the hash and name of each file and alternative program of a study.</summary>
    /// <param name="points">The scenarios of the study's runs.</param>
    /// <param name="findProgramItem">
    /// Returns the item for a scenario's learning program, or null if it has none.
    /// </param>
    public static ResolvedScenario In(
        ResolvedScenario scenario, IEnumerable<ResolvedScenario> points,
        Func<ResolvedScenario, string?> findProgramItem)
    {
        ResolvedScenario[] scenarios = [.. points.Append(scenario).Distinct()];
        var fileItems = scenarios.SelectMany(point => point.Values)
            .Select(setting => (Name: setting.Value.FileName, Path: setting.Value.Text))
            .Where(file => file.Name.Length > 0)
            .Distinct()
            .Select(file => InputFiles.CreateItem(file.Name, file.Path));
        var programItems = scenarios.Select(findProgramItem).OfType<string>();
        string[] items = [.. fileItems.Union(programItems).Order(StringComparer.Ordinal)];
        return items.Length == 0 ? scenario : scenario.With(CreateOverride(items)).Scenario!;
    }

    /// <summary>Returns the override that sets <c>input-files</c> to the given items.</summary>
    public static ScenarioOverride CreateOverride(IEnumerable<string> items)
    {
        var quoted = items.Select(item => $"'{item.Replace("'", "''", StringComparison.Ordinal)}'");
        return new ScenarioOverride(InputFiles.Key, $"[{string.Join(", ", quoted)}]");
    }
}
