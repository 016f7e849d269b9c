using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Model.Schemes;
using static TwoLayerChainSim.Experiments.Studies.ComparisonTerms;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>The translation of the keys of the section <c>compare</c> into named studies.</summary>
/// <param name="scenario">A result of <see cref="DeriveKeys"/>.</param>
internal sealed class ComparisonTranslator(ResolvedScenario scenario)
{
    /// <summary>Default maximum of replications for a what-if, enough to see whether the winner changes.</summary>
    private const int WhatIfReplications = 3;

    /// <summary>The most events per device and episode for an added size, as in PBFT among 250 devices.</summary>
    private const double MaxEventsPerDevice = 1500;

    /// <summary>The further events per pair of MEC nodes, so that no chain of MEC nodes is too costly.</summary>
    private const double MaxEventsPerNodePair = 100;

    private readonly bool _timesDeployment = !scenario.Former.CompareJudgesLargestSize;
    private readonly CompareSettings _compare = scenario.Settings.Compare;
    private readonly Axis _trained = Axis.FromDesigns(scenario, "compare.accuracy-schemes");

    /// <summary>True if the scenario has a city, and no size of its own.</summary>
    /// <remarks>Released scenarios with a city write the default size, so only another size counts.</remarks>
    public bool IsAboutCity => CityStudy.IsPlanned(scenario)
        && (!_timesDeployment || (scenario.HasDefault("network.mec-nodes") && scenario.HasDefault(DevicesKey)));

    /// <summary>True if only training runs can time the deployment. A program reveals its data only later.</summary>
    private bool TimesByTraining => scenario.Trains && _timesDeployment && !IsAboutCity
        && _compare.Variants.Select(variant => Adapted.WithVariant(variant)).DefaultIfEmpty(Adapted)
            .Any(design => design.Settings is { HasUnequalData: true } or { HasOwnCode: true });

    /// <summary>The compared scenario before <c>compare.defence</c>, which a what-if may still change.</summary>
    private ResolvedScenario Adapted => field ??= ApplyPartition(MoveToEdge(scenario));

    private ResolvedScenario Defended => field ??= ApplyDefence(Adapted);

    /// <summary>Creates a study without training, with the length and warm-up of the section compare.</summary>
    public static Study CreateTimingStudy(
        ResolvedScenario scenario, ImmutableArray<Axis> axes, params IEnumerable<ScenarioOverride> changes)
    {
        var compare = scenario.Settings.Compare;
        var episodes = $"{compare.WarmUp + compare.DelayEpisodes}";
        var timed = scenario.Changed([new("learning.mode", "timing-only"), new("episodes", episodes), .. changes]);
        return new Study(timed, axes, compare.DelayReplications) { WarmUpEpisodes = compare.WarmUp };
    }

    /// <summary>Creates the study of accuracy by episode.</summary>
    /// <param name="axes">The schemes and any other axes.</param>
    public static Study CreateAccuracyStudy(ResolvedScenario scenario, params ImmutableArray<Axis> axes) =>
        new(scenario, axes, scenario.Settings.Replications) { Purpose = RunPurpose.Accuracy };

    /// <summary>Creates the study of delay by devices per MEC node. Only a plain one has malfunctions.</summary>
    public static Study CreateDelayStudy(ResolvedScenario scenario)
    {
        var (compare, world) = (scenario.Settings.Compare, scenario.Settings.World);
        List<ScenarioOverride> changes = compare.HasDesigns ? [] : [new(MalfunctioningNodes, "0")];
        if (CanAddMecNodes(scenario.Settings))
        {
            changes.Add(new("network.mec-nodes", $"{compare.DelayMecNodes}", DelayNodesKey));
            changes.Add(new("gmuc.shard-mec-nodes", $"{world.ShardSize}", DelayNodesKey));
        }

        Axis[] countedDelays = compare.StatedDelays ? [new Axis("delays", ["stated", "all"])] : [];
        ImmutableArray<Axis> axes =
        [
            Axis.FromDesigns(scenario, "compare.delay-schemes").WithoutFlag(Flag.Devices),
            Axis.FromList(DevicesKey, scenario, SizesKey),
            .. countedDelays,
        ];
        return CreateTimingStudy(scenario, axes, changes) with { Purpose = RunPurpose.Delay };
    }

    /// <summary>Lists the studies. Their order is that of the columns in the result files.</summary>
    /// <exception cref="InputException">The keys contradict each other.</exception>
    public Comparison Translate()
    {
        var listed = _compare.Studies.SelectMany(entry => TradeOffStudies.IsColumn(_compare, entry)
            ? TradeOffStudies.Create(scenario, this, entry)
            : [CreateListed(entry)]);
        if (_compare.Incentives.Length > 1)
        {
            var grid = new Study(
                ApplyDefence(scenario), [_trained, IncentiveAxis.Create(scenario)], scenario.Settings.Replications);
            var cheating = scenario.Former.CompareSkipsCheating ? [] : CheatingStudies.Create(grid);
            return new Comparison(scenario, [new(StudyKind.Incentives, Metrics.Payment, grid), .. cheating, .. listed]);
        }

        var isTimed = _compare.DelayReplications > 0;
        if (!isTimed && !scenario.Trains)
        {
            const string Key = "compare.delay-replications";
            throw new InputException([new ScenarioDiagnostic(
                Severity.Error, scenario[Key].Origin, Key, "found 0, which leaves nothing to compare without training",
                "at least 1, or learning.mode: real")]);
        }

        NamedStudy?[] studies =
        [
            .. scenario.Trains ? CreateAccuracies() : [],
            isTimed && _compare.StatedDelays ? CreateStatedDelay() : null,
            isTimed ? CreateTimed(StudyKind.Delay, SelectDelays(Defended, "all")) : null,
            CityStudy.IsPlanned(scenario) ? CreateTimed(StudyKind.City, CityStudy.Create(Defended)) : null,
            CreateMalfunctions(),
            CreatePaperAccuracy(),
            isTimed && !IsAboutCity ? CreateDeployment() : null,
            .. _compare.WhatIf.Select(CreateWhatIf),
            .. listed,
        ];
        return new Comparison(scenario, [.. studies.OfType<NamedStudy>()])
        {
            VerdictKind = IsAboutCity ? StudyKind.City : StudyKind.Deployment,
            TrainsWhatIfs = TimesByTraining,
            UsesTrainedDelays = scenario.Trains && (!isTimed || (_timesDeployment && !IsAboutCity)),
        };
    }

    /// <summary>Returns the point of the verdict before <c>compare.defence</c>, with the ranked designs.</summary>
    /// <param name="trains">True for the training runs, false for the runs that only time the verdict.</param>
    /// <param name="isBrief">True to time only <c>compare.delay-episodes</c>, unless faults need more.</param>
    public Study FindVerdictPoint(bool trains, bool isBrief = false)
    {
        var study = trains ? CreateAccuracyStudy(Adapted, _trained)
            : IsAboutCity ? CityStudy.Create(Adapted)
            : TimeDeployment(Adapted, isBrief);
        var designs = study.Axes[0];
        var lastValues =
            study.Axes.Skip(1).Select(axis => new ScenarioOverride(axis.Key, axis.Values[^1], axis.Source));
        study = study with
        {
            Base = study.Base.Changed(lastValues),
            Axes = [designs.Only(SelectAttacked(scenario, designs))],
        };
        var affordable = (study with { Replications = 1 }).PlanRuns().Where(run => trains || !IsTooCostly(run));
        var rivals = IsAboutCity && !trains
            ? CityStudy.SelectRivals(affordable)
            : affordable.Select(run => run.Key.Scheme);
        return study with { Axes = [designs.Only(rivals)] };
    }

    private static NamedStudy CreateTimed(StudyKind kind, Study grid) => new(kind, Metrics.Delay, grid, IsTooCostly);

    /// <summary>Returns whether a run takes too long for a size that the user did not list for its design.</summary>
    private static bool IsTooCostly(PlannedRun run)
    {
        var (compare, world) = (run.Scenario.Settings.Compare, run.Scenario.Settings.World);
        var isListed = run.Scenario[SizesKey].SetBy == Setter.Derivation
            ? world.DevicesPerMec <= new CompareSettings().DelayDevices[^1]
            : world.DevicesPerMec <= compare.DelayDevices.Max();
        var limit = (MaxEventsPerDevice * world.DeviceCount) + (MaxEventsPerNodePair * Math.Pow(world.MecNodes, 2));
        return (!isListed || run.Purpose == RunPurpose.City)
            && run.Size.Events > limit * run.Scenario.Settings.Episodes;
    }

    private static IEnumerable<string> SelectAttacked(ResolvedScenario scenario, Axis schemes) =>
        schemes.Values.Where(id =>
            !SchemeCatalog.Find(schemes.FindVariant(id) is { } variant
                ? scenario.WithVariant(variant).Settings.Scheme
                : DesignNames.GetScheme(id)).IgnoresAttacks);

    /// <summary>Creates the delay study for one value of the setting <c>delays</c>, if it varies that.</summary>
    private static Study SelectDelays(ResolvedScenario scenario, string delays)
    {
        var study = CreateDelayStudy(scenario);
        return study with { Axes = [.. study.Axes.Select(axis => axis.Key == "delays" ? axis.Only([delays]) : axis)] };
    }

    /// <summary>Creates one study for each share of malicious devices, that of the deployment first.</summary>
    private IEnumerable<NamedStudy> CreateAccuracies()
    {
        var own = scenario.Settings.World.Attacks.MaliciousFraction;
        var axis = Axis.FromList(Flag.Attackers.Key, scenario, CompareSettings.SharesKey);
        foreach (var share in _compare.MaliciousFractions.Prepend(own).Distinct())
        {
            var grid = CreateAccuracyStudy(
                Defended, axis.Values.IsEmpty ? [_trained] : [_trained, axis.Only([NumberText.FormatShortest(share)])]);
            yield return new(share == own ? StudyKind.Accuracy : StudyKind.OtherShare, Metrics.Accuracy, grid);
        }
    }

    private NamedStudy CreateStatedDelay() => CreateTimed(
        StudyKind.StatedDelay, SelectDelays(_compare.HasEdge ? ApplyPaperConditions(scenario) : Defended, "stated"));

    /// <summary>Times the deployment. Beside training, that serves only what-ifs and added delay schemes.</summary>
    private NamedStudy CreateDeployment()
    {
        var grid = TimeDeployment(Defended, isBrief: false);
        var designs = grid.Axes[0];
        if (scenario.Trains && _timesDeployment && (_compare.WhatIf.IsEmpty || TimesByTraining))
        {
            var hasOwnList = scenario["compare.delay-schemes"].SetBy != Setter.Default;
            designs = designs.Only(hasOwnList ? designs.Values.Except(_trained.Values) : []);
        }

        return CreateTimed(StudyKind.Deployment, grid with { Axes = grid.Axes.SetItem(0, designs) });
    }

    /// <summary>Plans the own deployment without training, as a point of the delay study if it is one.</summary>
    private Study TimeDeployment(ResolvedScenario own, bool isBrief)
    {
        var delays = SelectDelays(own, "all");
        var (designs, sizes) = (Axis.FromDesigns(own, "compare.delay-schemes"), delays.Axes[1]);
        var size = $"{own.Settings.World.DevicesPerMec}";
        Study SelectSize(string value) => delays with { Axes = delays.Axes.SetItem(1, sizes.Only([value])) };
        if (!_timesDeployment)
        {
            return SelectSize(own[SizesKey].SetBy == Setter.Derivation ? size : sizes.Values[^1]);
        }

        // Delays beside those of training runs need their length, and a fault may begin in any episode.
        var replications = Math.Min(delays.Replications, Math.Max(own.Settings.Replications, WhatIfReplications));
        var study = (own.Trains && !isBrief) || !own.Settings.Faults.IsEmpty
            ? new Study(own.Changed(new ScenarioOverride("learning.mode", "timing-only")), [designs], replications)
            : CreateTimingStudy(own, [designs]);
        var isTimedAlready = study.Base.ConfigHash == delays.Base.ConfigHash
            && study.WarmUpEpisodes == delays.WarmUpEpisodes
            && sizes.Values.Contains(size)
            && !designs.Variants.Any(variant => variant.Sets(DevicesKey));
        return isTimedAlready ? SelectSize(size) : study with { Purpose = RunPurpose.Deployment };
    }

    /// <summary>Creates the paper's Fig. 5a: training in its environment, each design with its own defence.</summary>
    private NamedStudy? CreatePaperAccuracy()
    {
        const string Key = "compare.paper-episodes";
        var episodes = Math.Min(_compare.PaperEpisodes, scenario.Settings.Episodes);
        if (episodes == 0 || !scenario.Trains)
        {
            return null;
        }

        var paper = scenario.Changed(new(EnvironmentKey, PaperEnvironment, Key), new("episodes", $"{episodes}", Key));
        var grid = CreateAccuracyStudy(paper, _trained) with { Purpose = RunPurpose.PaperAccuracy };
        return new(StudyKind.PaperAccuracy, Metrics.Accuracy, grid);
    }

    private NamedStudy? CreateMalfunctions()
    {
        if (scenario.Settings.World.Attacks.MalfunctioningMecNodes == 0 || !scenario.Trains)
        {
            return null;
        }

        // A variant that sets the number of malfunctions itself cannot have it varied.
        var affected = SelectAttacked(Defended, _trained)
            .Where(id => _trained.FindVariant(id)?.Sets(MalfunctioningNodes) != true);
        var malfunctions = new Axis(MalfunctioningNodes, ["0", scenario[MalfunctioningNodes].Value.Yaml]);
        var grid = CreateTimingStudy(Defended, [_trained.Only(affected), malfunctions]);
        return new(StudyKind.Malfunctions, Metrics.Delay, grid with { Purpose = RunPurpose.Malfunctions });
    }

    /// <summary>Repeats the verdict with a change: that on accuracy if the change asks for training.</summary>
    private NamedStudy? CreateWhatIf(Variant change)
    {
        var trains = change.Sets("learning.mode") && Adapted.WithVariant(change).Trains;
        if (trains ? !scenario.Trains : _compare.DelayReplications == 0)
        {
            return null;
        }

        var point = FindVerdictPoint(trains || TimesByTraining);
        var changed = ApplyDefence(point.Base.WithVariant(change));
        var replications = change.Sets("replications")
            ? changed.Settings.Replications
            : Math.Min(WhatIfReplications, point.Replications);
        var grid = point with { Base = changed, Replications = replications, Purpose = RunPurpose.OfWhatIf(change.Id) };
        return point.Axes[0].Values.Length < 2
            ? null
            : new(StudyKind.WhatIf, trains ? Metrics.Accuracy : Metrics.Delay, grid) { Name = change.Name };
    }

    /// <summary>Creates an entry of <c>compare.studies</c>. Its axis and metric are stored as keys of sweep.</summary>
    private NamedStudy CreateListed(Variant entry)
    {
        var changed = ApplyDefence(Adapted.WithVariant(entry));
        var metric = entry.Sets(SweepStudy.MetricsKey) ? SweepStudy.ResolveMetrics(changed)[0] : Metrics.Delay;
        var designs = entry.Sets(CompareSettings.DesignsKey)
            ? Axis.FromList("scheme", changed, CompareSettings.DesignsKey)
            : Axis.FromDesigns(scenario, scenario.Trains ? "compare.accuracy-schemes" : "compare.delay-schemes");
        ImmutableArray<Axis> axes = [designs, .. entry.Sets(SweepStudy.AxesKey) ? Axis.FromSweep(changed) : []];

        // A study that needs many runs for a close call keeps them.
        var fewest = _compare.Overrides.Contains("replications") ? scenario.Settings.Replications : 1;
        var replications = Math.Max(fewest, changed.Settings.Replications);
        var grid = new Study(changed, axes, replications) { Purpose = RunPurpose.OfListed(entry.Id) };
        return new(StudyKind.Listed, metric, grid.SkipNeedlessTraining([metric])) { Name = entry.Name };
    }
}
