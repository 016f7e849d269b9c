using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Scenarios.Files.Inputs;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The preparation of a scenario's images for the backdoor attack.</summary>
internal static class BackdoorSetup
{
    private const string AttackKey = "attacks.label-attack";
    private const string SizeKey = "attacks.trigger-size";

    /// <summary>Returns whether the simulator can stamp the trigger on the data that a scenario trains on.</summary>
    public static bool IsPossible(ResolvedScenario scenario)
    {
        var world = scenario.Settings.World;
        if (world.Learning is { Data: ImageOrigin.Program } or { ProgramFacts.LoadsOwnData: true })
        {
            return false;
        }

        return world.Learning.Data == ImageOrigin.Generated
            || FindObstacle(scenario, Preparation.LoadData(scenario).Images) is null;
    }

    /// <summary>
    /// Returns the data extended by copies of the images that are stamped with the backdoor's trigger. Returns null if
    /// the scenario has no backdoor, or if a user's program ignores the simulator's images.
    /// </summary>
    /// <exception cref="InputException">The trigger cannot be stamped on these data.</exception>
    public static BackdoorData? Prepare(ResolvedScenario scenario, DigitData data)
    {
        var world = scenario.Settings.World;
        if (!world.Attacks.HasBackdoor || world.Learning.ProgramFacts is { LoadsOwnData: true })
        {
            return null;
        }

        return FindObstacle(scenario, data) is { } obstacle
            ? throw new InputException([obstacle])
            : BackdoorData.Extend(data, world.Attacks.TriggerSize, world.Attacks.TargetTo);
    }

    private static ScenarioDiagnostic? FindObstacle(ResolvedScenario scenario, DigitData data)
    {
        var world = scenario.Settings.World;
        if (world.Learning.Data == ImageOrigin.Program)
        {
            return CreateError(
                AttackKey,
                "found backdoor, but the simulator cannot stamp samples that only the program has (learning.data)",
                allowed: "none, with your own trigger added in train when twolayerchain.task.is_malicious is true");
        }

        if (world.Learning.Table is not null)
        {
            return CreateError(AttackKey, "found backdoor, but a table has no pixels to stamp", "another attack");
        }

        var features = data.Train.FeatureCount;
        if (BackdoorData.FindShape(features) is not { } shape)
        {
            return CreateError(
                AttackKey,
                $"found backdoor, but images of {features} values are not squares with 1 or 3 channels",
                allowed: "another attack, or square images");
        }

        var (side, _) = shape; // The side is the width and the height of an image in pixels.
        var size = world.Attacks.TriggerSize;
        if (size > side)
        {
            return CreateError(SizeKey, $"found {size}, but the images are {side} pixels wide", $"1 to {side}");
        }

        // One array holds the training images and the stamped copies of the training and test images.
        var extendedBytes = (2L * data.Train.Pixels.Length) + data.Test.Pixels.Length;
        if (extendedBytes > Array.MaxLength)
        {
            return CreateError(
                AttackKey,
                "found backdoor, but the images and their stamped copies take more than 2 GB",
                allowed: "another attack, or a smaller data set");
        }

        return null;

        ScenarioDiagnostic CreateError(string key, string problem, string allowed) =>
            new(Severity.Error, scenario[key].Origin, key, problem, Allowed: allowed);
    }
}
