using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Ledger;

namespace TwoLayerChainSim.Model.Schemes;

/// <summary>How the devices of a task work in one episode: who takes part, how fast, who is late.</summary>
public sealed class Participation
{
    /// <summary>Relative slack of a deadline: who uses all of the time is not late by a rounding.</summary>
    private const double RelativeSlack = 1e-9;

    private readonly SimulatedWorld _world;
    private readonly FederatedTask _task;
    private readonly int _episode;
    private readonly SimTime _startedAt;
    private readonly double _trainingSeconds;
    private readonly Dictionary<int, DeviceTerms> _terms = [];
    private IReadOnlyList<DeviceTerms> _agreed = [];
    private readonly HashSet<int> _late = [];

    internal Participation(SimulatedWorld world, FederatedTask task, int episode)
    {
        (_world, _task, _episode) = (world, task, episode);
        _startedAt = world.Simulator.Now;
        var deadline = world.Options.Learning.Deadline;
        _trainingSeconds = deadline == SimDuration.Zero ? double.PositiveInfinity : deadline.TotalSeconds;
    }

    /// <summary>Asks the incentive of the task.</summary>
    /// <param name="consensusCycles">Expected cycles of a device's part in the consensus.</param>
    /// <param name="reputation">Recorded reputation of a device; null where none is recorded.</param>
    /// <returns>Those who take part, also who will be late.</returns>
    public IReadOnlyList<DeviceTerms> Agree(
        IReadOnlyList<int> devices, Func<int, double> consensusCycles, Func<int, double>? reputation = null)
    {
        var jobs = devices.Select(device =>
        {
            var job = new DeviceJob(
                device, CyclesOfAll(device), consensusCycles(device), _world.FrequencyHz(device));
            return reputation is null ? job : job with { Reputation = reputation(device) };
        }).ToArray();
        _agreed = _task.Incentive.Offer(_episode, jobs);
        _terms.EnsureCapacity(jobs.Length);
        for (var i = 0; i < jobs.Length; i++)
        {
            var terms = _agreed[i];
            Require.That(terms.Device == jobs[i].Device, $"terms of device {terms.Device} for device {jobs[i].Device}");
            Require.That(
                terms.TrainingHz is null or > 0 && terms.ConsensusHz is null or > 0, $"device {terms.Device} has no CPU frequency");
            _terms[terms.Device] = terms;
            var training = TrainingCycles(terms.Device) / TrainingHz(terms.Device);
            var seconds = training + (jobs[i].ConsensusCycles / ConsensusHz(terms.Device));
            if (terms.TakesPart
                && (seconds > terms.DeadlineSeconds * (1 + RelativeSlack) || training > _trainingSeconds * (1 + RelativeSlack)))
            {
                _late.Add(terms.Device);
            }
        }

        return [.. _agreed.Where(terms => terms.TakesPart)];
    }

    /// <summary>True for a candidate that takes no part.</summary>
    public bool Abstains(int device) => _terms.TryGetValue(device, out var terms) && !terms.TakesPart;

    /// <summary>True for a device that takes part and misses its deadline.</summary>
    public bool IsLate(int device) => _late.Contains(device);

    /// <summary>True for a device whose update cannot be used and that is in no committee: it abstains or is late.</summary>
    public bool IsOut(int device) => Abstains(device) || IsLate(device);

    /// <summary>Cycles that a device trains: all, or those until the deadline at which it gives up.</summary>
    public double CyclesTrained(int device)
    {
        var cycles = TrainingCycles(device);
        var seconds = Math.Min(_terms[device].DeadlineSeconds ?? double.PositiveInfinity, _trainingSeconds);
        return IsLate(device) ? Math.Min(cycles, seconds * TrainingHz(device)) : cycles;
    }

    /// <summary>How long a device trains, without what slows it down meanwhile.</summary>
    public SimDuration TrainingTime(int device) => SimDuration.FromSeconds(CyclesTrained(device) / TrainingHz(device));

    /// <summary>CPU frequency at which a device trains, in Hz.</summary>
    public double TrainingHz(int device) => (_terms[device].TrainingHz ?? _world.FrequencyHz(device)) / Slowness(device);

    /// <summary>CPU frequency at which a device judges, in Hz.</summary>
    public double ConsensusHz(int device) => (_terms[device].ConsensusHz ?? _world.FrequencyHz(device)) / Slowness(device);

    /// <summary>
    /// How many times longer a device takes for a consensus message than a MEC node: what the scenario says, times that of its agreed
    /// frequency. Faults that slow it down come on top.
    /// </summary>
    public double ProcessingFactor(int device) => MiningFactor(device) * _world.Options.Chain.DeviceProcessing;

    /// <summary>How many times longer it takes by its agreed frequency than at the reference frequency; 1 without one.</summary>
    public double MiningFactor(int device) =>
        _terms.GetValueOrDefault(device)?.ConsensusHz is { } hz ? _world.Options.Devices.ReferenceFrequencyHz / hz : 1;

    /// <summary>Cycles of arithmetic operations.</summary>
    public double Cycles(double operations) => operations * _world.Options.Devices.CyclesPerOperation;

    /// <summary>The payments that a block records with some work: the contract on the chain pays at once.</summary>
    /// <param name="work">What is used if the block is decided.</param>
    public ImmutableArray<Transaction> Payments(EpisodeWork work) =>
    [
        .. _task.Incentive.Due(work).Where(due => due.Amount != Tokens.Zero).Select(due => _world.EntryOf(
            new(new(AccountOwner.Requestor, _task.Index), due.Payee, due.Amount), _episode)),
    ];

    /// <summary>Pays.</summary>
    /// <param name="work">What the devices did, but for what is known here.</param>
    /// <param name="rewards">What the scheme itself has paid to devices.</param>
    /// <returns>What was agreed on and paid.</returns>
    internal IncentiveReport Settle(EpisodeWork work, IEnumerable<Payment> rewards)
    {
        IReadOnlyList<Payment> payments =
        [
            .. _task.Incentive.Settle(work with
            {
                Late = [.. _late.Order()],
                TrainingSeconds = [.. work.Updates.Select(update => CyclesTrained(update.Device) / TrainingHz(update.Device))],
            }),
            .. rewards,
        ];
        var working = _agreed.Where(terms => terms.TakesPart)
            .Select(terms => terms.TrainingHz ?? _world.FrequencyHz(terms.Device)).ToArray();
        return IncentiveReport.Of(_agreed, payments, _late.Count, working) with
        {
            Honest = EarningsOf(isMalicious: false, payments),
            Malicious = EarningsOf(isMalicious: true, payments),
        };
    }

    private GroupEarnings? EarningsOf(bool isMalicious, IReadOnlyList<Payment> payments)
    {
        bool IsOfGroup(int device) => _world.IsMalicious[device] == isMalicious;
        var devices = _world.DevicesOf(_task).Count(IsOfGroup);
        return devices == 0
            ? null
            : new(
                _agreed.Count(terms => terms.TakesPart && IsOfGroup(terms.Device)) / (double)devices,
                payments.Where(payment => payment.Payee.Owner == AccountOwner.Device && IsOfGroup(payment.Payee.Number))
                    .Sum(payment => (double)payment.Amount.Micro) / Tokens.MicroPerToken / devices);
    }

    private double TrainingCycles(int device) => CyclesOfAll(device) * _terms[device].TrainingShare;

    /// <summary>Cycles of training on all samples of a device.</summary>
    private double CyclesOfAll(int device) =>
        Cycles(_task.Learning.OperationsPerSample * _task.Learning.SamplesOf(device));

    private double Slowness(int device) => _world.Faults.Slowness(device, _episode, _startedAt);
}
