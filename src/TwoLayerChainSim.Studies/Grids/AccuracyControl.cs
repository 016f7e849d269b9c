using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Studies.Grids;

/// <summary>FLchain with two-layer's update check, which the default designs include if devices attack.</summary>
/// <remarks>It shows how much of a lead in accuracy comes from the check, so it competes in no cost.</remarks>
internal static class AccuracyControl
{
    public static bool Is(PlannedRun run) => Is(run.Scenario, run.Design);

    /// <summary>Returns false if the user has named the design, which then competes like any other.</summary>
    public static bool Is(ResolvedScenario scenario, string design) => design == BuiltInVariants.FlChainCheckedId
        && scenario.Settings.Compare.Variants.IsEmpty && scenario.Settings.Compare.Designs.Contains(design)
        && !scenario.IsSet(CompareSettings.DesignsKey);
}
