using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Migrating;
using TwoLayerChainSim.Scenarios.Resolving;

namespace TwoLayerChainSim.Scenarios;

/// <summary>A value from the command line that replaces what the scenario file says.</summary>
/// <param name="Value">Value as in a file, such as <c>20 ms</c> or <c>[1, 2]</c>.</param>
/// <param name="Option">The command-line option that gave the value, for messages.</param>
internal readonly record struct ScenarioOverride(string Key, string Value, string Option = "--set")
{
    public Overlay Overlay { get; init; }

    /// <summary>Splits a <c>key=value</c>.</summary>
    public static ScenarioOverride Parse(string pair) => new(pair.Split('=', 2)[0], pair.Split('=', 2)[1]);

    /// <summary>Creates the override of a key whose value is a list of texts.</summary>
    public static ScenarioOverride OfList(string key, IEnumerable<string> items, string option = "--set")
    {
        // In a single-quoted YAML string, a quote is escaped by doubling it.
        var quoted = items.Select(item => $"'{item.Replace("'", "''", StringComparison.Ordinal)}'");
        return new ScenarioOverride(key, $"[{string.Join(", ", quoted)}]", option);
    }
}

/// <summary>A resolved scenario, or everything that is wrong with it.</summary>
/// <param name="Scenario">Null when there are errors.</param>
/// <param name="Diagnostics">
/// All errors, or the warnings of a scenario without errors, sorted by source location.
/// </param>
internal sealed record ScenarioReadResult(ResolvedScenario? Scenario, ImmutableArray<ScenarioDiagnostic> Diagnostics);

/// <summary>
/// The reader of scenarios. It parses YAML, converts the values according to the table of keys, and reports all errors
/// at once.
/// </summary>
internal static class ScenarioReader
{
    /// <param name="file">Path, or name of a built-in scenario; messages name the file as it is written here.</param>
    public static ScenarioReadResult ReadFile(string file, params IEnumerable<ScenarioOverride> overrides)
    {
        var diagnostics = new DiagnosticList();
        return ScenarioText.LoadOrShipped(file, isGame: false, diagnostics) is { } text
            ? ReadText(text, file, overrides)
            : new(Scenario: null, [.. diagnostics.Sorted()]);
    }

    /// <param name="file">Name for messages; its folder is the base of relative paths.</param>
    public static ScenarioReadResult ReadText(
        string text, string file, params IEnumerable<ScenarioOverride> overrides) =>
            ReadText(text, file, GetFolder(file), overrides);

    /// <param name="file">Name for messages.</param>
    /// <param name="folder">The base of relative paths.</param>
    public static ScenarioReadResult ReadText(
        string text, string file, string folder, IEnumerable<ScenarioOverride> overrides) =>
        OpenText(text, file, Path.GetFullPath(folder), overrides, new DiagnosticList()).Validate();

    public static string GetFolder(string file) => Path.GetDirectoryName(Path.GetFullPath(file)) ?? ".";

    public static ScenarioLayers OpenText(
        string text, string file, string folder, IEnumerable<ScenarioOverride> overrides, DiagnosticList diagnostics)
    {
        var binder = new KeyBinder(ScenarioKeys.Table, diagnostics);
        var root = YamlTree.Parse(text, file, isFile: true, diagnostics);
        if (root is SectionNode section)
        {
            Migration.Bind(binder, section, text, file, folder, diagnostics);
        }
        else if (!diagnostics.HasErrors)
        {
            diagnostics.Error(
                root?.Origin ?? new ValueOrigin(file),
                key: "",
                problem: root is null ? "is empty" : $"found {root.Quoted} at the top level",
                allowed: "keys such as 'name: my-study' (an empty scenario is written {})");
        }

        binder.BindOverrides(overrides);
        binder.BindName(file);
        return new ScenarioLayers(binder, diagnostics, StoredConfig.Find(text));
    }
}
