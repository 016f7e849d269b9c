using TwoLayerChainSim.Commands.Sweep;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Scenarios.Settings;
using TwoLayerChainSim.Studies.Running;
using static TwoLayerChainSim.Commands.Compare.Studies.ComparisonTerms;
using static TwoLayerChainSim.Commands.Compare.Studies.TimingStudies;

namespace TwoLayerChainSim.Commands.Compare.Studies;

/// <summary>The translation of the keys of the section <c>compare</c> into named studies.</summary>
/// <param name="scenario">A result of <see cref="DeriveKeys"/>.</param>
internal sealed class ComparisonTranslator(ResolvedScenario scenario)
{
    /// <summary>Default maximum of replications for a what-if, enough to see whether the winner changes.</summary>
    private const int WhatIfReplications = 3;

    private const int PaperSites = 3;

    private readonly CompareSettings _compare = scenario.Settings.Compare;
    private readonly Axis _trained = Axis.FromDesigns(scenario, "compare.accuracy-schemes");

    /// <summary>True if the scenario has a city, and no size of its own.</summary>
    /// <remarks>A scenario with a city may train the three sites of the paper, so only another size counts.</remarks>
    public bool IsAboutCity => CityStudy.IsPlanned(scenario) && scenario.HasDefault(DevicesKey)
        && (!scenario.IsSet(Flag.Sites.Key) || scenario.Settings.World.MecNodes == PaperSites);

    /// <summary>True if the verdict on delay is about the deployment that trains.</summary>
    private bool HasTrainedVerdict => scenario.Trains && !IsAboutCity;

    /// <summary>True if only training runs can time the deployment. A program reveals its data only later.</summary>
    private bool TimesByTraining => HasTrainedVerdict
        && _compare.Variants.Select(variant => Adapted.WithVariant(variant)).DefaultIfEmpty(Adapted)
            .Any(design => design.Settings is { HasUnequalData: true } or { HasOwnCode: true });

    private ResolvedScenario Adapted => field ??= ApplyPartition(scenario);

    /// <summary>Creates the study of accuracy by episode.</summary>
    /// <param name="axes">The schemes and any other axes.</param>
    public static Study CreateAccuracyStudy(ResolvedScenario scenario, params ImmutableArray<Axis> axes) =>
        new(scenario, axes, scenario.Settings.Replications) { Purpose = RunPurpose.Accuracy };

    /// <summary>Lists the studies. Their order is that of the columns in the result files.</summary>
    /// <exception cref="InputException">The keys contradict each other.</exception>
    public Comparison Translate()
    {
        if (_compare.Incentives.Length > 1)
        {
            return new Comparison(scenario, [.. ListIncentiveStudies(), .. ListOwnStudies()]);
        }

        var isTimed = _compare.DelayReplications > 0;
        if (!isTimed && !scenario.Trains)
        {
            const string Key = DelayReplicationsKey;
            throw new InputException([new ScenarioDiagnostic(
                Severity.Error, scenario[Key].Origin, Key, "found 0, which leaves nothing to compare without training",
                "at least 1, or learning.mode: real")]);
        }

        return new Comparison(scenario, [.. ListBuiltInStudies(isTimed).OfType<NamedStudy>(), .. ListOwnStudies()])
        {
            VerdictKind = IsAboutCity ? StudyKind.City : StudyKind.Deployment,
            TrainsWhatIfs = TimesByTraining,
            UsesTrainedDelays = HasTrainedVerdict || (scenario.Trains && !isTimed),
        };
    }

    /// <summary>Creates the runs of all designs in the own deployment, which train if the scenario does.</summary>
    public Study CreateDeploymentStudy() =>
        scenario.Trains ? CreateAccuracyStudy(Adapted, _trained) : TimeDeployment(Adapted, isBrief: false);

    /// <summary>Lets a timed point of the verdict train where its times need it, if the verdict trains.</summary>
    public Study DeferTraining(Study point) => HasTrainedVerdict && !point.Base.Trains
        ? point with { Base = point.Base.Changed(TrainingNeed.Defer(scenario)) }
        : point;

    /// <summary>Returns the point of the verdict, with the ranked designs.</summary>
    /// <param name="trains">True for the training runs, false for the runs that only time the verdict.</param>
    /// <param name="isBrief">True to time only <c>compare.delay-episodes</c>, unless faults need more.</param>
    public Study FindVerdictPoint(bool trains, bool isBrief = false)
    {
        var study = CreateVerdictStudy(trains, isBrief);
        var designs = study.Axes[0];
        var lastValues =
            study.Axes.Skip(1).Select(axis => new ScenarioOverride(axis.Key, axis.Values[^1], axis.Source));
        study = study with
        {
            Base = study.Base.Changed(trains ? lastValues : lastValues.Append(TrainingNeed.Off)),
            Axes = [designs.Only(SelectAttacked(scenario, designs))],
        };
        var affordable = (study with { Replications = 1 }).PlanRuns().Where(run => trains || !IsTooCostly(run));
        if (IsAboutCity && !trains)
        {
            return study with { Axes = [designs.Only(CityStudy.SelectRivals(affordable))] };
        }

        return study with { Axes = [designs.Only(affordable.Select(run => run.Key.Scheme))] };
    }

    private static IEnumerable<string> SelectAttacked(ResolvedScenario scenario, Axis schemes) =>
        schemes.Values.Where(id => !SchemeCatalog.Find(FindScheme(scenario, schemes, id)).IgnoresAttacks);

    private static string FindScheme(ResolvedScenario scenario, Axis schemes, string id)
    {
        if (schemes.FindVariant(id) is { } variant)
        {
            return scenario.WithVariant(variant).Settings.Scheme;
        }

        return DesignNames.GetScheme(id);
    }

    private List<NamedStudy> ListIncentiveStudies()
    {
        var grid = new Study(
            scenario, [_trained, IncentiveAxis.Create(scenario)], scenario.Settings.Replications);
        return [new(StudyKind.Incentives, Metrics.Payment, grid), .. CheatingStudies.Create(grid)];
    }

    /// <summary>Lists the studies that keys of their own switch on; null stands for one that does not apply.</summary>
    private List<NamedStudy?> ListBuiltInStudies(bool isTimed)
    {
        List<NamedStudy?> studies = [];
        if (scenario.Trains)
        {
            studies.AddRange(CreateAccuracies());
        }

        if (isTimed && _compare.StatedDelays)
        {
            studies.Add(CreateStatedDelay());
        }

        if (isTimed)
        {
            var trained = studies.Where(study => study?.Kind == StudyKind.Accuracy)
                .SelectMany(study => study!.Runs, (_, run) => EqualRuns.Identify(run.Scenario)).ToHashSet();
            var delays = SelectDelays(Adapted, "all") with
            {
                IsTrainedElsewhere = point => trained.Contains(EqualRuns.Identify(point)),
            };
            studies.Add(CreateTimed(StudyKind.Delay, delays));
            studies.AddRange(ListedTotals.Create(delays));
            studies.Add(CreatePublicSizes(delays));
            studies.AddRange(TrainedSizes.Create(scenario, [.. studies.OfType<NamedStudy>()]));
        }

        if (CityStudy.IsPlanned(scenario))
        {
            studies.Add(CreateTimed(StudyKind.City, CityStudy.Create(Adapted)));
        }

        studies.Add(CreateMalfunctions());
        studies.Add(CreatePaperAccuracy());
        if (isTimed && !IsAboutCity)
        {
            studies.Add(CreateDeployment());
        }

        studies.AddRange(_compare.WhatIf.Select(CreateWhatIf));
        return studies;
    }

    /// <summary>Lists the studies of <c>compare.studies</c>.</summary>
    private List<NamedStudy> ListOwnStudies()
    {
        List<NamedStudy> studies = [];
        foreach (var entry in _compare.Studies)
        {
            if (TradeOffStudies.IsColumn(_compare, entry))
            {
                studies.AddRange(TradeOffStudies.Create(scenario, this, entry));
            }
            else
            {
                studies.Add(CreateListed(entry));
            }
        }

        return studies;
    }

    private Study CreateVerdictStudy(bool trains, bool isBrief)
    {
        if (trains)
        {
            return CreateAccuracyStudy(Adapted, _trained);
        }

        return IsAboutCity ? CityStudy.Create(Adapted) : TimeDeployment(Adapted, isBrief);
    }

    /// <summary>Creates one study for each share of malicious devices, that of the deployment first.</summary>
    private IEnumerable<NamedStudy> CreateAccuracies()
    {
        var own = scenario.Settings.World.Attacks.MaliciousFraction;
        var axis = Axis.FromList(Flag.Attackers.Key, scenario, CompareSettings.SharesKey);
        foreach (var share in _compare.MaliciousFractions.Prepend(own).Distinct())
        {
            ImmutableArray<Axis> axes = [_trained];
            if (!axis.Values.IsEmpty)
            {
                axes = axes.Add(axis.Only([NumberText.FormatShortest(share)]));
            }

            var kind = share == own ? StudyKind.Accuracy : StudyKind.OtherShare;
            yield return new(kind, Metrics.Accuracy, CreateAccuracyStudy(Adapted, axes));
        }
    }

    private NamedStudy CreateStatedDelay()
    {
        const int Factor = 10, SufficientReplications = 40;
        var grid = SelectDelays(_compare.RepeatsPaper ? ApplyPaperConditions(scenario) : Adapted, "stated");
        if (!_compare.TradeOff.IsEmpty)
        {
            // These runs judge the paper's claim. They are cheap, and BlockFL varies by a quarter between them.
            var raised = Math.Min(Factor * grid.Replications, SufficientReplications);
            grid = grid with { Replications = Math.Max(grid.Replications, raised) };
        }

        return CreateTimed(StudyKind.StatedDelay, grid);
    }

    /// <summary>Times the deployment. Beside training, that serves only what-ifs and added delay schemes.</summary>
    private NamedStudy CreateDeployment()
    {
        var grid = TimeDeployment(Adapted, isBrief: false);
        var designs = grid.Axes[0];
        if (scenario.Trains && (_compare.WhatIf.IsEmpty || TimesByTraining))
        {
            var hasOwnList = _compare.HasDesigns || scenario.IsSet("compare.delay-schemes");
            designs = designs.Only(hasOwnList ? designs.Values.Except(_trained.Values) : []);
        }

        return CreateTimed(StudyKind.Deployment, grid with { Axes = grid.Axes.SetItem(0, designs) });
    }

    /// <summary>Plans the times of the own deployment, as a point of the delay study if it is one.</summary>
    private static Study TimeDeployment(ResolvedScenario own, bool isBrief)
    {
        var delays = SelectDelays(own, "all");
        var (designs, sizes) = (ListTimedDesigns(own), delays.Axes[1]);
        var size = $"{own.Settings.World.DevicesPerMec}";
        Study SelectSize(string value) => delays with { Axes = delays.Axes.SetItem(1, sizes.Only([value])) };

        // A total of devices gives a variant with other sites or tasks another number per site.
        bool HasOwnSize(Variant variant) => variant.Sets(DevicesKey)
            || own.WithVariant(variant).Settings.World.DevicesPerMec != own.Settings.World.DevicesPerMec;

        // Delays beside those of training runs need their length, and a fault may begin in any episode.
        var replications = Math.Min(delays.Replications, Math.Max(own.Settings.Replications, WhatIfReplications));
        var study = (own.Trains && !isBrief) || !own.Settings.Faults.IsEmpty
            ? new Study(own.Changed(TrainingNeed.Defer(own)), [designs], replications)
            : CreateTimingStudy(own, [designs]);
        var isTimedAlready = study.Base.ConfigHash == delays.Base.ConfigHash
            && study.WarmUpEpisodes == delays.WarmUpEpisodes
            && sizes.Values.Contains(size) && !own.Settings.World.NeedsTotal
            && !designs.Variants.Any(HasOwnSize);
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

        var paper = scenario.Changed(
            new(EnvironmentKey, PaperEnvironment, Key), new("episodes", $"{episodes}", Key),
            new(Flag.AsPublished.Key, "own", Key));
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
        var affected = SelectAttacked(Adapted, _trained)
            .Where(id => _trained.FindVariant(id)?.Sets(ScenarioSettings.MalfunctionsKey) != true);
        const string Key = ScenarioSettings.MalfunctionsKey;
        var malfunctions = new Axis(Key, ["0", scenario[Key].Value.Yaml]);
        var grid = CreateTimingStudy(Adapted, [_trained.Only(affected), malfunctions]);
        return new(StudyKind.Malfunctions, Metrics.Delay, grid with { Purpose = RunPurpose.Malfunctions });
    }

    /// <summary>Repeats the verdict with a change: that on accuracy if the change asks for training.</summary>
    private NamedStudy? CreateWhatIf(Variant change)
    {
        var trains = change.Sets("learning.mode") && Adapted.WithVariant(change).Trains;
        var hasBaseline = trains ? scenario.Trains : _compare.DelayReplications > 0;
        if (!hasBaseline)
        {
            return null;
        }

        var point = DeferTraining(FindVerdictPoint(trains || TimesByTraining));
        var changed = point.Base.WithVariant(change);
        if (point.Axes[0].Values.Length < 2)
        {
            return null;
        }

        var replications = Math.Min(WhatIfReplications, point.Replications);
        if (change.Sets(ScenarioSettings.ReplicationsKey))
        {
            replications = changed.Settings.Replications;
        }

        var grid = point with { Base = changed, Replications = replications, Purpose = RunPurpose.OfWhatIf(change.Id) };
        return new(StudyKind.WhatIf, trains ? Metrics.Accuracy : Metrics.Delay, grid) { Name = change.Name };
    }

    /// <summary>Creates an entry of <c>compare.studies</c>. Its axis and metric are stored as keys of sweep.</summary>
    private NamedStudy CreateListed(Variant entry)
    {
        var changed = Adapted.WithVariant(entry);
        var metric = entry.Sets(AskedMetrics.Key) ? AskedMetrics.Resolve(changed)[0] : Metrics.Delay;
        ImmutableArray<Axis> axes = [ChooseDesigns(entry, changed)];
        if (entry.Sets(SweepStudy.AxesKey))
        {
            axes = axes.AddRange(Axis.FromSweep(changed));
        }

        // A study that needs many runs for a close call keeps them.
        var replications = changed.Settings.Replications;
        if (_compare.Overrides.Contains(ScenarioSettings.ReplicationsKey))
        {
            replications = Math.Max(replications, scenario.Settings.Replications);
        }

        var grid = new Study(changed, axes, replications) { Purpose = RunPurpose.OfListed(entry.Id) };
        return new(StudyKind.Listed, metric, grid.SkipNeedlessTraining([metric])) { Name = entry.Name };
    }

    private Axis ChooseDesigns(Variant entry, ResolvedScenario changed)
    {
        if (entry.Sets(CompareSettings.DesignsKey))
        {
            return Axis.FromList("scheme", changed, CompareSettings.DesignsKey);
        }

        return scenario.Trains ? _trained : Axis.FromDesigns(scenario, "compare.delay-schemes");
    }
}
