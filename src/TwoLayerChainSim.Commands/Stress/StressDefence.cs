using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Stress;

/// <summary>The rule by which the command <c>stress</c> gives all designs the same check of updates.</summary>
internal static class StressDefence
{
    private const string DefenceKey = "compare.defence";
    private const string CommonCheck = "aggregation.check";
    private const string TwoLayerCheck = "two-layer.quality-check";

    /// <summary>Returns true if a variant switches a check off.</summary>
    public static bool IsRemovedBy(Variant variant) => variant.Changes.Any(
        change => change is { Key.Path: CommonCheck or TwoLayerCheck, Value.Text: "none" });

    /// <summary>Applies <c>compare.defence</c> to the checks that the user has not set.</summary>
    /// <remarks>The config.yaml of a result folder sets every key, so its checks stay.</remarks>
    public static ResolvedScenario Apply(ResolvedScenario scenario)
    {
        ResolvedScenario SetIfDefault(string key, string check) => !scenario.IsWritten(key)
            ? scenario.Changed(new ScenarioOverride(key, check, Option: DefenceKey) { SetBy = Setter.Derivation })
            : scenario;

        return scenario.Settings.Compare.Defence switch
        {
            CompareDefence.Same => SetIfDefault(CommonCheck, scenario[TwoLayerCheck].Value.Yaml),

            CompareDefence.None => SetIfDefault(TwoLayerCheck, "none"),

            _ => scenario,
        };
    }
}
