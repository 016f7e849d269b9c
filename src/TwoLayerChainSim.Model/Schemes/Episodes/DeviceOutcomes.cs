using TwoLayerChainSim.Model.Incentives;
using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Incentives.Stackelberg;

namespace TwoLayerChainSim.Model.Schemes.Episodes;

/// <summary>The outcome of a settled episode for each device, from which devices.csv and metrics are made.</summary>
internal sealed class DeviceOutcomes(Episode episode)
{
    private readonly Participation _participation = episode.Participation;

    /// <summary>The task's devices; none in a scheme that buys their data instead of their updates.</summary>
    public ImmutableArray<int> Devices => episode.Earnings is null ? episode.World.DevicesOf(episode.Task) : [];

    private bool IsPaid => episode.Task is { Incentive: IPublisherUtility } or { Book.Own.Reward: not null };

    private HashSet<int> Used => field ??= [.. episode.Work.Used];

    private HashSet<int> Refused => field ??= [.. episode.Work.Refused, .. episode.Log.RejectedLocally];

    private HashSet<int> Voters => field ??= [.. episode.Log.Voters];

    private Dictionary<int, DeviceJob> Jobs => field ??= _participation.Jobs.ToDictionary(job => job.Device);

    private ILookup<int, long> MicroTokens => field ??= GroupByDevice(_participation.Paid);

    private ILookup<int, long> IncentiveMicroTokens => field ??= GroupByDevice(_participation.PaidByIncentive);

    public bool Trains(int device) => _participation.FindTerms(device) is { TakesPart: true };

    public bool Votes(int device) => Voters.Contains(device);

    public bool IsUsed(int device) => Used.Contains(device);

    /// <summary>Returns the cycles of training and of expected consensus work of a device that trains.</summary>
    public double GetAgreedCycles(int device) =>
        (Jobs[device].TrainingCycles * _participation.FindTerms(device)!.TrainingShare) + Jobs[device].ConsensusCycles;

    public double GetPayment(int device) => new Tokens(MicroTokens[device].Sum()).InTokens;

    /// <summary>Returns the payment without the rewards that the design itself pays, as BLADE-FL does.</summary>
    public double GetIncentivePayment(int device) => new Tokens(IncentiveMicroTokens[device].Sum()).InTokens;

    public double? FindEpsilon(int device) =>
        episode.Task.DpSgd?.ComputeEpsilon(device) ?? episode.Task.Privacy.FindEpsilon(device);

    public double? GetReputation(int device) =>
        episode.Task.Book.ReputationRule is null ? null : episode.Task.Book[device].Reputation;

    /// <summary>Returns whether a rule keeps a device out of the model; null if none has decided about it.</summary>
    public bool? IsExcluded(int device)
    {
        var (book, terms) = (episode.Task.Book, _participation.FindTerms(device));
        var isDecided =
            book.Own.Selection is null ? book.ReputationRule is not null : terms is not null || Votes(device);
        return episode.Log.Excluded.Contains(device) || terms is { IsDistrusted: true } ? true
            : isDecided ? false
            : null;
    }

    /// <summary>Returns the payment less the cost of the work that was done; null if nobody is paid.</summary>
    public double? GetUtility(int device) =>
        IsPaid ? GetPayment(device) - (Trains(device) ? ComputeCost(Jobs[device]) : 0) : null;

    /// <summary>Says what became of a device's update.</summary>
    public string DescribeUpdate(int device) =>
        Used.Contains(device) ? "used"
        : Refused.Contains(device) ? "rejected"
        : !Trains(device) ? "no-update"
        : _participation.DropsOut(device) ? "dropped-out"
        : _participation.IsOut(device) ? "late"
        : IsExcluded(device) == true ? "probation"
        : "unused";

    /// <summary>Returns the means of honest and of malicious devices; null if there is nothing to average.</summary>
    public DeviceSummary? Summarise()
    {
        if ((!IsPaid && episode.Task.Book is { ReputationRule: null, HasOwnRules: false }) || Devices.IsEmpty)
        {
            return null;
        }

        var groups = Devices.Order().ToLookup(device => episode.World.IsMalicious[device]);
        GroupMeans Average(IEnumerable<int> group) => new(
            group.Average(GetReputation),
            group.Average(GetUtility),
            group.Average(device => IsExcluded(device) is { } isExcluded ? Convert.ToInt32(isExcluded) : (int?)null));
        var paid = _participation.Paid.Sum(payment => payment.Amount.InTokens);
        var ofPublisher = (episode.Task.Incentive as IPublisherUtility)?.ComputeUtility(episode.Work.Used, paid);
        var honestCost = IsPaid ? groups[false].Where(Trains).Sum(device => ComputeCost(Jobs[device])) : 0;
        return new DeviceSummary(Average(groups[false]), Average(groups[true]), ofPublisher)
        {
            PaymentRatio = honestCost > 0 ? paid / honestCost : null,
        };
    }

    private static ILookup<int, long> GroupByDevice(IEnumerable<Payment> payments) => payments
        .Where(payment => payment.Payee.Owner == AccountOwner.Device)
        .ToLookup(payment => payment.Payee.Number, payment => payment.Amount.Micro);

    private double ComputeCost(DeviceJob job)
    {
        var device = job.Device;

        // Some schemes let devices train without a collection.
        var attempts = Math.Max(1, episode.Collections);
        var cycles = episode.Attacks.GetCopyWait(device) is null ? attempts * _participation.CyclesTrained(device) : 0;
        var hasFinished = !_participation.GivesUp(device);
        if (_participation.FindTerms(device)!.Quote?.Costs is var (training, sending))
        {
            return (cycles == 0 ? 0 : training * cycles / job.TrainingCycles) + (hasFinished ? attempts * sending : 0);
        }

        double Price(double work, double hz) =>
            episode.Task.Book.EnergyPrice * work / StackelbergIncentive.CyclesPerGhzMinute * Math.Pow(hz / 1e9, 2);
        return Price(cycles, _participation.TrainingHz(device))
            + (hasFinished ? Price(job.ConsensusCycles, _participation.ConsensusHz(device)) : 0);
    }
}
