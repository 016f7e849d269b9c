using TwoLayerChainSim.Model.Incentives.Contracts;
using TwoLayerChainSim.Model.Incentives.Stackelberg;

namespace TwoLayerChainSim.Model.Incentives;

/// <summary>
/// Both incentives at once: the contract admits devices and rewards their type, and the Stackelberg game prices the CPU time of those
/// admitted. A device honours both: it trains at the higher of the two frequencies, within the game's deadline, and both pay it.
/// </summary>
public sealed class CombinedIncentive : IIncentive
{
    private readonly IIncentive _contract;
    private readonly IIncentive _prices;

    private CombinedIncentive(IncentiveContext context) =>
        (_contract, _prices) = (ContractIncentive.Entry.Create(context), StackelbergIncentive.Entry.Create(context));

    /// <summary>The entry in the catalogue.</summary>
    public static IncentiveEntry Entry { get; } = new(
        "combined", "The contract admits and rewards devices; the Stackelberg game prices their CPU time",
        "[P] Kang 2019 with arXiv:2202.10938", context => new CombinedIncentive(context))
    {
        Style = new("Combined", PlotStyle.Green, "4 2", Marker.Triangle, IsOpen: false),
    };

    /// <inheritdoc/>
    public IReadOnlyList<DeviceTerms> Offer(int episode, IReadOnlyList<DeviceJob> jobs)
    {
        var items = _contract.Offer(episode, jobs);
        var priced = _prices.Offer(episode, [.. jobs.Where((_, i) => items[i].TakesPart)]).ToDictionary(terms => terms.Device);
        return [.. items.Select(item => item.TakesPart ? Join(item, priced[item.Device]) : item)];
    }

    /// <inheritdoc/>
    public IReadOnlyList<Payment> Due(EpisodeWork work) => [.. _contract.Due(work), .. _prices.Due(work)];

    /// <inheritdoc/>
    public IReadOnlyList<Payment> Settle(EpisodeWork work) => [.. _contract.Settle(work), .. _prices.Settle(work)];

    private static DeviceTerms Join(DeviceTerms item, DeviceTerms priced) => !priced.TakesPart ? priced : priced with
    {
        TrainingHz = priced.TrainingHz > item.TrainingHz ? priced.TrainingHz : item.TrainingHz,
        Reason = priced.Reason.Length > 0 ? priced.Reason : item.Reason,
    };
}
