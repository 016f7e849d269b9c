using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Environments;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The second network in which a question is timed if the user chose no environment.</summary>
internal static class PublicNetwork
{
    private const string WhatIfKey = "compare.what-if";

    /// <summary>The ratio of two delays from which they are different answers.</summary>
    private const double NotableRatio = 1.25;

    public static string Name => EnvironmentCatalog.PublicCity.Name;

    /// <summary>The network in words that follow "with" or "in".</summary>
    public static string Words => $"{Name} (no multicast or D2D)";

    /// <summary>Returns false if the scenario has another environment, cables or a radio of its own.</summary>
    public static bool CanReplaceRadio(ResolvedScenario scenario) =>
        scenario.Settings.Environment == EnvironmentCatalog.Metro.Name && !scenario.Settings.World.IsWired
        && !(scenario.IsChosen("d2d.enabled") && scenario.Settings.World.D2d.Enabled)
        && EnvironmentCatalog.PublicCity.Values.Select(value => scenario[value.Key])
            .All(value => value.Key.Section != "radio" || !value.IsWritten);

    public static bool IsNotable(double ratio) => ratio is > NotableRatio or < 1 / NotableRatio;

    /// <summary>Adds the network to a question without a file. As a what-if, it is stored in config.yaml.</summary>
    public static ResolvedScenario AddWhatIf(ResolvedScenario question)
    {
        const string Key = "environment";
        var designs = question.Settings.Compare.Variants.Select(question.WithVariant).DefaultIfEmpty(question);
        var applies = !question.IsWritten(WhatIfKey) && designs.All(design =>
            design[Key].Origin.Line > 0 && !design.Settings.HasOwnCode && CanReplaceRadio(design)
            && design.With(new ScenarioOverride(Key, Name)).Scenario is not null);
        var whatIf = $"{{{Name}: {{{Key}: {Name}, replications: {question.Settings.Replications}}}}}";
        return applies ? question.Changed(new ScenarioOverride(WhatIfKey, whatIf)) : question;
    }
}
