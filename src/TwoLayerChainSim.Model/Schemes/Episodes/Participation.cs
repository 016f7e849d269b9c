using TwoLayerChainSim.Model.Consensus.Misbehaviour;
using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Contracts;
using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Ledger;
using TwoLayerChainSim.Model.Schemes.Episodes;
using TwoLayerChainSim.Model.Schemes.Episodes.Collection;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>
/// The devices' participation in one episode: which of them take part, at what speed, and which are late.
/// </summary>
/// <remarks>
/// The task's incentive mechanism gives each candidate its terms: whether it takes part and, optionally, its processor
/// frequencies, share of data and deadline. A device is late if it cannot meet that deadline or the scenario's training
/// deadline. The terms, the late devices and the random drop-outs are all determined before training starts.
/// </remarks>
public sealed class Participation
{
    /// <summary>Relative tolerance of a deadline, so that rounding does not make a punctual device late.</summary>
    private const double RelativeSlack = 1e-9;

    private readonly SimulatedWorld _world;
    private readonly FederatedTask _task;
    private readonly int _episode;
    private readonly SimTime _startedAt;
    private readonly double _trainingDeadlineSeconds;

    /// <summary>The terms of every candidate, including those that abstain, by device.</summary>
    private readonly Dictionary<int, DeviceTerms> _terms = [];

    /// <summary>The terms of every candidate again, in the order of the candidates.</summary>
    private IReadOnlyList<DeviceTerms> _agreed = [];

    /// <summary>The work of each candidate before any allocation; empty without a user's rules.</summary>
    private readonly Dictionary<int, DeviceWorkload> _workloads = [];

    /// <summary>The devices that miss a deadline for training.</summary>
    private readonly HashSet<int> _late = [];

    /// <summary>For each device that drops out, the share of its training that it does first.</summary>
    private readonly Dictionary<int, double> _progressAtDropOut = [];

    /// <summary>The attackers that send an update without training.</summary>
    private readonly HashSet<int> _skippingTraining = [];

    internal Participation(SimulatedWorld world, FederatedTask task, int episode)
    {
        _world = world;
        _task = task;
        _episode = episode;
        _startedAt = world.Simulator.Now;
        _trainingDeadlineSeconds = world.Options.Learning.DeadlineSeconds;
    }

    /// <summary>
    /// The devices whose updates had not arrived when their <see cref="CollectionWindow"/> closed. The set fills during
    /// the episode. They broke none of their terms, so the incentive does not treat them as late.
    /// </summary>
    internal HashSet<int> MissedCollection { get; } = [];

    /// <summary>The devices whose updates have failed the test of <see cref="FreshWork"/> so far.</summary>
    internal HashSet<int> NotFresh { get; } = [];

    /// <summary>Returns the frequencies that a user's rule gives some devices; none without such a rule.</summary>
    internal Func<IEnumerable<int>, IEnumerable<(int, DeviceFrequencies)>> Allocate { get; set; } = _ => [];

    /// <summary>Predicts the work of some hired devices; null if a device's work does not depend on others.</summary>
    internal WorkForecast? Forecast { get; set; }

    /// <summary>Divides a queue of devices into the units that a budget hires as a whole.</summary>
    internal Func<int[], IEnumerable<HiringUnit>> FormUnits { get; set; } = HiringUnit.ListSingles;

    /// <summary>The number of devices that drop out.</summary>
    internal int DropOutCount => _progressAtDropOut.Count;

    /// <summary>The payments of the episode, once it is settled.</summary>
    internal IReadOnlyList<Payment> Paid { get; private set; } = [];

    /// <summary>The incentive's payments so far. Before the settlement, these are those of cut-off shards.</summary>
    internal List<Payment> PaidByIncentive { get; } = [];

    /// <summary>The local blocks among that work which earn a reward, if the incentive has one.</summary>
    internal int RewardedBlocks { get; private set; }

    /// <summary>The work of each candidate.</summary>
    internal IReadOnlyList<DeviceJob> Jobs { get; private set; } = [];

    /// <summary>True if the incentive has a budget, and has not hired every candidate.</summary>
    internal bool IsRationed { get; private set; }

    /// <summary>True if all devices that take part drop out, or if the budget hires none.</summary>
    internal bool HasNoWorkers =>
        (DropOutCount > 0 || IsRationed) && _agreed.All(terms => !terms.TakesPart || DropsOut(terms.Device));

    private bool HasOwnReward => _task.Book.Own.Reward is not null;

    /// <summary>Returns the terms of a candidate; null for any other device.</summary>
    internal DeviceTerms? FindTerms(int device) => _terms.GetValueOrDefault(device);

    /// <summary>Returns a device's work for a user's rule; for one that is no candidate, its whole training.</summary>
    internal DeviceWorkload GetWorkload(int device) => _workloads.TryGetValue(device, out var workload)
        ? workload
        : new(GetFullTrainingCycles(device), ConsensusCycles: 0, _world.FrequencyHz(device));

    /// <summary>Gets each candidate's terms from the task's incentive and determines which will be late.</summary>
    /// <param name="consensusCycles">
    /// Returns the processor cycles that a device is expected to spend on consensus.
    /// </param>
    /// <param name="reputation">Returns a device's recorded reputation; null if the scheme records none.</param>
    /// <returns>The terms of the devices that take part, including those that will be late.</returns>
    public IReadOnlyList<DeviceTerms> Agree(
        IReadOnlyList<int> devices, Func<int, double> consensusCycles, Func<int, double>? reputation = null)
    {
        var jobs = devices.Select(device =>
        {
            var job = new DeviceJob(
                device, GetFullTrainingCycles(device), consensusCycles(device), _world.FrequencyHz(device));
            return reputation is null ? job : job with { Reputation = reputation(device) };
        }).ToArray();
        Jobs = jobs;
        RecordOffers(_task.Incentive is BudgetPool pool ? Hire(pool) : _task.Incentive.Offer(_episode, jobs));
        foreach (var (device, allotted) in Allocate(devices.Where(device => !Abstains(device))))
        {
            _terms[device] = _terms[device].WithFrequencies(allotted.TrainingHz, allotted.ConsensusHz);
        }

        _agreed = [.. devices.Select(device => _terms[device])];
        foreach (var (job, terms) in Jobs.Zip(_agreed))
        {
            if (terms.TakesPart)
            {
                DrawDropOut(terms.Device);
            }

            if (terms.TakesPart && MissesDeadline(terms, job.ConsensusCycles))
            {
                _late.Add(terms.Device);
            }
        }

        var participants = _agreed.Where(terms => terms.TakesPart);
        var workers = participants.Select(terms => terms.Device);
        _world.Faults.CountEpisodeHits(FaultTarget.Devices, workers, _episode, _startedAt);
        return [.. participants];
    }

    /// <summary>Gets the terms within a budget, and reduces the jobs to the work among the hired devices.</summary>
    private IReadOnlyList<DeviceTerms> Hire(BudgetPool pool)
    {
        (Jobs, var terms) = pool.Hire(_episode, Jobs, _world.CellOf, FormUnits, Forecast);
        IsRationed = terms.Any(one => !one.TakesPart);
        return terms;
    }

    /// <summary>Cancels the terms of devices that the model has not reached.</summary>
    internal void SitOut(IEnumerable<int> devices)
    {
        foreach (var device in devices)
        {
            _terms[device] = new DeviceTerms(device) { TakesPart = false, Reason = "the model did not reach it" };
            _late.Remove(device);
            _progressAtDropOut.Remove(device);
        }

        _agreed = [.. _agreed.Select(terms => _terms[terms.Device])];
    }

    private void RecordOffers(IReadOnlyList<DeviceTerms> offers)
    {
        _terms.EnsureCapacity(Jobs.Count);
        foreach (var (i, job) in Jobs.Index())
        {
            var terms = _terms[job.Device] = offers[i];
            Require.That(terms.Device == job.Device, $"terms of device {terms.Device} for device {job.Device}");
            Require.That(
                IsUnsetOrPositive(terms.TrainingHz) && IsUnsetOrPositive(terms.ConsensusHz),
                $"device {terms.Device} has no CPU frequency");
            if (_task.Book.HasOwnRules)
            {
                _workloads[job.Device] =
                    new(GetTrainingCycles(job.Device), job.ConsensusCycles, terms.TrainingHz ?? job.FrequencyMaxHz);
            }
        }

        static bool IsUnsetOrPositive(double? hz) => hz is null || hz > 0;
    }

    /// <summary>Draws whether a selected device drops out of this episode and, if so, at what point.</summary>
    /// <returns>The share of its work that the device does; 1 if it stays.</returns>
    internal double DrawDropOut(int device)
    {
        var probability = _world.Options.Collection.DropOut;
        if (probability == 0)
        {
            return 1;
        }

        var stream = _world.Streams.Stream("drop-out", _world.Topology.Devices[device].StableId, _episode);
        return stream.NextDouble() < probability ? _progressAtDropOut[device] = stream.NextDouble() : 1;
    }

    /// <summary>Lets an attacker send its update without training, so that it meets every training deadline.</summary>
    internal void SkipTraining(int device)
    {
        _skippingTraining.Add(device);
        _late.Remove(device);
    }

    /// <summary>
    /// Returns true if training plus consensus exceeds the deadline in the device's terms, or training alone exceeds
    /// the scenario's deadline.
    /// </summary>
    private bool MissesDeadline(DeviceTerms terms, double consensusCycles)
    {
        var trainingSeconds = GetTrainingCycles(terms.Device) / TrainingHz(terms.Device);
        var totalSeconds = trainingSeconds + (consensusCycles / ConsensusHz(terms.Device));
        return totalSeconds > terms.DeadlineSeconds * (1 + RelativeSlack)
            || trainingSeconds > _trainingDeadlineSeconds * (1 + RelativeSlack);
    }

    /// <summary>Returns true for a candidate that declines to take part.</summary>
    public bool Abstains(int device) => _terms.TryGetValue(device, out var terms) && !terms.TakesPart;

    /// <summary>Returns true for a device that takes part and misses its deadline for training.</summary>
    public bool IsLate(int device) => _late.Contains(device);

    /// <summary>
    /// Returns true for a device that abstains, is late, drops out or has missed the collection. It has no usable
    /// update and joins no committee.
    /// </summary>
    public bool IsOut(int device) => Abstains(device) || GivesUp(device) || MissedCollection.Contains(device);

    /// <summary>Returns true for a device that does not finish training, because it is late or drops out.</summary>
    internal bool GivesUp(int device) => IsLate(device) || DropsOut(device);

    /// <summary>Returns true for a device that drops out. Reports do not also count it as late.</summary>
    internal bool DropsOut(int device) => _progressAtDropOut.ContainsKey(device);

    /// <summary>Returns the cycles that a device spends on training. A late device stops at its deadline.</summary>
    public double CyclesTrained(int device)
    {
        if (_skippingTraining.Contains(device))
        {
            return 0;
        }

        var cycles = GetTrainingCycles(device) * _progressAtDropOut.GetValueOrDefault(device, defaultValue: 1);
        var seconds = Math.Min(_terms[device].DeadlineSeconds ?? double.PositiveInfinity, _trainingDeadlineSeconds);
        return IsLate(device) ? Math.Min(cycles, seconds * TrainingHz(device)) : cycles;
    }

    /// <summary>Returns the duration of a device's training.</summary>
    public SimDuration TrainingTime(int device) => SimDuration.FromSeconds(CyclesTrained(device) / TrainingHz(device));

    /// <summary>Returns the frequency in Hz at which a device trains, including any slow-down by a fault.</summary>
    public double TrainingHz(int device) =>
        (_terms[device].TrainingHz ?? _world.FrequencyHz(device)) / Slowness(device);

    /// <summary>Returns the frequency in Hz at which a device validates, including any slow-down by a fault.</summary>
    public double ConsensusHz(int device) =>
        (_terms.GetValueOrDefault(device)?.ConsensusHz ?? _world.FrequencyHz(device)) / Slowness(device);

    /// <summary>
    /// Returns a device's processing time per consensus message relative to a MEC node's. The scenario sets that ratio,
    /// which is adjusted to the agreed frequency. Slow-downs by faults are not included.
    /// </summary>
    public double ProcessingFactor(int device) => MiningFactor(device) * _world.Options.Chain.DeviceProcessing;

    /// <summary>
    /// Returns the factor on a device's time to mine and to process messages. The scenario gives those times for a
    /// reference frequency. The factor is that frequency divided by the agreed consensus frequency, or 1 if none was
    /// agreed.
    /// </summary>
    public double MiningFactor(int device) =>
        _terms.GetValueOrDefault(device)?.ConsensusHz is { } hz ? _world.Options.Devices.ReferenceFrequencyHz / hz : 1;

    /// <summary>Converts arithmetic operations to processor cycles.</summary>
    public double Cycles(double operations) => operations * _world.Options.Devices.CyclesPerOperation;

    /// <summary>
    /// Returns the payment entries for a block. A smart contract pays for work in the block that records it.
    /// </summary>
    /// <param name="work">The devices' contributions that the block would record.</param>
    public ImmutableArray<Transaction> Payments(EpisodeWork work) => Payments(work, ownRewards: []);

    /// <summary>Returns the incentive's payments for some work; none if a user's rule pays instead.</summary>
    internal IReadOnlyList<Payment> ListDue(EpisodeWork work) =>
        HasOwnReward ? [] : _task.Incentive.Due(work with { NotFresh = NotFresh });

    /// <summary>Books the payments in the decided block of a shard whose work is not in the episode's model.</summary>
    internal void PayCutOffShard(EpisodeWork work) => BookPayments(PaidByIncentive.Count, work, ListDue(work));

    internal ImmutableArray<Transaction> Payments(EpisodeWork work, IEnumerable<Payment> ownRewards)
    {
        var publisher = new Account(AccountOwner.Requestor, _task.Index);
        var transfers = ListDue(work).Concat(ownRewards)
            .Where(due => due.Amount != Tokens.Zero)
            .Select(due => due.Amount > Tokens.Zero
                ? new LedgerEntry(publisher, due.Payee, due.Amount)
                : new LedgerEntry(due.Payee, publisher, Tokens.Zero - due.Amount));
        return [.. transfers.Select(transfer => _world.CreatePaymentEntry(transfer, _episode))];
    }

    /// <summary>Lets the incentive pay for the episode, and returns the report on terms and payments.</summary>
    /// <param name="work">The devices' contributions; this method adds the late devices and the training times.</param>
    /// <param name="rewards">
    /// The payments that the scheme has made to devices apart from the incentive. They are only added to the report.
    /// </param>
    internal IncentiveReport Settle(EpisodeWork work, IEnumerable<Payment> rewards)
    {
        var completeWork = work with
        {
            Late = [.. _late.Order()],
            NotFresh = NotFresh,
            TrainingSeconds =
                [.. work.Updates.Select(update => CyclesTrained(update.Device) / TrainingHz(update.Device))],
        };

        // An incentive also updates its records of the devices when it settles.
        var settled = _task.Incentive.Settle(completeWork);
        BookPayments(index: 0, work, settled);
        var payments = Paid = [.. PaidByIncentive, .. rewards];
        var frequenciesHz = _agreed.Where(terms => terms.TakesPart)
            .Select(terms => terms.TrainingHz ?? _world.FrequencyHz(terms.Device)).ToArray();

        // Unlike the incentive, the report also counts a missed collection as late. It does not count drop-outs.
        var lateCount = _late.Union(MissedCollection).Count(device => !DropsOut(device));
        return IncentiveReport.Create(_agreed, payments, lateCount, frequenciesHz) with
        {
            Honest = ComputeEarnings(isMalicious: false, payments),
            Malicious = ComputeEarnings(isMalicious: true, payments),
        };
    }

    private void BookPayments(int index, EpisodeWork work, IReadOnlyList<Payment> payments)
    {
        if (!HasOwnReward && payments.Count > 0)
        {
            PaidByIncentive.InsertRange(index, payments);
            RewardedBlocks += ContractRules.CountRewardedBlocks(work with { NotFresh = NotFresh });
        }
    }

    /// <summary>Returns the participation and mean income of the honest or malicious devices; null if none.</summary>
    private GroupEarnings? ComputeEarnings(bool isMalicious, IReadOnlyList<Payment> payments)
    {
        bool IsInGroup(int device) => _world.IsMalicious[device] == isMalicious;
        var groupSize = _world.DevicesOf(_task).Count(IsInGroup);
        if (groupSize == 0)
        {
            return null;
        }

        var participants = _agreed.Count(terms => terms.TakesPart && IsInGroup(terms.Device));
        var microTokens = payments
            .Where(payment => payment.Payee.Owner == AccountOwner.Device && IsInGroup(payment.Payee.Number))
            .Sum(payment => (double)payment.Amount.Micro);
        return new GroupEarnings(participants / (double)groupSize, microTokens / Tokens.MicroPerToken / groupSize);
    }

    private double GetTrainingCycles(int device) => GetFullTrainingCycles(device) * _terms[device].TrainingShare;

    /// <summary>Returns the cycles needed to train on all samples of a device.</summary>
    private double GetFullTrainingCycles(int device) =>
        Cycles(_task.Learning.OperationsPerSample * _task.Learning.SamplesOf(device));

    private double Slowness(int device) => _world.Faults.Slowness(device, _episode, _startedAt);
}
