using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Calibrate;

/// <summary>The writer of calibrated.yaml: the user's scenario with the fitted values.</summary>
internal static class CalibratedScenario
{
    public const string FileName = "calibrated.yaml";

    /// <summary>Writes the keys that the user set, and marks the fitted ones with a comment.</summary>
    /// <param name="headline">The summary of the fit, written as the first comment.</param>
    /// <param name="fittedRuns">The runs of the rows that were fitted.</param>
    public static void Write(
        ResultFolder folder, ResolvedScenario scenario, ImmutableArray<FitConstant> constants, string headline,
        IReadOnlyList<PlannedRun> fittedRuns)
    {
        var fitted = scenario.Changed(constants.Select(constant => constant.Override));
        if (WouldChangeLeadersUnderTotalLoad(scenario) && fittedRuns.All(run => RotatesUnderLoad(run.Scenario)))
        {
            // The fitted cost of a transaction holds only for the leaders with which it was fitted.
            fitted = fitted.Changed([new ScenarioOverride(ChainOptions.LeaderKey, "turns")]);
        }

        PortableScenario.Write(
            folder, FileName, headline, PortableScenario.KeepProgramDirectory(fitted).Values,
            key => constants.Any(constant => constant.Key.Path == key) ? "fitted" : "");
    }

    private static bool WouldChangeLeadersUnderTotalLoad(ResolvedScenario scenario) =>
        scenario is { Settings.World.Chain.Leader: LeaderOrder.Auto, SiteProtocol.KeepsLeader: true }
        && scenario.RotatesLeaders;

    private static bool RotatesUnderLoad(ResolvedScenario scenario) =>
        scenario is { RotatesLeaders: true, Settings.World.Transactions.Rate: > 0 };
}
