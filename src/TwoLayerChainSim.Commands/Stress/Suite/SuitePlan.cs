using TwoLayerChainSim.Commands.Stress.Trials;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Stress.Suite;

/// <summary>The runs that the attack suite may need. A <see cref="ProbabilitySearch"/> chooses among them.</summary>
/// <remarks>It plans only the first replication, and the search adds the others.</remarks>
internal sealed class SuitePlan
{
    /// <summary>The result column for the name of the attack.</summary>
    public const string AttackColumn = "attack";

    /// <summary>The result column for the share of attackers, in percent.</summary>
    public const string PercentColumn = "attackers";

    /// <summary>The value of <see cref="AttackColumn"/> in the runs without attackers.</summary>
    public const string NoAttack = "none";

    /// <summary>The limit of <c>stress.trials</c>, because each trial is stored as a run.</summary>
    private const int MaxTrials = 10_000;

    private const string FaultsKey = "faults";
    private const string PartitionKey = "learning.partition";
    private const string DeviceShareKey = "attacks.malicious-fraction";
    private const string MecNodesKey = "attacks.malicious-mec-nodes";

    private static readonly ScenarioOverride WithoutTraining = new("learning.mode", "timing-only", AttackSuite.Key);

    /// <summary>One axis for each scheme and variant, with only that value.</summary>
    private readonly Axis[] _designs;

    /// <exception cref="InputException">The scenario does not fit the suite, or a run is invalid.</exception>
    public SuitePlan(ResolvedScenario scenario)
    {
        scenario = ApplyDefaults(scenario);
        Validate(scenario);
        Scenario = StressPlan.RequireDesigns(scenario);

        // Variants are added to the schemes. A variant replaces only a scheme with the same id.
        var variants = Axis.FromVariants(scenario);
        var schemes = Axis.FromList("scheme", scenario, StressSettings.SchemesKey);
        schemes = schemes.Only(schemes.Values.Except(variants?.Values ?? []));
        Axis[] axes = variants is null ? [schemes] : [schemes, variants];
        _designs = [.. axes.SelectMany(axis => axis.Values, (axis, design) => axis.Only([design]))];

        var chosen = scenario.Settings.Stress.Attacks;
        Attacks = [.. AttackSuite.Attacks.Where(attack => chosen.Contains(attack.Name)).Select(SkipTrainingForChain)];
        Series = [.. Attacks.GroupBy(attack => attack.Precondition).SelectMany(PlanSeries)];
    }

    /// <summary>The scenario with the defaults of the suite.</summary>
    public ResolvedScenario Scenario { get; }

    /// <summary>The ids of the schemes and variants.</summary>
    public ImmutableArray<string> Designs => [.. _designs.Select(design => design.Values[0])];

    public ImmutableArray<string> Partitions => Scenario["stress.partitions"].Value.Items;

    public ImmutableArray<SuiteAttack> Attacks { get; }

    public ImmutableArray<AttackSeries> Series { get; }

    /// <summary>The settings that hold the thresholds of the outcomes.</summary>
    public StressSettings Settings => Scenario.Settings.Stress;

    /// <summary>Returns the runs of some series, with each shared baseline once.</summary>
    public static ImmutableArray<PlannedRun> ListRuns(IEnumerable<AttackSeries> series) =>
        [.. series.SelectMany(one => one.Runs).DistinctBy(run => run.Key)];

    /// <summary>Returns the largest number of replications that the search may give to a planned run.</summary>
    public int GetRunLimit(PlannedRun run) => run.ReportsScores ? Settings.Replications : Settings.Trials;

    /// <param name="findResult">Returns the result of a run; null if the run has not been executed.</param>
    public ProbabilitySearch CreateSearch(Func<RunKey, ReplicationResult?> findResult) =>
        new(new BreakingSearch(Settings, findResult), GetRunLimit);

    /// <summary>Selects the series of one machine. Series that share a baseline stay on the same machine.</summary>
    public ImmutableArray<AttackSeries> SelectPart(StudyPart part) =>
    [
        .. Series.GroupBy(series => series.Baseline.Key)
            .Where((_, index) => index % part.Count == part.Number - 1)
            .SelectMany(group => group),
    ];

    private static ResolvedScenario ApplyDefaults(ResolvedScenario scenario) =>
        AttackSuite.Defaults.Where(change => !scenario.IsSet(change.Key))
            .Aggregate(scenario, (changed, change) => changed.Changed(change with { Overlay = Overlay.Chosen }));

    private static void Validate(ResolvedScenario scenario)
    {
        InputException CreateError(string key, string problem, string allowed)
        {
            var message = $"found {scenario[key].Value.Yaml}, but the attack suite {problem}";
            return new InputException(
                [new ScenarioDiagnostic(Severity.Error, scenario[key].Origin, key, message, allowed)]);
        }

        var stress = scenario.Settings.Stress;
        var chainAttacks = AttackSuite.Attacks.Where(attack => attack.Question == SuiteQuestion.Chain);
        var asksOnlyForChain = !stress.Attacks.Except(chainAttacks.Select(attack => attack.Name)).Any();
        if (!scenario.Trains && !asksOnlyForChain)
        {
            const string Allowed = "real; or only attacks on the chain: stress.attacks=[voters, mec-nodes]";
            throw CreateError("learning.mode", "measures accuracy", Allowed);
        }

        if (stress.MaliciousDevices.All(percent => percent == 0))
        {
            throw CreateError("stress.malicious-devices", "needs attackers", allowed: "a percentage above 0");
        }

        if (stress.Trials > MaxTrials)
        {
            throw CreateError(StressSettings.TrialsKey, "stores each trial as a run", allowed: $"1 to {MaxTrials}");
        }

        var partition = scenario.Settings.World.Learning.Partition;
        if (partition != PartitionKind.Iid && !stress.Partitions.Contains(partition))
        {
            throw CreateError(
                PartitionKey, "uses stress.partitions", allowed: "a value that stress.partitions lists; add it there");
        }
    }

    private static SuiteAttack SkipTrainingForChain(SuiteAttack attack) =>
        attack.Question == SuiteQuestion.Chain ? attack with { Precondition = WithoutTraining } : attack;

    /// <summary>Plans the series of attacks that have the same precondition and therefore share baselines.</summary>
    private IEnumerable<AttackSeries> PlanSeries(IGrouping<ScenarioOverride?, SuiteAttack> attacks)
    {
        // The attacked system has no malfunctioning MEC nodes, so that each result shows one attack alone.
        var system = StressDefence.DropCollusion(Scenario)
            .Changed(new ScenarioOverride(ScenarioSettings.MalfunctionsKey, "0", AttackSuite.Key));

        // A user's own value replaces a precondition, but attacks on the chain never train.
        if (attacks.Key is { } precondition && (precondition == WithoutTraining || !system.IsSet(precondition.Key)))
        {
            system = system.Changed(precondition);
        }

        // The questions stay apart: attackers of the chain obstruct the vote, and poisoners do not.
        var obstructs = system.Trains ? "false" : "true";
        system = system.Changed(new ScenarioOverride(AttackSuite.VotesKey, obstructs, AttackSuite.Key));

        var baselineName = attacks.Key is null ? NoAttack
            : system.Trains ? $"{NoAttack}-for-{attacks.First().Name}"
            : $"{NoAttack}-without-training";
        string[] noAttack = [$"{DeviceShareKey}=0", $"{MecNodesKey}=0"];
        var baselines = _designs.ToDictionary(
            design => design, design => PlanRuns(system, design, baselineName, percent: 0, noAttack));
        return attacks.SelectMany(
            attack => _designs.SelectMany(design => PlanSeries(system, design, attack, baselines[design])));
    }

    /// <summary>Plans the series of one design under one attack, with one series for each of its baselines.</summary>
    private IEnumerable<AttackSeries> PlanSeries(
        ResolvedScenario system, Axis design, SuiteAttack attack, PlannedRun[] baselines)
    {
        // A variant may have other numbers of nodes.
        var world = baselines[0].Scenario.Settings.World;

        // The attack's fault joins those of the scenario or the variant, which the baselines have too.
        if (attack.Fault is { } fault)
        {
            var own = baselines[0].Scenario[FaultsKey].Value;
            var faults = own.Faults.IsDefaultOrEmpty ? $"[{fault}]" : $"{own.Yaml[..^1]}, {fault}]";
            system = system.Changed(new ScenarioOverride(FaultsKey, faults, AttackSuite.Key));
            design = design.WithoutChangesOf(FaultsKey);
        }

        // All these lists of runs have the same order, so an index stands for a partition.
        var runsByShare = ListShares(attack, world)
            .Select(share => (share.Percent, Runs: PlanRuns(system, design, attack.Name, share.Percent, share.Keys)))
            .ToArray();
        foreach (var (index, baseline) in baselines.Index())
        {
            ImmutableArray<AttackStep> steps =
                [.. runsByShare.Select(share => new AttackStep(share.Percent, share.Runs[index]))];

            // Runs without training have no data, so they serve every partition.
            foreach (var partition in system.Trains ? [baseline.Key.GetSweptValue(PartitionKey)] : Partitions)
            {
                yield return new AttackSeries(new(baseline.Key.Scheme, partition, attack), baseline, steps);
            }
        }
    }

    /// <summary>Lists the shares of attackers to try, each with all settings of the attack.</summary>
    private IEnumerable<(int Percent, string[] Keys)> ListShares(SuiteAttack attack, WorldOptions world) =>
        from share in Settings.MaliciousDevices.Where(percent => percent > 0)
            .Select(requested => RoundShare(attack, requested, world))
            .DistinctBy(share => share.Percent)
        let devices = NumberText.FormatShortest(attack.UsesDevices ? share.Fraction : 0)
        select (share.Percent, (string[])
            [$"{DeviceShareKey}={devices}", $"{MecNodesKey}={share.MecNodes}", .. attack.Settings]);

    /// <summary>Returns the share to report, the fraction of malicious devices and the malicious MEC nodes.</summary>
    /// <remarks>
    /// MEC nodes are few, so their number is rounded down, to at least one, and its share is rounded up to a whole
    /// percent. The share of devices is that of a whole number of them, at least one.
    /// </remarks>
    private static (int Percent, double Fraction, int MecNodes) RoundShare(
        SuiteAttack attack, int requested, WorldOptions world)
    {
        if (attack.UsesMecNodes)
        {
            var nodes = Math.Max(1, requested * world.MecNodes / 100);
            var percent = (int)Math.Ceiling(100.0 * nodes / world.MecNodes);
            return (percent, attack.HasOneDevice ? 1.0 / world.DeviceCount : percent / 100.0, nodes);
        }

        var devices = Math.Max(1, Rounding.Nearest(requested / 100.0 * world.DeviceCount));
        var fraction = (double)devices / world.DeviceCount;
        return (Rounding.Nearest(100 * fraction), fraction, MecNodes: 0);
    }

    /// <summary>Plans one attack at one share for one design, in every partition.</summary>
    /// <param name="settings">The settings of the attack, each as <c>key=value</c>.</param>
    private static PlannedRun[] PlanRuns(
        ResolvedScenario system, Axis design, string attackName, int percent, string[] settings)
    {
        // Each setting is an axis with one value, so that a variant that sets the same key is reported as an error.
        // The result tables show the attack's name and share in place of these axes.
        var attackAxes = settings.Select(setting => Axis.Parse(setting, new ValueOrigin(AttackSuite.Key)));
        var partitions = Axis.FromList(PartitionKey, system, "stress.partitions");
        partitions = system.Trains ? partitions : partitions.Only(partitions.Values[..1]);
        var runs = new Study(system, [design, partitions, .. attackAxes], Replications: 1).PlanRuns();
        return [.. runs.Select(run => run with { Key = CreateKey(run.Key), SkipsSetUp = true })];

        RunKey CreateKey(RunKey key)
        {
            SweptValue[] columns =
            [
                new(PartitionKey, key.GetSweptValue(PartitionKey)),
                new(AttackColumn, attackName),
                new(PercentColumn, percent.ToString(CultureInfo.InvariantCulture)),
            ];
            return new RunKey(key.Scenario, key.Scheme, columns, key.Replication, key.Seed);
        }
    }
}
