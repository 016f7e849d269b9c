using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>
/// Extension methods that change a scenario and throw an <see cref="InputException"/> if the result is invalid.
/// </summary>
internal static class ScenarioChanges
{
    /// <summary>Returns the scenario with the given keys overridden.</summary>
    public static ResolvedScenario Changed(
        this ResolvedScenario scenario, params IEnumerable<ScenarioOverride> changes) =>
            RequireValid(scenario.With(changes));

    /// <summary>Returns the scenario with the settings of a variant applied.</summary>
    public static ResolvedScenario WithVariant(this ResolvedScenario scenario, Variant variant) =>
        RequireValid(scenario.WithChanges(variant.Changes, overrides: []));

    private static ResolvedScenario RequireValid(ScenarioReadResult read) =>
        read.Scenario ?? throw new InputException(read.Diagnostics);
}
