namespace TwoLayerChainSim.Scenarios.Files.Inputs;

/// <summary>
/// Lists a study's input files with their hashes in the scenario key <c>input-files</c>, so that a rerun can reject a
/// file whose content has changed.
/// </summary>
/// <remarks>
/// Each item of that list is a hash followed by a name. Data sets and the base scenario's learning program are not
/// listed, because their hashes have keys of their own. A program that a variant or an axis sets is listed.
/// </remarks>
internal static class InputFileRecord
{
    /// <summary>
    /// Records a study's input files and programs in a scenario. Returns a copy with <c>input-files</c> set, or the
    /// scenario itself if there is nothing to record.
    /// </summary>
    /// <param name="points">The scenarios of the study's runs.</param>
    /// <param name="findProgramItem">
    /// Returns the list item for a scenario's learning program, or null if that program needs no item.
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
    public static ScenarioOverride CreateOverride(IEnumerable<string> items) =>
        ScenarioOverride.OfList(InputFiles.Key, items);
}
