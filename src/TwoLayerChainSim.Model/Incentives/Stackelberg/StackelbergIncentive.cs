using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Incentives.Shapley;

namespace TwoLayerChainSim.Model.Incentives.Stackelberg;

/// <summary>The incentive that prices the CPU time of devices (Wang et al. 2022, arXiv:2202.10938).</summary>
/// <remarks>
/// Before each episode the task publisher plays a <see cref="StackelbergGame"/> with the candidate devices, which sets
/// their CPU frequencies and payments. The game calls devices "clients" and their consensus work "mining".
/// Deviation: only updates that are used are paid; the paper has no rejected or late updates and no undecided blocks.
/// </remarks>
/// <param name="streams">
/// The run's random streams. The game splits the budget by the devices' Shapley values, and may have to sample them.
/// </param>
internal sealed class StackelbergIncentive(int task, StackelbergIncentiveOptions options, RandomStreams streams)
    : IIncentive, IPublisherUtility, IMayOverspend, IPricesWork
{
    /// <summary>This incentive's entry in <see cref="IncentiveCatalog"/>.</summary>
    public static IncentiveEntry Entry { get; } = new(
        "stackelberg", "The publisher prices CPU time; devices choose their frequencies or opt out", "arXiv:2202.10938",
        context => new StackelbergIncentive(context.Task, context.Options.Stackelberg, context.Streams)
        {
            IsPooled = context.HasPool,
            TrainingDeadlineSeconds = context.TrainingDeadlineSeconds,
        })
    {
        Style = new PlotStyle("Stackelberg", PlotStyle.Vermillion, Dash: "7 2", Marker.Square, IsOpen: false),
    };

    internal const double CyclesPerGhzMinute = 60e9;

    private readonly Payroll _payroll = new(task);
    private readonly Dictionary<int, ClientOutcome> _promised = [];
    private StackelbergOptions? _gameOptions;
    private StackelbergGame? _game;
    private double _deadlineSeconds;
    private Overspending? _overspending;

    /// <summary>The ledger of all payments so far.</summary>
    public ITokenBooks Books => _payroll.Books;

    Overspending? IMayOverspend.Overspending => _overspending;

    /// <summary>True if a common budget replaces the game's own limits.</summary>
    private bool IsPooled { get; init; }

    /// <inheritdoc cref="IncentiveContext.TrainingDeadlineSeconds"/>
    private double TrainingDeadlineSeconds { get; init; } = double.PositiveInfinity;

    /// <inheritdoc/>
    public IReadOnlyList<DeviceTerms> Offer(int episode, IReadOnlyList<DeviceJob> jobs)
    {
        _promised.Clear();
        var jobsWithWork = jobs.Where(job => TotalCycles(job) > 0).ToArray();
        if (jobsWithWork.Length == 0)
        {
            return [.. jobs.Select(job => new DeviceTerms(job.Device))];
        }

        _deadlineSeconds = options.DeadlineSeconds > 0 ? options.DeadlineSeconds : DeriveDeadline(jobsWithWork);
        var clients = jobsWithWork.Select(CreateClient).ToArray();
        _gameOptions = CreateGameOptions(clients);
        _game = new StackelbergGame(_gameOptions, clients);
        var outcomes = IsPooled
            ? _game.PlayWithoutBounds()
            : _game.Play(streams.Stream("shapley-orders", task, episode)).Clients;
        var terms = jobsWithWork.Select((job, i) => AgreeTerms(job.Device, clients[i], outcomes[i]))
            .ToDictionary(agreed => agreed.Device);
        return [.. jobs.Select(job => terms.GetValueOrDefault(job.Device) ?? new DeviceTerms(job.Device))];
    }

    /// <inheritdoc/>
    public IReadOnlyList<Payment> Due(EpisodeWork work) =>
    [
        .. work.Used.Except(work.NotFresh).Order().Where(_promised.ContainsKey)
            .Select(device => new Payment(new Account(AccountOwner.Device, device), GetOffer(device))),
    ];

    /// <inheritdoc/>
    public IReadOnlyList<Payment> Settle(EpisodeWork work)
    {
        var paid = _payroll.Pay(Due(work));
        _overspending = Overspending.Find(isOfGame: true, paid, options.Budget);
        return paid;
    }

    /// <summary>Computes Eq. (2) of the paper for the updates that were used.</summary>
    double IPublisherUtility.ComputeUtility(IEnumerable<int> used, double paid)
    {
        ClientOutcome[] clients = [.. used.Select(_promised.GetValueOrDefault).OfType<ClientOutcome>()];
        var minutes = clients.Sum(client => client.Reply.TrainingMinutes + client.Reply.MiningMinutes);
        var training = clients.Sum(client => client.Work.TrainingGhzMinutes);
        var worth = clients.Length == 0 ? 0 : _gameOptions!.Worth(training);
        return worth - (options.TimeAndMoneyWeight * (minutes + paid));
    }

    Tokens IPricesWork.PriceWork(DeviceJob job)
    {
        if (_game is null || TotalCycles(job) == 0)
        {
            return Tokens.Zero;
        }

        var client = CreateClient(job with { FrequencyMaxHz = double.PositiveInfinity });
        return Tokens.FromTokens(_game.NegotiateWithoutBounds(client).Reply.Payment);
    }

    private ClientWork CreateClient(DeviceJob job) => new()
    {
        TrainingGhzMinutes = job.TrainingCycles / CyclesPerGhzMinute,
        MiningGhzMinutes = job.ConsensusCycles / CyclesPerGhzMinute,
        DeadlineMinutes = _deadlineSeconds / 60,
        TrainingLimitMinutes = TrainingDeadlineSeconds / 60,
        ChipConstant = options.ChipConstant,
        FrequencyMaxGhz = job.FrequencyMaxHz / 1e9,
    };

    private Tokens GetOffer(int device) => Tokens.FromTokens(_promised[device].Reply.Payment);

    private static double TotalCycles(DeviceJob job) => job.TrainingCycles + job.ConsensusCycles;

    /// <summary>Returns the time that the busiest device needs at the pace, or a hired one at full speed.</summary>
    private double DeriveDeadline(DeviceJob[] jobs)
    {
        const double RoundingSlack = 1 + 1e-9;
        var ofHired =
            jobs.Where(job => job.IsHired).Select(job => RoundingSlack * TotalCycles(job) / job.FrequencyMaxHz);

        // Time that training may not use would otherwise slow down the checks and votes.
        var mostTrainingCycles = TrainingDeadlineSeconds * options.PaceHz;
        var mostCycles = jobs.Max(job => Math.Min(job.TrainingCycles, mostTrainingCycles) + job.ConsensusCycles);
        return ofHired.Append(mostCycles / options.PaceHz).Max();
    }

    private DeviceTerms AgreeTerms(int device, ClientWork offered, ClientOutcome outcome)
    {
        if (!outcome.TakesPart)
        {
            return new DeviceTerms(device) { TakesPart = false, Reason = outcome.Reason, Refusal = Classify(outcome) };
        }

        var reply = outcome.Reply;
        _promised[device] = outcome;
        return new DeviceTerms(device)
        {
            Reason = outcome.Reason,
            TrainingHz = reply.TrainingGhz > 0 ? reply.TrainingGhz * 1e9 : null,
            ConsensusHz = reply.MiningGhz > 0 ? reply.MiningGhz * 1e9 : null,
            TrainingShare =
                offered.TrainingGhzMinutes > 0 ? outcome.Work.TrainingGhzMinutes / offered.TrainingGhzMinutes : 1,
            DeadlineSeconds = offered.DeadlineMinutes * 60,
            Quote = new Quote(GetOffer(device))
            {
                Prices = outcome.Prices is { } prices ? (prices.TrainingPerMinute, prices.MiningPerMinute) : null,
            },
        };
    }

    private Refusal Classify(ClientOutcome absent)
    {
        if (absent.Decision == ClientDecision.NotTaken)
        {
            return Refusal.Unprofitable;
        }

        var work = absent.Work;
        var leastTrainingWork = options.WorkShareMin * work.TrainingGhzMinutes;
        if (leastTrainingWork > work.FrequencyMaxGhz * work.TrainingLimitMinutes)
        {
            return Refusal.MissesTrainingDeadline;
        }

        var leastWork = leastTrainingWork + work.MiningGhzMinutes;
        if (IsPooled || leastWork > work.FrequencyMaxGhz * work.DeadlineMinutes)
        {
            return Refusal.TooSlow;
        }

        var leastTraining = work with { TrainingGhzMinutes = leastTrainingWork };
        if (LeaderOptimum.Of(leastTraining, absent.Bounds with { Training = double.PositiveInfinity }) is null)
        {
            return Refusal.SmallMiningBudget;
        }

        var hasNoShare = absent.Bounds.Training <= 0 && options.Budget > options.MiningBudget;
        return hasNoShare ? Refusal.NoShare : Refusal.SmallBudget;
    }

    private StackelbergOptions CreateGameOptions(ClientWork[] clients)
    {
        var contribution = new ContributionOptions
        {
            TargetGhzMin = options.ContributionTarget * clients.Max(client => client.TrainingGhzMinutes),
            Reading = options.Reading,
        };

        // The model's worth saturates with the training work: fullWorth × (1 - exp(-work / referenceWork)).
        // The reference work is that of ModelValueDevices average devices.
        var fullWorth = options.ModelValue;
        var referenceWork = options.ModelValueDevices * clients.Average(client => client.TrainingGhzMinutes);
        return new StackelbergOptions
        {
            Budget = options.Budget,
            MiningBudget = options.MiningBudget,
            TimeAndMoneyWeight = options.TimeAndMoneyWeight,
            Contribution = contribution,
            Client = options.Client,
            Leader = options.Leader,
            Margin = options.Margin,
            Value = ModelValue.Saturating,
            ValueScale = fullWorth,
            ValueReference = referenceWork,
            WorkShareMin = options.WorkShareMin,
        };
    }
}
