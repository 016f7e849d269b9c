using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Scenario.Keys;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The studies of the verb stress: trials of committees, and training among those who misbehave.</summary>
internal sealed class StressPlan(ResolvedScenario scenario)
{
    /// <summary>Swept column: what Byzantine members do.</summary>
    public const string Misbehaviours = "stress.misbehaviours";

    /// <summary>Swept column: Byzantine or malfunctioning MEC nodes.</summary>
    public const string ByzantineMecNodes = "stress.byzantine-mec-nodes";

    /// <summary>Swept column: malicious devices in percent.</summary>
    public const string MaliciousDevices = "stress.malicious-devices";

    /// <summary>Swept column: whom the misbehaviour takes.</summary>
    public const string Targets = "stress.targets";

    /// <summary>Swept column: how many of them.</summary>
    public const string Taken = "stress.taken";

    private readonly StressSettings _stress = scenario.Settings.Stress;

    private readonly Axis _schemes = Axis.OfCurves(scenario, "stress.schemes");

    private readonly int[] _byzantine =
        [.. scenario.Settings.Stress.ByzantineMecNodes.Where(nodes => nodes <= scenario.Settings.World.MecNodes)];

    public IReadOnlyList<PlannedRun> Runs
    {
        get
        {
            Axis byzantine = new(ByzantineMecNodes, Alone(_byzantine));
            Axis all = new(Misbehaviours, Alone(_stress.Misbehaviours));
            return
            [
                .. Trials(TrialCommittees.Shard, all, byzantine), .. Trials(TrialCommittees.Gmuc, all, byzantine),
                // For the first misbehaviour only: a point is many committees.
                .. Trials(
                    TrialCommittees.Episode, new(Misbehaviours, all.Values[..1]), byzantine,
                    new(MaliciousDevices, Alone(_stress.MaliciousDevices))),
                .. scenario.Trains ? Training().Concat(Aimed()) : [],
            ];
        }
    }

    private ImmutableArray<PlannedRun> Trials(string committee, params ImmutableArray<Axis> axes) =>
        new Study(scenario, axes, 1) { Trials = point => TrialPoint.Of(committee, point.Settings) }.Runs();

    /// <summary>The first scheme with every number of malfunctioning MEC nodes, the others with that of the scenario.</summary>
    private IEnumerable<PlannedRun> Training()
    {
        var usual = scenario.Settings.World.Attacks.MalfunctioningMecNodes;
        return Training(_schemes.Values[..1], _byzantine.Append(usual).Distinct()).Concat(Training(_schemes.Values[1..], [usual]));
    }

    private ImmutableArray<PlannedRun> Training(ImmutableArray<string> schemes, IEnumerable<int> malfunctioning)
    {
        ImmutableArray<string> nodes = [.. malfunctioning.Select(Text)];
        return new Study(
            scenario,
            [
                _schemes.Only(schemes),
                new("attacks.malfunctioning-mec-nodes", nodes) { Column = new(ByzantineMecNodes, nodes) },
                new("attacks.malicious-fraction", [.. _stress.MaliciousDevices.Select(share => NumberText.Shortest(share / 100.0))])
                {
                    Column = new(MaliciousDevices, [.. _stress.MaliciousDevices.Select(Text)]),
                },
            ],
            _stress.Replications).Runs();
    }

    /// <summary>The first scheme while those misbehave whom the list <c>faults</c> can name.</summary>
    private IEnumerable<PlannedRun> Aimed() =>
        from target in _stress.Targets
        from misbehaviour in _stress.Misbehaviours
        from run in new Study(
            scenario,
            [
                _schemes.Only(_schemes.Values[..1]),
                new(Misbehaviours, Alone([misbehaviour])),
                new(Targets, Alone([FaultKeys.Word(target)])),
                new(
                    "faults+attacks.malfunctioning-mec-nodes+attacks.malicious-fraction",
                    [.. _stress.Taken.Select(taken => Aimed(target, misbehaviour, taken))])
                {
                    Column = new(Taken, [.. _stress.Taken.Select(Text)]),
                },
            ],
            _stress.Replications).Runs()
        select run;

    /// <summary>The fault with the attacks; those who are known by their attack are as many as it takes.</summary>
    private string Aimed(FaultTarget target, string misbehaviour, int taken)
    {
        var (world, kind) = (scenario.Settings.World, MisbehaviourCatalog.OfTrials.Single(entry => entry.Verb == misbehaviour).Name);
        var (isMalicious, malfunctions) = (target == FaultTarget.MaliciousDevices, target == FaultTarget.MalfunctioningMecNodes);
        var whom = isMalicious || malfunctions ? "fraction: 1" : $"count: {Text(taken)}";
        var nodes = malfunctions ? taken : world.Attacks.MalfunctioningMecNodes;
        var share = isMalicious ? Math.Min(1, (double)taken / world.DevicesPerMec) : world.Attacks.MaliciousFraction;
        return $"[{{kind: {kind}, on: {FaultKeys.Word(target)}, {whom}}}]+{Text(nodes)}+{NumberText.Shortest(share)}";
    }

    /// <summary>Each item as the only one of its list.</summary>
    private static ImmutableArray<string> Alone<T>(IEnumerable<T> items) =>
        [.. items.Select(item => FormattableString.Invariant($"[{item}]"))];

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
