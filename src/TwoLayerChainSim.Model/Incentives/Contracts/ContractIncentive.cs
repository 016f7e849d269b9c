using TwoLayerChainSim.Model.Incentives.Clustering;
using TwoLayerChainSim.Model.Incentives.Payments;

namespace TwoLayerChainSim.Model.Incentives.Contracts;

/// <summary>
/// The incentive that offers devices a contract (Kang et al. 2019): a menu with one item, a CPU frequency and a reward,
/// for each type of device.
/// </summary>
/// <remarks>
/// <para>
/// Before each episode, devices are clustered into types by reputation and behaviour. The behaviour includes how often
/// a device's recent updates were accepted and on time. The contract is computed for the share of devices in each type,
/// and each device takes its best item.
/// </para>
/// <para>
/// After the episode, every device whose update was used gets its item's reward. Rewards for proposing blocks and for
/// relaying are added (Feng et al. 2022, Table 1). A device whose update was rejected gets nothing.
/// </para>
/// There are two deviations from Kang et al. First, the scenario sets the local epochs, so types with better data do
/// not train fewer epochs. Second, a device too slow for its type's item takes the best item that it is fast enough
/// for.
/// </remarks>
/// <param name="streams">The run's random streams; "device-types" is used, by task and episode.</param>
internal sealed class ContractIncentive(int task, ContractIncentiveOptions options, RandomStreams streams)
    : IIncentive, IPublisherUtility, IRemembersDevices, IMayOverspend
{
    /// <summary>This incentive's entry in <see cref="IncentiveCatalog"/>.</summary>
    public static IncentiveEntry Entry { get; } = new(
        "contract", "Devices are typed by reputation and behaviour, and each picks an item from a contract",
        "Kang 2019",
        context => new ContractIncentive(context.Task, context.Options.Contract, context.Streams)
        {
            TrainingDeadlineSeconds = context.TrainingDeadlineSeconds,
        })
    {
        Style = new PlotStyle("Contract", PlotStyle.Blue, Dash: "7 2 2 2", Marker.Diamond, IsOpen: false),
    };

    private readonly Payroll _payroll = new(task);

    /// <summary>The behaviour of each device in its last <c>Clustering.Rounds</c> episodes.</summary>
    private readonly DeviceRecords _records = new(options.Clustering.Rounds);

    /// <summary>Each device's reward, expected training time and worth to the publisher in this episode.</summary>
    private readonly Dictionary<int, (Tokens Reward, double Seconds, double Worth)> _agreed = [];

    /// <summary>The tokens for which this episode's contract was solved.</summary>
    private double _budget;

    private Overspending? _overspending;

    /// <summary>The ledger of all payments so far.</summary>
    public ITokenBooks Books => _payroll.Books;

    Overspending? IMayOverspend.Overspending => _overspending;

    /// <inheritdoc cref="IncentiveContext.TrainingDeadlineSeconds"/>
    private double TrainingDeadlineSeconds { get; init; } = double.PositiveInfinity;

    /// <inheritdoc/>
    public IReadOnlyList<DeviceTerms> Offer(int episode, IReadOnlyList<DeviceJob> jobs)
    {
        _agreed.Clear();
        if (jobs.Count == 0)
        {
            return [];
        }

        var types =
            DeviceTypes.Of(
                _records.GetFeatures(jobs), options.Clustering, streams.Stream("device-types", task, episode));

        // A device whose reputation is too low has no type.
        var devicesWithType = types.TypeOf.Count(type => type is not null);
        if (devicesWithType == 0)
        {
            return [.. jobs.Select(ExcludeForReputation)];
        }

        var contract = Contract.Make(options.ProblemFor(types.Shares, devicesWithType));
        _budget = options.RewardUnit * contract.Options.Budget;
        return
        [
            .. jobs.Zip(
                types.TypeOf,
                (job, type) => type is null ? ExcludeForReputation(job) : Choose(job, type.Value, contract)),
        ];
    }

    /// <inheritdoc/>
    public IReadOnlyList<Payment> Due(EpisodeWork work)
    {
        var trainingRewards = work.Used.Where(_agreed.ContainsKey)
            .Select(device => ContractRules.CreatePayment(device, _agreed[device].Reward));
        return ContractRules.AddRewards(options, work, trainingRewards);
    }

    /// <inheritdoc/>
    public IReadOnlyList<Payment> Settle(EpisodeWork work)
    {
        _records.Add(work, device => _agreed[device].Seconds);
        var paid = _payroll.Pay(Due(work));
        _overspending = Overspending.Find(isOfGame: false, paid, _budget);
        return paid;
    }

    void IRemembersDevices.Forget(int device) => _records.Forget(device);

    double IPublisherUtility.ComputeUtility(IEnumerable<int> used, double paid) =>
        used.Sum(device => _agreed.GetValueOrDefault(device).Worth) - (options.RewardCost * paid);

    private static DeviceTerms Exclude(DeviceJob job, string reason) =>
        new(job.Device) { TakesPart = false, Reason = reason };

    private DeviceTerms ExcludeForReputation(DeviceJob job) => ContractRules.Distrust(options, job);

    /// <summary>
    /// Chooses the item with the highest utility for the device's type, among those within its frequency limit and
    /// the deadline for training.
    /// </summary>
    private DeviceTerms Choose(DeviceJob job, int type, Contract contract)
    {
        bool IsInTime(ContractItem item) => job.TrainingCycles / ToHertz(item) <= TrainingDeadlineSeconds;
        if (ToHertz(contract.Items[type]) <= job.FrequencyMaxHz && IsInTime(contract.Items[type]))
        {
            // The contract is incentive compatible: each type prefers its own item, so no search is needed.
            return Agree(job, contract.Options, type, contract.Items[type], reason: "");
        }

        var possible = contract.Items.Where(item => ToHertz(item) <= job.FrequencyMaxHz).ToArray();
        var maxGhz = job.FrequencyMaxHz / 1e9;
        if (possible.Length == 0)
        {
            // Frequencies do not decrease with the type, so the first item is the slowest.
            var slowestGhz = ToHertz(contract.Items[0]) / 1e9;
            FormattableString reason = $"no item is as slow as {maxGhz:g3} GHz, the least is {slowestGhz:g3} GHz";
            return Exclude(job, FormattableString.Invariant(reason)) with { Refusal = Refusal.NoItem };
        }

        var best = possible.MaxBy(item => contract.Options.WorkerUtility(type, item));
        if (!IsInTime(best))
        {
            return ChooseFaster(job, type, contract.Options, [.. possible.Where(IsInTime)]);
        }

        return Agree(job, contract.Options, type, best, FormattableString.Invariant(
            $"the item of its type needs {ToHertz(contract.Items[type]) / 1e9:g3} GHz, it can do {maxGhz:g3} GHz"));
    }

    /// <summary>Chooses among the items that meet the deadline. Those of higher types may not pay.</summary>
    private DeviceTerms ChooseFaster(DeviceJob job, int type, ContractOptions problem, ContractItem[] inTime)
    {
        ContractItem[] paying = [.. inTime.Where(item => problem.WorkerUtility(type, item) >= 0)];
        if (paying.Length == 0)
        {
            return Exclude(job, "no item that pays meets the deadline") with { Refusal = Refusal.NoItemInTime };
        }

        var best = paying.MaxBy(item => problem.WorkerUtility(type, item));
        return Agree(job, problem, type, best, "the item of its type would miss the deadline");
    }

    private DeviceTerms Agree(DeviceJob job, ContractOptions problem, int type, ContractItem item, string reason)
    {
        var seconds = job.TrainingCycles / ToHertz(item);
        var reward = Tokens.FromTokens(options.RewardUnit * item.Reward);
        var cost = options.RewardUnit * (item.Reward - problem.WorkerUtility(type, item));
        var sendingCost = options.RewardUnit * problem.EnergyCost * problem.CommunicationEnergy;
        _agreed[job.Device] = (reward, seconds, options.RewardUnit * problem.ComputeSatisfaction(type, item));
        return new DeviceTerms(job.Device)
        {
            TrainingHz = ToHertz(item),
            DeadlineSeconds = options.Patience * (seconds + (job.ConsensusCycles / job.FrequencyMaxHz)),
            Reason = reason,
            Quote = new Quote(reward)
            {
                ContractType = type + 1,
                Item = (ToHertz(item), reward),
                Costs = (cost - sendingCost, sendingCost),
            },
        };
    }

    private double ToHertz(ContractItem item) => item.Frequency * options.FrequencyUnitHz;
}
