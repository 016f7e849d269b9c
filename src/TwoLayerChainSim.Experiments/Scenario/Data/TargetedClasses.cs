using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Scenario;

/// <summary>The classes at which an attack aims. Their defaults are digits, which a user's data may lack.</summary>
internal static class TargetedClasses
{
    private const string FromKey = "attacks.target-from";
    private const string ToKey = "attacks.target-to";

    /// <summary>Replaces the absent classes that the user did not choose.</summary>
    public static WorldOptions FitDefaults(WorldOptions world, Func<string, ResolvedValue> getValue)
    {
        var attacks = world.Attacks;
        if (ListTargets(attacks) is [] || world.Learning is not { Mode: LearningMode.Real, OwnProfile: { } profile })
        {
            return world;
        }

        int Fit(string key, int label, int other) =>
            getValue(key).SetBy == Setter.User || profile.Classes.Contains(label)
                ? label
                : profile.Classes.LastOrDefault(one => one != other, label);

        var from = Fit(FromKey, attacks.TargetFrom, other: attacks.TargetTo);
        var to = Fit(ToKey, attacks.TargetTo, other: from);
        return world with { Attacks = attacks with { TargetFrom = from, TargetTo = to } };
    }

    /// <summary>Returns the settings that relabel the rarest class as the commonest, unless the user chose.</summary>
    /// <remarks>The rarest class has the fewest samples to outweigh. Generated digits keep the defaults.</remarks>
    public static string[] AimAtRarest(ResolvedScenario scenario)
    {
        var world = scenario.Settings.World;
        var classes = world.Learning.Profile.ClassesByRarity;
        var (from, to) = (world.Attacks.TargetFrom, world.Attacks.TargetTo);
        if (classes.Length > 1 && !scenario.IsChosen(FromKey))
        {
            from = classes.First(label => !scenario.IsChosen(ToKey) || label != to);
        }

        if (classes.Length > 1 && !scenario.IsChosen(ToKey))
        {
            to = classes.Last(label => label != from);
        }

        // A target that was chosen for the backdoor may be the default source.
        if (from == to)
        {
            from = world.Learning.Profile.Classes.FirstOrDefault(label => label != to, defaultValue: to + 1);
        }

        return [$"{FromKey}={from}", $"{ToKey}={to}"];
    }

    /// <summary>Returns an error for each chosen class beyond those that the model can answer.</summary>
    public static ScenarioDiagnostic[] FindInvalid(ResolvedScenario scenario, int classCount) =>
    [
        .. from target in ListTargets(scenario.Settings.World.Attacks)
           where target.Label >= classCount
           select new ScenarioDiagnostic(
               Severity.Error, scenario[target.Key].Origin, target.Key,
               $"found {target.Label}, but the data have {classCount} classes", Allowed: $"0 to {classCount - 1}"),
    ];

    private static (string Key, int Label)[] ListTargets(AttackOptions attacks)
    {
        if (attacks.MaliciousFraction > 0 && attacks.LabelAttack == TargetedLabels.Entry.Name)
        {
            return [(FromKey, attacks.TargetFrom), (ToKey, attacks.TargetTo)];
        }

        return attacks.HasBackdoor ? [(ToKey, attacks.TargetTo)] : [];
    }
}
