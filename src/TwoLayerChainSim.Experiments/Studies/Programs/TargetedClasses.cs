using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Experiments.Studies.Programs;

/// <summary>
/// Fits the targeted label attack, which relabels a source class as a target class, to the number of classes in the
/// data.
/// </summary>
internal static class TargetedClasses
{
    private const string FromKey = "attacks.target-from";
    private const string ToKey = "attacks.target-to";

    /// <summary>
    /// Replaces the default target class if the data of a user's program do not have it. The new target is the highest
    /// class other than the source class. A target that the user set is kept.
    /// </summary>
    public static ResolvedScenario FitDefault(ResolvedScenario scenario, int classCount)
    {
        var attacks = scenario.Settings.World.Attacks;
        if (!IsTargeted(attacks) || attacks.TargetTo < classCount || scenario.IsWritten(ToKey))
        {
            return scenario;
        }

        var lastClass = classCount - 1;
        var target = attacks.TargetFrom == lastClass ? lastClass - 1 : lastClass;
        return scenario.With(new ScenarioOverride(ToKey, target.ToString(CultureInfo.InvariantCulture))).Scenario!;
    }

    /// <summary>Checks that the data have both classes of a targeted attack.</summary>
    /// <exception cref="InputException">A class does not exist.</exception>
    public static void Validate(ResolvedScenario scenario, int classCount)
    {
        var attacks = scenario.Settings.World.Attacks;
        foreach (var (key, label) in new[] { (FromKey, attacks.TargetFrom), (ToKey, attacks.TargetTo) })
        {
            if (IsTargeted(attacks) && label >= classCount)
            {
                var problem = $"found {label}, but the data have {classCount} classes";
                throw new InputException(
                    [
                        new ScenarioDiagnostic(
                            Severity.Error, scenario[key].Origin, key, problem, Allowed: $"0 to {classCount - 1}"),
                    ]);
            }
        }
    }

    private static bool IsTargeted(AttackOptions attacks) =>
        attacks.MaliciousFraction > 0 && attacks.LabelAttack == TargetedLabels.Entry.Name;
}
