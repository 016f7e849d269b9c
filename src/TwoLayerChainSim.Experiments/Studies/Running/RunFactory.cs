using TwoLayerChainSim.Experiments.Scenario;
using TwoLayerChainSim.Experiments.Studies.Programs;
using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Learning;
using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Schemes;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Experiments.Studies;

/// <summary>How a run differs from what its scenario says.</summary>
/// <param name="Episodes">It ends after so many; 0 for what happens once before the first one.</param>
/// <param name="World">What its world is like instead.</param>
internal sealed record RunChange(int Episodes, Func<WorldOptions, WorldOptions> World);

/// <summary>Builds every run of a scenario, also those of tests: the one place where the parts meet.</summary>
/// <param name="data">The images; null when nothing is learned.</param>
/// <param name="calendar">Makes the event calendar of each run; the built-in one by default.</param>
/// <param name="common">What its runs may train in common with others; null for nothing.</param>
/// <param name="programs">Train where the scenario names a program; null where no run is executed, so that none is started.</param>
internal sealed class RunFactory(
    ResolvedScenario scenario, DigitData? data, Func<IEventCalendar>? calendar = null, CommonTraining? common = null,
    LearningPrograms? programs = null)
{
    private readonly WorldOptions _world = scenario.Settings.World with
    {
        BackboneGraph = BackboneFile.Load(scenario),
        Trace = TraceFile.Load(scenario),
    };

    /// <summary>What to read before trusting the numbers of its runs.</summary>
    internal IEnumerable<ScenarioDiagnostic> Warnings => TraceFile.Warnings(scenario, _world.Trace).Concat(
        HeavyLoad is null ? [] : [new(Severity.Warning, scenario[Studies.Overload.Key].Origin, Studies.Overload.Key, HeavyLoad)]);

    /// <summary>What decides where devices stand, beside their number and the replication.</summary>
    internal object Sites => (_world.Placement, _world.Load, _world.MecNodes, _world.Shards, _world.ShardSize);

    /// <summary>Why its runs would never end; null where they do. See <see cref="Studies.Overload"/>.</summary>
    public string? Overload { get; set; }

    /// <summary>Says that transactions leave little of a link to blocks and votes; null where they leave enough.</summary>
    public string? HeavyLoad { get; set; }

    /// <summary>Looks whether the devices of a replication find places.</summary>
    /// <exception cref="ArgumentException">There is no room for them.</exception>
    public void CheckRoom(int replication)
    {
        var streams = new RandomStreams(scenario.Seed, replication);
        foreach (var (cell, tasks) in FederatedTask.TasksOfCells(_world).Index())
        {
            var devices = tasks.Length * _world.DevicesPerMec;
            if (!Placement.HasRoom(_world.Placement, devices))
            {
                Placement.Draw(
                    _world.Placement, cell, HexagonalGrid.Centre(cell, _world.Placement.CellRadiusMetres), devices, streams);
            }
        }
    }

    /// <param name="threads">Devices that train, or cells that run, at the same time, at least 1; does not change results.</param>
    /// <exception cref="NotEnoughSamplesException">The training set is too small for the devices.</exception>
    /// <param name="change">How a run differs from what the scenario says. Default: not at all.</param>
    /// <param name="topology">Who is where in this replication; null to find out.</param>
    public SchemeRun Create(int replication, int threads = 1, RunChange? change = null, Topology? topology = null)
    {
        var entry = SchemeCatalog.Find(scenario.Settings.Scheme);
        var options = change?.World(_world) ?? _world;
        options = entry.IgnoresAttacks ? options with { Attacks = AttackOptions.None, Faults = FaultPlan.None } : options;
        var world = World(replication, options, threads, topology);
        var isUnknown = data is null && options.Learning is { Data: ImageOrigin.Program, ProgramFacts: null };
        var trains = scenario.Trains && !isUnknown && change is not { Episodes: 0 };
        var material = trains ? Material(world, threads) : null;
        var aggregation = material?.Trainer is { } trainer ? programs!.CreateAggregation(scenario, trainer) : null;
        ILearningTask learning = material is null ? TimedLearning(world) : RealLearning(material, world, threads);
        var sessions = new List<ProgramSession>();
        ILearningTask CreateLearning(int task)
        {
            if (material?.Trainer is not null && programs!.CreateSession(scenario, world, data!) is { } session)
            {
                sessions.Add(session);
                var served = material with { Trainer = session, Aggregation = session.Aggregate };
                return RealLearning(served, world, threads);
            }

            return aggregation is null ? learning : RealLearning(
                material! with { Aggregation = (model, updates) => aggregation.Aggregate(task, model, updates) },
                world,
                threads);
        }

        ImmutableArray<FederatedTask> tasks = [.. FederatedTask.CellsOfTasks(options).Select(
            (cells, index) => new FederatedTask(index, cells, CreateLearning(index))
            {
                Incentive = Incentive(world, index),
                Privacy = new(options.Privacy, change?.Episodes ?? scenario.Settings.Episodes),
                Compression = new(options.Compression),
            })];
        return new(
            world,
            [.. tasks.Zip(entry.Create(new(world, tasks, scenario.Settings.Schemes)))],
            change?.Episodes ?? scenario.Settings.Episodes)
        {
            AtEnd = () =>
            {
                aggregation?.End();
                sessions.ForEach(session => session.End());
            },
        };
    }

    /// <summary>The world of a replication before anything happens in it.</summary>
    internal SimulatedWorld CreateWorld(int replication) => World(replication, _world);

    /// <summary>Episode 0 of a replication, in a world of its own at the same place, in which nothing goes wrong yet.</summary>
    /// <param name="topology">Who is where in this replication; null to find out.</param>
    public SchemeRun CreateSetUp(int replication, Topology? topology = null) => Create(
        replication,
        change: new(0, world => world with { Attacks = AttackOptions.None, Faults = FaultPlan.None }),
        topology: topology);

    internal TrialRunner CreateTrials() => new(_world, scenario.Settings.Schemes.TwoLayer, scenario.Seed);

    private SimulatedWorld World(int replication, WorldOptions options, int threads = 1, Topology? topology = null) =>
        new(options, new Simulator(calendar?.Invoke()), new RandomStreams(scenario.Seed, replication), threads, topology);

    private IIncentive Incentive(SimulatedWorld world, int task) =>
        IncentiveCatalog.Entries.First(entry => entry.Name == scenario.Settings.Incentive)
            .Create(new(task, scenario.Settings.Incentives, world.Streams));

    private TimedLearning TimedLearning(SimulatedWorld world) => new(
        data is null ? _world.Learning.SizeOfModel() : _world.Learning.SizeOfModel(data.Train.FeatureCount),
        scenario.Settings.World.Learning.SamplesPerDevice,
        scenario.Settings.World.Learning.ValidationSamples,
        _world.Learning.Passes)
    {
        Verdicts = new(
            world.Options.Attacks, world.IsMalicious, device => world.Topology.Devices[device].StableId, world.Streams),
    };

    private RealLearning RealLearning(LearningMaterial material, SimulatedWorld world, int threads) =>
        new(material, device => world.Topology.Devices[device].StableId, world.Streams, threads)
        {
            Size = _world.Learning.Counted(material.Trainer?.Model ?? material.Model!),

            // The updates of a session depend on its state, so other runs cannot reuse them.
            Common = SchemeCatalog.Find(scenario.Settings.Scheme).TrainsAll && material.Trainer is not ProgramSession
                ? common
                : null,
        };

    private LearningMaterial Material(SimulatedWorld world, int threads)
    {
        Require.That(data is not null, "a run that trains needs images");
        TargetedClasses.Validate(scenario, data.Train.ClassCount);
        var topology = world.Topology;
        int[] serving = [.. topology.Cells.Where(cell => topology.DevicesOf(cell.Id).Length > 0).Select(cell => cell.Id)];
        var partition = DataPartition.Create(
            data.Train,
            new()
            {
                Devices = topology.Devices.Length,
                SamplesPerDevice = scenario.Settings.World.Learning.SamplesPerDevice,
                ValidationSets = serving.Length,
                ValidationSize = scenario.Settings.World.Learning.ValidationSamples,
            },
            scenario.Settings.World.Learning.Partitioner,
            world.Streams.Stream("partition"));
        var training = scenario.Settings.World.Learning.Training;
        var byProgram = programs is not null && !_world.Learning.Program.IsNone;
        return new(
            byProgram ? null : _world.Learning.CreateModel(data.Train.FeatureCount),
            training with
            {
                LocalEpochs = _world.Learning.Passes,
                BatchSize = Math.Min(training.BatchSize, data.Train.Count), // Buffers are as large as a batch.
            },
            topology.Devices.ToDictionary(device => device.Id, device => Shard(world, device, partition.Devices[device.Id])),
            serving.Select((cell, set) => (cell, set)).ToDictionary(
                pair => pair.cell, pair => partition.ValidationSets[pair.set]),
            data,
            scenario.Settings.World.Aggregation.Quality,
            AggregationCatalog.Create(scenario.Settings.World.Aggregation))
        {
            Trainer = byProgram ? programs!.CreateTrainer(scenario, world.Options, data, threads) : null,
        };
    }

    /// <summary>A device's samples; a malicious one sees labels that it tampered with.</summary>
    private TrainingShard Shard(SimulatedWorld world, Device device, ImmutableArray<int> samples)
    {
        var shard = new TrainingShard(data!.Train, samples);
        var usesLabels = _world.Learning.ProgramFacts is not { LoadsOwnData: true };
        return usesLabels && world.IsMalicious[device.Id]
            ? shard.WithLabels([.. world.Options.Attacks.Tamper(
                shard.Labels, data.Train.ClassCount, world.Streams.Stream("label-tampering", device.StableId))])
            : shard;
    }
}
