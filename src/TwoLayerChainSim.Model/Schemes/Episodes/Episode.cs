using System.ComponentModel;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Learning.Quality;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.World;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// One episode of one task while it runs: what schemes share of their stories (train, upload, distribute, send between MEC
/// nodes), with the accounting of time, traffic and energy.
/// </summary>
public sealed class Episode
{
    private readonly IReadOnlyList<int> _devices;
    private readonly SimDuration _airtimeBefore;
    private Tokens _paid;

    /// <summary>An episode that begins now.</summary>
    /// <param name="number">Episode number, from 1; 0 for what happens once before.</param>
    /// <param name="previous">Updates of the episode before, by device.</param>
    public Episode(SimulatedWorld world, FederatedTask task, int number, IReadOnlyDictionary<int, LocalUpdate> previous)
    {
        (World, Task, Number) = (world, task, number);
        _devices = world.DevicesOf(task);
        (_airtimeBefore, Handovers) = (world.UplinkAirtime(_devices), new(world, task, number));
        (StartedAt, Clock) = (world.Simulator.Now, new(world.Simulator));
        Participation = new(world, task, number);
        var activity = (task.Learning as ICountsActivity)?.Activity ?? new ActivityCounter();
        Attacks = new DeviceAttacks(world, number, previous, activity);
        Energy = new EnergyMeter(world.Options.Devices);
        Work = new(number, [], []);
        Forwarding = CountedMalfunction.Wrap(world.Forwarding(number, previous), activity);
        ModelBits = ChainOptions.ModelBits(task.Learning.ParameterCount);
        UpdateBits = world.Options.UpdateBits(task.Learning.ParameterCount);
    }

    /// <summary>The task.</summary>
    public FederatedTask Task { get; }

    internal SimulatedWorld World { get; }

    /// <summary>Episode number, from 1.</summary>
    public int Number { get; }

    /// <summary>When it began.</summary>
    public SimTime StartedAt { get; }

    /// <summary>MEC nodes of the task that are up in this episode, in order.</summary>
    public ImmutableArray<int> MecNodesUp => Handovers.MecNodesUp;

    /// <summary>Stages of the episode.</summary>
    public EpisodeClock Clock { get; }

    /// <summary>Who takes part, and how fast.</summary>
    public Participation Participation { get; }

    /// <summary>The former name of <see cref="Participation"/>.</summary>
    [Obsolete("Use Participation.")]
    public Engagements Engagements => new(Participation);

    /// <summary>Who is attached to which base station.</summary>
    internal Handovers Handovers { get; }

    /// <summary>What malicious devices do.</summary>
    internal DeviceAttacks Attacks { get; }

    /// <summary>How each MEC node forwards in this episode, by cell.</summary>
    public IForwarding[] Forwarding { get; }

    /// <summary>What devices hold since the last episode that is not the global model. Default nothing.</summary>
    internal IReadOnlyDictionary<int, GlobalModel> Held { get; init; } = new Dictionary<int, GlobalModel>();

    /// <summary>The same after this episode: what malfunctioning MEC nodes gave to devices, or left them with.</summary>
    internal Dictionary<int, GlobalModel> Given { get; } = [];

    /// <summary>Devices whose updates reached their MEC node, in order.</summary>
    internal List<int> Arrivals { get; } = [];

    /// <summary>Size of the global model in bit.</summary>
    public long ModelBits { get; }

    /// <summary>Size of one update in bit.</summary>
    public long UpdateBits { get; }

    /// <summary>Size of a mean of updates in bit: it has all parameters, however few each of them has.</summary>
    public long MeanBits => ModelBits + World.Options.Chain.SignatureSizeBits;

    /// <summary>Size of what is sent of one device, or of the mean of several, in bit.</summary>
    public long SizeOf(LocalUpdate update) => update.MeanOf.IsDefault ? UpdateBits : MeanBits;

    /// <summary>Traffic so far.</summary>
    public TrafficMeter Traffic { get; } = new();

    /// <summary>Energy of processors so far.</summary>
    internal EnergyMeter Energy { get; }

    /// <summary>What happened so far.</summary>
    public EpisodeCounts Counts { get; set; } = new();

    /// <summary>See <see cref="EpisodeReport.Own"/>.</summary>
    public object? Own { get; set; }

    /// <summary>What the devices did, as far as an incentive may pay for it.</summary>
    public EpisodeWork Work { get; set; }

    /// <summary>The updates that MEC nodes computed in this episode, where these train.</summary>
    public List<LocalUpdate> MecUpdates { get; } = [];

    /// <summary>Computes the updates of all taking part; their time passes in <see cref="Train"/>.</summary>
    /// <param name="model">The global model; a device may hold another one, see <see cref="Held"/>.</param>
    /// <param name="devices">The candidates; one that is attached to no cell, or that the incentive does not win, sits out.</param>
    /// <param name="consensusCycles">Processor cycles that a device's part in the consensus is expected to take; null for none.</param>
    /// <param name="reputation">Recorded reputation of a device; null where none is recorded.</param>
    /// <param name="check">How the updates will be judged. Default as <c>aggregation.check</c> says.</param>
    /// <returns>An update of each, also of those who will be late; see <see cref="Participation"/>.</returns>
    public IReadOnlyList<LocalUpdate> ComputeUpdates(
        GlobalModel model,
        IReadOnlyList<int> devices,
        Func<int, double>? consensusCycles = null,
        Func<int, double>? reputation = null,
        QualityCheck? check = null)
    {
        devices = [.. devices.Where(device => World.CellOf(device) != CellularNetwork.Nowhere)];
        var working = Participation.Agree(devices, consensusCycles ?? (_ => 0), reputation);
        if (model.Parameters is not null || World.Options.Attacks.StrikesUntrained)
        {
            Attacks.Decide(working.Select(terms => terms.Device), reputation);
        }

        var malicious = working.Count(terms => World.IsMalicious[terms.Device]);
        Counts = Counts with { Selected = working.Count, SelectedMalicious = malicious };
        var trained = Task.Learning.Train(model, [.. working.Select(terms => new Trainee(terms.Device, terms.TrainingShare)
        {
            Behaves = World.IsMalicious[terms.Device] && !Attacks.Strikes(terms.Device),
            Holds = Held.GetValueOrDefault(terms.Device),
        })], Number);
        var prepared = SentUpdates.Prepare(World, Task, Number, check ?? World.Options.Aggregation.Check, trained);
        var sent = Attacks.Tamper(prepared, Participation.TrainingTime);
        Work = Work with { Updates = SentUpdates.Compress(World, Task, Number, sent) };
        return Work.Updates;
    }

    /// <summary>Devices that are attached to a cell and do not abstain, in order.</summary>
    public ImmutableArray<int> DevicesIn(int cell) =>
        [.. World.DevicesIn(cell, Task).Where(device => !Participation.Abstains(device))];

    /// <summary>Says that devices go on with another model than the global one.</summary>
    public void SetHeldModel(IEnumerable<int> devices, GlobalModel model)
    {
        foreach (var device in devices)
        {
            Given[device] = model;
        }
    }

    /// <summary>Says whose updates went into the new global model, once it is decided.</summary>
    public void Aggregated(IReadOnlyList<int> devices)
    {
        Work = Work with { Used = devices };
        double? Used(bool isMalicious) => _devices.Count(device => World.IsMalicious[device] == isMalicious) is > 0 and var all
            ? (double)devices.Count(device => World.IsMalicious[device] == isMalicious) / all
            : null;
        Counts = Counts with { Aggregated = devices.Count, HonestUsed = Used(false), MaliciousKeptOut = 1 - Used(true) };
    }

    /// <summary>Books what a scheme that pays by itself has paid.</summary>
    /// <param name="amount">How much, at least 0.</param>
    public void Paid(Tokens amount) => _paid += amount;

    /// <summary>What the scheme itself has paid to devices that train.</summary>
    public List<Payment> Rewards { get; } = [];

    /// <summary>How devices fared in a scheme that buys their data; null in others.</summary>
    public (GroupEarnings? Honest, GroupEarnings? Malicious)? Earnings { get; set; }

    /// <summary>The former name of <see cref="Earnings"/>.</summary>
    [Obsolete("Use Earnings.")]
    public (GroupFare? Honest, GroupFare? Malicious)? Fares { get => Earnings; set => Earnings = value; }

    /// <summary>The former name of <see cref="SetHeldModel"/>.</summary>
    [Obsolete("Use SetHeldModel.")]
    public void Give(IEnumerable<int> devices, GlobalModel model) => SetHeldModel(devices, model);

    /// <inheritdoc cref="UpdateCollections.Collect"/>
    /// <remarks>Programs that were compiled against the first release call this as an instance method.</remarks>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public UpdateCollection Collect(bool isQuiet = true, int? server = null) =>
        UpdateCollections.Collect(this, isQuiet, server);

    /// <summary>Settles with the devices, once the episode has ended.</summary>
    internal IncentiveReport Settle()
    {
        var report = Participation.Settle(Work, Rewards);
        return report with
        {
            Payment = report.Payment + _paid,
            Honest = Earnings is { } own ? own.Honest : report.Honest,
            Malicious = Earnings is { } earnings ? earnings.Malicious : report.Malicious,
        };
    }

    /// <summary>Awaits the local training of a device; one that will be late gives up at its deadline.</summary>
    public async Task Train(int device)
    {
        var (time, cause) = BeginTraining(device);
        await World.Simulator.Delay(time, cause);
        EndTraining(device, World.Simulator.Now);
    }

    /// <summary>A device begins to train.</summary>
    /// <returns>How long it takes, and its name.</returns>
    internal (SimDuration Time, Cause Cause) BeginTraining(int device) => Attacks.Waits(device) is { } wait
        ? (wait, EpisodeCauses.Waited(device))
        : (Compute(Participation.CyclesTrained(device), Participation.TrainingHz(device)), EpisodeCauses.Trained(device));

    /// <summary>A device has trained, or will have.</summary>
    internal void EndTraining(int device, SimTime at)
    {
        Handovers.Trained(device, Participation.IsLate(device));
        Clock.Finish(Stage.Train, at);
    }

    /// <summary>The updates by the cells to which their devices are attached now.</summary>
    public ILookup<int, LocalUpdate> UpdatesByCell() => Work.Updates.ToLookup(update => World.CellOf(update.Device));

    /// <summary>Awaits the judging of updates by a device.</summary>
    public DelayAwaitable Judge(int device, double operations) =>
        World.Simulator.Delay(
            Compute(Participation.Cycles(operations), Participation.ConsensusHz(device)), EpisodeCauses.Judged(device));

    /// <summary>Books the energy of a computation.</summary>
    /// <returns>How long it takes.</returns>
    private SimDuration Compute(double cycles, double frequencyHz)
    {
        Energy.Compute(cycles, frequencyHz);
        return SimDuration.FromSeconds(cycles / frequencyHz);
    }

    /// <summary>Awaits the storing of a block or a model.</summary>
    /// <param name="mecNodes">MEC nodes that store it; one that tasks share stores one thing after another.</param>
    public DelayAwaitable Store(params ImmutableArray<int> mecNodes) => World.Store(mecNodes);

    /// <summary>What the episode sent and computed, once it has ended.</summary>
    public Effort Effort()
    {
        var transmitWatts = Decibel.ToRatio(World.Options.Radio.DevicePowerDbm) * 1e-3;
        var airtime = (World.UplinkAirtime(_devices) - _airtimeBefore).TotalSeconds + Traffic.D2dAirtime.TotalSeconds;
        return new(
            Traffic.UplinkBits,
            Traffic.DownlinkBits,
            Traffic.D2dBits,
            Traffic.BackboneBits,
            Traffic.LocalChainMessages,
            Traffic.GlobalChainMessages,
            Energy.DeviceJoules + (transmitWatts * airtime),
            Energy.MecJoules);
    }
}
