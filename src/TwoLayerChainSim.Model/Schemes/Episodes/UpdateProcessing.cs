using TwoLayerChainSim.Model.Learning.Aggregation;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.Schemes.World.Devices;

namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>
/// The time and energy that one episode spends on signatures, validation and aggregation. All schemes use this cost
/// model, so that none gets such work for free.
/// </summary>
/// <remarks>
/// Jobs at MEC nodes are queued first and awaited with <see cref="WaitFor"/>. The source papers ignore these costs, so
/// only <c>network.overheads</c> adds them. However, a scheme may call <see cref="TrainReference"/> directly, and that
/// call always takes time.
/// </remarks>
/// <param name="sizeOf">Returns the size of an update in bits.</param>
internal sealed class UpdateProcessing(
    SimulatedWorld world,
    ILearningTask learning,
    Participation participation,
    EnergyMeter energy,
    Func<LocalUpdate, long> sizeOf)
{
    /// <summary>The name of the default aggregation rule, which computes the weighted mean.</summary>
    public static readonly string AveragingRule = new AggregationOptions().Rule;

    /// <summary>For each MEC node, the time at which its reference is ready.</summary>
    private readonly Dictionary<int, SimTime> _referenceReadyAt = [];

    /// <summary>For each MEC node, the end of its last job of validation or aggregation.</summary>
    private readonly Dictionary<int, SimTime> _doneAt = [];

    private bool IsCounted => world.Options.CountsOverheads;

    /// <summary>Queues a computation at a MEC node, counts its energy, and returns the time of its end.</summary>
    public SimTime Queue(int node, double cycles, double frequencyHz)
    {
        energy.ComputeAtMec(cycles, frequencyHz);
        return world.Processors.Queue(node, SimDuration.FromSeconds(cycles / frequencyHz));
    }

    /// <summary>Lets a MEC node train the reference update of a check, at most once per episode.</summary>
    /// <returns>The time at which the reference is ready, which may have passed.</returns>
    public SimTime TrainReference(int node, QualityCheck check)
    {
        if (!_referenceReadyAt.TryGetValue(node, out var readyAt))
        {
            var cycles = participation.Cycles(learning.ReferenceOperations(check));
            readyAt = Queue(node, cycles, world.Options.MecCpuHz);
            _referenceReadyAt.Add(node, readyAt);
        }

        return readyAt;
    }

    /// <summary>Lets MEC nodes train their references now, while the devices train.</summary>
    public void StartReferences(IEnumerable<int> nodes, QualityCheck check)
    {
        if (IsCounted && check == QualityCheck.Reference)
        {
            foreach (var node in nodes)
            {
                TrainReference(node, check);
            }
        }
    }

    /// <summary>Queues the update check of a number of updates at a MEC node.</summary>
    public void Validate(int node, QualityCheck check, int updateCount)
    {
        if (IsCounted && updateCount > 0)
        {
            TrainReference(node, check);

            // JudgingOperations includes the training of the reference, which TrainReference has already queued.
            var operations = learning.JudgingOperations(check, updateCount) - learning.ReferenceOperations(check);
            QueueAwaited(node, participation.Cycles(operations));
        }
    }

    /// <summary>Queues, at each of some MEC nodes, the verification and aggregation of all updates.</summary>
    /// <param name="rule">The aggregation rule; null for that of the scenario.</param>
    public void Aggregate(IEnumerable<int> nodes, IReadOnlyList<LocalUpdate> updates, string? rule = null)
    {
        if (IsCounted)
        {
            var cycles = participation.Cycles(CountOperations(updates, rule, world.Options.MecCpuHz))
                + (updates.Count * SignatureSeconds * world.Options.MecCpuHz);
            foreach (var node in nodes)
            {
                QueueAwaited(node, cycles);
            }
        }
    }

    /// <summary>Waits until some MEC nodes have finished validating and aggregating for this episode.</summary>
    public async Task WaitFor(IEnumerable<int> nodes)
    {
        if (_doneAt.Count == 0)
        {
            return;
        }

        const int noNode = -1; // It has no job, so an empty list of nodes causes no wait.
        var slowest = nodes.DefaultIfEmpty(noNode).MaxBy(node => _doneAt.GetValueOrDefault(node));
        if (_doneAt.GetValueOrDefault(slowest) > world.Simulator.Now)
        {
            await world.Simulator.Delay(_doneAt[slowest] - world.Simulator.Now, EpisodeCauses.Processed(slowest));
        }
    }

    /// <summary>Waits while each of some devices verifies and aggregates all updates.</summary>
    /// <param name="check">An update check that each device runs in addition, with a reference of its own.</param>
    public async Task AggregateOnDevices(
        IEnumerable<int> devices, IReadOnlyList<LocalUpdate> updates, QualityCheck check = QualityCheck.None)
    {
        if (!IsCounted)
        {
            return;
        }

        var operations = CountOperations(updates, rule: null, DeviceHz)
            + learning.JudgingOperations(check, updates.Count);
        var cycles = participation.Cycles(operations) + (updates.Count * DeviceSignatureCycles);
        var slowest = (Device: -1, Time: SimDuration.Zero);
        foreach (var device in devices)
        {
            var frequencyHz = participation.ConsensusHz(device);
            energy.Compute(device, cycles, frequencyHz, world.FrequencyHz(device));
            var time = SimDuration.FromSeconds(cycles / frequencyHz);
            slowest = time > slowest.Time ? (device, time) : slowest;
        }

        if (slowest.Time > SimDuration.Zero)
        {
            await world.Simulator.Delay(slowest.Time, EpisodeCauses.Aggregated(slowest.Device));
        }
    }

    /// <summary>Returns the processor cycles for a device to verify one update and apply the cell's rule.</summary>
    public double CountAveragingCycles(LocalUpdate update, string rule)
    {
        if (!IsCounted)
        {
            return 0;
        }

        var operations = CountOperations([update], rule, DeviceHz, world.Options.DevicesPerMec);
        return participation.Cycles(operations) + DeviceSignatureCycles;
    }

    /// <summary>Returns the processor cycles for a device to hash and sign an update.</summary>
    public double CountSigningCycles(long sizeBits) => IsCounted
        ? participation.Cycles(CountHashOperations(sizeBits, DeviceHz)) + DeviceSignatureCycles
        : 0;

    /// <summary>
    /// A MEC node's time to create or verify a signature. It is taken to be the processing time of a consensus message,
    /// which its signature dominates.
    /// </summary>
    private double SignatureSeconds => world.Units(world.Options.Chain.ProcessingUnits).TotalSeconds;

    /// <summary>The processor cycles for a device to create or verify a signature.</summary>
    private double DeviceSignatureCycles => SignatureSeconds * world.Options.Chain.DeviceProcessing * DeviceHz;

    /// <summary>The speed of a device for which the times of signatures and hashes are given.</summary>
    private double DeviceHz => world.Options.Devices.ReferenceFrequencyHz;

    /// <summary>Counts the operations that take a processor as long as hashing.</summary>
    private double CountHashOperations(long sizeBits, double frequencyHz) =>
        world.Options.Devices is { HashRateBitsPerSecond: > 0 } devices
            ? sizeBits / devices.HashRateBitsPerSecond * frequencyHz / devices.CyclesPerOperation
            : sizeBits * MeasuredHardware.HashOperationsPerBit;

    /// <summary>Queues a job that <see cref="WaitFor"/> will wait for.</summary>
    public void QueueAwaited(int node, double cycles) => _doneAt[node] = Queue(node, cycles, world.Options.MecCpuHz);

    /// <summary>Counts the arithmetic operations to hash updates and to combine them by an aggregation rule.</summary>
    /// <param name="combinedUpdates">The number of updates that the rule combines; null if these are all.</param>
    private double CountOperations(
        IReadOnlyList<LocalUpdate> updates, string? rule, double frequencyHz, int? combinedUpdates = null)
    {
        var options = world.Options.Aggregation;
        var ruleEntry = AggregationCatalog.Find(rule ?? options.Rule);
        var passes = ruleEntry.CountPasses(combinedUpdates ?? updates.Count);

        if (rule is null && options.Mixing != UpdateMixing.None)
        {
            passes += NearestNeighbourMixing.CountPasses(updates.Count, malicious: options.Assumed(updates.Count));
        }

        var referenceOperations = ruleEntry.NeedsReference ? learning.ReferenceOperations(QualityCheck.Reference) : 0;
        var operationsPerPass = 2.0 * learning.ParameterCount * updates.Count; // A multiply-add is two operations.
        var hashOperations = CountHashOperations(updates.Sum(sizeOf), frequencyHz);
        return hashOperations + referenceOperations + (passes * operationsPerPass);
    }
}
