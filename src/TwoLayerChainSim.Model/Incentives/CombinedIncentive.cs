using TwoLayerChainSim.Model.Incentives.Contracts;
using TwoLayerChainSim.Model.Incentives.Payments;
using TwoLayerChainSim.Model.Incentives.Stackelberg;

namespace TwoLayerChainSim.Model.Incentives;

/// <summary>The contract and the Stackelberg incentive applied together.</summary>
/// <remarks>
/// The contract admits devices and rewards each by its type. The Stackelberg pricing game then prices the CPU time of
/// the admitted devices. A device trains at the higher of the two agreed frequencies, must meet the game's deadline,
/// and is paid by both incentives.
/// </remarks>
internal sealed class CombinedIncentive : IIncentive, IPublisherUtility, IRemembersDevices, IMayOverspend, IPricesWork
{
    private readonly IIncentive _contract;
    private readonly IIncentive _game;

    private CombinedIncentive(IncentiveContext context)
    {
        // The game's frequency meets the deadline for training, whichever item a device takes.
        _contract = ContractIncentive.Entry.Create(context with { TrainingDeadlineSeconds = double.PositiveInfinity });
        _game = StackelbergIncentive.Entry.Create(context);
    }

    /// <summary>This incentive's entry in <see cref="IncentiveCatalog"/>.</summary>
    public static IncentiveEntry Entry { get; } = new(
        "combined", "The whole contract and the whole Stackelberg game, which both pay for training",
        "[P] Kang 2019 with arXiv:2202.10938", context => new CombinedIncentive(context))
    {
        Style = new PlotStyle("Combined", PlotStyle.Green, Dash: "4 2", Marker.Triangle, IsOpen: false),
    };

    Overspending? IMayOverspend.Overspending =>
        Overspending.FindWorst(((IMayOverspend)_game).Overspending, ((IMayOverspend)_contract).Overspending);

    /// <inheritdoc/>
    public IReadOnlyList<DeviceTerms> Offer(int episode, IReadOnlyList<DeviceJob> jobs)
    {
        var contractTerms = _contract.Offer(episode, jobs);
        DeviceJob[] admitted = [.. jobs.Where((_, i) => contractTerms[i].TakesPart)];
        var gameTerms = _game.Offer(episode, admitted).ToDictionary(terms => terms.Device);
        return [.. contractTerms.Select(terms => terms.TakesPart ? Merge(terms, gameTerms[terms.Device]) : terms)];
    }

    /// <inheritdoc/>
    public IReadOnlyList<Payment> Due(EpisodeWork work) => [.. _contract.Due(work), .. _game.Due(work)];

    /// <inheritdoc/>
    public IReadOnlyList<Payment> Settle(EpisodeWork work) => [.. _contract.Settle(work), .. _game.Settle(work)];

    void IRemembersDevices.Forget(int device) => ((IRemembersDevices)_contract).Forget(device);

    Tokens IPricesWork.PriceWork(DeviceJob job) => ((IPricesWork)_game).PriceWork(job);

    double IPublisherUtility.ComputeUtility(IEnumerable<int> used, double paid) =>
        ((IPublisherUtility)_game).ComputeUtility(used, paid);

    /// <summary>
    /// Combines the terms of a device that the contract has admitted. The game decides whether it takes part.
    /// </summary>
    private static DeviceTerms Merge(DeviceTerms contract, DeviceTerms game)
    {
        if (!game.TakesPart)
        {
            return game;
        }

        return game with
        {
            // The contract always sets a frequency. If the game sets none (null), the comparison is false, so the
            // contract's frequency applies.
            TrainingHz = game.TrainingHz > contract.TrainingHz ? game.TrainingHz : contract.TrainingHz,
            Reason = game.Reason.Length > 0 ? game.Reason : contract.Reason,
            Quote = new Quote(contract.Quote!.Offer + (game.Quote?.Offer ?? default))
            {
                ContractType = contract.Quote.ContractType,
                Item = contract.Quote.Item,
                Prices = game.Quote?.Prices,
            },
        };
    }
}
