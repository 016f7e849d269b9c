using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Privacy;

namespace TwoLayerChainSim.Studies.Programs;

/// <summary>The warnings about settings that cannot work as intended with a user's program.</summary>
internal static class ProgramMismatches
{
    /// <summary>Returns the warning that a scenario's label attack cannot reach its program; null if it can.</summary>
    public static string? DescribeIgnoredLabelAttack(ResolvedScenario scenario, ProgramFacts facts)
    {
        var attacks = scenario.Settings.World.Attacks;
        if (facts.UsesLabels || !IsAttacked(scenario) || attacks.LabelAttack == LearningAttack.None.Name)
        {
            return null;
        }

        var (cause, advice) = facts.LoadsOwnData
            ? ("loads its own data", "task.samples and task.labels")
            : ("gives the same update whatever labels train gets", "those labels");
        return $"'{facts.Command}' {cause}, so the label attack ({attacks.LabelAttack}) does not reach it; "
            + $"use attacks.update-attack, or train on {advice}";
    }

    /// <summary>Returns a warning for each other setting of a scenario that does not fit its program.</summary>
    public static IEnumerable<string> Find(ResolvedScenario scenario, ProgramFacts facts) =>
        scenario.Trains ? FindProblems(scenario, facts).Select(problem => $"'{facts.Command}': {problem}") : [];

    private static IEnumerable<string> FindProblems(ResolvedScenario scenario, ProgramFacts facts)
    {
        var world = scenario.Settings.World;
        if (facts.HasOtherScoreThanAccuracy && IsAttacked(scenario) && world.Attacks.HasBackdoor)
        {
            yield return "backdoor_success is wrong, because score does not return the plain accuracy of the samples "
                + "that it is given; return that first, and other measures as extra metrics";
        }

        if (facts.Trainable.HasStatistics && world.Privacy.Noise != PrivacyNoise.None)
        {
            yield return "privacy clips and perturbs its running statistics together with its weights, which can "
                + "prevent learning; replace BatchNorm by GroupNorm";
        }

        if (facts.LoadsOwnData && world.Learning.Partition != PartitionKind.Iid)
        {
            yield return $"learning.partition ({scenario["learning.partition"].Value.Text}) has no effect, because "
                + "the app loads its own data; divide them in the app, or train on task.samples and task.labels";
        }

        var majorities = SchemeCatalog.Find(scenario.Settings.Scheme).Majorities(world, scenario.Settings.Schemes);
        if (facts.LoadsOwnData && majorities is { Scorers: > 0 })
        {
            yield return "a scorer evaluates on the data of an arbitrary client instead of its own, because the app "
                + "loads its own data; evaluate on task.samples and task.labels";
        }

        // The trial saw only one device, and devices differ in their amounts of data. Warn only if the numbers differ
        // by a factor of 2 or more, which suggests that learning.samples-per-device was not set.
        var samples = world.Learning.SamplesPerDevice;
        if (facts.ExamplesOfOneDevice is { } examples
            && Math.Max(examples, samples) >= 2L * Math.Min(examples, samples))
        {
            yield return $"training time follows from learning.samples-per-device ({samples}), "
                + $"but a device of the app trains on {examples} examples";
        }

        if (facts.Rounds < scenario.Settings.Episodes)
        {
            yield return $"the strategy continues beyond its num_rounds ({facts.Rounds}), because "
                + "episodes is larger; code after the last round never runs";
        }

        if (DescribeValidationSets(scenario, facts) is { } validationSets)
        {
            yield return validationSets;
        }
    }

    /// <summary>Says how many samples a natural partition's devices lose to validation sets; null for none.</summary>
    private static string? DescribeValidationSets(ResolvedScenario scenario, ProgramFacts facts)
    {
        var world = scenario.Settings.World;
        if (world.Learning.Partition != PartitionKind.Natural
            || facts.Data is not { Owners.IsEmpty: false } data
            || !scenario.Settings.UsesValidationSets)
        {
            return null;
        }

        // Validation sets are first taken from owners without a device. Those hold least if the largest have one.
        int[] tasksOfCells = [.. FederatedTask.TasksOfCells(world).Select(tasks => tasks.Length)];
        var held = data.Owners.CountBy(owner => owner).Select(owner => owner.Value).OrderDescending()
            .Take(world.DeviceCount).Sum();
        var sets = tasksOfCells.Count(tasks => tasks > 0);
        var taken = ((long)sets * world.Learning.ValidationSamples) - (data.Train.Count - held);
        return taken <= 0 || taken >= held
            ? null
            : $"the validation sets of {sets} MEC nodes take {(held < data.Train.Count ? "up to " : "")}{taken:N0} of "
                + $"the devices' {held:N0} samples; learning.validation-samples sets the size of each";
    }

    private static bool IsAttacked(ResolvedScenario scenario) =>
        scenario.Trains && scenario.Settings.World.Attacks.MaliciousFraction > 0
        && !SchemeCatalog.Find(scenario.Settings.Scheme).IgnoresAttacks;
}
