using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Stress.Limits;

/// <summary>The attack suite's model and data, which train in place of the deployment's in many runs.</summary>
internal static class SmallModel
{
    private static readonly Lazy<ResolvedScenario> LazySuite = new(() => ScenarioReader
        .ReadText(new ShippedScenario("topologies/attack-suite.yaml").Text, "attack-suite").Scenario!);

    public static ResolvedScenario Suite => LazySuite.Value;

    public static bool CanReplace(ResolvedScenario design) =>
        design.Trains && !design.IsSet("learning.model") && !design.IsSet("learning.hidden-units")
        && design.Settings.World.Learning is { Table: null, Profile.HasUnequalClasses: false };

    /// <summary>Replaces the keys that the user left open. Transfers and training take as long as before.</summary>
    public static ResolvedScenario Apply(ResolvedScenario design)
    {
        var small = design.Changed(
            from value in Suite.Values
            let key = value.Key.Path
            where value.Key.Section == "learning" && Suite.IsSet(key) && !design.IsSet(key)
            select Assume(key, value.Value.Yaml));

        // Each of the fewer samples stands for several of the deployment.
        var learning = design.Settings.World.Learning;
        var size = learning.SizeOfModel();
        var operations = size.OperationCount * CountSamples(learning) / CountSamples(small.Settings.World.Learning);
        return small.Changed(
            Assume(Flag.Parameters.Key, $"{size.ParameterCount}"),
            Assume("learning.operations", NumberText.FormatShortest(operations)));
    }

    private static double CountSamples(LearningOptions learning) =>
        (double)learning.SamplesPerDevice * learning.Training.LocalEpochs;

    private static ScenarioOverride Assume(string key, string value) =>
        new(key, value, AttackSuite.Key) { Overlay = Overlay.Chosen };
}
