using TwoLayerChainSim.Model.Incentives.Contracts;
using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Incentives.Stackelberg;

namespace TwoLayerChainSim.Model.Incentives;

/// <summary>The game's prices and frequencies, with the contract's admission and further rewards.</summary>
/// <remarks>The contract offers no items here, so training is paid once.</remarks>
internal sealed class JointIncentive(IncentiveContext context)
    : IIncentive, IPublisherUtility, IMayOverspend, IPricesWork
{
    /// <summary>The default markup. A device breaks even if a fifth of its work is rejected or lost.</summary>
    public const double Margin = 0.25;

    private readonly ContractIncentiveOptions _contract = context.Options.Contract;
    private readonly IIncentive _game = StackelbergIncentive.Entry.Create(context);
    private readonly Payroll _payroll = new(context.Task);

    public static IncentiveEntry Entry { get; } = new(
        "joint", "The Stackelberg game prices training; the contract admits devices and rewards blocks and relaying",
        "[P] Kang 2019 with arXiv:2202.10938", context => new JointIncentive(context))
    {
        Style = new PlotStyle("Joint", PlotStyle.Purple, Dash: "5 2 1 2", Marker.Circle, IsOpen: false),
    };

    public Overspending? Overspending { get; private set; }

    public IReadOnlyList<DeviceTerms> Offer(int episode, IReadOnlyList<DeviceJob> jobs)
    {
        DeviceJob[] admitted = [.. jobs.Where(job => job.Reputation >= _contract.Clustering.ReputationMin)];
        var terms = _game.Offer(episode, admitted).ToDictionary(agreed => agreed.Device);
        return [.. jobs.Select(job => terms.GetValueOrDefault(job.Device) ?? ContractRules.Distrust(_contract, job))];
    }

    public IReadOnlyList<Payment> Due(EpisodeWork work) => ContractRules.AddRewards(_contract, work, _game.Due(work));

    public IReadOnlyList<Payment> Settle(EpisodeWork work)
    {
        var paid = _payroll.Pay(Due(work));
        Overspending = Overspending.Find(isOfGame: true, paid, context.Options.Stackelberg.Budget);
        return paid;
    }

    public Tokens PriceWork(DeviceJob job) => ((IPricesWork)_game).PriceWork(job);

    public double ComputeUtility(IEnumerable<int> used, double paid) =>
        ((IPublisherUtility)_game).ComputeUtility(used, paid);
}
