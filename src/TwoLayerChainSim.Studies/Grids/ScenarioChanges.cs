using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Studies.Grids;

/// <summary>
/// Extension methods that change a scenario and throw an <see cref="InputException"/> if the result is invalid.
/// </summary>
internal static class ScenarioChanges
{
    /// <summary>The scenario keys that hold axes. An axis is written as <c>varied-key=a,b,c</c>.</summary>
    public static readonly string[] AxisKeys = ["sweep.axes", CompareSettings.AxesKey, "plan.vary", "map.x", "map.y"];

    /// <summary>Returns the scenario with the given keys overridden.</summary>
    public static ResolvedScenario Changed(
        this ResolvedScenario scenario, params IEnumerable<ScenarioOverride> changes) =>
            RequireValid(scenario.With(changes));

    /// <summary>Returns the scenario with the settings of a variant applied.</summary>
    public static ResolvedScenario WithVariant(this ResolvedScenario scenario, Variant variant) =>
        RequireValid(FlagAxes.Resolve(scenario, variant, values: []));

    /// <summary>Returns true if a key has the value that a variant or a what-if gives it, or is on an axis.</summary>
    public static bool IsVaried(this ResolvedScenario scenario, string key)
    {
        var (own, axes) = (scenario[key], AxisKeys.Select(list => scenario[list].Value));
        var names = axes.SelectMany(list => list.Items.Add(list.Text))
            .SelectMany(axis => axis.Split('=')[0].Split('+'));
        return names.Any(name => Flag.GetKeys(name.Trim()).Contains(key))
            || scenario.ListVariantChanges().Any(set => set.Key.Path == key && set.Value.Yaml == own.Value.Yaml);
    }

    /// <summary>Returns the name of the user's variant from which a point has a key; otherwise null.</summary>
    public static string? FindVariantOf(this ResolvedScenario point, string key) =>
        point[key].Origin.VariantName is { } name && DesignNames.FindVariant(name) is null ? name : null;

    /// <summary>Returns true if a sweep or a comparison lists values of a key, or of its option.</summary>
    public static bool HasAxis(this ResolvedScenario scenario, string key) =>
        scenario.Settings.Sweep.Axes.Concat(scenario.Settings.Compare.Axes)
            .Any(axis => Flag.GetKey(axis.Split('=')[0].Trim()) == key);

    /// <summary>Lists the values that any variant or what-if of the scenario sets.</summary>
    public static IEnumerable<ResolvedValue> ListVariantChanges(this ResolvedScenario scenario) =>
        scenario.Values.SelectMany(value => value.Value.Variants).SelectMany(variant => variant.Changes);

    public static ResolvedScenario RequireValid(ScenarioReadResult read) =>
        read.Scenario ?? throw new InputException(read.Diagnostics);
}
