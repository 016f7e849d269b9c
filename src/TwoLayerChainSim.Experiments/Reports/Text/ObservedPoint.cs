using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Reports.Figures;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes;

namespace TwoLayerChainSim.Experiments.Reports;

/// <summary>
/// One point of a study (a scheme or variant with one combination of swept values): its settings, and the attacks
/// and defences that were counted in its finished runs.
/// </summary>
/// <param name="Label">The display name of the scheme or variant.</param>
/// <param name="Run">Any run of the point.</param>
/// <param name="Counts">
/// For each finished run, the counts of attackers, checks and so on. Empty if all runs were stored by an earlier
/// release of the simulator, which did not record counts.
/// </param>
internal sealed record ObservedPoint(string Label, PlannedRun Run, ImmutableArray<RunActivity> Counts)
{
    public ScenarioSettings Settings => Run.Scenario.Settings;

    public SchemeEntry Scheme => SchemeCatalog.Find(Settings.Scheme);

    public AttackOptions Attacks => Settings.World.Attacks;

    /// <summary>True if the user's training program ignores the simulator's samples and labels.</summary>
    public bool ProgramLoadsOwnData => Settings.World.Learning.ProgramFacts is { LoadsOwnData: true };

    /// <summary>True if the scenario asks malicious devices to train on changed labels.</summary>
    public bool HasLabelAttack => Run.Trains && Attacks.MaliciousFraction > 0 && IsAttack(Attacks.LabelAttack);

    /// <summary>True if the scenario asks malicious devices to change their trained updates.</summary>
    public bool HasUpdateAttack =>
        Run.Trains && Attacks is { MaliciousFraction: > 0, UpdateStrength: > 0 } && IsAttack(Attacks.UpdateAttack);

    /// <summary>True if the scenario asks for attackers in a timing-only ("timed") run.</summary>
    /// <remarks>
    /// Such a run has no real updates, so whether a quality check catches an attacker is drawn at random, with the
    /// scenario's detection rates. If these rates are all 0, nobody attacks in such a run.
    /// </remarks>
    public bool HasTimedAttack
    {
        get
        {
            var hasLabelOrUpdateAttack = Attacks.MaliciousFraction > 0 && Attacks.SpoilsUpdates;
            var attacksApplyWithoutTraining = Attacks.StrikesUntrained;
            return !Run.Trains && hasLabelOrUpdateAttack && attacksApplyWithoutTraining;
        }
    }

    /// <summary>True if the scenario asks MEC nodes to corrupt the data that pass through them.</summary>
    /// <remarks>
    /// Malfunctioning nodes are drawn anew in each episode. Malicious nodes stay the same for the whole run, and count
    /// here only if their attack is to corrupt data.
    /// </remarks>
    public bool HasMalfunction
    {
        get
        {
            var hasCorruptingNodes = Attacks.MalfunctioningMecNodes > 0
                || (Attacks.MaliciousMecNodes > 0 && Attacks.MecAttack == MecAttack.Corrupt);
            return hasCorruptingNodes && Attacks.MalfunctionStrength > 0 && IsAttack(Attacks.Malfunction);
        }
    }

    /// <summary>
    /// For an informed attack, which is computed from other devices' updates: whose updates the attackers know, in
    /// words. Null for any other attack.
    /// </summary>
    public string? KnownScope
    {
        get
        {
            var isInformed =
                HasUpdateAttack && MisbehaviourCatalog.FindAttack(Attacks.UpdateAttack).InformedUpdate is not null;
            var scope = Attacks.Knowledge == AttackerScope.Cell ? "their cell" : "the whole task";
            return isInformed ? scope : null;
        }
    }

    /// <summary>Returns the points from which the study's conclusions are drawn and that have a finished run.</summary>
    /// <remarks>
    /// These are the points that train a model, or all points if none does. Two kinds of run are left out: what-if
    /// runs, which only test whether the conclusion is robust, and trials, which simulate one committee on its own.
    /// </remarks>
    /// <param name="planned">At least one run of each point.</param>
    public static ImmutableArray<ObservedPoint> Collect(
        IEnumerable<PlannedRun> planned, IEnumerable<ReplicationResult> results, Legend legend)
    {
        PlannedRun[] points =
            [.. planned.Where(run => run.Trials is null && !run.IsWhatIf).DistinctBy(run => Identify(run.Key))];
        var anyTrains = points.Any(point => point.Trains);

        // A run has finished if there is no reason why its measurements are missing (censored).
        var finished = results.Where(result => result.CensoredBecause is null).ToLookup(result => Identify(result.Run));
        return
        [
            .. from point in points
               // If any point trains, this keeps only the points that train. Otherwise it keeps all finished points.
               where point.Trains == anyTrains && finished.Contains(Identify(point.Key))
               let counts = finished[Identify(point.Key)].Select(result => result.Activity).OfType<RunActivity>()
               select new ObservedPoint(legend.Label(point.Key.Scheme), point, [.. counts]),
        ];
    }

    /// <summary>Returns a text that is equal for all runs of a point: the scheme and the swept values.</summary>
    private static string Identify(RunKey run) => $"{run.Scheme}: {string.Join(", ", run.Swept)}";

    private static bool IsAttack(string name) => name != LearningAttack.None.Name;
}
