using TwoLayerChainSim.Experiments.Scenario;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>Changes to a scenario that must leave it valid; otherwise they throw an <see cref="InputException"/>.</summary>
internal static class ScenarioChanges
{
    public static ResolvedScenario Changed(this ResolvedScenario scenario, params IEnumerable<ScenarioOverride> changes) =>
        Valid(scenario.With(changes));

    /// <summary>The scenario as one of its variants has it.</summary>
    public static ResolvedScenario As(this ResolvedScenario scenario, Variant variant) => Valid(scenario.WithChanges(variant.Changes, []));

    private static ResolvedScenario Valid(ScenarioReadResult read) => read.Scenario ?? throw new InputException(read.Diagnostics);
}
