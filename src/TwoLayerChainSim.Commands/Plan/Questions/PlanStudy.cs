using TwoLayerChainSim.Commands.Plan.Advice;
using TwoLayerChainSim.Commands.Plan.Search;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Grids.Forecasts;
using TwoLayerChainSim.Studies.Running;
using TwoLayerChainSim.Studies.Storage;

namespace TwoLayerChainSim.Commands.Plan.Questions;

/// <summary>The validated <c>plan</c> section of a scenario: the candidate configurations and the targets.</summary>
internal sealed class PlanStudy
{
    /// <summary>The most episodes of a run that settles, and the episodes of a brief one.</summary>
    public const int MaxSettlingEpisodes = 32, BriefEpisodes = 2;

    /// <summary>The usual factor by which settling lengthens a run.</summary>
    private const double SettlingWork = 2;

    private readonly PlanSettings _settings;
    private readonly ExclusionTest _exclusions;
    private readonly RunConditions _conditions;

    private readonly PlanPrices _prices;

    /// <summary>The listed numbers of shards that exceed the sites. They are candidates, but not points.</summary>
    private readonly int[] _excessShards;

    /// <summary>The deployment and the first run of each candidate, also of those that the axes do not list.</summary>
    private readonly Dictionary<RunKey, (PlannedRun Point, RunFactory Factory, PlannedRun FirstRun)> _prepared = [];

    /// <param name="runner">The runner that prepares the candidates; null if the caller only checks them.</param>
    /// <param name="step">The label of this size in a plan for growth; null for a single plan.</param>
    /// <exception cref="InputException">
    /// The plan has no axis or no target, a target or price is malformed, or a candidate cannot be built.
    /// </exception>
    public PlanStudy(ResolvedScenario scenario, StudyRunner? runner = null, string? step = null)
    {
        (Scenario, Step) = (scenario, step);
        _settings = scenario.Settings.Plan;
        Axes = ParseAxes(scenario);
        SeeksSites = PlanAssumptions.SeeksSites(scenario);
        _excessShards = [.. ParseWrittenAxes(scenario).SelectMany(axis => ShardAxis.ListExcess(scenario, axis))];
        _prices = new PlanPrices(scenario);
        var captures = _settings.Targets.Select(PlanTarget.ParseCaptureLimit).OfType<double>().ToArray();
        AcceptedRisk = captures.Length > 0 ? captures.Min() : null;
        Targets =
            AssignToTasks([.. _settings.Targets.Where(text => !PlanTarget.IsCaptureLimit(text)).Select(ParseTarget)]);
        if (Axes.IsEmpty || (Targets.IsEmpty && Survey == SurveyKind.None))
        {
            throw Axes.IsEmpty
                ? CreateError("plan.vary", "nothing varies", "key=a,b,c; or ask with --devices, --sites and --deadline")
                : CreateError("plan.targets", "nothing is asked of a run", PlanTarget.Forms);
        }

        _exclusions = new ExclusionTest(Targets);
        _conditions = new RunConditions(scenario, step, HasTargets);

        // The sort is stable, so candidates with equal prices keep their order.
        Runner = runner ?? new StudyRunner();
        var points = new Study(scenario, Axes, Replications: 1).PlanRuns().OrderBy(_prices.Compute);
        (Points, Prepared) = Prepare(points);
    }

    public StudyRunner Runner { get; }

    /// <summary>The first runs of the <see cref="Points"/>, with their <see cref="RunConditions"/>.</summary>
    public Preparation Prepared { get; }

    public string? Step { get; }

    public ResolvedScenario Scenario { get; }

    /// <summary>The title of the report on an operator's question.</summary>
    public string Title => SeeksSites
        ? $"A plan for {_settings.Devices:N0} devices on the fewest sites"
        : (SeeksCapacity ? "A plan for the most devices" : $"A plan for {World.DeviceCount:N0} devices")
            + $" on {World.MecNodes:N0} {(World.MecNodes == 1 ? "site" : "sites")}";

    /// <summary>The validators of an undivided chain.</summary>
    public int MostValidators => World.Gmuc.CountValidators(World.MecNodes);

    /// <summary>True if an operator has too few sites or validators to tolerate a Byzantine one.</summary>
    public bool HasFewSites => IsOperatorQuestion && MostValidators < PlanSettings.MinSites;

    /// <summary>True if the user has listed the numbers of shards, so that the answer must show each.</summary>
    public bool HasShardList => IsOperatorQuestion && Axes is [{ Key: "gmuc.shards" }]
        && Points.Length + _excessShards.Length > 1 && PlanAssumptions.HasChosenAxes(Scenario);

    public bool SeeksCapacity => PlanAssumptions.SeeksCapacity(Scenario);

    /// <inheritdoc cref="PlanAssumptions.SeeksSites"/>
    public bool SeeksSites { get; }

    public bool SeeksBackhaul => Axes is [{ Key: PlanFlags.BackhaulKey }, ..];

    public bool HasOutages => _settings.Outages > 0;

    public bool HasTotalLoad => World.Transactions.Total > 0;

    /// <summary>The estimated processor seconds that are spent on a row although the advice needs fewer runs.</summary>
    public double SpareSeconds { get; init; } = 2;

    /// <summary>True if settled runs are too costly for the figures that do not decide the advice.</summary>
    public bool UsesBriefRuns => PlanAssumptions.Settles(Scenario) && !SeeksCapacity && !HasTotalLoad
        && CountCheapRuns(Points.Max(EstimateWork)) == 1;

    /// <summary>The varied settings and their values.</summary>
    public ImmutableArray<Axis> Axes { get; }

    /// <summary>The deployment of each candidate with all sites up; the cheapest first.</summary>
    public ImmutableArray<PlannedRun> Points { get; }

    /// <summary>The targets that are evaluated on runs, that is, all except the capture probability.</summary>
    public ImmutableArray<PlanTarget> Targets { get; }

    /// <summary>True if the plan ends with the likely answer, and confirms nothing.</summary>
    public bool IsQuick => !_settings.Confirm;

    /// <summary>The maximum probability of a captured chain; null if no target limits it.</summary>
    public double? AcceptedRisk { get; }

    /// <summary>True if the scenario or a target is about Byzantine MEC nodes, so that their risk matters.</summary>
    public bool HasAttackers =>
        AcceptedRisk is not null || Points.Any(point => CompromisedSites.AreDeclared(point.Scenario.Settings));

    /// <summary>False for an operator's question without a deadline, which only has a survey.</summary>
    public bool HasTargets => !Targets.IsEmpty;

    public bool IsOperatorQuestion => OperatorQuestion.IsAsked(Scenario);

    /// <summary>The deadline of an operator's question, which is its first target.</summary>
    public PlanTarget Deadline => Targets[0];

    public SurveyKind Survey => Axes switch
    {
        _ when !IsOperatorQuestion => SurveyKind.None,
        [{ Key: "gmuc.shards" }] when HasTotalLoad => SurveyKind.Shards,
        _ when Scenario.Settings.World.Load.HasUnequalTasks => SurveyKind.Layouts,
        [{ Key: "gmuc.shards" }] when !HasTargets || HasAttackers || Points.Length > 1 || HasShardList =>
            SurveyKind.Shards,
        _ => SurveyKind.None,
    };

    /// <summary>Notes on properties of the scenario that the user may not expect.</summary>
    public IEnumerable<string> Remarks
    {
        get
        {
            var world = Scenario.Settings.World;

            // With load.tasks at 0 and isolated shards, the number of learning tasks equals the number of shards.
            if (world is { Load.Tasks: 0, Gmuc.Strategy: ShardStrategy.Isolation }
                && Axes.Any(axis => axis.Key == "gmuc.shards"))
            {
                yield return "Each shard has a learning task of its own here, so more shards are more work; "
                    + "load.tasks gives all candidates the same tasks.";
            }

            // With a port for each pair of nodes, a MEC node sends to all others at full rate at once.
            if (world is { Load.Tasks: > 0, BackboneFile: null, Backbone.Port: PortSharing.Pair })
            {
                yield return "Each MEC node has a port for every other one here, which overstates what a "
                    + "chain carries; "
                    + "backbone.port=shared gives it one.";
            }
        }
    }

    private WorldOptions World => Scenario.Settings.World;

    public double EstimateWork(PlannedRun run) => run.Work * (PlanAssumptions.Settles(Scenario) ? SettlingWork : 1);

    /// <summary>Counts the runs that fit into <see cref="SpareSeconds"/>, from one to those of a full row.</summary>
    public int CountCheapRuns(double work) => (int)Math.Clamp(SpareSeconds / work, 1, SurveyDecision.FirstRuns);

    /// <summary>Creates all candidates in their state before any run, the cheapest first.</summary>
    public ImmutableArray<PlanCandidate> Candidates()
    {
        PlanCandidate[] possible = [.. Points.Select(CreateCandidate)];
        return [.. possible, .. _excessShards.Select(shards => ShardAxis.CreateExcessCandidate(possible[0], shards))];
    }

    /// <summary>Creates the candidate for a further value of the only axis.</summary>
    public PlanCandidate AddCandidate(string value)
    {
        var points = new Study(Scenario, [Axes.Single() with { Values = [value] }], Replications: 1).PlanRuns();
        return CreateCandidate(Prepare(points).Points[0]);
    }

    public PlannedRun GetPoint(PlanCandidate candidate) => _prepared[candidate.Key].Point;

    public PlannedRun GetFirstRun(PlanCandidate candidate) => candidate.Size is { } size
        ? PlanVariationRun(candidate with { Size = null }, size)
        : _prepared[candidate.Key].FirstRun;

    /// <summary>Returns whether a survey times a candidate that is too unsafe to be its advice.</summary>
    public bool SurveysUnsafe(PlanCandidate candidate) =>
        (HasShardList ? candidate.IsUnsafe : candidate.Reason == PlanReason.TooRisky)
        && !(candidate.Safety?.Outages < _settings.Outages)
        && !candidate.IsOverloaded && !(HasTotalLoad && candidate.Safety?.IsStoppedByFaults == true);

    public ResolvedScenario ScenarioOf(PlanCandidate candidate)
    {
        var scenario = GetPoint(candidate).Scenario;
        return candidate.Size is { } size ? scenario.Changed(size.Changes) : scenario;
    }

    /// <summary>Builds the world of a candidate's first run with its chains, without executing the run.</summary>
    public SimulatedWorld CreateWorld(PlanCandidate candidate)
    {
        var run = PlanVariationRun(candidate, PlanVariation.AllSitesUp);
        return Runner.Prepare(Scenario, [run]).Factories[run.Scenario].Create(replication: 0).World;
    }

    /// <summary>Executes one run, and also measures the quantiles that the targets ask for.</summary>
    public ReplicationResult Measure(RunKey key, RunFactory factory, CancellationToken cancellation) =>
        _exclusions.Measure(factory, chosen => OutageRounds.ChooseWorse(
            chosen, Targets, isIntact => Execute(key, chosen, isIntact, cancellation)));

    private ReplicationResult Execute(RunKey key, RunFactory factory, bool isIntact, CancellationToken cancellation)
    {
        var run = LongOperation.CreateRun(factory, key.Replication, HasTargets, isIntact);
        if (PlanAssumptions.Settles(Scenario))
        {
            // A variation that sets the episodes is not extended.
            run.SettleWithin(run.Episodes == Scenario.Settings.Episodes ? MaxSettlingEpisodes : run.Episodes);
        }

        var quantiles = Targets.Select(target => target.Shown).OfType<Metric<LoadReport>>();
        var isLengthened = run.World.TransactionMeter is { ExtendsRun: true }
            || LongOperation.IsLengthened(_conditions.CoversOutageTurns ? factory.Scenario : Scenario);
        if (HasTargets && !isLengthened && run.Tasks.Count == 1 && HasAttackersToExclude(factory.Scenario))
        {
            run.OmitWarmUp();
        }

        var longRun = PlanSample.Execute(key, run, [.. quantiles], isLengthened, cancellation);
        var episodes = (LongOperation.IsLengthened(factory.Scenario) ? Scenario : factory.Scenario).Settings.Episodes;
        return new EndingFaults(
                factory.Scenario, episodes, Targets, ExecuteAsked,
                measure: (ended, period) => PlanSample.Measure(key, ended, [.. quantiles], period: period))
            .ChooseWorst(longRun);

        EndedRun ExecuteAsked(Func<FaultSpec, FaultSpec> changeFault)
        {
            var change = new RunChange(episodes, world => world with { Faults = world.Faults.Change(changeFault) });
            var asked = LongOperation.CreateRun(factory, key.Replication, HasTargets, isIntact, change);
            asked.OmitWarmUp();
            return EndedRun.Execute(asked, cancellation);
        }
    }

    /// <summary>Prepares the first run of a changed candidate; null if the change is invalid or too large.</summary>
    public PlannedRun? PrepareVariation(PlanCandidate candidate, PlanVariation variation)
    {
        try
        {
            return Runner.Prepare(Scenario, [PlanVariationRun(candidate, variation)]).Runs[0];
        }
        catch (InputException)
        {
            return null;
        }
    }

    /// <summary>Plans the first run of a changed candidate.</summary>
    /// <exception cref="InputException">The change is invalid.</exception>
    public PlannedRun PlanVariationRun(PlanCandidate candidate, PlanVariation variation)
    {
        var original = candidate.Key;
        SweptValue[] swept = [.. original.Swept, new(PlanVariation.Column, variation.Identify(candidate))];
        var changed = ScenarioOf(candidate).Changed(variation.Changes);
        var key = new RunKey(original.Scenario, changed.Settings.Scheme, swept, replication: 0, original.Seed);
        var run = new PlannedRun(key, changed, WorkEstimate.EstimateRun(changed));
        return _conditions.Apply(run, variation.OmitsOutage);
    }

    /// <summary>Lists the scenario of each candidate on demand, without preparing its runs.</summary>
    public static IEnumerable<ResolvedScenario> ListCandidates(ResolvedScenario scenario)
    {
        foreach (var run in new Study(scenario, ParseAxes(scenario), Replications: 1).PlanRuns())
        {
            yield return run.Scenario;
        }
    }

    /// <summary>Returns whether the plan chooses the value of a key, which is then no assumption.</summary>
    public static bool IsVaried(ResolvedScenario scenario, string key) =>
        ParseAxes(scenario).SelectMany(axis => axis.Keys).Any(one => (Flag.Find(one)?.Keys ?? [one]).Contains(key));

    /// <summary>Returns the axes without the numbers of shards that exceed an operator's sites.</summary>
    public static ImmutableArray<Axis> ParseAxes(ResolvedScenario scenario) =>
    [
        .. from axis in ParseWrittenAxes(scenario)
           let excess = ShardAxis.ListExcess(scenario, axis).Select(shards => $"{shards}")
           select axis with { Values = axis.Values.RemoveRange(excess) },
    ];

    /// <summary>Returns whether attackers work in the first episodes, to which a deadline applies as well.</summary>
    private static bool HasAttackersToExclude(ResolvedScenario point) =>
        point.Settings is { World.Attacks.MaliciousFraction: > 0, Check: not QualityCheck.None };

    private static ImmutableArray<Axis> ParseWrittenAxes(ResolvedScenario scenario) =>
        [.. scenario.Settings.Plan.Vary.Select(axis => Axis.Parse(axis, scenario["plan.vary"].Origin, "plan.vary"))];

    private (ImmutableArray<PlannedRun> Points, Preparation FirstRuns) Prepare(IEnumerable<PlannedRun> points)
    {
        var intact = Runner.Prepare(Scenario, [.. points.Select(LongOperation.Lengthen)]);
        var firstRuns = HasOutages || Step is not null
            ? Runner.Prepare(Scenario, [.. intact.Runs.Select(run => _conditions.Apply(run))])
            : intact;
        foreach (var (point, firstRun) in intact.Runs.Zip(firstRuns.Runs))
        {
            _prepared[point.Key] = (point, intact.Factories[point.Scenario], firstRun);
        }

        return ([.. intact.Runs], firstRuns);
    }

    private PlanCandidate CreateCandidate(PlannedRun point)
    {
        var world = point.Scenario.Settings.World;
        var asked = Targets.Select(target => target.EpisodesPerSecond(world.Load.Tasks)).DefaultIfEmpty().Max();
        var candidate = new PlanCandidate(point.Key, _prices.Compute(point), asked)
        {
            Verdict = PlanVerdict.Open,
            Work = EstimateWork(_prepared[point.Key].FirstRun),
            Shards = world.Shards,
            Sites = world.MecNodes,
            DevicesPerSite = world.Tasks * world.DevicesPerMec,
            IsOfSiteSearch = SeeksSites,
            HasRandomOutage = HasOutages && HasTargets,
            Choices = [.. Axes.SelectMany(axis => axis.Keys).Select(key => Flag.Find(key)?.Key ?? key)
                .Select(key => (key, point.Scenario[key].Value.Yaml))],
            LimitSeconds = Targets.Select(target => target.LimitSeconds).Append(double.PositiveInfinity).Min(),
            SoleDesign = FindSoleDesign(point),
        };
        return new CandidateScreen(this).Judge(candidate, _prepared[point.Key].Factory);
    }

    private string? FindSoleDesign(PlannedRun point) =>
        IsOperatorQuestion && Points is [{ Key.Swept: [{ Key: "gmuc.shards", Value: "1" }] }]
        && new PlanDesign(point.Scenario) is { HasShards: false } design
            ? design.Name
            : null;

    /// <summary>Makes a target on delay hold for each unequal task that has no such target of its own.</summary>
    private ImmutableArray<PlanTarget> AssignToTasks(PlanTarget[] targets)
    {
        var tasks = Scenario.Settings.World.Load is { HasUnequalTasks: true } load ? load.Tasks : 0;
        if (targets.FirstOrDefault(target => target.Task >= tasks) is { } wrong)
        {
            throw CreateError("plan.targets", $"found '{wrong.Text}'", $"a task from 0 that {Flag.TaskSizesKey} sizes");
        }

        var assigned = targets.SelectMany(target => tasks > 0 && target is { Task: null, Unit: "s" }
            ? Enumerable.Range(0, tasks).Select(target.RestrictTo)
                .Where(common => targets.All(own => own.Name != common.Name))
            : [target]);
        return [.. assigned];
    }

    private PlanTarget ParseTarget(string text)
    {
        var target = PlanTarget.Parse(text, Scenario.Settings.TimeUnit.TotalSeconds)
            ?? throw CreateError("plan.targets", $"found '{text}'", PlanTarget.Forms);
        var isAccuracyTarget = target.Reason == PlanReason.TooInaccurate;
        return isAccuracyTarget && !Scenario.Trains
            ? throw CreateError(
                "plan.targets", $"found '{text}', but nothing is learned (learning.mode is timing-only)")
            : target with { Score = run => run.HasFailed ? 0 : target.Score(run) };
    }

    private InputException CreateError(string key, string problem, string? allowed = null) =>
        new([new ScenarioDiagnostic(Severity.Error, Scenario[key].Origin, key, problem, allowed)]);
}
