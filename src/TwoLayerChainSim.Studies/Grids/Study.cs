using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Grids.Forecasts;
using TwoLayerChainSim.Studies.Measurements;

namespace TwoLayerChainSim.Studies.Grids;

/// <summary>One simulation run that a study will execute.</summary>
/// <param name="Key">The identity of the run in result tables: scheme, swept values, replication and seed.</param>
/// <param name="Size">The estimated computing cost of the run.</param>
internal sealed record PlannedRun(RunKey Key, ResolvedScenario Scenario, WorkEstimate Size)
{
    /// <summary>The estimated processor time in seconds, used for progress and to start long runs first.</summary>
    public double Work => Size.Seconds;

    /// <summary>
    /// The description of the consensus trials to execute instead of a scheme; null for an ordinary run.
    /// </summary>
    public TrialPoint? Trials { get; init; }

    /// <summary>The axes of its study as the user wrote them, which tell shares from counts.</summary>
    public ImmutableArray<Axis> Axes { get; init; } = [];

    /// <summary>The first episodes, which the means over the run's episodes leave out.</summary>
    public int WarmUpEpisodes { get; init; }

    /// <summary>True if the one-off set-up is not simulated, because the study keeps none of its metrics.</summary>
    public bool SkipsSetUp { get; init; }

    /// <summary>True if the run may end once its model is ruined in an episode that the attack suite judges.</summary>
    public bool StopsWhenRuined { get; init; }

    /// <summary>True if the run trains because its times need it, and reports no scores of its model.</summary>
    /// <remarks>Users' scripts select the scores of a design without naming a study.</remarks>
    public bool TrainsOnlyForTimes { get; init; }

    /// <summary>True if the run trains a model and reports its scores.</summary>
    public bool ReportsScores => Trains && !TrainsOnlyForTimes;

    public bool Trains => Trials is null && Scenario.Trains;

    /// <summary>A text that is equal for the runs of one replication that can share their updates.</summary>
    public string TrainingGroup => Trains ? SharedTraining.NameGroup(Key) : Key.RunId;

    public RunPurpose Purpose => RunPurpose.Of(Key);

    /// <summary>True for a run under other conditions than the user's, which the general caveats leave out.</summary>
    public bool IsAside { get => field || Purpose.IsAside || ControlSuffix.Length > 0; init; }

    /// <inheritdoc cref="Study.ControlSuffix"/>
    public string ControlSuffix { get; init; } = string.Empty;

    /// <summary>The id of the scheme or variant, without a <see cref="ControlSuffix"/>.</summary>
    public string Design => Key.Scheme[..^ControlSuffix.Length];

    public static IReadOnlyList<string> ListSweptKeys(IEnumerable<PlannedRun> runs) =>
        [.. runs.SelectMany(run => run.Key.Swept).Select(swept => swept.Key).Distinct()];

    public PlannedRun WithReplication(int replication) => this with { Key = Key.WithReplication(replication) };
}

/// <summary>A full factorial experiment: a scenario run at every combination (point) of its axes' values.</summary>
/// <remarks>A replication uses the same random numbers at every point, so that comparisons are paired.</remarks>
/// <param name="Axes">The axes; empty for a single point.</param>
/// <param name="Replications">The number of runs per point, at least 1.</param>
internal sealed record Study(ResolvedScenario Base, ImmutableArray<Axis> Axes, int Replications)
{
    private const string Scheme = "scheme";

    // All points and runs are planned in memory before the first run starts, so their numbers are limited.
    private const int MaximumPoints = 100_000;
    private const int MaximumRuns = 5_000_000;

    /// <summary>The label of this study's rows when a table holds several studies; otherwise null.</summary>
    public RunPurpose? Purpose { get; init; }

    /// <summary>The end of the designs' ids in a study that repeats another with a change; otherwise empty.</summary>
    /// <remarks>A <see cref="Purpose"/> would add a column, and rows under ids that users' scripts select.</remarks>
    public string ControlSuffix { get; init; } = string.Empty;

    /// <summary>
    /// A function that gives the consensus trials to execute at a point instead of its scheme. Default: none.
    /// </summary>
    internal Func<ResolvedScenario, TrialPoint>? Trials { get; init; }

    /// <summary>Tells the runs that belong to the study. Default: all.</summary>
    public Func<PlannedRun, bool> IsNeeded { get; init; } = _ => true;

    /// <summary>Tells the points that another study trains, whose times this one then takes. Default: none.</summary>
    public Func<ResolvedScenario, bool>? IsTrainedElsewhere { get; init; }

    /// <inheritdoc cref="PlannedRun.WarmUpEpisodes"/>
    public int WarmUpEpisodes { get; init; }

    /// <summary>Creates a study of the scenario's own scheme, without axes.</summary>
    internal static Study FromScenario(ResolvedScenario scenario) => new(scenario, [], scenario.Settings.Replications);

    /// <summary>Switches training off if only delays are wanted, and those of no point can depend on it.</summary>
    public Study SkipNeedlessTraining(IEnumerable<Metric> wanted)
    {
        if (!Base.Trains || !wanted.All(DelayStage.IsDelay))
        {
            return this;
        }

        var timed = this with { Base = Base.Changed(TrainingNeed.Off) };
        var points = (timed with { Replications = 1 }).PlanRuns();
        return points.Any(run => TrainingNeed.CanMatter(run.Scenario.Settings)) ? this : timed;
    }

    /// <summary>Plans every run. The first axis changes slowest.</summary>
    /// <exception cref="InputException">The study is too large, or a point is invalid or listed twice.</exception>
    internal ImmutableArray<PlannedRun> PlanRuns()
    {
        CheckSize();

        // A point's coordinates are the index of its value on each axis. Build their Cartesian product axis by axis.
        IEnumerable<ImmutableArray<int>> grid = [[]];
        foreach (var axis in Axes)
        {
            grid = grid.SelectMany(_ => Enumerable.Range(0, axis.Values.Length), (prefix, index) => prefix.Add(index));
        }

        var points = grid.Select(coordinates => (Coordinates: coordinates, Result: ResolvePoint(coordinates)))
            .ToArray();
        var hasPositions = points.Any(point => TargetedClasses.HasNumberWithoutLabel(point.Result.Scenario));
        if (hasPositions && points.Length > 1 && !Base.Settings.World.Attacks.TargetsByPosition)
        {
            // A number must name the same class at every point.
            var byPosition = Base.Changed(new ScenarioOverride(TargetedClasses.ByPositionKey, "true"));
            return (this with { Base = byPosition }).PlanRuns();
        }

        var invalidPoints = points.Where(point => point.Result.Scenario is null);
        var errors = invalidPoints.SelectMany(point => point.Result.Diagnostics).Distinct().ToArray();
        if (errors.Length > 0)
        {
            throw new InputException(errors);
        }

        // All points share one instance, which keeps their labels unique.
        var labels = new SweptLabels();
        ImmutableArray<PlannedRun> runs =
            [.. points.SelectMany(point => PlanReplications(point.Result.Scenario!, point.Coordinates, labels))];
        var duplicate = runs.GroupBy(run => run.Key).FirstOrDefault(sameKey => sameKey.Count() > 1)?.Key;
        if (duplicate is not null)
        {
            var message = $"{string.Join(", ", duplicate.Swept)} of {duplicate.Scheme} is listed twice";
            throw new InputException(
                [new ScenarioDiagnostic(Severity.Error, new ValueOrigin(Axes[0].Source), Key: "", message)]);
        }

        return [.. runs.Where(IsNeeded)];
    }

    /// <summary>Rejects a study with too many points or runs, before any of them is created.</summary>
    private void CheckSize()
    {
        // The product is a double, because it can exceed the range of every integer type.
        var points = Axes.Aggregate(1.0, (product, axis) => product * axis.Values.Length);
        var runs = points * Replications;
        if (Axes.IsEmpty || (points <= MaximumPoints && runs <= MaximumRuns))
        {
            return;
        }

        var factors = string.Join(" x ", Axes.Select(axis => axis.Values.Length));
        var problem = string.Create(
            CultureInfo.InvariantCulture,
            $"{factors} values give {points:N0} combinations and {runs:N0} runs; a study may have {MaximumPoints:N0} "
            + $"combinations and {MaximumRuns:N0} runs. Use fewer axes, values or replications");
        var longestAxis = Axes.MaxBy(axis => axis.Values.Length)!;
        throw new InputException(
            [new ScenarioDiagnostic(Severity.Error, new ValueOrigin(longestAxis.Source), Key: "", problem)]);
    }

    private Variant? FindVariant(ImmutableArray<int> coordinates) =>
        Axes.Select((axis, i) => axis.FindVariant(axis.Values[coordinates[i]])).OfType<Variant>().FirstOrDefault();

    /// <summary>
    /// Applies a point's variant and axis values to the base scenario. They must not set the same key.
    /// </summary>
    private ScenarioReadResult ResolvePoint(ImmutableArray<int> coordinates)
    {
        var values = new List<ScenarioOverride>();
        var fixedValues = new List<ScenarioOverride>();
        var variant = FindVariant(coordinates);
        var ownFlags = (variant?.Flags ?? []).Select(flag => flag.Key);

        var axesWithoutVariants = Axes.Zip(coordinates).Where(pair => pair.First.Variants.IsEmpty);
        foreach (var (axis, index) in axesWithoutVariants)
        {
            var keyValues = axis.SplitValue(axis.Values[index]);
            values.AddRange(axis.Keys.Zip(keyValues, axis.Set));
            var totals = axis.Fixed.Select(pair => ScenarioOverride.Parse(pair) with { Option = axis.Source });
            fixedValues.AddRange(totals);
        }

        values.AddRange(fixedValues.ExceptBy(ownFlags, total => total.Key));
        var varied = values.SelectMany(value => Flag.GetKeys(value.Key));
        if (variant?.Keys.Where(change => varied.Contains(change.Key)).ToArray() is [var clash, ..])
        {
            var message =
                $"this study varies the key itself; remove it from the variant '{variant.Name}', or sweep another key";
            return new ScenarioReadResult(
                Scenario: null, [new ScenarioDiagnostic(Severity.Error, clash.Origin, clash.Key, message)]);
        }

        return FlagAxes.Resolve(Base, variant, values);
    }

    private IEnumerable<PlannedRun> PlanReplications(
        ResolvedScenario resolved, ImmutableArray<int> coordinates, SweptLabels labels)
    {
        var point = TrainingNeed.Decide(resolved, IsTrainedElsewhere);
        var swept = GetSweptValues(point, coordinates, labels);
        var trials = Trials?.Invoke(point);
        var size = trials is null ? WorkEstimate.EstimateRun(point) : WorkEstimate.EstimateTrials(point, trials);

        var design = Axes.Zip(coordinates).Where(pair => pair.First.Key == Scheme)
            .Select(pair => pair.First.Values[pair.Second]).FirstOrDefault();
        var variant = FindVariant(coordinates) ?? (design is null ? null : DesignNames.FindVariant(design));
        var scheme = trials?.Committee ?? variant?.Id ?? point.Settings.Scheme;

        // A what-if may shorten its runs, but each keeps an episode to measure.
        var warmUp = Math.Min(WarmUpEpisodes, point.Settings.Episodes - 1);
        var limit = variant?.Sets("replications") == true ? point.Settings.Replications : Replications;
        return Enumerable.Range(0, Math.Min(Replications, limit))
            .Select(replication => new RunKey(Base.Name, scheme + ControlSuffix, swept, replication, Base.Seed))
            .Select(key => new PlannedRun(key, point, size)
            {
                Axes = Axes,
                Trials = trials,
                TrainsOnlyForTimes = point != resolved,
                WarmUpEpisodes = warmUp,
                ControlSuffix = ControlSuffix,
            });
    }

    /// <summary>
    /// Returns the result columns that identify a point, except the scheme, which always has a column.
    /// </summary>
    private SweptValue[] GetSweptValues(ResolvedScenario point, ImmutableArray<int> coordinates, SweptLabels labels)
    {
        List<SweptValue> swept = Purpose is null ? [] : [new SweptValue(RunPurpose.Column, Purpose.Label)];
        foreach (var (axis, index) in Axes.Zip(coordinates))
        {
            if (axis.Column is { } column)
            {
                swept.Add(new SweptValue(column.Key, column.Values[index]));
            }
            else
            {
                swept.AddRange(
                    from part in axis.Keys.Zip(axis.SplitValue(axis.Values[index]))
                    where part.First != Scheme
                    select new SweptValue(part.First, Flag.FindTranslated(part.First) is { } flag
                        ? FlagAxes.GetLabel(flag, part.Second)
                        : labels.GetLabel(point[part.First])));
            }
        }

        return [.. swept];
    }
}
