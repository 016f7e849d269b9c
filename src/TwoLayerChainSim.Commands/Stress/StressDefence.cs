using TwoLayerChainSim.Scenarios.Deriving;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Options;

namespace TwoLayerChainSim.Commands.Stress;

/// <summary>The terms on which the command <c>stress</c> attacks all designs.</summary>
internal static class StressDefence
{
    /// <summary>Returns true if a variant switches a check off.</summary>
    public static bool IsRemovedBy(Variant variant) => variant.Changes.Any(
        change => change.Key.Path is DefenceValues.CommonCheckKey or DefenceValues.TwoLayerCheckKey
            && change.Value.Text == "none");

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
}
