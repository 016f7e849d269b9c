using TwoLayerChainSim.Experiments.Scenario.Reading;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>A value from the command line that replaces what the scenario file says.</summary>
/// <param name="Value">Value as in a file, such as <c>20 ms</c> or <c>[1, 2]</c>.</param>
internal readonly record struct ScenarioOverride(string Key, string Value, string Option = "--set");

/// <summary>A resolved scenario, or everything that is wrong with it.</summary>
/// <param name="Scenario">Null when there are errors.</param>
/// <param name="Diagnostics">All errors, or the warnings of a scenario without errors, sorted by place.</param>
internal sealed record ScenarioReadResult(ResolvedScenario? Scenario, ImmutableArray<ScenarioDiagnostic> Diagnostics);

/// <summary>
/// Reads scenarios: YAML to a node tree, nodes to typed values by the table of keys, all errors at once.
/// </summary>
internal static class ScenarioReader
{
    /// <param name="file">Path, or name of a built-in scenario; messages name the file as it is written here.</param>
    public static ScenarioReadResult ReadFile(string file, params IEnumerable<ScenarioOverride> overrides)
    {
        var diagnostics = new DiagnosticList();
        return ScenarioText.LoadOrShipped(file, isGame: false, diagnostics) is { } text
            ? Read(text, file, overrides, diagnostics)
            : new(null, [.. diagnostics.Sorted()]);
    }

    /// <param name="file">Name for messages; its folder is the base of relative paths.</param>
    public static ScenarioReadResult ReadText(string text, string file, params IEnumerable<ScenarioOverride> overrides) =>
        Read(text, file, overrides, new DiagnosticList());

    private static ScenarioReadResult Read(
        string text, string file, IEnumerable<ScenarioOverride> overrides, DiagnosticList diagnostics)
    {
        var binder = new KeyBinder(ScenarioKeys.Table, diagnostics);
        var root = YamlTree.Parse(text, file, isFile: true, diagnostics);
        if (root is SectionNode section)
        {
            binder.BindDocument(section, Path.GetDirectoryName(Path.GetFullPath(file)) ?? ".");
        }
        else if (!diagnostics.HasErrors)
        {
            diagnostics.Error(
                root?.Origin ?? new(file), "", root is null ? "is empty" : $"found {root.Quoted} at the top level",
                "keys such as 'name: my-study' (an empty scenario is written {})");
        }

        binder.BindOverrides(overrides);
        binder.BindName(file);
        return ScenarioResolver.Resolve(binder.Written, diagnostics);
    }
}
