using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Learning;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>All runs that the attack suite may need. <see cref="BreakingSearch"/> chooses which are executed.</summary>
internal sealed class SuitePlan
{
    /// <summary>The result column for the name of the attack.</summary>
    public const string AttackColumn = "attack";

    /// <summary>The result column for the share of attackers, in percent.</summary>
    public const string PercentColumn = "attackers";

    /// <summary>The value of <see cref="AttackColumn"/> in the runs without attackers.</summary>
    public const string NoAttack = "none";

    private const string PartitionKey = "learning.partition";
    private const string DeviceShareKey = "attacks.malicious-fraction";
    private const string MecNodesKey = "attacks.malicious-mec-nodes";

    private readonly ResolvedScenario _scenario;

    private readonly Axis[] _designAxes;

    /// <exception cref="InputException">The scenario does not fit the suite, or a run is invalid.</exception>
    public SuitePlan(ResolvedScenario scenario)
    {
        Validate(scenario);
        _scenario = StressPlan.RequireDesigns(scenario);

        // Variants are added to the schemes. A variant replaces only a scheme with the same id.
        var variants = Axis.FromVariants(scenario);
        var schemes = Axis.FromList("scheme", scenario, StressSettings.SchemesKey);
        schemes = schemes.Only(schemes.Values.Except(variants?.Values ?? []));
        _designAxes = variants is null ? [schemes] : [schemes, variants];

        var chosen = scenario.Settings.Stress.Attacks;
        Attacks = [.. AttackSuite.Attacks.Where(attack => chosen.Contains(attack.Name))];
        Series = [.. Attacks.GroupBy(attack => attack.Precondition).SelectMany(PlanSeries)];
    }

    /// <summary>The ids of the schemes and variants.</summary>
    public ImmutableArray<string> Designs => [.. _designAxes.SelectMany(axis => axis.Values)];

    public ImmutableArray<string> Partitions => _scenario["stress.partitions"].Value.Items;

    public ImmutableArray<SuiteAttack> Attacks { get; }

    public ImmutableArray<AttackSeries> Series { get; }

    /// <summary>The settings that hold the thresholds of the outcomes.</summary>
    public StressSettings Settings => _scenario.Settings.Stress;

    /// <summary>Returns the runs of some series, with each shared baseline once.</summary>
    public static ImmutableArray<PlannedRun> ListRuns(IEnumerable<AttackSeries> series) =>
        [.. series.SelectMany(one => one.Runs).DistinctBy(run => run.Key)];

    /// <summary>Selects the series of one machine. Series that share a baseline stay on the same machine.</summary>
    public ImmutableArray<AttackSeries> SelectPart(StudyPart part) =>
    [
        .. Series.GroupBy(series => series.Baseline.Key)
            .Where((_, index) => index % part.Count == part.Number - 1)
            .SelectMany(group => group),
    ];

    private static void Validate(ResolvedScenario scenario)
    {
        InputException CreateError(string key, string problem, string allowed)
        {
            var message = $"found {scenario[key].Value.Yaml}, but the attack suite {problem}";
            return new InputException(
                [new ScenarioDiagnostic(Severity.Error, scenario[key].Origin, key, message, allowed)]);
        }

        var stress = scenario.Settings.Stress;
        if (!scenario.Trains)
        {
            throw CreateError("learning.mode", "measures accuracy", allowed: "real");
        }

        if (stress.MaliciousDevices.All(percent => percent == 0))
        {
            throw CreateError("stress.malicious-devices", "needs attackers", allowed: "a percentage above 0");
        }

        var partition = scenario.Settings.World.Learning.Partition;
        if (partition != PartitionKind.Iid && !stress.Partitions.Contains(partition))
        {
            throw CreateError(
                PartitionKey, "uses stress.partitions", allowed: "a value that stress.partitions lists; add it there");
        }
    }

    /// <summary>Plans the series of attacks that have the same precondition and therefore share baselines.</summary>
    private IEnumerable<AttackSeries> PlanSeries(IGrouping<ScenarioOverride?, SuiteAttack> attacks)
    {
        // The attacked system has no malfunctioning MEC nodes, so that each result shows one attack alone.
        var system = _scenario.Changed(new ScenarioOverride("attacks.malfunctioning-mec-nodes", "0", AttackSuite.Key));

        // The precondition is applied unless the user has changed its key.
        if (attacks.Key is { } precondition
            && system[precondition.Key].Value.Yaml == ResolvedScenario.Default[precondition.Key].Value.Yaml)
        {
            system = system.Changed(precondition);
        }

        var baselineName = attacks.Key is null ? NoAttack : $"{NoAttack}-for-{attacks.First().Name}";
        var baselines = PlanRuns(system, baselineName, percent: 0, [$"{DeviceShareKey}=0", $"{MecNodesKey}=0"]);
        foreach (var attack in attacks)
        {
            // All these lists of runs have the same order, so an index stands for a design, partition and replication.
            var runsByShare = ListShares(attack)
                .Select(share => (share.Percent, Runs: PlanRuns(system, attack.Name, share.Percent, share.Settings)))
                .ToArray();
            foreach (var (index, baseline) in baselines.Index())
            {
                var suiteCase = new SuiteCase(baseline.Key.Scheme, baseline.Key.GetSweptValue(PartitionKey), attack);
                var steps = runsByShare.Select(share => new AttackStep(share.Percent, share.Runs[index]));
                yield return new AttackSeries(suiteCase, baseline, [.. steps]);
            }
        }
    }

    /// <summary>Lists the shares of attackers to try, each with all settings of the attack.</summary>
    /// <remarks>
    /// MEC nodes are few, so the number of malicious ones is rounded down, to at least one. The reported share is
    /// the share of that number, rounded up to a whole percent.
    /// </remarks>
    private IEnumerable<(int Percent, string[] Settings)> ListShares(SuiteAttack attack)
    {
        var mecNodes = _scenario.Settings.World.MecNodes;
        var triedPercentages = new HashSet<int>();
        foreach (var requested in Settings.MaliciousDevices.Where(percent => percent > 0))
        {
            var maliciousNodes = attack.UsesMecNodes ? Math.Max(1, requested * mecNodes / 100) : 0;
            var percent = attack.UsesMecNodes ? (int)Math.Ceiling(100.0 * maliciousNodes / mecNodes) : requested;
            if (triedPercentages.Add(percent))
            {
                var deviceShare = NumberText.FormatShortest(attack.UsesDevices ? percent / 100.0 : 0);
                string[] numbers = [$"{DeviceShareKey}={deviceShare}", $"{MecNodesKey}={maliciousNodes}"];
                yield return (percent, [.. numbers, .. attack.Settings]);
            }
        }
    }

    /// <summary>Plans one attack at one share for every design, partition and replication.</summary>
    /// <param name="settings">The settings of the attack, each as <c>key=value</c>.</param>
    private PlannedRun[] PlanRuns(ResolvedScenario system, string attackName, int percent, string[] settings)
    {
        // Each setting is an axis with one value, so that a variant that sets the same key is reported as an error.
        // The result tables show the attack's name and share in place of these axes.
        var attackAxes = settings.Select(setting => Axis.Parse(setting, new ValueOrigin(AttackSuite.Key)));
        var partitions = Axis.FromList(PartitionKey, system, "stress.partitions");
        var runs = _designAxes.SelectMany(
            designs => new Study(system, [designs, partitions, .. attackAxes], Settings.Replications).PlanRuns());
        return [.. runs.Select(run => run with { Key = CreateKey(run.Key) })];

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
