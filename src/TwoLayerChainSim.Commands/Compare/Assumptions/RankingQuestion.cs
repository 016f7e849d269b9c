using System.Text.RegularExpressions;
using TwoLayerChainSim.Commands.Compare.Studies;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Studies.Assumptions;

namespace TwoLayerChainSim.Commands.Compare.Assumptions;

/// <summary>A question that <c>--assumptions</c> examines: which design is the fastest, or the most accurate.</summary>
internal sealed partial class RankingQuestion(
    Affects subject, ResolvedScenario baseline, Axis designs, int replications)
{
    private static readonly string[] Columns = [RunPurpose.Column, "setting", "alternative"];

    private const int MinDelayReplications = 6;
    /// <summary>The episodes of a large city vary little, and cost much.</summary>
    private const int MinCityReplications = 3;

    /// <summary>A city of this size averages over so many devices that one run locates a crossover.</summary>
    private const int LargeCityDevices = 1000;

    private const int MinAccuracyReplications = 4;

    /// <summary>Training is costly, so accuracy is compared early in the training.</summary>
    private const int MaxTrainedEpisodes = 6;

    /// <summary>The result by which the designs are ranked: delay or accuracy.</summary>
    public Affects Subject { get; } = subject;

    /// <summary>The scenario at the point of the comparison's verdict.</summary>
    public ResolvedScenario Baseline { get; } = baseline;

    /// <summary>The schemes or variants that the comparison's verdict ranks.</summary>
    public Axis Designs { get; } = designs;

    /// <summary>
    /// The number of replications of the baseline. An alternative with a doubtful first result gets up to as many.
    /// </summary>
    public int Replications { get; } = replications;

    public bool IsDelay => Subject == Affects.Delay;

    public bool IsAboutCity { get; private init; }

    public int WarmUpEpisodes { get; init; }

    /// <summary>The replications of each step that locates a crossover.</summary>
    public int BisectionReplications =>
        IsAboutCity && Baseline.Settings.World.DeviceCount >= LargeCityDevices ? 1 : Replications;

    public Metric Metric => IsDelay ? Metrics.Delay : LearningScore.Choose(Baseline).Metric;

    /// <summary>All replications of all designs with the scenario's own settings, planned on first use.</summary>
    public ImmutableArray<PlannedRun> BaselineRuns =>
        field.IsDefault ? field = [.. PlanStudy(alternative: null, Designs.Values, Replications)] : field;

    /// <summary>Returns the question on delay and, if the scenario trains, the question on accuracy.</summary>
    /// <exception cref="InputException">The scenario does not rank at least two designs.</exception>
    public static ImmutableArray<RankingQuestion> Create(
        ResolvedScenario scenario)
    {
        var settings = scenario.Settings;
        if (settings.Compare.Incentives.Length > 1)
        {
            throw new InputException("--assumptions ranks schemes or variants, but compare.incentives lists several "
                + "incentives; give one, or make each a variant: --variant \"NAME: incentive=contract\"");
        }

        var translator = new ComparisonTranslator(scenario);
        var timed = translator.DeferTraining(translator.FindVerdictPoint(trains: false, isBrief: true));
        var delayReplications =
            Math.Max(translator.IsAboutCity ? MinCityReplications : MinDelayReplications, timed.Replications);
        List<RankingQuestion> questions =
        [
            new(Affects.Delay, timed.Base, timed.Axes[0], delayReplications)
            {
                IsAboutCity = translator.IsAboutCity,
                WarmUpEpisodes = timed.WarmUpEpisodes,
            },
        ];
        if (scenario.Trains)
        {
            var trained = translator.FindVerdictPoint(trains: true);
            var episodes = Math.Min(MaxTrainedEpisodes, settings.Episodes).ToString(CultureInfo.InvariantCulture);
            var shortened = trained.Base.Changed(new ScenarioOverride("episodes", episodes));
            var replications = Math.Max(MinAccuracyReplications, settings.Replications);
            questions.Add(new RankingQuestion(Affects.Accuracy, shortened, trained.Axes[0], replications));
        }

        questions.RemoveAll(question => question.Designs.Values.Length < 2);
        return questions.Count > 0
            ? [.. questions]
            : throw new InputException("--assumptions needs at least two designs besides the ideal reference; "
                + "list them in compare.delay-schemes, or give --variant twice");
    }

    /// <summary>Lists the settings that can change the runs of at least one design.</summary>
    public IEnumerable<Assumption> ListAssumptions() => AssumptionCatalog.All
        .Where(assumption => assumption.Affects.HasFlag(Subject) && ListChangedDesigns(assumption).Any());

    /// <summary>Lists the single changes. The comparison itself varies the sites of a city.</summary>
    public ImmutableArray<Alternative> ListAlternatives() =>
    [
        .. ListAssumptions()
            .Where(assumption => !IsAboutCity || assumption.Key is not ("network.mec-nodes" or "gmuc.shard-mec-nodes"))
            .SelectMany(assumption => assumption.ListAlternatives(Baseline)),
    ];

    public IEnumerable<string> ListChangedDesigns(Assumption assumption) =>
        BaselineRuns.Where(run => CanChange(assumption, run)).Select(run => run.Key.Scheme).Distinct();

    /// <summary>Plans one run of each design in a world. Each world has random numbers of its own.</summary>
    /// <exception cref="InputException">The world is invalid.</exception>
    public ImmutableArray<PlannedRun> PlanRuns(DrawnWorld world) =>
    [
        .. PlanStudy(("world", $"{world.Number}"), world.Values.SelectMany(value => value.Changes), Designs.Values, 1)
            .Select(run => run.WithReplication(world.Number)),
    ];

    /// <summary>
    /// Plans the first replications of some designs. A design that the alternative cannot change gets the runs of the
    /// baseline, which then need not be repeated.
    /// </summary>
    /// <param name="alternative">The change to the baseline; null for the baseline itself.</param>
    /// <exception cref="InputException">The alternative is invalid in this scenario.</exception>
    public ImmutableArray<PlannedRun> PlanRuns(Alternative? alternative, IEnumerable<string> designs, int replications)
    {
        PlannedRun[] baseline =
            [.. BaselineRuns.Where(run => designs.Contains(run.Key.Scheme) && run.Key.Replication < replications)];
        if (alternative is null)
        {
            return [.. baseline];
        }

        var changed = designs.Intersect(ListChangedDesigns(alternative.Assumption)).ToArray();
        var unchangedRuns = baseline.Where(run => !changed.Contains(run.Key.Scheme));
        return [.. unchangedRuns, .. PlanStudy(alternative, changed, replications)];
    }

    /// <summary>Plans the runs that are known in advance: the baseline, and one per alternative and world.</summary>
    public IEnumerable<PlannedRun> PlanScreening() => BaselineRuns
        .Concat(ListAlternatives().SelectMany(one => PlanIfValid(() => PlanRuns(one, Designs.Values, replications: 1))))
        .Concat(IsDelay ? new WorldSearch(this).Worlds.SelectMany(world => PlanIfValid(() => PlanRuns(world))) : [])
        .DistinctBy(run => run.Key);

    /// <summary>Returns no runs for an invalid change, so that the other changes can still be examined.</summary>
    private static ImmutableArray<PlannedRun> PlanIfValid(Func<ImmutableArray<PlannedRun>> plan)
    {
        try
        {
            return plan();
        }
        catch (InputException)
        {
            return [];
        }
    }

    /// <summary>Converts a value such as <c>-3 dB</c> to a field of metrics.csv, such as <c>minus-3-dB</c>.</summary>
    private static string ToCsvField(string value) => NameRule.IsValue(value)
        ? value
        : Separators().Replace(value.StartsWith('-') ? $"minus{value}" : value, "-").Trim('-');

    [GeneratedRegex("[^A-Za-z0-9.]+")]
    private static partial Regex Separators();

    /// <summary>Returns whether a setting has an effect in a run and is not overridden by the run's variant.</summary>
    private bool CanChange(Assumption assumption, PlannedRun run)
    {
        var isSetByVariant = Designs.FindVariant(run.Key.Scheme)?.Sets(assumption.Key) ?? false;
        return assumption.ActsIn(run.Scenario) && !isSetByVariant;
    }

    private IEnumerable<PlannedRun> PlanStudy(Alternative? alternative, IEnumerable<string> designs, int replications)
    {
        var label = (alternative?.Key ?? "baseline", ToCsvField(alternative?.Value ?? "baseline"));
        return PlanStudy(label, alternative?.Changes ?? [], designs, replications);
    }

    private IEnumerable<PlannedRun> PlanStudy(
        (string Setting, string Value) label, IEnumerable<ScenarioOverride> changes, IEnumerable<string> designs,
        int replications)
    {
        var scenario = Baseline.Changed(changes);
        string[] texts = [IsDelay ? Metric.Name : Metrics.Accuracy.Name, label.Setting, label.Value];
        SweptValue[] labels = [.. Columns.Zip(texts, (column, text) => new SweptValue(column, text))];
        var study = new Study(scenario, [Designs.Only(designs)], replications) { WarmUpEpisodes = WarmUpEpisodes };
        return study.PlanRuns().Select(run => run with
        {
            Key = new RunKey(run.Key.Scenario, run.Key.Scheme, labels, run.Key.Replication, run.Key.Seed),
            SkipsSetUp = true,
        });
    }
}
