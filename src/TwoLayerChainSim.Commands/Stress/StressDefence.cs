using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Stress;

/// <summary>The terms on which the command <c>stress</c> attacks all designs.</summary>
internal static class StressDefence
{
    private const string DefenceKey = "compare.defence";
    private const string CommonCheck = "aggregation.check";
    private const string TwoLayerCheck = "two-layer.quality-check";

    /// <summary>Returns true if a variant switches a check off.</summary>
    public static bool IsRemovedBy(Variant variant) => variant.Changes.Any(
        change => change is { Key.Path: CommonCheck or TwoLayerCheck, Value.Text: "none" });

    /// <summary>Keeps the numbers of attackers, but leaves their attack and their accomplices to a search.</summary>
    public static ResolvedScenario DropCollusion(ResolvedScenario scenario)
    {
        if (!scenario.IsSet(Shorthands.Compromised))
        {
            return scenario;
        }

        string[] counts = [Flag.Attackers.Key, Flag.Compromised.Key];
        var changes = counts.Select(key => new ScenarioOverride(key, scenario[key].Value.Yaml))
            .Append(new(Shorthands.Compromised, "0"));
        return scenario.Changed(changes.Select(change => change with { Overlay = Overlay.Implied }));
    }

    /// <summary>Applies <c>compare.defence</c> to the checks that the user has not set.</summary>
    public static ResolvedScenario Apply(ResolvedScenario scenario)
    {
        ResolvedScenario SetIfDefault(string key, string check) => !scenario.IsSet(key)
            ? scenario.Changed(new ScenarioOverride(key, check, Option: DefenceKey) { Overlay = Overlay.Chosen })
            : scenario;

        return scenario.Settings.Compare.Defence switch
        {
            CompareDefence.Same => SetIfDefault(CommonCheck, scenario[TwoLayerCheck].Value.Yaml),

            CompareDefence.None => SetIfDefault(TwoLayerCheck, "none"),

            _ => scenario,
        };
    }
}
