using TwoLayerChainSim.Experiments.Measurements;
using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies.Planning;
using TwoLayerChainSim.Experiments.Studies.Programs;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.Schemes.BlockFl;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.TwoLayer;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>Who attacks, and what is to break.</summary>
internal enum LimitKind
{
    DevicesModel,
    DevicesLedger,
    SitesModel,
    SitesLedger,
}

/// <summary>The attacks of one kind on one design, the most dangerous first.</summary>
/// <param name="Series">Their steps count devices or sites, instead of percent.</param>
/// <param name="Bound">The fewest sites that break a committee by its protocol; null if only runs can tell.</param>
internal sealed record LimitQuestion(string Design, LimitKind Kind, AttackSeries[] Series, int? Bound)
{
    public bool IsOfModel => Kind is LimitKind.DevicesModel or LimitKind.SitesModel;

    public bool IsOfSites => Kind >= LimitKind.SitesModel;
}

/// <summary>The runs that may be needed to find the fewest devices and sites that break each design.</summary>
/// <remarks>They fill only the columns of <see cref="StressPlan"/>, with a prefix before the design.</remarks>
internal sealed class LimitPlan
{
    public const string Prefix = "limit-";

    private static readonly string[] DefaultDesigns =
    [
        TwoLayerScheme.Entry.Name, FlChainScheme.Entry.Name, BlockFlPow.Entry.Name, "two-layer-hardened",
        "flchain-hardened",
    ];

    /// <summary>The attacks of the suite that break some design first.</summary>
    private static readonly (LimitKind Kind, string[] Attacks)[] Attacks =
    [
        (LimitKind.DevicesModel, ["sybil-backdoor", "replacement", "overstated", "bounded-backdoor-placed", "alie"]),
        (LimitKind.DevicesLedger, ["equivocation-placed", "sybil-voters"]),
        (LimitKind.SitesModel, ["bad-site"]),
        (LimitKind.SitesLedger, ["mec-nodes-placed"]),
    ];

    private readonly ResolvedScenario _scenario;
    private readonly Func<ResolvedScenario, ResolvedScenario> _introduce;

    /// <param name="introduce">Adds the facts that a design's program reports, once programs can be started.</param>
    public LimitPlan(ResolvedScenario scenario, Func<ResolvedScenario, ResolvedScenario> introduce)
    {
        _introduce = introduce;
        _scenario = scenario.Settings.Compare.Defence == CompareDefence.None ? StressDefence.Apply(scenario) : scenario;
        var designs = Axis.FromVariants(scenario) ?? new Axis(DesignNames.Key, ListDesigns(scenario));
        var rows = new Study(_scenario, [designs], Replications: 1).PlanRuns();
        IsModelSmall = rows.All(row => SmallModel.CanReplace(row.Scenario) && !MayHaveOwnModel(row.Scenario));
        TriesBackdoors = scenario.Trains && rows.Select(row => introduce(row.Scenario))
            .DistinctBy(design => (DataSource.GetIdentity(design), design.Settings.World.Learning.Program))
            .All(BackdoorSetup.IsPossible);
        var world = scenario.Settings.World;
        var devices = Rounding.Nearest(world.Attacks.MaliciousFraction * world.DeviceCount);
        Given = (devices, world.Attacks.MaliciousMecNodes);
        Questions = [.. rows.SelectMany(row => PlanDesign(row.Key.Scheme, row.Scenario))];
    }

    public bool IsModelSmall { get; }

    public bool TriesBackdoors { get; }

    /// <summary>The first run of each design without attackers, with and without training.</summary>
    public List<PlannedRun> Baselines { get; } = [];

    /// <summary>The attackers of the scenario. If there are any, only they are tried.</summary>
    public (int Devices, int Sites) Given { get; }

    public bool IsSearch => Given == (0, 0);

    public ImmutableArray<LimitQuestion> Questions { get; }

    public static string RemovePrefix(string id) =>
        id.StartsWith(Prefix, StringComparison.Ordinal) ? id[Prefix.Length..] : id;

    private ImmutableArray<string> ListDesigns(ResolvedScenario scenario)
    {
        if (scenario.IsChosen(StressSettings.SchemesKey))
        {
            return scenario.Settings.Stress.Schemes;
        }

        // The command new writes this list for compare into every file.
        if (scenario[Flag.Designs.Key].Value.Yaml != ScenarioTemplate.Designs)
        {
            return scenario.Settings.Compare.Designs;
        }

        // A protected design has its own rule, which would conflict with a program's.
        var hasOwnRule = _introduce(scenario).Settings.World.Learning.ProgramFacts is { Aggregates: true };
        return [.. DefaultDesigns.Where(design => !hasOwnRule || DesignNames.FindVariant(design) is null)];
    }

    /// <summary>Lists the suite's shares as counts, after counts that double from one up to its second.</summary>
    private static int[] ListCounts(int total)
    {
        var shares = SmallModel.Suite.Settings.Stress.MaliciousDevices;
        int[] counts = [.. shares.Select(percent => Rounding.Nearest(percent * total / 100.0))];
        var few = Enumerable.Range(0, 30).Select(power => 1 << power).TakeWhile(count => count < counts[1]);
        return [.. few.Append(1).Union(counts).Where(count => count > 0).Order()];
    }

    private static int? FindBound(ResolvedScenario timed)
    {
        var plain = timed.Changed(
            new(ProgramRecord.ProgramKey, "[]"), new("learning.data", "generated"), new("learning.partition", "iid"));
        var world = new RunFactory(plain, data: null).Create(replication: 0).World;
        return ChainSafety.Compute(plain.Settings, world)?.Capture.NodesToBreakOne;
    }

    private bool MayHaveOwnModel(ResolvedScenario design) => _introduce(design).Settings.World.Learning
        is { Program.IsNone: false, ProgramFacts: not { HasOnlyRules: true } };

    private IEnumerable<LimitQuestion> PlanDesign(string design, ResolvedScenario own)
    {
        var timed = own.Changed(new ScenarioOverride("learning.mode", "timing-only", AttackSuite.Key));
        var (world, bound) = (own.Settings.World, FindBound(timed));
        var learner = IsModelSmall ? SmallModel.Apply(_introduce(own)) : own;
        var trained = own.Trains ? Plan(design, learner, SuitePlan.NoAttack, (0, 0)) : null;
        var untrained = Plan(design, timed, $"{SuitePlan.NoAttack}-without-training", (0, 0));
        Baselines.AddRange(trained is null ? [untrained] : [trained, untrained]);
        var haveDevicesVotes = SchemeCatalog.Find(own.Settings.Scheme).Committees
            .Any(committee => committee.Members.Contains(FaultTarget.Devices));
        int[] around = bound is { } sites ? [.. new[] { sites - 1, sites }.Where(count => count > 0)] : [];
        foreach (var (kind, names) in Attacks.Where(one => haveDevicesVotes || one.Kind != LimitKind.DevicesLedger))
        {
            var question = new LimitQuestion(design, kind, [], kind == LimitKind.SitesLedger ? bound : null);
            var counts = !IsSearch ? [question.IsOfSites ? Given.Sites : Given.Devices]
                : !question.IsOfSites ? ListCounts(world.DeviceCount)
                : question.Bound is null ? [.. ListCounts(world.MecNodes).Union(around).Order()] : around;
            if ((question.IsOfModel ? trained : untrained) is { } baseline && counts is not [0])
            {
                var series = names.Select(name => AttackSuite.Attacks.First(attack => attack.Name == name))
                    .Where(attack => TriesBackdoors || !attack.PlantsBackdoor)
                    .Select(attack => PlanSeries(design, baseline, attack, counts));
                yield return question with { Series = [.. series] };
            }
        }
    }

    private AttackSeries PlanSeries(string design, PlannedRun baseline, SuiteAttack attack, int[] counts)
    {
        var faults = baseline.Scenario.Settings.Faults.Select(one => one.Yaml).Append(attack.Fault).OfType<string>();
        string[] settings =
        [
            $"attacks.malicious-votes={(baseline.Trains ? "false" : "true")}", $"faults=[{string.Join(", ", faults)}]",
            .. attack.Settings, .. attack.HasOneDevice ? ["attacks.placement=with-sites"] : Array.Empty<string>(),
        ];
        (int, int) CountAttackers(int count) => !attack.UsesMecNodes ? (count, Given.Sites)
            : (attack.UsesDevices ? Math.Max(count, Given.Devices) : 0, count);
        return new(new SuiteCase(design, Partition: "", attack), baseline,
        [
            .. counts.Select(count => new AttackStep(
                count, Plan(design, baseline.Scenario, attack.Name, CountAttackers(count), settings) with
                {
                    StopsWhenRuined = true,
                })),
        ]);
    }

    private PlannedRun Plan(
        string design, ResolvedScenario system, string attack, (int Devices, int Sites) count, params string[] settings)
    {
        var share = Math.Min(1, (double)count.Devices / system.Settings.World.DeviceCount);
        string[] all =
        [
            "attacks.placement=random",
            $"attacks.update-strength={ResolvedScenario.Default["attacks.update-strength"].Value.Yaml}",
            $"{Flag.Attackers.Key}={share}", $"{Flag.Compromised.Key}={count.Sites}", .. settings,
        ];
        var point = system.Changed(all.Select(ScenarioOverride.Parse).Reverse().DistinctBy(one => one.Key)
            .Select(one => one with { Option = AttackSuite.Key }));
        SweptValue[] swept =
        [
            new(StressPlan.Misbehaviours, attack), new(StressPlan.ByzantineMecNodes, $"{count.Sites}"),
            new(StressPlan.MaliciousDevices, $"{100 * share:0.######}"),
        ];
        var key = new RunKey(_scenario.Name, Prefix + design, swept, replication: 0, _scenario.Seed);
        return new PlannedRun(key, point, WorkEstimate.EstimateRun(point)) { SkipsSetUp = true };
    }
}
