using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Collection;
using TwoLayerChainSim.Model.Schemes.Episodes.Delivery;
using TwoLayerChainSim.Model.Schemes.Episodes.Privacy;
using TwoLayerChainSim.Model.Schemes.Learning;
using TwoLayerChainSim.Model.Schemes.World;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// One running episode of one task. It offers the steps that schemes share, such as training and storing, and accounts
/// for time, traffic and energy. Transfers are in <see cref="EpisodeTransfers"/>.
/// </summary>
public sealed class Episode
{
    private readonly IReadOnlyList<int> _devices;
    private readonly EffortMeter _effort;
    private Tokens _paid;

    /// <summary>Starts an episode now and attaches the task's devices to their cells.</summary>
    /// <param name="number">The episode number, from 1; 0 for the one-off set-up.</param>
    /// <param name="previous">The previous episode's updates by device, which some attacks replay.</param>
    public Episode(SimulatedWorld world, FederatedTask task, int number, IReadOnlyDictionary<int, LocalUpdate> previous)
    {
        World = world;
        Task = task;
        Number = number;
        StartedAt = world.Simulator.Now;
        _devices = world.DevicesOf(task);
        _effort = new EffortMeter(world, _devices);
        Handovers = new Handovers(world, task, number);
        Clock = new EpisodeClock(world.Simulator)
        {
            Causes = world.Options.HasSingleTransactions && world.Simulator.Causes is { } causes ? new(causes) : null,
        };
        Participation = new Participation(world, task, number);
        Minimum = new CollectionMinimum(world.Options.Collection.Minimum);
        var activity = (task.Learning as ICountsActivity)?.Activity ?? new ActivityCounter();
        Attacks = new DeviceAttacks(world, number, previous, activity);
        Energy = new EnergyMeter(world.Options) { JoulesByDevice = task.Book.HasOwnRules ? [] : null };
        Processing = new UpdateProcessing(world, task.Learning, Participation, Energy, SizeOf);
        Log = new DeviceLog(timesArrivals: task.Book.HasOwnRules);
        Work = new EpisodeWork(number, [], []);
        Forwarding = CountedMalfunction.Wrap(world.Forwarding(number, previous), activity);
        ModelBits = ChainOptions.ModelBits(task.Learning.ParameterCount);
        UpdateBits = world.Options.UpdateBits(task.Learning.ParameterCount);
    }

    /// <summary>The learning task that the episode belongs to.</summary>
    public FederatedTask Task { get; }

    internal SimulatedWorld World { get; }

    /// <summary>True if no block is due, because all drawn devices are offline, drop out or are not hired.</summary>
    internal bool HasNoWorkers => Participation.HasNoWorkers
        || (Work.Updates.Count == 0 && !MecNodesUp.IsEmpty
            && Sample.Filter(_devices).All(device => World.IsAbsent(device, Number, StartedAt)));

    internal TaskEpisode Key => field ??= new(Task.Number, Number);

    /// <summary>The receiver of the episode's milestones; null unless the episode is recorded for the player.</summary>
    internal Action<Milestone>? Observer { get; set; }

    /// <summary>The episode number, from 1; 0 for the one-off set-up.</summary>
    public int Number { get; }

    /// <summary>Simulated time at which the episode began.</summary>
    public SimTime StartedAt { get; }

    /// <summary>MEC nodes of the task that are up when this episode begins, in order.</summary>
    public ImmutableArray<int> MecNodesUp => Handovers.MecNodesUp;

    /// <summary>The clock that divides the episode's duration into stages.</summary>
    public EpisodeClock Clock { get; }

    /// <summary>The devices that take part, their speeds and their deadlines.</summary>
    public Participation Participation { get; }

    /// <summary>The devices that are drawn at random for this episode; by default all.</summary>
    internal DeviceSample Sample => field ??= new DeviceSample(World, Task, Number);

    /// <summary>The devices that are drawn for the next episode, and so need this episode's model.</summary>
    internal DeviceSample NextSample => field ??= new DeviceSample(World, Task, Number + 1);

    /// <summary>Returns the sample of this episode or of the next.</summary>
    internal DeviceSample GetSample(int number) => number == Number ? Sample : NextSample;

    /// <summary>The minimum share of updates that must arrive. With fewer, the episode aggregates none.</summary>
    internal CollectionMinimum Minimum { get; }

    /// <summary>The attachment of devices to base stations.</summary>
    internal Handovers Handovers { get; }

    /// <summary>The behaviour of the malicious devices.</summary>
    internal DeviceAttacks Attacks { get; }

    /// <summary>Each MEC node's forwarding behaviour in this episode, honest or malfunctioning, by cell.</summary>
    public IForwarding[] Forwarding { get; }

    /// <summary>The models that the task's devices hold.</summary>
    internal DeviceCopies Copies { get => field ??= new(Task.Learning.InitialModel, areTracked: false); init; }

    internal SiteCopies SiteCopies { get; } = new();

    /// <summary>The global model from which the previous episode started; null in the first.</summary>
    internal GlobalModel? EarlierModel { get; init; }

    /// <summary>The devices whose updates have reached their MEC node, in order of arrival.</summary>
    internal List<int> Arrivals { get; } = [];

    internal DeviceLog Log { get; }

    /// <summary>Size of the global model in bits.</summary>
    public long ModelBits { get; }

    /// <summary>Size of one device's update in bits.</summary>
    public long UpdateBits { get; private set; }

    /// <summary>The receivers of raw updates; null in a scheme that does not record them.</summary>
    internal Exposure? Exposure { get; init; }

    /// <summary>The groups of secure aggregation; null if updates are not masked.</summary>
    internal MaskingGroups? Groups { get; private set; }

    /// <summary>
    /// Size of a mean of updates in bits. It has every parameter, even if the updates are compressed.
    /// </summary>
    public long MeanBits => ModelBits + World.Options.Chain.SignatureSizeBits;

    /// <summary>Returns the size in bits of an update, which may be a device's or a cell's mean.</summary>
    public long SizeOf(LocalUpdate update) => update.MeanOf.IsDefault ? UpdateBits : MeanBits;

    /// <summary>Traffic so far.</summary>
    public TrafficMeter Traffic { get; } = new();

    /// <summary>The growth of the task's fullest ledger keeper, in bits, once the episode has ended.</summary>
    internal long StorageGrowthBits { get; set; }

    /// <summary>Energy of processors so far.</summary>
    internal EnergyMeter Energy { get; }

    /// <summary>The work of signing, validating and aggregating updates.</summary>
    internal UpdateProcessing Processing { get; }

    /// <summary>The counts of devices, updates and consensus events so far.</summary>
    public EpisodeCounts Counts { get; set; } = new();

    /// <summary>A scheme-specific report, which becomes <see cref="EpisodeReport.Own"/>.</summary>
    public object? Own { get; set; }

    /// <summary>The devices' contributions, for which an incentive may pay.</summary>
    public EpisodeWork Work { get; set; }

    /// <summary>The number of times that devices trained and uploaded the latest updates in a collection.</summary>
    internal int Collections { get; set; }

    /// <summary>The updates that MEC nodes computed in this episode, in schemes in which they train.</summary>
    public List<LocalUpdate> MecUpdates { get; } = [];

    /// <summary>Lets the devices mask the updates that they will compute, if the scenario asks for it.</summary>
    /// <param name="server">The MEC node that collects all updates; null if each collects those of its cell.</param>
    internal void EnableMasking(int? server)
    {
        if (World.Options.Privacy.Group > 0)
        {
            Groups = new MaskingGroups(World, Task, server);
            Participation.FormUnits = Groups.FormHiringUnits;
            UpdateBits = Groups.Costs.UpdateBits + World.Options.Chain.SignatureSizeBits;
        }
    }

    /// <summary>
    /// Computes the updates of all participating devices. The simulated training time passes later, in
    /// <see cref="Train"/>.
    /// </summary>
    /// <param name="model">The global model. See <see cref="SetHeldModel"/> for devices that hold another.</param>
    /// <param name="devices">
    /// The candidates. One that is not in the episode's sample, has no cell or declines the incentive takes no part.
    /// </param>
    /// <param name="consensusCycles">Returns a device's expected processor cycles for consensus; null for none.</param>
    /// <param name="reputation">Returns a device's recorded reputation; null if the scheme records none.</param>
    /// <param name="check">The update check that the updates will face; null for <c>aggregation.check</c>.</param>
    /// <returns>The updates, including those of devices that will be late; see <see cref="Participation"/>.</returns>
    public IReadOnlyList<LocalUpdate> ComputeUpdates(
        GlobalModel model,
        IReadOnlyList<int> devices,
        Func<int, double>? consensusCycles = null,
        Func<int, double>? reputation = null,
        QualityCheck? check = null) =>
        ComputeUpdatesOf(Enlist(model, devices, consensusCycles, reputation), model, reputation, check);

    /// <summary>Returns the terms of the candidates that take part.</summary>
    internal IReadOnlyList<DeviceTerms> Enlist(
        GlobalModel model, IReadOnlyList<int> devices, Func<int, double>? cycles, Func<int, double>? reputation)
    {
        Log.Model = model;
        devices = [.. Sample.Filter(devices).Where(device => World.CellOf(device) != CellularNetwork.Nowhere
            && (Groups is null || (Groups.Find(device) is { } group
                && (Groups.HasServer || !World.Faults.IsDown(group.Collector, Number, StartedAt)))))];
        return Participation.Agree(devices, cycles ?? (_ => 0), reputation ?? Task.Book.ReadReputation);
    }

    internal IReadOnlyList<LocalUpdate> ComputeUpdatesOf(
        IReadOnlyList<DeviceTerms> participants, GlobalModel model, Func<int, double>? reputation, QualityCheck? check)
    {
        var devices = participants.Select(terms => terms.Device);
        Attacks.Begin(EarlierModel, model, devices, reputation ?? Task.Book.ReadReputation, Participation);
        Minimum.SelectedUpdates = participants.Count;
        var malicious = participants.Count(terms => World.IsMalicious[terms.Device]);
        Counts = Counts with { Selected = participants.Count, SelectedMalicious = malicious };
        if (check is null)
        {
            // The default check may compare updates with a reference update, which the MEC nodes start to train now. A
            // scheme that passes its own check arranges this itself.
            Processing.StartReferences(MecNodesUp, World.Options.Aggregation.Check);
        }

        // Train, add privacy noise and watermarks, let attackers tamper, and compress.
        var noise = new PrescribedNoise(World.Options, Task, Groups);
        var trainees = participants.Select(terms => new Trainee(terms.Device, terms.TrainingShare)
        {
            // A malicious device that does not attack in this episode behaves like an honest one.
            Behaves = World.IsMalicious[terms.Device] && !Attacks.Strikes(terms.Device),
            Holds = Copies.FindSubstitute(terms.Device),
        }).Select(trainee => noise.Prescribe(trainee, Attacks.OmitsNoise(trainee.Device)));
        var trained = Task.Learning.Train(model, [.. trainees], Number);
        check ??= World.Options.Aggregation.Check;
        var prepared = SentUpdates.Prepare(World, Task, Number, check.Value, trained, Attacks.OmitsNoise);
        var sent = Attacks.Tamper(prepared, Participation, Task.Learning, model, check.Value);
        sent = Groups is null
            ? SentUpdates.Compress(World, Task, Number, sent)
            : SentUpdates.RoundForMasking(World, Task, Number, sent, Groups, Attacks.Strikes);
        Work = Work with { Updates = sent };
        Collections = 0;
        return Work.Updates;
    }

    /// <summary>Returns the task's devices that are attached to a cell and do not abstain, in order.</summary>
    public ImmutableArray<int> DevicesIn(int cell) =>
        [.. World.DevicesIn(cell, Task).Where(device => !Participation.Abstains(device))];

    /// <summary>Records that devices continue with a model other than the global one.</summary>
    public void SetHeldModel(IEnumerable<int> devices, GlobalModel model)
    {
        foreach (var device in devices)
        {
            Copies.Substitute(device, model, isForNextEpisode: true);
        }
    }

    /// <summary>Counts a result as captured if a colluding MEC node computes it and nobody can verify it.</summary>
    internal void CountForgery(int author) =>
        Counts = Counts with { Captured = Counts.Captured + (World.MaliciousMecNodes.Colludes(author) ? 1 : 0) };

    /// <summary>Counts the mean of one site like <see cref="CountForgery"/>. Others can outweigh it.</summary>
    internal void CountForgedMean(int site)
    {
        CountForgery(site);
        (Task.Learning as ICountsActivity)?.Activity.AddForgedMeans(World.MaliciousMecNodes.Colludes(site) ? 1 : 0);
    }

    /// <summary>Records the devices whose updates went into the decided global model.</summary>
    public void Aggregated(IReadOnlyList<int> devices)
    {
        Work = Work with { Used = devices };
        Observer?.Invoke(new ModelAggregated(devices.Count));
        Counts = Counts with
        {
            Aggregated = devices.Count,
            HonestUsed = GetUsedShare(isMalicious: false),
            MaliciousKeptOut = 1 - GetUsedShare(isMalicious: true),
        };

        double? GetUsedShare(bool isMalicious)
        {
            bool IsInGroup(int device) => World.IsMalicious[device] == isMalicious;
            var groupSize = _devices.Count(IsInGroup);
            return groupSize > 0 ? (double)devices.Count(IsInGroup) / groupSize : null;
        }
    }

    /// <summary>Adds a payment that the scheme made itself, not through an incentive, to the episode's total.</summary>
    /// <param name="amount">The amount, at least 0.</param>
    public void Paid(Tokens amount) => _paid += amount;

    /// <summary>The payments that the scheme itself has made to devices that train.</summary>
    public List<Payment> Rewards { get; } = [];

    /// <summary>
    /// The earnings of honest and malicious devices in a scheme that buys their data; otherwise null.
    /// </summary>
    public (GroupEarnings? Honest, GroupEarnings? Malicious)? Earnings { get; set; }

    /// <summary>Pays the devices after the episode has ended, and returns the report on all payments.</summary>
    internal IncentiveReport Settle()
    {
        var report = Participation.Settle(Work, Rewards);
        return report with
        {
            Payment = report.Payment + _paid,
            Honest = Earnings.HasValue ? Earnings.Value.Honest : report.Honest,
            Malicious = Earnings.HasValue ? Earnings.Value.Malicious : report.Malicious,
        };
    }

    /// <summary>Waits while a device trains. A device that will be late stops at its deadline.</summary>
    public async Task Train(int device)
    {
        var (time, cause) = BeginTraining(device);
        await World.Simulator.Delay(time, cause);
        EndTraining(device, World.Simulator.Now);
    }

    /// <summary>Counts the energy of a device's training. A lazy attacker uses none.</summary>
    /// <returns>The duration and the label of the delay.</returns>
    internal (SimDuration Time, Cause Cause) BeginTraining(int device)
    {
        if (Attacks.GetCopyWait(device) is { } wait)
        {
            return (wait, EpisodeCauses.Waited(device));
        }

        var duration = Compute(device, CountTrainingAndSigningCycles(device), Participation.TrainingHz(device));
        return (duration, EpisodeCauses.Trained(device));
    }

    /// <summary>Takes back the energy that <see cref="BeginTraining"/> counted for work that is not yet done.</summary>
    /// <param name="elapsed">The time since the device began to train.</param>
    internal void StopTraining(int device, SimDuration elapsed)
    {
        var frequencyHz = Participation.TrainingHz(device);
        var remainingCycles = CountTrainingAndSigningCycles(device) - (elapsed.TotalSeconds * frequencyHz);
        if (remainingCycles > 0 && Attacks.GetCopyWait(device) is null)
        {
            Energy.Compute(device, -remainingCycles, frequencyHz, fullSpeedHz: World.FrequencyHz(device));
        }
    }

    private double CountTrainingAndSigningCycles(int device)
    {
        // A device that is late or drops out has no update to sign or mask.
        var signingCycles = Participation.GivesUp(device)
            ? 0
            : Processing.CountSigningCycles(UpdateBits) + (Groups?.CountMaskingCycles(device) ?? 0);
        return Participation.CyclesTrained(device) + signingCycles;
    }

    /// <summary>Records that a device's training ends at a given time, which may lie in the future.</summary>
    internal void EndTraining(int device, SimTime at)
    {
        Handovers.EndTraining(device, Participation.GivesUp(device));
        World.Outages.Updates.Add(device, sentAt: at);
        Clock.Finish(Stage.Train, at);
        Log.TrainedAt?[device] = at;
    }

    /// <summary>Groups the updates by the cell to which their device is attached now.</summary>
    public ILookup<int, LocalUpdate> UpdatesByCell() => Work.Updates.ToLookup(update => World.CellOf(update.Device));

    /// <summary>
    /// Waits while a device spends arithmetic operations on validating updates, and counts their energy.
    /// </summary>
    public DelayAwaitable Judge(int device, double operations) =>
        World.Simulator.Delay(
            Compute(device, Participation.Cycles(operations), Participation.ConsensusHz(device)),
            EpisodeCauses.Judged(device));

    /// <summary>Counts the energy of a computation on a device and returns its duration.</summary>
    internal SimDuration Compute(int device, double cycles, double frequencyHz)
    {
        Energy.Compute(device, cycles, frequencyHz, fullSpeedHz: World.FrequencyHz(device));
        return SimDuration.FromSeconds(cycles / frequencyHz);
    }

    /// <summary>Counts the energy of devices that mine, each at the frequency in its terms if they have one.</summary>
    internal void CountMining(IEnumerable<int> miners, double seconds)
    {
        var load = miners.Sum(miner => Participation.FindTerms(miner)?.ConsensusHz is { } hz
            ? Energy.GetRelativePower(hz, World.FrequencyHz(miner))
            : 1);
        Energy.Process(deviceSeconds: seconds * load, mecSeconds: 0);
    }

    /// <summary>Waits while a block or model is stored.</summary>
    /// <param name="mecNodes">The MEC nodes that store it. A node that tasks share stores one item at a time.</param>
    public DelayAwaitable Store(params ImmutableArray<int> mecNodes) => World.Store(mecNodes);

    /// <summary>Lets the devices sleep during a final wait for an outage, as they do between episodes.</summary>
    internal void ReleaseDevices() => _effort.ReleaseDevices();

    /// <summary>Returns the traffic and energy of the episode after it has ended.</summary>
    public Effort Effort() => _effort.Measure(Traffic, Energy, Counts.Selected + (Counts.StillBusy ?? 0));
}
