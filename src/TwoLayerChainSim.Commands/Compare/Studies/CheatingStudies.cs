using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Compare.Studies;

/// <summary>The studies that a comparison of incentives adds to find out whether cheating pays.</summary>
internal static class CheatingStudies
{
    private const string LabelAttack = "attacks.label-attack", UpdateAttack = "attacks.update-attack";

    /// <summary>Repeats the paid runs of one design with other attackers, and without the update check.</summary>
    /// <param name="grid">The comparison of incentives. Its axes are the designs and the incentives.</param>
    public static IEnumerable<NamedStudy> Create(Study grid)
    {
        PlannedRun[] attacked =
        [
            .. (grid with { Replications = 1 }).PlanRuns().Where(run => run.ReportsScores
                && run.Scenario.Settings is { World.Attacks.MaliciousFraction: > 0 } settings
                && !SchemeCatalog.Find(settings.Scheme).IgnoresAttacks),
        ];
        if (attacked.Length == 0)
        {
            yield break;
        }

        // Only a started program tells whether it has a reward, so each design with a program is included.
        var first = attacked.FirstOrDefault(run => run.Scenario.Settings.Scheme == TwoLayerScheme.Entry.Name)
            ?? attacked[0];
        var subjects = attacked.Where(run => run.Scenario.Settings is { HasOwnCode: true } settings
            && settings.Scheme == first.Scenario.Settings.Scheme).Prepend(first);
        var designs = grid.Axes[0].Only(subjects.Select(run => run.Key.Scheme).Distinct());
        var mayPayAlone = subjects.Any(run => run.Scenario.Settings.HasOwnCode);
        var incentives = grid.Axes[1].Only(grid.Axes[1].Values.Where(name =>
            IncentiveCatalog.Pays(name) || (mayPayAlone && name == NoIncentive.Entry.Name)));
        NamedStudy Repeat(StudyKind kind, string suffix, params (string Key, string Value)[] changes)
        {
            var free = changes.Aggregate(designs, (axis, change) => axis.WithoutChangesOf(change.Key));
            var changed = incentives with { Fixed = [.. changes.Select(change => $"{change.Key}={change.Value}")] };
            return new(kind, Metrics.Payment, grid with { Axes = [free, changed], ControlSuffix = suffix });
        }

        var own = first.Scenario.Settings.World.Attacks;
        (string, string)[] poisoning = own.RidesFree || !own.SpoilsUpdates
            ? [(LabelAttack, LearningAttacks.FlippedLabels.Name), (UpdateAttack, LearningAttack.None.Name)]
            : [];
        if (own.MaliciousVotes)
        {
            // False votes would give the poisoners away, and the check or the incentive would get the credit.
            poisoning = [.. poisoning, ("attacks.malicious-votes", "false")];
        }

        yield return Repeat(StudyKind.Poisoners, poisoning is [] ? "" : "-poisoned", poisoning);
        yield return Repeat(
            StudyKind.UncheckedPoisoners, "-unchecked",
            [.. poisoning, ("aggregation.check", "none"), ("two-layer.quality-check", "none")]);
        var triesRemedy = first.Scenario.Settings.PayFor == PaidWork.UsedUpdates
            && subjects.All(run => run.Scenario.Settings.World.Privacy.Group == 0);
        foreach (var rider in new[] { FreeRiders.Noise.Name, FreeRiders.Delta.Name })
        {
            (string, string)[] riding =
                [(LabelAttack, LearningAttack.None.Name), (UpdateAttack, rider), ("attacks.update-strength", "1")];
            yield return Repeat(StudyKind.FreeRiders, $"-{rider}", riding);
            if (triesRemedy)
            {
                yield return Repeat(
                    StudyKind.TestedFreeRiders, $"-{rider}-fresh-work", [.. riding, ("pay-for", "fresh-work")]);
            }
        }
    }

    /// <summary>Drops the runs that the table does not show. An own reward has one row if it can run alone.</summary>
    /// <param name="introduce">Returns the settings of a run with the rules of its program.</param>
    public static Comparison DropUnshown(Comparison comparison, Func<PlannedRun, ScenarioSettings> introduce)
    {
        if (comparison.Studies.All(study => study.Kind != StudyKind.Poisoners))
        {
            return comparison;
        }

        var none = NoIncentive.Entry.Name;
        var canRunAlone = comparison.Scenario.Settings.Compare.Incentives.Contains(none);
        bool IsShown(StudyKind kind, ScenarioSettings settings) => kind switch
        {
            StudyKind.Listed => true,
            StudyKind.TestedFreeRiders => settings.PaysByIncentive,
            _ when !settings.HasOwnReward => kind == StudyKind.Incentives || settings.PaysByIncentive,
            _ => canRunAlone ? settings.Incentive == none : IncentiveCatalog.Pays(settings.Incentive),
        };
        var studies = comparison.Studies.Select(study => study.Without(run => !IsShown(study.Kind, introduce(run))));
        return new(comparison.Scenario, [.. studies]);
    }
}
