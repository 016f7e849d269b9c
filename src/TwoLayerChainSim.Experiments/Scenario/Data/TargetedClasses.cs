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

    /// <summary>Returns an error for each chosen class that the data lack.</summary>
    public static ScenarioDiagnostic[] FindAbsent(ResolvedScenario scenario)
    {
        var classes = scenario.Settings.World.Learning.Profile.Classes;
        var allowed = classes[^1] == classes.Length - 1 ? $"0 to {classes[^1]}" : string.Join(", ", classes);
        return
        [
            .. from target in ListTargets(scenario.Settings.World.Attacks)
               where !classes.Contains(target.Label)
               let problem = $"found {target.Label}, but the data have {classes.Length} classes"
               select new ScenarioDiagnostic(Severity.Error, scenario[target.Key].Origin, target.Key, problem, allowed),
        ];
    }

    private static (string Key, int Label)[] ListTargets(AttackOptions attacks)
    {
        if (attacks.MaliciousFraction > 0 && attacks.LabelAttack == TargetedLabels.Entry.Name)
        {
            return [(FromKey, attacks.TargetFrom), (ToKey, attacks.TargetTo)];
        }

        return attacks.HasBackdoor ? [(ToKey, attacks.TargetTo)] : [];
    }
}
