using TwoLayerChainSim.Commands.Plan.Questions;
using TwoLayerChainSim.Commands.Stress.Trials;
using TwoLayerChainSim.Engine.Numerics;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Schemes.BlockFl;
using TwoLayerChainSim.Model.Schemes.FlChain;
using TwoLayerChainSim.Model.Schemes.TwoLayer;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Programs.Sources;
using TwoLayerChainSim.Studies.Running;

namespace TwoLayerChainSim.Commands.Stress.Limits;

/// <summary>The designs of a plain <c>stress</c>, and the questions that it asks about each.</summary>
internal sealed class LimitPlan
{
    /// <summary>The factor of further runs for a chain of few voters, whose seats attackers get by chance.</summary>
    private const int FewVotersFactor = 5;

    private static readonly string[] Plain =
        [TwoLayerScheme.Entry.Name, FlChainScheme.Entry.Name, BlockFlPow.Entry.Name];

    private readonly Func<ResolvedScenario, ResolvedScenario> _introduce;

    /// <param name="introduce">Adds the facts that a design's program reports, once programs can be started.</param>
    public LimitPlan(ResolvedScenario scenario, Func<ResolvedScenario, ResolvedScenario> introduce)
    {
        _introduce = introduce;
        Scenario = StressPlan.RequireDesigns(scenario);
        var world = scenario.Settings.World;
        var devices = Rounding.Nearest(world.Attacks.MaliciousFraction * world.DeviceCount);
        Given = (devices, world.Attacks.MaliciousMecNodes);

        var designs = FindChosenDesigns(scenario) ?? new Axis(DesignNames.Key, ListDefaultDesigns(scenario));
        var rows = new Study(scenario, [designs], Replications: 1).PlanRuns();
        Score = LearningScore.Choose(rows.Select(row => introduce(row.Scenario)));
        IsModelSmall = rows.All(row => SmallModel.CanReplace(row.Scenario) && !MayHaveOwnModel(row.Scenario));
        TriesBackdoors = scenario.Trains && rows.Select(row => introduce(row.Scenario))
            .DistinctBy(design => (DataSource.GetIdentity(design), design.Settings.World.Learning.Program))
            .All(BackdoorSetup.IsPossible);

        LimitQuestion[] all = [.. rows.SelectMany(Ask)];
        Baselines = [.. all.Where(question => question.IsOfSites).Select(question => question.PlanBaseline())];
        LimitQuestion[] asked = [.. all.Where(question => question.Counts is not [])];
        Unasked = [.. all.ExceptBy(asked.Select(one => one.Design), one => one.Design)];
        Questions = [.. SharedRuns.AddGuides(asked)];
    }

    public ResolvedScenario Scenario { get; }

    public StressSettings Settings => Scenario.Settings.Stress;

    public LearningScore Score { get; }

    public bool IsModelSmall { get; }

    public bool TriesBackdoors { get; }

    /// <summary>The first run of each design without attackers, with and without training.</summary>
    public ImmutableArray<PlannedRun> Baselines { get; }

    /// <summary>The attackers of the scenario. If there are any, no more than they are tried.</summary>
    public (int Devices, int Sites) Given { get; }

    public bool IsSearch => Given == (0, 0);

    public ImmutableArray<LimitQuestion> Questions { get; }

    /// <summary>One question without counts for each design that the given attackers cannot reach.</summary>
    public ImmutableArray<LimitQuestion> Unasked { get; }

    public bool HasModels => Questions.Any(question => question.IsOfModel);

    public IEnumerable<PlannedRun> ListBaselines(string design) =>
        Baselines.Where(run => run.Key.Scheme == DesignNames.LimitPrefix + design);

    /// <summary>Returns the first of the designs whose runs a design shares, or else the design itself.</summary>
    public string GetLeadingDesign(string design) =>
        Questions.FirstOrDefault(one => one.Design == design && one.Guide is not null)?.Guide is { } guide
            ? GetLeadingDesign(guide.Design)
            : design;

    /// <summary>Returns the fewest sites that break a committee by its protocol; null without committees.</summary>
    public static int? FindBound(ResolvedScenario timed) => ExamineChains(timed)?.Capture.NodesToBreakOne;

    private static ChainSafety? ExamineChains(ResolvedScenario timed)
    {
        var plain = timed.Changed(
            new(ProgramRecord.ProgramKey, "[]"), new("learning.partition", "iid"),
            new("learning.data", timed.Settings.World.Learning.Table is null ? "generated" : "idx"));
        var world = new RunFactory(plain, data: null).Create(replication: 0).World;
        return ChainSafety.Compute(plain.Settings, world);
    }

    /// <remarks>The default list of designs is meant for compare.</remarks>
    private static Axis? FindChosenDesigns(ResolvedScenario scenario) => scenario.Settings switch
    {
        { Compare.Variants.IsEmpty: false } => Axis.FromVariants(scenario),
        var own when scenario.IsSet(StressSettings.SchemesKey) => new(DesignNames.Key, own.Stress.Schemes),
        _ when scenario.HasDefault(Flag.Designs.Key) => null,
        var own => new(DesignNames.Key, own.Compare.Designs),
    };

    /// <summary>Lists the suite's shares as counts, after counts that double from one up to its second.</summary>
    private static IEnumerable<int> ListSteps(int total)
    {
        var shares = SmallModel.Suite.Settings.Stress.MaliciousDevices;
        int[] counts = [.. shares.Select(percent => Rounding.Nearest(percent * total / 100.0))];
        var few = Enumerable.Range(0, 30).Select(power => 1 << power).TakeWhile(count => count < counts[1]);
        return few.Append(1).Union(counts);
    }

    /// <summary>Returns whether all sites are alike, and nothing but the global chain connects them.</summary>
    private static bool AreSitesIndependent(ResolvedScenario timed) =>
        timed.Settings is { IsBuiltIn: true, HasUnequalData: false }
        && timed.Settings.World is
        {
            Shards: 1, Tasks: 1, Load.Tasks: 0, DeviceFile: null, BackboneFile: null, Devices.TraceFile: null,
            Faults.Faults: [], Attacks.MalfunctioningMecNodes: 0, Movement.Model: MovementModel.None,
            MissingDevices: 0,
        }
        && timed.Values.Where(value => value.Key.Section == "collection").All(value => timed.HasDefault(value.Key.Path))
        && timed.HasDefault("incentive")
        && timed.With(LimitQuestion.ListKeysOfFewerSites(timed, 2).Select(ScenarioOverride.Parse)).Scenario is not null;

    private ImmutableArray<string> ListDefaultDesigns(ResolvedScenario scenario)
    {
        var world = _introduce(scenario).Settings.World;
        var program = world.Learning.ProgramFacts;
        string[] robust = [.. BuiltInVariants.RobustChains, BuiltInVariants.CentralRobustId];
        if (program is { Attacks: true, Aggregates: false } or { Attacks: true, AggregatesAtSites: true })
        {
            // With the user's rule, the plain designs would no longer take a mean.
            return world.HasOwnGlobalRule ? [.. robust] : [.. Plain, .. robust];
        }

        // A rule for the updates of devices may fail on the results of sites, so robust designs get it only on request.
        if (world is { HasOwnGlobalRule: true, Aggregation.ProgramRule: ProgramRulePlace.Auto })
        {
            return [.. Plain];
        }

        return [.. Plain, .. robust];
    }

    /// <summary>Lengthens the runs of a design, so that the attack acts in all episodes that judge it.</summary>
    private static ResolvedScenario CoverLateAttack(ResolvedScenario design)
    {
        var (episodes, first) = (design.Settings.Episodes, design.Settings.World.Attacks.FirstEpisode);
        var needed = first - 1 + Math.Min(episodes, PointStatuses.JudgedEpisodes);
        return needed > episodes
            ? design.Changed(new ScenarioOverride(Flag.Episodes.Key, $"{needed}", AttackSuite.Key))
            : design;
    }

    private bool MayHaveOwnModel(ResolvedScenario design) => _introduce(design).Settings.World.Learning
        is { Program.IsNone: false, ProgramFacts: not { HasOnlyRules: true } };

    /// <summary>Lists the questions about one design. One about attackers that are not given has no counts.</summary>
    private IEnumerable<LimitQuestion> Ask(PlannedRun row)
    {
        var (own, settings) = (CoverLateAttack(StressDefence.DropCollusion(row.Scenario)), row.Scenario.Settings);
        var trained = IsModelSmall ? SmallModel.Apply(_introduce(own)) : _introduce(own);
        var timed = own.Changed(new ScenarioOverride("learning.mode", "timing-only", AttackSuite.Key));

        // A miner censors the episodes that it wins, so its share of them is its share of the miners.
        var isMined = settings.Scheme == BlockFlPow.Entry.Name;
        var toleratedMiners = Rounding.Down(settings.Stress.MaxUndecided * settings.World.CellsPerTask);
        var safety = isMined ? null : ExamineChains(timed);
        var bound = isMined ? toleratedMiners + 1 : safety?.Capture.NodesToBreakOne;
        int[] aroundQuorum = safety is { HasFewValidators: true } ? [safety.Quorum - 1, safety.Quorum] : [];
        int[] aroundBound = bound is { } fewest ? [fewest - 1, fewest] : [];
        var devices = SelectCounts(ListSteps(settings.World.DeviceCount), Given.Devices);
        var steps = ListSteps(settings.World.MecNodes).Union(aroundBound).Union(aroundQuorum);
        var sites = SelectCounts(steps.Where(count => count <= settings.World.MecNodes), Given.Sites);

        var replications = Settings.Replications;
        LimitQuestion Create(LimitKind kind, ResolvedScenario system, int[] counts) =>
            new LimitQuestion(row.Key.Scheme, kind, system, Given)
            {
                Attacks = [.. LimitAttacks.List(kind, system)
                    .Where(one => TriesBackdoors || !one.Definition.PlantsBackdoor)],
                Counts = counts,
                Replications = replications,
            }.FitAttacksToChoices();

        var haveDevicesVotes = SchemeCatalog.Find(settings.Scheme).Committees
            .Any(committee => committee.Members.Contains(FaultTarget.Devices));
        var drawsVoters = replications > 1 && own.FewerVoters is not null;

        // Only an update check lets training change the votes, and a user's program may take hours to train.
        var confirmsWithTraining = own.Trains && settings.Check != QualityCheck.None && !MayHaveOwnModel(own);
        var ledgerOfSites = Create(LimitKind.SitesLedger, timed, sites);
        LimitQuestion[] questions =
        [
            Create(LimitKind.DevicesModel, trained, devices),
            Create(LimitKind.DevicesLedger, timed, haveDevicesVotes ? devices : []) with
            {
                Replications = drawsVoters ? FewVotersFactor * replications : replications,
                HasIndependentSites = haveDevicesVotes && AreSitesIndependent(timed),
                TrainedSystem = confirmsWithTraining ? trained : null,
            },
            Create(LimitKind.SitesModel, trained, sites),
            ledgerOfSites with
            {
                Bound = ledgerOfSites.Chosen.AvoidsWorstSites && !isMined ? null : bound,
                IsCensored = isMined,
                CaptureCounts = [.. aroundQuorum.Intersect(sites)],
            },
        ];
        return questions.Where(question => own.Trains || !question.IsOfModel);
    }

    private int[] SelectCounts(IEnumerable<int> steps, int given) =>
        [.. steps.Where(count => IsSearch || count < given).Append(given).Where(count => count > 0).Order()];
}
