using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The Byzantine MEC nodes against which a plan must be safe.</summary>
internal static class CompromisedSites
{
    public const string Key = "plan.byzantine-mec-nodes";

    private const string DefaultTarget = "capture <= 0.001";

    /// <summary>Returns the assumed number, or that of the simulated attackers if it is larger.</summary>
    public static int Count(ScenarioSettings settings) =>
        Math.Max(settings.Plan.ByzantineMecNodes, settings.World.Attacks.MaliciousMecNodes);

    /// <summary>Returns whether the values of a scenario ask about any. The key's default of 1 does not.</summary>
    public static bool AreDeclared(ScenarioSettings settings) =>
        settings.Plan.ByzantineMecNodes > 1 || settings.World.Attacks.MaliciousMecNodes > 0;

    /// <summary>Adds the accepted risk to targets that have none, so that config.yaml records it.</summary>
    public static IEnumerable<string> LimitRisk(IEnumerable<string> targets) =>
        targets.Any(PlanTarget.IsCaptureLimit) ? targets : targets.Append(DefaultTarget);
}
