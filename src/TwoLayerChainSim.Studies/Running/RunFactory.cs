using TwoLayerChainSim.Model;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Data;
using TwoLayerChainSim.Model.Learning.Partitions;
using TwoLayerChainSim.Model.Learning.Privacy;
using TwoLayerChainSim.Model.Schemes.Episodes.Privacy;
using TwoLayerChainSim.Model.Schemes.Learning;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.Schemes.World.Devices;
using TwoLayerChainSim.Model.World;
using TwoLayerChainSim.Model.World.Geometry;
using TwoLayerChainSim.Scenarios.Files.Inputs;
using TwoLayerChainSim.Scenarios.Files.Training;
using TwoLayerChainSim.Scenarios.Options;
using TwoLayerChainSim.Studies.Grids;
using TwoLayerChainSim.Studies.Programs;
using TwoLayerChainSim.Studies.Programs.Processes;

namespace TwoLayerChainSim.Studies.Running;

/// <summary>A deviation of one run from its scenario: another number of episodes, and other world options.</summary>
/// <param name="Episodes">The number of episodes; 0 simulates only the setup before the first episode.</param>
/// <param name="World">The function that modifies the options of the simulated world.</param>
internal sealed record RunChange(int Episodes, Func<WorldOptions, WorldOptions> World);

/// <summary>
/// The builder of all runs of one scenario. It is the only place that combines the world, the learning tasks, the
/// incentive and the scheme, and tests use it too.
/// </summary>
/// <param name="data">The image data set; null if the runs do not train.</param>
/// <param name="calendar">The factory of each run's event calendar; null for the built-in calendar.</param>
/// <param name="common">The cache of training results shared with other schemes' runs; null for none.</param>
/// <param name="programs">
/// The user's learning programs, which train in place of the built-in model. Null if no run will be executed, so that
/// no program starts.
/// </param>
internal sealed class RunFactory(
    ResolvedScenario scenario, DigitData? data, Func<IEventCalendar>? calendar = null, CommonTraining? common = null,
    LearningPrograms? programs = null)
{
    private readonly WorldOptions _world = LoadWorld(scenario);

    public ResolvedScenario Scenario => scenario;

    /// <summary>The scenario's world, with its files loaded.</summary>
    internal WorldOptions World { get => _world; init => _world = value; }

    /// <summary>The factory of untrained runs that catch the attackers if these do not, and the reverse.</summary>
    internal RunFactory WithOppositeVerdicts => field ??= new(scenario, data, calendar, common, programs)
    {
        World = _world with { Attacks = StandInVerdicts.ReverseDetection(_world.Attacks, scenario.Settings.Check) },
    };

    /// <summary>The factory of the same runs without training, or this one if they cannot do without.</summary>
    internal RunFactory WithoutTraining => field ??= scenario.Trains
        && scenario.With(TrainingNeed.Off).Scenario is { } off ? new(off, null, calendar, programs: programs) : this;

    /// <summary>The warnings and notes about the input files.</summary>
    internal IEnumerable<ScenarioDiagnostic> FileWarnings => TraceFile.Warnings(scenario, _world)
        .Concat(BackboneFile.Warnings(scenario))
        .Concat(DeviceFile.Warnings(scenario, _world))
        .Concat(DeviceTraceFile.Warnings(scenario))
        .Concat(SharedNames.Warnings(scenario, _world))
        .Concat(scenario.Settings.Columns.IsEmpty ? [] : ReadDiagnostics.ListUnusedColumns(scenario, ListReports()));

    /// <summary>The warnings about the input files, the scheme and heavily loaded links.</summary>
    internal IEnumerable<ScenarioDiagnostic> Warnings
    {
        get
        {
            const string Key = Overload.Key;
            var warnings = SchemeWarning is null ? FileWarnings : FileWarnings.Append(SchemeWarning);
            return HeavyLoadWarning is null
                ? warnings
                : warnings.Append(
                    new ScenarioDiagnostic(Severity.Warning, scenario[Key].Origin, Key, HeavyLoadWarning));
        }
    }

    /// <summary>Lists the use that the readers made of each input file.</summary>
    internal ReadReport[] ListReports()
    {
        ReadReport?[] reports =
        [
            BackboneFile.FindReport(scenario), _world.DeviceList?.Report, _world.DeviceTraces?.Report,
            _world.Trace?.Report,
        ];
        return [.. reports.OfType<ReadReport>()];
    }

    /// <summary>
    /// A value that is equal for two factories if they place devices in the same way, whatever their numbers of
    /// devices. Among such factories, only the one with the most devices needs <c>CheckPlacement</c>. A factory with
    /// listed devices and random sites shares its value with no other.
    /// </summary>
    internal object PlacementKey => DeviceFile.VariesByReplication(_world)
        ? this
        : (_world.Placement, _world.Load, _world.MecNodes, _world.Shards, _world.ShardSize);

    /// <summary>
    /// The reason for skipping the runs if their background transactions exceed the capacity of a link or a chain;
    /// otherwise null. See <see cref="Overload"/>.
    /// </summary>
    public string? OverloadReason { get; set; }

    /// <summary>The warning that transactions leave little link capacity for blocks and votes, or null.</summary>
    public string? HeavyLoadWarning { get; set; }

    /// <summary>The warning that a real system would refuse the scheme's settings, or null.</summary>
    public ScenarioDiagnostic? SchemeWarning { get; set; }

    /// <summary>Gets each run that has finished its episodes. Several threads may call it.</summary>
    public Action<SchemeRun>? OnFinished { get; set; }

    /// <summary>Checks that the devices of a replication can be placed in their cells.</summary>
    /// <exception cref="ArgumentException">The devices do not fit.</exception>
    /// <exception cref="InputException">Listed devices do not fit the sites that the replication draws.</exception>
    public void CheckPlacement(int replication)
    {
        if (DeviceFile.VariesByReplication(_world))
        {
            DeviceFile.ValidateReplication(scenario, _world, replication);
        }

        var streams = new RandomStreams(scenario.Seed, replication);
        foreach (var (cell, devices) in WorldLayout.CountDevicesByCell(_world, streams).Index())
        {
            // Where a fit is not guaranteed, draw the actual positions; drawing throws if it fails.
            if (_world.DeviceList is null && !Placement.HasRoom(_world.Placement, devices))
            {
                Placement.Draw(
                    _world.Placement, cell, HexagonalGrid.Centre(cell, _world.Placement.CellRadiusMetres), devices,
                    streams);
            }
        }
    }

    /// <summary>Builds a run that is ready to execute.</summary>
    /// <param name="threads">
    /// The number of threads on which devices train or cells are simulated, at least 1. Results do not depend on it.
    /// </param>
    /// <param name="change">A modification of the run; null for none.</param>
    /// <param name="topology">The placement of the replication's nodes if it is already known; null to draw it.</param>
    /// <param name="log">Receives what a program's rules print; null to drop it.</param>
    /// <exception cref="NotEnoughSamplesException">The training set is too small for the devices.</exception>
    public SchemeRun Create(
        int replication, int threads = 1, RunChange? change = null, Topology? topology = null, RuleLog? log = null)
    {
        var entry = SchemeCatalog.Find(scenario.Settings.Scheme);
        var options = change?.World(_world) ?? _world;
        options =
            entry.IgnoresAttacks ? options with { Attacks = AttackOptions.None, Faults = FaultPlan.None } : options;
        var world = CreateWorld(replication, options, threads, topology);
        var episodes = change?.Episodes ?? scenario.Settings.Episodes;

        // A C# program that uses the simulator as a library may have registered simulated processes of its own. They
        // are treated like faults: a run of only the setup and a scheme that ignores faults do not get them.
        if (episodes > 0 && !entry.IgnoresAttacks)
        {
            foreach (var process in OwnEntries.After<IWorldProcess>())
            {
                process.Start(world);
            }
        }

        // A run cannot train if the data belong to a user's program that has not started, or if a dry run skipped them.
        var isDataUnknown = data is null && (!DataSource.IsKnown(scenario) || DataSource.IsSlowToGenerate(scenario));
        var isSetUpOnly = change is { Episodes: 0 };
        var trains = scenario.Trains && !isDataUnknown && !isSetUpOnly;

        var material = trains ? CreateMaterial(world, threads) : null;

        var reserved = isSetUpOnly ? null : programs?.Reserve(scenario, log);
        var counts = trains || isSetUpOnly
            ? (null, _world.Learning.ValidationSamples)
            : new SampleDivision(scenario.Settings, world).Count();
        ILearningTask CreateBuiltIn(int task, int firstEpisode) => material is null
            ? CreateTimedLearning(world, task, counts)
            : CreateRealLearning(material, world, task, firstEpisode, threads);

        // A MEC node that trains for several tasks has a history in each.
        var isShared = options.Load is { Parameters.IsEmpty: true, TaskEpisodes: 0 }
            && material is not { Quality.ReferenceMemory: > 0 };
        var sharedLearning = isShared ? CreateBuiltIn(task: 0, firstEpisode: 1) : null;

        var sessions = new List<ProgramSession>();
        ILearningTask CreateLearning(int task, int firstEpisode, DeviceBook book)
        {
            // A program that keeps state gets a session, a process of its own, for each task.
            if (material?.Trainer is not null && programs!.CreateSession(scenario, world, material.Data) is { } session)
            {
                sessions.Add(session);
                var sessionMaterial = material with { Trainer = session, OwnAggregation = session.Aggregate };
                return CreateRealLearning(sessionMaterial, world, task, firstEpisode, threads);
            }

            if (material is null || reserved is null || !ProgramLearningRules.AreCalled(options))
            {
                return sharedLearning ?? CreateBuiltIn(task, firstEpisode);
            }

            // A program's own rules must be told which task they serve.
            var requests = new ProgramRequests(options.Learning.ProgramFacts!, material.Data);
            var rules = new ProgramLearningRules(reserved, requests, options, task, book);
            return CreateRealLearning(rules.AddTo(material), world, task, firstEpisode, threads);
        }

        FederatedTask CreateTask(ImmutableArray<int> cells, int index, FederatedTask? earlier)
        {
            var number = earlier?.Number + 1 ?? index;
            var length = options.Load.TaskEpisodes > 0 ? Math.Min(options.Load.TaskEpisodes, episodes) : episodes;
            var book = earlier is not null && entry.KeepsReputations ? earlier.Book : CreateBook(reserved, number);
            var firstEpisode = ((number - index) * length) + 1;
            return new FederatedTask(index, cells, CreateLearning(number, firstEpisode, book))
            {
                Predecessors = number - index,
                Incentive = CreateIncentive(world, index),
                Book = book,
                PaysForFreshWork = scenario.Settings.PaysForFreshWork,
                Privacy = new(options.Privacy, length),
                DpSgd = earlier?.DpSgd ?? CreateDpSgdBudget(options, episodes),
                Compression = new(options.Compression),
            };
        }

        ImmutableArray<FederatedTask> tasks =
            [.. FederatedTask.CellsOfTasks(options).Select((cells, index) => CreateTask(cells, index, earlier: null))];
        var schemeOfEachTask = entry.Create(new(world, tasks, scenario.Settings.Schemes));
        return new SchemeRun(world, [.. tasks.Zip(schemeOfEachTask)], episodes)
        {
            IsComparedWithLoads = scenario.HasAxis(Flag.Transactions.Key),
            CreateSuccessor = (earlier, scheme) =>
            {
                var task = CreateTask(earlier.Cells, earlier.Index, earlier);
                foreach (var device in world.DevicesOf(task))
                {
                    // An identity that was renewed during an earlier task stays.
                    (task.Learning as RealLearning)?.Ids[device] = task.Book[device].Id;
                }

                var context = new SchemeContext(world, [task], scenario.Settings.Schemes) { Predecessor = scheme };
                return (task, entry.Create(context).Single());
            },
            Probes = options.Privacy.Probe && material is not null
                ? [.. tasks.Select(task => new LabelProbe(material, world.DevicesOf(task)))]
                : null,
            AtEnd = () =>
            {
                reserved?.Release();
                sessions.ForEach(session => session.End());
                (material?.Trainer as ProgramTrainer)?.End();
            },
        };
    }

    /// <summary>Creates the world of a replication in its initial state.</summary>
    internal SimulatedWorld CreateWorld(int replication) => CreateWorld(replication, _world);

    /// <summary>
    /// Builds a run of only the setup before the first episode, in a separate world without attacks or faults.
    /// </summary>
    /// <param name="topology">The placement of the replication's nodes if it is already known; null to draw it.</param>
    public SchemeRun CreateSetUp(int replication, Topology? topology = null) => Create(
        replication,
        change: new RunChange(
            Episodes: 0, world => world with { Attacks = AttackOptions.None, Faults = FaultPlan.None }),
        topology: topology);

    /// <summary>Creates the runner of the consensus trials of the command <c>stress</c>.</summary>
    internal TrialRunner CreateTrials() => new(_world, scenario.Settings.Schemes.TwoLayer, scenario.Seed);

    /// <summary>Checks that the attacks fit the data, and returns those of a backdoor; null without one.</summary>
    internal BackdoorData? PrepareAttacks(DigitData images)
    {
        ProgramFit.ValidateAttack(scenario);
        if (TargetedClasses.FindInvalid(scenario, images.Train.ClassCount) is [_, ..] errors)
        {
            throw new InputException(errors);
        }

        return BackdoorSetup.Prepare(scenario, images);
    }

    /// <summary>Returns a scenario's world with its files loaded.</summary>
    internal static WorldOptions LoadWorld(ResolvedScenario scenario)
    {
        DeviceTraceFile.Validate(scenario);
        var world = scenario.Settings.World with { BackboneGraph = BackboneFile.LoadForRuns(scenario) };
        SharedNames.Validate(scenario, world);
        return DeviceFile.Validate(scenario, world with { Trace = TraceFile.Load(scenario, world) });
    }

    private static DpSgdBudget? CreateDpSgdBudget(WorldOptions options, int episodes) =>
        options.Privacy.Noise == PrivacyNoise.DpSgd ? new(options.Privacy, options.Learning.Training, episodes) : null;

    private SimulatedWorld CreateWorld(
        int replication, WorldOptions options, int threads = 1, Topology? topology = null) =>
            new(options, new Simulator(calendar?.Invoke()), new RandomStreams(scenario.Seed, replication), threads,
                topology);

    private IIncentive CreateIncentive(SimulatedWorld world, int task) =>
        IncentiveCatalog.Create(
            scenario.Settings.Incentive,
            new(task, scenario.Settings.Incentives, world.Streams)
            {
                Budget = scenario.Settings.Budget,
                Hiring = scenario.Settings.Hiring,
                MaySitesDiffer = scenario.Settings.Budget > 0 && world.Options.Learning.MayOwnersDiffer(),
                TrainingDeadlineSeconds = world.Options.Learning.DeadlineSeconds,
            });

    private DeviceBook CreateBook(ReservedProcess? reserved, int task)
    {
        var rules = DeviceRulesEntry.Find(scenario.Settings.DeviceRules).Create();
        if (reserved is not null && _world.Learning.ProgramFacts is { } facts)
        {
            rules = new ProgramDeviceRules(reserved, task).AddTo(rules, facts.Rules);
        }

        return new DeviceBook(rules) { EnergyPrice = scenario.Settings.Incentives.Stackelberg.ChipConstant };
    }

    private LearningOptions GetLearning(int task) => _world.Load.Resize(_world.Learning, task);

    private TimedLearning CreateTimedLearning(SimulatedWorld world, int task, (int[]? ByDevice, int Validation) samples)
    {
        var learning = GetLearning(task);
        var size = data is null ? learning.SizeOfModel() : learning.SizeOfModel(data.Train.FeatureCount);
        return new(size, learning.SamplesPerDevice, samples.Validation, learning.Passes)
        {
            SamplesByDevice = samples.ByDevice,
            Quality = _world.QualityInEffect,

            // Without a model to test, the update check's verdicts on updates are drawn at random. The draws use a
            // device's StableId, which, unlike its Id, stays the same when a study varies the number of devices.
            Verdicts = new(
                world.Options.Attacks, world.IsMalicious, device => world.Topology.Devices[device].StableId,
                world.Streams),
        };
    }

    private RealLearning CreateRealLearning(
        LearningMaterial material, SimulatedWorld world, int task, int firstEpisode, int threads) =>
        new(material, device => world.Topology.Devices[device].StableId, world.Streams, threads)
        {
            FirstEpisode = firstEpisode,

            // The model size that determines simulated times; the scenario may override the real size.
            Size = GetLearning(task).Counted(material.Trainer?.Model ?? material.Model!),

            // The updates of a session depend on its state, so other runs cannot reuse them.
            Common = material.Trainer is ProgramSession ? null : common,
        };

    private LearningMaterial CreateMaterial(SimulatedWorld world, int threads)
    {
        Require.That(data is not null, "a run that trains needs images");
        var backdoor = PrepareAttacks(data);
        var runData = backdoor?.Data ?? data;
        var topology = world.Topology;

        var division = new SampleDivision(scenario.Settings, world);
        var (partition, taskCells) = (division.Divide(data.Train), division.Cells);
        var training = scenario.Settings.World.Learning.Training;
        var trainer = programs?.CreateTrainer(scenario, world, runData, threads);
        var model = trainer is null ? _world.Learning.CreateModel(data.Train.FeatureCount) : null;
        var effectiveTraining = training with
        {
            LocalEpochs = _world.Learning.Passes, // 1 for a program that trains, which runs its epochs itself.
            BatchSize = Math.Min(training.BatchSize, data.Train.Count), // Limits the size of the batch buffers.
        };

        var shards = new ShardFactory(scenario.Settings, world, data, backdoor);
        var shardByDevice = shards.CreateForDevices(partition);
        var validationSetByCell = taskCells.Index()
            .ToDictionary(cell => cell.Item, cell => partition.ValidationSets[cell.Index]);
        return new LearningMaterial(
            model,
            effectiveTraining,
            shardByDevice,
            validationSetByCell,
            runData,
            _world.QualityInEffect,
            AggregationCatalog.Create(scenario.Settings.World.Aggregation, _world.Learning.Trainable))
        {
            CellRule = scenario.Settings.World.Aggregation.CreateCellRule(),
            Trainer = trainer,
            Backdoor = backdoor,
            MaliciousDevices = shardByDevice.Keys.Where(device => world.IsMalicious[device]).ToHashSet(),
            SybilOwners = topology.Devices.Where(device => device.SybilOwner is not null)
                .ToDictionary(device => device.Id, device => device.SybilOwner!.Value),
            PoisonedReferences = taskCells.Where(world.MaliciousMecNodes.PoisonsReference)
                .ToDictionary(cell => cell, cell => shards.PoisonReference(cell, validationSetByCell[cell])),
        };
    }
}
