using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Keys;
using TwoLayerChainSim.Scenarios.Settings;

namespace TwoLayerChainSim.Commands.Stress.Trials;

/// <summary>
/// The run plan of the command <c>stress</c>: consensus trials with Byzantine members, and training under attack.
/// </summary>
/// <remarks>
/// A targeted attack is a full training run in which the attacker makes some nodes misbehave in consensus. The
/// <em>target</em> is the group to which these nodes belong. The nodes that the attacker controls are called
/// <em>taken</em>.
/// </remarks>
internal sealed class StressPlan(ResolvedScenario scenario)
{
    /// <summary>The result column for the number of Byzantine or malfunctioning MEC nodes.</summary>
    public const string ByzantineMecNodes = "stress.byzantine-mec-nodes";

    /// <summary>The result column for the percentage of malicious devices.</summary>
    public const string MaliciousDevices = "stress.malicious-devices";

    /// <summary>The result column for the group of nodes that a targeted attack controls.</summary>
    public const string Targets = "stress.targets";

    /// <summary>The result column for the number of nodes that a targeted attack controls.</summary>
    public const string Taken = "stress.taken";

    private readonly StressSettings _stress = scenario.Settings.Stress;

    private readonly Axis _schemes = Axis.FromDesigns(RequireDesigns(scenario), StressSettings.SchemesKey);

    /// <summary>The requested numbers of Byzantine MEC nodes that do not exceed the network size.</summary>
    private readonly int[] _byzantineCounts =
        [.. scenario.Settings.Stress.ByzantineMecNodes.Where(nodes => nodes <= scenario.Settings.World.MecNodes)];

    public IReadOnlyList<PlannedRun> Runs
    {
        get
        {
            Axis byzantine = new(ByzantineMecNodes, ToSingletonLists(_byzantineCounts));
            Axis misbehaviours = new(TrialPoint.MisbehavioursKey, ToSingletonLists(_stress.Misbehaviours));
            Axis firstMisbehaviour = new(TrialPoint.MisbehavioursKey, misbehaviours.Values[..1]);
            Axis maliciousDevices = new(MaliciousDevices, ToSingletonLists(_stress.MaliciousDevices));
            return
            [
                .. PlanTrials(TrialCommittees.Shard, misbehaviours, byzantine),
                .. PlanTrials(TrialCommittees.Gmuc, misbehaviours, byzantine),

                // An episode trial covers a shard and all its local chains and is expensive, so only the first
                // misbehaviour is tried.
                .. PlanTrials(TrialCommittees.Episode, firstMisbehaviour, byzantine, maliciousDevices),
                .. scenario.Trains ? PlanTraining().Concat(PlanTargetedAttacks()) : [],
            ];
        }
    }

    /// <summary>Returns the scenario if it names a scheme or a variant to attack, and throws otherwise.</summary>
    /// <exception cref="InputException">It names neither.</exception>
    public static ResolvedScenario RequireDesigns(ResolvedScenario scenario)
    {
        const string Key = StressSettings.SchemesKey;
        const string Problem = "found [] and no variant, so there is nothing to attack; list a scheme, or add a "
            + "variant such as --variant \"Mine: aggregation.rule=median\"";
        return scenario.Settings is { Stress.Schemes.IsEmpty: true, Compare.Variants.IsEmpty: true }
            ? throw new InputException([new ScenarioDiagnostic(Severity.Error, scenario[Key].Origin, Key, Problem)])
            : scenario;
    }

    /// <summary>Plans a single run per point, because that run performs all trials of the point.</summary>
    private ImmutableArray<PlannedRun> PlanTrials(string committee, params ImmutableArray<Axis> axes)
    {
        // The trials with local chains have only one misbehaviour.
        var outcomes = committee == TrialCommittees.Episode ? new LocalTrialCache() : null;
        TrialPoint Create(ResolvedScenario point) =>
            TrialPoint.Create(committee, point.Settings) with { LocalOutcomes = outcomes };
        return new Study(scenario, axes, Replications: 1) { Trials = Create }.PlanRuns();
    }

    /// <summary>
    /// Plans training under attack. The first scheme runs with every requested number of malfunctioning MEC nodes, and
    /// the other schemes only with the number in <c>attacks.malfunctioning-mec-nodes</c>.
    /// </summary>
    private IEnumerable<PlannedRun> PlanTraining()
    {
        var configured = scenario.Settings.World.Attacks.MalfunctioningMecNodes;
        return PlanTraining(_schemes.Values[..1], _byzantineCounts.Append(configured).Distinct())
            .Concat(PlanTraining(_schemes.Values[1..], [configured]));
    }

    private ImmutableArray<PlannedRun> PlanTraining(ImmutableArray<string> schemes, IEnumerable<int> malfunctioning)
    {
        ImmutableArray<string> nodes = [.. malfunctioning.Select(Format)];

        return new Study(
            scenario,
            [
                _schemes.Only(schemes),
                new(ScenarioSettings.MalfunctionsKey, nodes) { Column = new(ByzantineMecNodes, nodes) },
                new("attacks.malicious-fraction",
                    [.. _stress.MaliciousDevices.Select(percent => NumberText.FormatShortest(percent / 100.0))])
                {
                    Column = new(MaliciousDevices, [.. _stress.MaliciousDevices.Select(Format)]),
                },
            ],
            _stress.Replications).PlanRuns();
    }

    /// <summary>Plans training of the first scheme for each misbehaviour, targeted group and number of nodes.</summary>
    private IEnumerable<PlannedRun> PlanTargetedAttacks() =>
        from target in _stress.Targets
        from misbehaviour in _stress.Misbehaviours
        from run in new Study(
            scenario,
            [
                _schemes.Only(_schemes.Values[..1]),
                new(TrialPoint.MisbehavioursKey, ToSingletonLists([misbehaviour])),
                new(Targets, ToSingletonLists([FaultKeys.Word(target)])),

                new(
                    "faults+attacks.malfunctioning-mec-nodes+attacks.malicious-fraction",
                    [.. _stress.Taken.Select(taken => FormatAttack(target, misbehaviour, taken))])
                {
                    Column = new(Taken, [.. _stress.Taken.Select(Format)]),
                },
            ],
            _stress.Replications).PlanRuns()
        select run;

    /// <summary>
    /// Formats a targeted attack as a value of the three-key axis: the fault list, the number of malfunctioning MEC
    /// nodes and the fraction of malicious devices, as in <c>[{kind: K, on: TARGET, count: 2}]+0+0.1</c>.
    /// </summary>
    /// <remarks>
    /// The attacker controls <paramref name="taken"/> nodes of the target. If the target is the malicious devices or
    /// the malfunctioning MEC nodes, that group is resized to this number (of devices per MEC node, or of MEC nodes)
    /// and the fault applies to all of it.
    /// </remarks>
    private string FormatAttack(FaultTarget target, string misbehaviour, int taken)
    {
        var world = scenario.Settings.World;

        var kind = MisbehaviourCatalog.OfTrials.Single(entry => entry.Verb == misbehaviour).Name;
        var targetsDevices = target == FaultTarget.MaliciousDevices;
        var targetsMecNodes = target == FaultTarget.MalfunctioningMecNodes;
        var extent = targetsDevices || targetsMecNodes ? "fraction: 1" : $"count: {Format(taken)}";
        var nodes = targetsMecNodes ? taken : world.Attacks.MalfunctioningMecNodes;
        var share = targetsDevices ? Math.Min(1, (double)taken / world.DevicesPerMec) : world.Attacks.MaliciousFraction;
        return $"[{{kind: {kind}, on: {FaultKeys.Word(target)}, "
            + $"{extent}}}]+{Format(nodes)}+{NumberText.FormatShortest(share)}";
    }

    /// <summary>Formats each item as a one-element YAML list, because the swept keys take lists.</summary>
    private static ImmutableArray<string> ToSingletonLists<T>(IEnumerable<T> items) =>
        [.. items.Select(item => FormattableString.Invariant($"[{item}]"))];

    private static string Format(int number) => number.ToString(CultureInfo.InvariantCulture);
}
