using TwoLayerChainSim.Scenarios.Environments;

namespace TwoLayerChainSim.Studies.Grids;

/// <summary>The second network in which a question is timed if the user chose no environment.</summary>
internal static class PublicNetwork
{
    public const string WhatIfKey = "compare.what-if";

    /// <summary>The end of the ids in the column <c>scheme</c> for the runs of <see cref="Repeat"/>.</summary>
    public const string Suffix = "-in-public-5g";

    private const string Key = "environment";

    /// <summary>The ratio of two delays from which they are different answers.</summary>
    private const double NotableRatio = 1.25;

    public static string Name => EnvironmentCatalog.PublicCity.Name;

    /// <summary>The network in words that follow "with" or "in".</summary>
    public static string Words => $"{Name} (no multicast or D2D)";

    /// <summary>Returns false if the scenario has another environment, cables or a radio of its own.</summary>
    public static bool CanReplaceRadio(ResolvedScenario scenario) =>
        scenario.Settings.Environment == EnvironmentCatalog.Metro.Name && !scenario.Settings.World.IsWired
        && !(scenario.IsSet("d2d.enabled") && scenario.Settings.World.D2d.Enabled)
        && EnvironmentCatalog.PublicCity.Values.Select(value => scenario[value.Key])
            .All(value => value.Key.Section != "radio" || !value.IsSet);

    public static bool IsNotable(double ratio) => ratio is > NotableRatio or < 1 / NotableRatio;

    /// <summary>Adds the network as a what-if, if the environment and the what-ifs are auto.</summary>
    public static ResolvedScenario AddWhatIf(ResolvedScenario question)
    {
        var designs = question.Settings.Compare.Variants.Select(question.WithVariant).DefaultIfEmpty(question);
        var applies = question.Settings.Compare.HasDesigns && !question.IsSet(WhatIfKey)
            && designs.All(design => !design.IsSet(Key) && CanRepeat(design));
        var whatIf = $"{{{Name}: {{{Key}: {Name}, replications: {question.Settings.Replications}}}}}";
        var added = new ScenarioOverride(WhatIfKey, whatIf) { Overlay = Overlay.Chosen };
        return applies ? question.Changed(added) : question;
    }

    /// <summary>Applies that what-if to a study with a list; null if it is missing, or has nothing to rank.</summary>
    public static Study? Repeat(Study study)
    {
        var change = study.Base.Settings.Compare.WhatIf.FirstOrDefault(whatIf => whatIf.Name == Name);
        if (change is null)
        {
            return null;
        }

        var points = (study with { Replications = 1 }).PlanRuns();
        var applies = points.DistinctBy(run => run.Design).Count() > 1 && points.All(run => CanRepeat(run.Scenario));
        return applies ? study with { Base = study.Base.WithVariant(change), ControlSuffix = Suffix } : null;
    }

    private static bool CanRepeat(ResolvedScenario design) => !design.Settings.HasOwnCode && CanReplaceRadio(design)
        && design.With(new ScenarioOverride(Key, Name)).Scenario is not null;
}
