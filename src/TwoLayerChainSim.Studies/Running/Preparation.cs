using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Digits;
using TwoLayerChainSim.Model.Learning.Partitions;
using TwoLayerChainSim.Model.Schemes.Learning;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Validation;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Grids.Forecasts;
using TwoLayerChainSim.Studies.Programs;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>The loaded data and the run factories that a study needs before its first run.</summary>
/// <remarks>Preparing finds the errors that reading the scenario cannot find, before anything is written.</remarks>
/// <param name="Runs">The runs, with the facts that their training programs reported.</param>
/// <param name="Data">The image data sets: none if no run trains, several if the study varies the data.</param>
/// <param name="Factories">The factory of the runs of each point.</param>
internal sealed record Preparation(
    IReadOnlyList<PlannedRun> Runs,
    IReadOnlyList<DataSource> Data,
    IReadOnlyDictionary<ResolvedScenario, RunFactory> Factories)
{
    /// <summary>The scenario keys that determine whether the devices fit into a cell.</summary>
    private static readonly string[] PlacementKeys =
    [
        "network.devices-per-mec", "network.min-distance", "network.device-spacing", "network.cell-radius",
        "network.hot-spot-radius", "network.hot-spot-distance-min", "network.hot-spot-distance-max",
    ];

    private Func<ResolvedScenario, DataSource?> FindData { get; init; } = _ => null;

    /// <summary>Returns the warnings and notes about the input files, from the first point that reads each.</summary>
    public ScenarioDiagnostic[] ListFileWarnings() =>
    [
        .. Factories.DistinctBy(entry => GetFiles(entry.Key.Settings.World))
            .SelectMany(entry => entry.Value.FileWarnings)
            .DistinctBy(warning => warning.Problem),
    ];

    /// <summary>Loads the data, creates the factories and checks that the runs can be built.</summary>
    /// <param name="calendar">The factory of each run's event calendar; null for the built-in calendar.</param>
    /// <param name="programs">The user's training programs. Null if the caller only checks the input.</param>
    /// <param name="isDryRun">True to skip large generated data, without which the runs cannot train.</param>
    /// <param name="earlier">A preparation of the same study, whose data need not be loaded again.</param>
    /// <exception cref="InputException">A run is too large or cannot be built from the scenario.</exception>
    public static Preparation Create(
        ResolvedScenario scenario,
        IReadOnlyList<PlannedRun> runs,
        Func<IEventCalendar>? calendar = null,
        LearningPrograms? programs = null,
        bool isDryRun = false,
        Preparation? earlier = null)
    {
        WorkLimits.Check(scenario, runs);
        IncentiveAxes.RequirePayer(scenario, runs.Select(run => run.Scenario));

        // Load each distinct data set once. Data from a user's program that has not started yet are not known.
        var data = runs
            .Where(run => run.Trains && DataSource.IsKnown(run.Scenario))
            .Select(run => run.Scenario)
            .Where(point => !(isDryRun && DataSource.IsSlowToGenerate(point)))
            .DistinctBy(point => DataSource.GetIdentity(point))
            .ToDictionary(DataSource.GetIdentity, point => earlier?.FindData(point) ?? LoadData(point));

        var sharing = SelectPointsThatShareTraining(runs);
        var triesAttacks = runs.Any(run => run.StopsWhenRuined);
        var cache = CommonTraining.CreateForStudy(SharedTraining.CountRepeatedParameters(runs), triesAttacks);
        RunFactory CreateFactory(ResolvedScenario point) => new(
            point, data.GetValueOrDefault(DataSource.GetIdentity(point))?.Images, calendar,
            sharing.Contains(point) ? cache : null, programs);
        var factories = runs.Select(run => run.Scenario).Distinct().ToDictionary(
            point => point, point => AttributeErrors(point, () => CreateFactory(point), "backbone.file"));

        var schemeRuns = runs.Where(run => run.Trials is null).ToArray();
        CheckPlacement(schemeRuns, factories);
        foreach (var point in schemeRuns.Select(run => run.Scenario).Distinct())
        {
            CheckFirstRun(point, factories[point]);
            if (isDryRun && point.Trains && DataSource.IsSlowToGenerate(point))
            {
                AttributeErrors(point, () => CheckSkippedDigits(point, factories[point]), SampleShares.Key);
            }
        }

        // Overloaded points are skipped later. If that would leave no run at all, the study is rejected now.
        var hasOnlySchemeRuns = schemeRuns.Length > 0 && schemeRuns.Length == runs.Count;
        if (hasOnlySchemeRuns && schemeRuns.All(run => factories[run.Scenario].OverloadReason is not null))
        {
            var firstPoint = schemeRuns[0].Scenario;
            throw Overload.CreateError(firstPoint, factories[firstPoint].OverloadReason!);
        }

        // The data of runs that report no scores are not recorded, unless a scored run has them too.
        var scored = runs.Where(run => run.ReportsScores).DistinctBy(run => run.Scenario)
            .Select(run => data.GetValueOrDefault(DataSource.GetIdentity(run.Scenario)));
        return new Preparation(runs, [.. scored.OfType<DataSource>().Distinct()], factories)
        {
            FindData = point => data.GetValueOrDefault(DataSource.GetIdentity(point)),
        };
    }

    public static DataSource LoadData(ResolvedScenario point) =>
        AttributeErrors(point, () => DataSource.Load(point), "learning.data-directory");

    /// <summary>Selects the points whose paired runs take their updates from one cache.</summary>
    /// <remarks>Users' code may keep state or change an update, so it shares only among schemes that say so.</remarks>
    private static HashSet<ResolvedScenario> SelectPointsThatShareTraining(IEnumerable<PlannedRun> runs)
    {
        var byCode = runs.Where(run => run.Trains).DistinctBy(run => run.Scenario)
            .ToLookup(run => run.Scenario.Settings.TrainsAsBuiltIn);
        var own = byCode[false].Where(run => SchemeCatalog.Find(run.Scenario.Settings.Scheme).TrainsAll);
        PlannedRun[] sharing = [.. byCode[true], .. own.DistinctBy(run => run.Key.Scheme).Count() > 1 ? own : []];
        return sharing.Length > 1 ? [.. sharing.Select(run => run.Scenario)] : [];
    }

    private static (string?, string?, string?, string?, string?) GetFiles(WorldOptions world) => (
        world.BackboneFile, world.Backbone.RoundTripsFile, world.DeviceFile, world.Devices.TraceFile,
        world.Movement.Model == MovementModel.Trace ? world.Movement.TraceFile : null);

    /// <summary>Checks that the devices fit into their cells in every replication.</summary>
    /// <remarks>
    /// Within a replication, a run with fewer devices uses the first positions of a run with more. Checking the largest
    /// run is therefore enough.
    /// </remarks>
    private static void CheckPlacement(PlannedRun[] runs, Dictionary<ResolvedScenario, RunFactory> factories)
    {
        foreach (var samePositions in runs.GroupBy(run => (run.Key.Replication, factories[run.Scenario].PlacementKey)))
        {
            var largest = samePositions.MaxBy(run => run.Scenario.Settings.World.DeviceCount)!;
            var factory = factories[largest.Scenario];
            AttributeErrors(largest.Scenario, () => factory.CheckPlacement(largest.Key.Replication), PlacementKeys);
        }
    }

    /// <summary>
    /// Builds the first run of a point without executing it, and records any overload in the factory.
    /// </summary>
    private static void CheckFirstRun(ResolvedScenario point, RunFactory factory)
    {
        // A point that trains is built unchanged. A timing-only point is reduced to 0 episodes and one device per cell,
        // which reveals the same errors and is faster to build.
        var change = point.Trains ? null : new RunChange(Episodes: 0, world => world with { DevicesPerMec = 1 });
        var run = AttributeErrors(
            point,
            () => factory.Create(replication: 0, change: change),
            "learning.samples-per-device",
            "learning.data-directory");
        factory.SchemeWarning = CheckScheme(point, run.LargestTask.Learning.ParameterCount);
        factory.OverloadReason = Overload.FindReason(run);
        factory.HeavyLoadWarning = Overload.FindHeavyLoadWarning(run);
    }

    /// <summary>Makes the checks of a run's data, which need only the number, classes and size of the digits.</summary>
    private static void CheckSkippedDigits(ResolvedScenario point, RunFactory factory)
    {
        var few = GeneratedDigits.Create(10, 10, point.Seed);
        _ = factory.PrepareAttacks(few);
        var labels = new byte[point.Settings.World.Learning.TrainSamples];
        var division = new SampleDivision(point.Settings, factory.CreateWorld(replication: 0));
        _ = division.Divide(LabelledImages.OfLabels([.. labels], few.Train.ClassCount));
    }

    /// <summary>Checks the scheme's own limits, for which the size of the model must be known.</summary>
    /// <returns>The scheme's warning; null if it has none.</returns>
    private static ScenarioDiagnostic? CheckScheme(ResolvedScenario point, int parameterCount)
    {
        var settings = point.Settings;
        var scheme = SchemeCatalog.Find(settings.Scheme);

        // A user's scheme lists no keys. It gets an allocation, like an incentive, when it computes the updates.
        var hasRules = scheme.Keys.IsDefault ? settings.HasOwnJudgement : settings.HasOwnRules;
        if (hasRules && !scheme.TakesDeviceRules(settings.Schemes))
        {
            var source = point.HasDefault("device-rules") ? "learning.program" : "device-rules";
            var able = SchemeCatalog.Entries.Where(one => one.TakesDeviceRules(new())).Select(one => one.Name);
            var name = able.Contains(settings.Scheme) ? $"asynchronous {settings.Scheme}" : settings.Scheme;
            throw new InputException([new(
                Severity.Error, point[source].Origin, source,
                $"{name} takes no rules for reputation, selection, allocation or reward",
                $"{string.Join(", ", able)}; choose among them with --designs, or give the rules to one --variant")]);
        }

        var plan = new EpisodePlan(
            settings.World, settings.Schemes, parameterCount, settings.World.Learning.SamplesPerDevice);
        Refuse(point, PrivacyConflicts.Find(settings) ?? scheme.FindConflict(plan));
        return (SecureSumConflicts.FindWarning(settings) ?? scheme.FindWarning(plan)) is var (key, text)
            ? new(Severity.Warning, point[key].Origin, key, text)
            : null;
    }

    /// <exception cref="InputException">There is a conflict.</exception>
    public static void Refuse(ResolvedScenario point, SettingConflict? conflict)
    {
        if (conflict is ({ } keys, var problem, var allowed))
        {
            var found = $"found {point[keys[0]].Value.Yaml} ({problem})";
            throw new InputException([new(Severity.Error, point.FindOrigin(keys), keys[0], found, allowed)]);
        }
    }

    private static void AttributeErrors(ResolvedScenario scenario, Action step, params IEnumerable<string> keys)
    {
        bool RunStep()
        {
            step();
            return true;
        }

        _ = AttributeErrors(scenario, RunStep, keys);
    }

    /// <summary>Runs a step, and converts an input error that names no scenario key into one that does.</summary>
    /// <param name="keys">
    /// The keys that may cause the error. The message always names the first key, but it points to the file and line
    /// of the first one that the user has set.
    /// </param>
    private static T AttributeErrors<T>(ResolvedScenario scenario, Func<T> step, params IEnumerable<string> keys)
    {
        try
        {
            return step();
        }
        catch (ProgramException exception)
        {
            const string Key = "learning.program";
            throw new InputException(
                [new ScenarioDiagnostic(Severity.Error, scenario[Key].Origin, Key, exception.Message)], exception);
        }
        catch (Exception exception) when (
            exception is InputException { Diagnostics.Count: 0 } or NotEnoughSamplesException or ArgumentException)
        {
            var origin = scenario.FindOrigin(keys);
            throw new InputException(
                [new ScenarioDiagnostic(Severity.Error, origin, keys.First(), exception.Message)], exception);
        }
    }
}
