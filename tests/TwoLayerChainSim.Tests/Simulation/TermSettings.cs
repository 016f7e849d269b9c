using TwoLayerChainSim.Scenarios.Keys;

namespace TwoLayerChainSim.Tests.Simulation;

/// <summary>The settings that make a condition of a key true or false.</summary>
internal static class TermSettings
{
    /// <summary>A setting with which a term holds, or does not.</summary>
    public static string Create(KeyTerm term, bool holds = true)
    {
        if (term.IsAboutTraces)
        {
            return $"{term.Key}={(term.IsNot != holds ? SensitivityContexts.Trace("phones.csv") : "none")}";
        }

        var key = ScenarioKeys.Get(term.Key);
        var value = term.IsNot != holds ? term.Values[0]
            : key.Kind == KeyKind.Choice
                ? key.Choices.Select(choice => choice.Name).First(name => !term.Values.Contains(name))
            : key.Path == "network.device-file" ? SensitivityContexts.TownDevices
            : key.Path == "network.wired-rate" ? "1 Gbit/s"
            : key.Kind == KeyKind.File ? SensitivityContexts.GraphMl("traps.graphml")
            : key.Kind == KeyKind.Boolean ? (term.Values[0] == "true" ? "false" : "true")
            : key.Default == "0 s" ? "1 s"
            : key.Default == "0" ? "1" : key.Default;
        return $"{term.Key}={value}";
    }
}
